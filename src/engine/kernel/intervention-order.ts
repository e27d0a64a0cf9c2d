import type { ResolvedIntervention } from './spec.ts';

const endsTimedHold = (one: ResolvedIntervention): boolean => one.kind === 'message' && !!one.isOwn;

/**
 * A replay schedules all of the user's interventions first, so a timed hold ends after those of the same instant. A
 * live run must keep that order.
 */
export const runsAfter = (a: ResolvedIntervention, b: ResolvedIntervention): boolean =>
  a.at > b.at || (a.at === b.at && endsTimedHold(a) && !endsTimedHold(b));

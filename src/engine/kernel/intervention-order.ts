import type { ResolvedIntervention } from './spec.ts';

const endsTimedHold = (intervention: ResolvedIntervention): boolean =>
  intervention.kind === 'message' && !!intervention.isOwn;

/**
 * Returns true if intervention `a` must be applied after `b`. Interventions are ordered by time. A
 * timed hold of a message schedules its own release, and that release comes after any other
 * intervention with the same time.
 *
 * The tie-break makes a live run match its replay. In a live run, the user may add an intervention
 * after the release was scheduled. A replay schedules all of the user's interventions in advance,
 * before any release. So the order of scheduling cannot be used to break the tie.
 */
export const isAppliedAfter = (a: ResolvedIntervention, b: ResolvedIntervention): boolean =>
  a.at > b.at || (a.at === b.at && endsTimedHold(a) && !endsTimedHold(b));

import type { ResolvedIntervention } from './spec.ts';

const endsTimedHold = (intervention: ResolvedIntervention): boolean =>
  intervention.kind === 'message' && !!intervention.isOwn;

/**
 * Returns true if intervention `a` must be applied after `b`. Interventions are ordered by time. At
 * the same time, the automatic release at the end of a timed hold comes last. A replay gets that
 * order anyway, because it schedules all of the user's interventions in advance, and a live run
 * must match its replay.
 */
export const isAppliedAfter = (a: ResolvedIntervention, b: ResolvedIntervention): boolean =>
  a.at > b.at || (a.at === b.at && endsTimedHold(a) && !endsTimedHold(b));

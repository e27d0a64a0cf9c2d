import type { ResolvedIntervention } from './spec.ts';

const endsTimedHold = (intervention: ResolvedIntervention): boolean =>
  intervention.kind === 'message' && !!intervention.isOwn;

/**
 * Returns true if intervention `a` must be applied after `b`. Interventions are ordered by time. If
 * two have the same time, the automatic release at the end of a timed hold comes last.
 *
 * This rule makes a live run match its replay. In a live run, the user may add an intervention
 * after a release has been scheduled for the same time. A replay schedules all of the user's
 * interventions in advance, before any release. Without the rule, the two runs would break the tie
 * differently.
 */
export const isAppliedAfter = (a: ResolvedIntervention, b: ResolvedIntervention): boolean =>
  a.at > b.at || (a.at === b.at && endsTimedHold(a) && !endsTimedHold(b));

import type { Intervention } from '../../../engine/scenario/types.ts';

/**
 * The classes of failed or inconsistent requests in an incident report, in order of precedence.
 * docs/measures.md defines them.
 */
export const INCIDENT_CLASSES = [
  'bug',
  'outage',
  'chosen-consistency',
  'chosen-availability',
  'overload',
  'settings',
  'unexplained',
] as const;
export type IncidentClass = (typeof INCIDENT_CLASSES)[number];

/** Maps each reason for an unanswered request to the class that an incident report gives it. */
export const CLASS_BY_UNANSWERED_REASON = {
  'replica-down': 'outage',
  'replica-unreachable': 'outage',
  'messages-lost': 'outage',
  'no-quorum': 'chosen-consistency',
  'leader-unreachable': 'chosen-consistency',
  'service-unreachable': 'chosen-consistency',
  'partition-limit': 'chosen-consistency',
  'queue-full': 'overload',
  'queue-long': 'overload',
  election: 'settings',
  'leader-without-majority': 'settings',
  'no-leader': 'settings',
  'leader-unknown': 'settings',
  'false-suspicion': 'settings',
  undetected: 'settings',
  contention: 'settings',
  'short-timeout': 'settings',
  'mode-switch': 'settings',
  'client-busy': 'settings',
  abandoned: 'settings',
  limit: 'settings',
  unknown: 'unexplained',
} as const satisfies Record<string, IncidentClass>;
export type UnansweredReason = keyof typeof CLASS_BY_UNANSWERED_REASON;

/**
 * The kinds of inconsistent reply. Such a reply counts as a bug only if the run's configuration promises that it cannot
 * occur.
 */
export type AnswerAnomaly = 'violation' | 'lost-write' | 'stale-read' | 'overdraft' | 'money';

const FAULTS = ['cut', 'crash', 'block', 'hold', 'pause', 'storm', 'skew'];
const REPAIRS = ['heal', 'restart', 'unblock', 'release', 'resume'];

/**
 * Returns true if the intervention sets an operating condition: the loss or delay of a fibre
 * (network connection), or a disk's delay.
 */
const isCondition = (
  intervention: Intervention,
): intervention is Extract<Intervention, { kind: 'set' }> =>
  intervention.kind === 'set' && /^(fibres|hosts)\./.test(intervention.path);

export const beginsFault = (intervention: Intervention): boolean =>
  isCondition(intervention) ? intervention.value > 0 : FAULTS.includes(intervention.kind);
export const repairsFault = (intervention: Intervention): boolean =>
  isCondition(intervention) ? intervention.value === 0 : REPAIRS.includes(intervention.kind);

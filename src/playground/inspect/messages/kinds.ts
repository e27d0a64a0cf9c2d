import type { EventLogLine, RunEvent, Scenario } from '../../../engine/internal.ts';
import type { HostLookup } from '../../../ui/wording/places.ts';

/** The categories by which the event log (the "feed") can be filtered. */
export const EVENT_LOG_CATEGORIES = [
  'votes',
  'copies',
  'answers',
  'repairs',
  'faults',
  'verdicts',
] as const;
export type EventLogCategory = (typeof EVENT_LOG_CATEGORIES)[number];

const KIND_OF: Readonly<Record<RunEvent['kind'], EventLogCategory>> = {
  'became-pre-candidate': 'votes',
  'became-candidate': 'votes',
  'became-leader': 'votes',
  'stepped-down': 'votes',
  'lost-leader': 'votes',
  'granted-vote': 'votes',
  'refused-vote': 'votes',
  appended: 'copies',
  'changed-members': 'votes',
  transfer: 'votes',
  'took-over': 'votes',
  rejoined: 'repairs',
  committed: 'copies',
  'refused-entries': 'copies',
  truncated: 'copies',
  compacted: 'copies',
  'sent-snapshot': 'copies',
  'installed-snapshot': 'copies',
  coordinated: 'copies',
  acknowledged: 'copies',
  'hint-stored': 'copies',
  'paxos-prepared': 'copies',
  'paxos-promised': 'copies',
  'paxos-finishing': 'copies',
  'paxos-recognised': 'copies',
  'paxos-proposed': 'copies',
  'paxos-chosen': 'copies',
  'paxos-lost': 'copies',
  'block-mined': 'copies',
  'block-reorg': 'repairs',
  'block-confirmed': 'answers',
  'block-read': 'answers',
  'block-conflict': 'answers',
  'block-proposed': 'copies',
  'block-locked': 'votes',
  'block-decided': 'votes',
  'block-next-round': 'votes',
  'block-equivocated': 'faults',
  'read-index': 'answers',
  'leased-read': 'answers',
  'follower-read': 'answers',
  'local-read': 'answers',
  forwarded: 'answers',
  gathering: 'answers',
  refused: 'answers',
  'duplicate-answered': 'answers',
  called: 'answers',
  'call-returned': 'answers',
  breaker: 'verdicts',
  'policy-changed': 'verdicts',
  unavailable: 'answers',
  'timed-out': 'answers',
  invoked: 'answers',
  answered: 'answers',
  'hint-handed-off': 'repairs',
  'no-hint': 'repairs',
  'read-repaired': 'repairs',
  superseded: 'repairs',
  'anti-entropy-round': 'repairs',
  'anti-entropy-found-difference': 'repairs',
  reunited: 'repairs',
  healed: 'repairs',
  suspected: 'faults',
  'alive-again': 'faults',
  cut: 'faults',
  died: 'faults',
  touched: 'faults',
  crashed: 'faults',
  restarted: 'faults',
  switched: 'faults',
  contradiction: 'verdicts',
  'write-lost': 'verdicts',
};

/**
 * For these kinds of event, the log merges the events of several replicas into one line. The line's
 * `all` field lists the indices of those replicas.
 */
const MULTI_REPLICA_KINDS: ReadonlySet<RunEvent['kind']> = new Set([
  'became-pre-candidate',
  'lost-leader',
  'granted-vote',
  'refused-vote',
  'superseded',
  'anti-entropy-round',
]);

export const isMultiReplicaEvent = ({ event: note }: EventLogLine): boolean =>
  MULTI_REPLICA_KINDS.has(note.kind);
export const eventLogCategoryOf = (line: EventLogLine): EventLogCategory =>
  KIND_OF[line.event.kind];

/**
 * Returns the repeat count to show beside a line of the event log. Returns 1, meaning no repeats,
 * if the line's text already covers every occurrence, for example by listing all affected replicas.
 */
export function displayedRepeatCount({ count, all, event: note }: EventLogLine): number {
  return note.kind === 'gathering' || count <= all.length ? 1 : count;
}

/** Returns true if a log event involves `host`. An event about all replicas involves every host. */
export function involvesHost(
  line: EventLogLine,
  host: string,
  places: HostLookup,
  scenario: Scenario,
): boolean {
  const { event: note, slot, all } = line;
  if (slot >= 0) return places.hostOfSlot(slot) === host;
  if (isMultiReplicaEvent(line))
    return all.some((replicaSlot) => places.hostOfSlot(replicaSlot) === host);
  if (note.kind !== 'cut' && note.kind !== 'healed' && note.kind !== 'died') {
    return true;
  }
  const site = scenario.hosts.find(({ id }) => id === host)?.site;
  return all.some((fibre) => {
    const ends = scenario.fibres[fibre];
    return ends?.a === site || ends?.b === site;
  });
}

/**
 * Computes the lesson metrics ("readings") that need the replicas' internal state: leaders, terms,
 * votes, and the number of copies of a write.
 */
import { replicasByHost } from '../../../engine/mechanism/source.ts';
import type { RaftNote } from '../../../engine/protocol/raft/messages.ts';
import { freshSimulationOf } from './figures/replay.ts';
import type { ReadingKind } from './reading-names.ts';
import type { ObservedRun } from './short-forms.ts';
import type { ReadingValue } from '../../../formats/lesson/types.ts';

function factsOf({ simulation, service }: ObservedRun, host: string) {
  const replica = replicasByHost(simulation, service).get(host);
  return replica && simulation.facts(replica.slot);
}

const leads = (seen: ObservedRun, host: string): boolean => factsOf(seen, host)?.role === 'leader';

const faultsOf = ({ simulation: { played, now } }: ObservedRun) =>
  played.interventions.filter(({ kind, at }) => kind !== 'invoke' && at <= now);

/**
 * Replays the run and returns every Raft candidacy. A pre-vote that led to a real candidacy is not
 * listed separately.
 */
function candidaciesOf(seen: ObservedRun) {
  const { simulation, service } = seen;
  const { hosts } = simulation.scenario.services[service]!;
  const hostOf = new Map(
    [...replicasByHost(simulation, service)].map(([id, { slot }]) => [slot, id]),
  );
  const all: {
    host: string;
    term: number;
    isPreVote: boolean;
    refusers: Set<string>;
    wonAt?: number;
  }[] = [];
  const noted = (at: number, slot: number, any: { readonly kind: string }): void => {
    const note = any as RaftNote;
    const host = hostOf.get(slot);
    if (!host || !('term' in note)) return;
    const candidate = 'to' in note ? hosts[note.to] : host;
    const last = all.findLast((candidacy) => candidacy.host === candidate);
    if (note.kind === 'became-candidate' || note.kind === 'became-pre-candidate') {
      const isPreVote = note.kind === 'became-pre-candidate';
      if (last?.isPreVote && !isPreVote) all.splice(all.indexOf(last), 1);
      all.push({ host, term: note.term + Number(isPreVote), isPreVote, refusers: new Set() });
    } else if (last?.term !== note.term) return;
    else if (note.kind === 'became-leader') last.wonAt ??= at;
    else if (note.kind === 'refused-vote') last.refusers.add(host);
    else if (note.kind === 'granted-vote') last.refusers.delete(host);
  };
  freshSimulationOf(seen, {}, { noted }).runUntil(simulation.now);
  return all;
}

const ENDS_A_FAULT: readonly string[] = ['crash', 'restart', 'heal', 'takeover'];

/**
 * Counts the replicas that had a client's latest write at the time the write finished. A replica
 * has the write if it is in the replica's log or among its stored versions. Returns null if the
 * client has made no write.
 */
function copiesOf(seen: ObservedRun, client: string): number | null {
  const { simulation, history, service, key } = seen;
  const write = history.findLast(
    (operation) =>
      operation.byHand &&
      operation.op.key === key &&
      operation.op.f !== 'read' &&
      simulation.scenario.clients[operation.client]!.id === client,
  );
  if (!write) return null;
  const { id, outcome, invokedAt, finishedAt } = write;
  // If the write has no definite outcome, count its copies just before the next crash, restart,
  // repair or takeover.
  const change = faultsOf(seen).find(
    ({ at, kind }) => at > invokedAt && ENDS_A_FAULT.includes(kind),
  );
  const limit = change && (outcome === null || outcome === 'unknown') ? change.at - 1 : Infinity;
  const past = freshSimulationOf(seen);
  past.runUntil(Math.min(limit, outcome ? finishedAt : simulation.now));
  const { writes } = past;
  return [...replicasByHost(past, service).values()].filter((replica) => {
    if (!replica.up || !writes.covers(replica.service)) return false;
    if (replica.protocol.agreesBy === 'log') {
      const { entries, first, length } = writes.ofReplica(replica.slot).log;
      return entries.slice(0, length - first).some(({ request }) => request?.id === id);
    }
    const { versions } = writes.ofService(replica.service);
    const position = versions.positionOf(id);
    return position !== undefined && versions.is('had', position, replica.id);
  }).length;
}

/** The function that measures each reading that depends on the replicas' internal state. */
export const REPLICA_READINGS = {
  leads,
  leaders: (seen) =>
    [...replicasByHost(seen.simulation, seen.service).keys()].filter((host) => leads(seen, host))
      .length,
  term: (seen, host) => factsOf(seen, host)?.term ?? null,
  lastIndex: (seen, host) => factsOf(seen, host)?.lastLogIndex ?? null,
  refusedVotes: (seen, host) =>
    candidaciesOf(seen).reduce(
      (sum, candidacy) => sum + (candidacy.host === host ? candidacy.refusers.size : 0),
      0,
    ),
  electedAfterMs: (seen) => {
    const wonAt = Math.max(...candidaciesOf(seen).map((candidacy) => candidacy.wonAt ?? -1));
    const since = faultsOf(seen).findLast(({ at }) => at <= wonAt)?.at ?? 0;
    return wonAt < 0 ? null : Math.round((wonAt - since) / 1000);
  },
  copies: copiesOf,
} satisfies { [Kind in ReadingKind]?: (seen: ObservedRun, id: string) => ReadingValue };

export const isReplicaReading = (kind: ReadingKind): kind is keyof typeof REPLICA_READINGS =>
  kind in REPLICA_READINGS;

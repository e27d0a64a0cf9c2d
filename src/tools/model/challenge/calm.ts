/** The test of liveness: a run ends in a calm period, in which some replicas can talk freely and must get something done. */
import { SECOND } from '../../../engine/model.ts';
import type { Micros, ReplicaId } from '../../../engine/model.ts';
import type { CustomState } from '../../../engine/protocol/custom/types.ts';
import type { Intervention } from '../../../engine/scenario/types.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import { nameAmong } from './explore/faults.ts';
import type { FaultModel } from './explore/moves.ts';
import { KEY } from './schedules.ts';
import { isMajority } from '../../../engine/quorum.ts';

export interface Calm {
  /** Every crash and pause has ended by then. */
  readonly from: Micros;
  /** These reach each other. Any other replica reaches nobody. */
  readonly members: readonly ReplicaId[];
  /** The protocol's longest timeout, and how many of those the members get. */
  readonly timeout: Micros;
  readonly timeouts: number;
  /** What clients ask for. Without clients, a leader is enough. */
  readonly change: FaultModel['change'];
}

export const CALM_TIMEOUTS = 20;
/** A prolonged calm must fit in the page's ten minutes. */
export const TIMEOUT_MAX = 4 * SECOND;

/** Split votes have no bound, so a failure counts only if it lasts this much longer. */
export const prolonged = (calm: Calm): Calm => ({
  ...calm,
  // Code that counts ticks shows no timer as long as its election timeout.
  timeout: Math.max(calm.timeout, 1_200_000),
  timeouts: 5 * calm.timeouts,
});

/** Read from the run itself, so that they still fit once it is shrunk. */
function repairsOf(simulation: Simulation, { members }: Calm): Intervention[] {
  const { faults, scenario } = simulation;
  const at = simulation.now + 1;
  const hosts = scenario.hosts.map(({ id }) => id);
  const pairs = hosts.flatMap((a) =>
    hosts.filter((b) => a !== b).map((b): [string, string] => [a, b]),
  );
  const isInside = (pair: string[]) => pair.every((host) => members.includes(hosts.indexOf(host)));
  const isIn = (list: typeof faults.held, [from, to]: string[]) =>
    list.some(([a, b]) => a === from && b === to);
  const onPairs = [
    {
      kind: 'block',
      at,
      pairs: pairs.filter((pair) => !isInside(pair) && !isIn(faults.blocked, pair)),
    },
    {
      kind: 'unblock',
      at,
      pairs: pairs.filter((pair) => isInside(pair) && isIn(faults.blocked, pair)),
    },
    { kind: 'release', at, pairs: pairs.filter((pair) => isIn(faults.held, pair)) },
  ] as const;
  const flights = simulation.flights(0).filter(({ status }) => status !== 'died');
  const releases = flights
    .filter(({ id }) => faults.messages?.held[id])
    .toSorted((a, b) => b.id - a.id)
    .map((flight): Intervention => ({
      kind: 'message',
      at,
      action: 'release',
      message: nameAmong(scenario, flight, flights),
    }));
  return [...releases, ...onPairs.filter((pair) => pair.pairs.length > 0)];
}

/** The patient client of each member comes first, and the other asks while that one waits. */
function askMembers(simulation: Simulation, { members, change }: Calm): void {
  const { scenario, history, now } = simulation;
  const busy = new Set(
    history.filter(({ outcome }) => outcome === null).map(({ client }) => client),
  );
  for (const member of members) {
    const client = scenario.clients.find(
      ({ host }, at) => host === scenario.hosts[member]!.id && !busy.has(at),
    );
    if (!client || !change) continue;
    const request = { kind: 'change', key: KEY, change: { kind: change, amount: 1 } } as const;
    simulation.replay({ kind: 'invoke', at: now + 1, client: client.id, request });
  }
}

function hasProgress({ history, replicas }: Simulation, { from, members, change }: Calm): boolean {
  if (change)
    return history.some(
      ({ invokedAt, outcome }) => invokedAt > from && (outcome === 'ok' || outcome === 'declined'),
    );
  const states = members.map((member) => (replicas[member]!.state as CustomState).declared!);
  return states.some(
    ({ role, term }) =>
      role === 'leader' &&
      isMajority(states.filter((state) => state.term === term).length, replicas.length),
  );
}

/** How often in each timeout the calm looks for progress. */
const CHECKS = 4;

/**
 * Plays a calm, and returns true if nothing got done in all of it. `advance` runs the simulation to a time, and returns
 * false if the run is not to be judged further.
 */
export function staysStuck(
  simulation: Simulation,
  calm: Calm,
  advance: (until: Micros) => boolean,
): boolean {
  if (!advance(calm.from)) return false;
  for (const repair of repairsOf(simulation, calm)) simulation.replay(repair);
  for (let check = 0; check < CHECKS * calm.timeouts; check++) {
    if (check % CHECKS === 0) askMembers(simulation, calm);
    const until = calm.from + Math.ceil(((check + 1) * calm.timeout) / CHECKS);
    if (!advance(until) || hasProgress(simulation, calm)) return false;
  }
  return true;
}

/** Lets the members serve `rounds` of requests, which leaves every other replica far behind. */
export function keepBusy(simulation: Simulation, calm: Calm, rounds: number): void {
  simulation.runUntil(calm.from);
  for (const repair of repairsOf(simulation, calm)) simulation.replay(repair);
  simulation.runUntil(calm.from + 2 * calm.timeout);
  for (let round = 0; round < rounds; round++) {
    askMembers(simulation, calm);
    simulation.runUntil(simulation.now + Math.ceil(calm.timeout / CHECKS));
  }
}

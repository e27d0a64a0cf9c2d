/**
 * Tests the liveness of a user's protocol. The run is extended by a fault-free period, called a
 * "calm". During the calm, a chosen group of replicas (the members) is fully connected, and all
 * other replicas are isolated. The members must complete a client's request before the calm ends
 * or, if the challenge has no clients, elect a leader.
 *
 * A calm's network changes and requests are recorded as ordinary interventions, so a failing run
 * can be replayed.
 */
import { SECOND } from '../../../engine/model.ts';
import type { Micros, ReplicaId } from '../../../engine/model.ts';
import type { CustomState } from '../../../engine/protocol/custom/types.ts';
import type { Intervention } from '../../../engine/scenario/types.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import { messageSelectorFor } from './explore/faults.ts';
import type { FaultModel } from './explore/moves.ts';
import { CHALLENGE_KEY } from './schedules.ts';
import { isMajority } from '../../../engine/quorum.ts';

/**
 * A "calm": a fault-free period at the end of a run, in which the member replicas must make
 * progress.
 */
export interface FaultFreePeriod {
  /** The start of the period. Every crash and pause has ended by this time. */
  readonly from: Micros;
  /** The replicas that can reach each other. Every other replica is isolated. */
  readonly members: readonly ReplicaId[];
  /** The protocol's longest timeout. */
  readonly timeout: Micros;
  /** The length of the period, as a multiple of `timeout`. */
  readonly timeouts: number;
  /**
   * The kind of write that clients request. If it is null, there are no requests, and electing a
   * leader counts as progress.
   */
  readonly change: FaultModel['change'];
}

/** The usual length of a fault-free period, as a multiple of the protocol's longest timeout. */
export const TIMEOUTS_PER_FAULT_FREE_PERIOD = 20;
/**
 * The maximum `timeout` of a fault-free period. The period lasts a multiple of its `timeout`, and
 * the app can play at most ten minutes of a run. With this cap, the period fits even after
 * `extendFaultFreePeriod` has lengthened it.
 */
export const MAX_FAULT_FREE_TIMEOUT = 4 * SECOND;

/**
 * Returns a fault-free period that is at least five times as long as `calm`. Even a correct
 * protocol can stall for a while, because split votes can repeat by chance. So a stall counts as a
 * failure only if it also lasts through the longer period.
 */
export const extendFaultFreePeriod = (calm: FaultFreePeriod): FaultFreePeriod => ({
  ...calm,
  // Assume a timeout of at least 1.2 s. Some code implements its election timeout by counting the
  // ticks of a short timer, so the longest timer that it sets understates its real timeout.
  timeout: Math.max(calm.timeout, 1_200_000),
  timeouts: 5 * calm.timeouts,
});

/**
 * Returns the repairs: the interventions that start a fault-free period. They connect the members,
 * isolate the other replicas and release all held messages. They are computed from the simulation's
 * current faults, so they stay correct when faults are removed to minimise a failing run.
 */
function repairsOf(simulation: Simulation, { members }: FaultFreePeriod): Intervention[] {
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
      message: messageSelectorFor(scenario, flight, flights),
    }));
  return [...releases, ...onPairs.filter((pair) => pair.pairs.length > 0)];
}

/**
 * Sends a write to each member, from the first of the member's two clients that is idle. The first
 * client has a long deadline. The second has an ordinary deadline, and is used only while the first
 * is waiting for a reply.
 */
function askMembers(simulation: Simulation, { members, change }: FaultFreePeriod): void {
  const { scenario, history, now } = simulation;
  const busy = new Set(
    history.filter(({ outcome }) => outcome === null).map(({ client }) => client),
  );
  for (const member of members) {
    const client = scenario.clients.find(
      ({ host }, at) => host === scenario.hosts[member]!.id && !busy.has(at),
    );
    if (!client || !change) continue;
    const request = {
      kind: 'change',
      key: CHALLENGE_KEY,
      change: { kind: change, amount: 1 },
    } as const;
    simulation.replay({ kind: 'invoke', at: now + 1, client: client.id, request });
  }
}

function hasProgress(
  { history, replicas }: Simulation,
  { from, members, change }: FaultFreePeriod,
): boolean {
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

/** How often progress is checked within each `timeout` of a fault-free period. */
const CHECKS_PER_TIMEOUT = 4;

/**
 * Simulates a calm, and returns true if the members made no progress during the whole period.
 * `advance` must run the simulation up to the given time. It can return false to abandon the test,
 * in which case the result is false.
 */
export function runAndDetectNoProgress(
  simulation: Simulation,
  calm: FaultFreePeriod,
  advance: (until: Micros) => boolean,
): boolean {
  if (!advance(calm.from)) return false;
  for (const repair of repairsOf(simulation, calm)) simulation.replay(repair);
  for (let check = 0; check < CHECKS_PER_TIMEOUT * calm.timeouts; check++) {
    if (check % CHECKS_PER_TIMEOUT === 0) askMembers(simulation, calm);
    const until = calm.from + Math.ceil(((check + 1) * calm.timeout) / CHECKS_PER_TIMEOUT);
    if (!advance(until) || hasProgress(simulation, calm)) return false;
  }
  return true;
}

/**
 * Lets the members serve `rounds` rounds of requests while the other replicas are isolated, so that
 * those replicas fall far behind.
 */
export function runBusyPeriod(simulation: Simulation, calm: FaultFreePeriod, rounds: number): void {
  simulation.runUntil(calm.from);
  for (const repair of repairsOf(simulation, calm)) simulation.replay(repair);
  simulation.runUntil(calm.from + 2 * calm.timeout);
  for (let round = 0; round < rounds; round++) {
    askMembers(simulation, calm);
    simulation.runUntil(simulation.now + Math.ceil(calm.timeout / CHECKS_PER_TIMEOUT));
  }
}

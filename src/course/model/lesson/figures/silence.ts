/**
 * Computes the lesson figure which shows that a follower cannot tell a crashed leader from a
 * partitioned one.
 *
 * In the given run, the leader is either crashed or partitioned. The run is replayed to record the
 * leader's heartbeats to a follower. Then a "twin" run is simulated with the other of the two
 * faults. The twin's fault is timed so that the follower should receive exactly the same
 * heartbeats. `isAlike` reports whether it really did.
 */
import type { Flight } from '../../../../engine/kernel/ports.ts';
import { contactedHostOf, replicasByHost } from '../../../../engine/mechanism/source.ts';
import type { Micros } from '../../../../engine/model.ts';
import {
  runningReplicas,
  partitionSidesOfSimulation,
} from '../../../../engine/reading/replica-view.ts';
import type { Intervention } from '../../../../engine/scenario/types.ts';
import { leaderOf, leadersOf } from '../../../../engine/simulation/leader.ts';
import type { ObservedRun } from '../short-forms.ts';
import { manualPaymentsIn, freshSimulationOf } from './replay.ts';

interface SilentWorld {
  readonly fault: 'crash' | 'cut';
  readonly faultAt: Micros;
  /**
   * The heartbeats from the leader to the follower, up to the follower's election timeout.
   * `heardAt` is null for a heartbeat that was not delivered.
   */
  readonly heartbeats: readonly { readonly sentAt: Micros; readonly heardAt: Micros | null }[];
  readonly timeoutAt: Micros;
  /** The host that leads the follower's side at the end of the run, or null if there is none. */
  readonly newLeader: string | null;
}

/**
 * The data for the figure that compares a crashed leader with a partitioned one, as a follower sees
 * them.
 */
export interface SilentLeaderData {
  readonly leader: string;
  /**
   * The follower that the figure shows. Of the replicas that the paying client can still reach, it
   * is the first whose election timer expires.
   */
  readonly follower: string;
  /** The number of replicas that the follower can no longer reach. */
  readonly silentCount: number;
  readonly replicaCount: number;
  /**
   * True if the follower receives the same heartbeats at the same times in both runs, and times out
   * at the same time.
   */
  readonly isAlike: boolean;
  readonly rows: readonly SilentWorld[];
}

/** The number of delivered heartbeats to show before the silence begins. */
const SHOWN_HEARTBEATS = 3;

const isFault = ({ kind }: Intervention): boolean => kind === 'crash' || kind === 'cut';

function record(seen: ObservedRun, interventions: readonly Intervention[], faultAt: Micros) {
  const flights: Flight[] = [];
  const simulation = freshSimulationOf(
    seen,
    { interventions: interventions.toSorted((a, b) => a.at - b.at) },
    { sent: (flight) => void flights.push(flight) },
  );
  simulation.runUntil(faultAt - 1);
  const leader = leaderOf(simulation, seen.service);
  simulation.runUntil(seen.simulation.now);
  const canvassing = flights.filter(
    ({ kind, sentAt }) => sentAt >= faultAt && (kind === 'pre-vote' || kind === 'request-vote'),
  );
  return { simulation, flights, canvassing, leader };
}

/**
 * Returns the faults for the twin run: crashes in place of a cut, or a cut in place of a crash. The
 * faults are timed so that the follower receives the same last heartbeat in both runs.
 */
function otherFault(
  { simulation: { scenario } }: ObservedRun,
  { fault, faultAt, heartbeats }: SilentWorld,
  silent: readonly string[],
): Intervention[] {
  const last = heartbeats.findLast(({ heardAt }) => heardAt !== null)!;
  if (fault === 'cut') {
    const firstLost = heartbeats.find(({ heardAt }) => heardAt === null)?.sentAt ?? Infinity;
    return silent.map((host) => ({ kind: 'crash', host, at: Math.min(faultAt, firstLost - 1) }));
  }
  const sites = scenario.hosts.filter(({ id }) => silent.includes(id)).map(({ site }) => site);
  const fibres = scenario.fibres.filter(({ a, b }) => sites.includes(a) !== sites.includes(b));
  const at = Math.max(faultAt, last.heardAt! + 1);
  return fibres.length > 0 ? [{ kind: 'cut', fibres: fibres.map(({ id }) => id), at }] : [];
}

const inputOf = ({ heartbeats, timeoutAt }: SilentWorld): string =>
  [...heartbeats.flatMap(({ heardAt }) => heardAt ?? []), timeoutAt].join();

/**
 * Computes the figure's data. Returns null unless a crash or a cut has separated a paying client
 * from the leader.
 */
export function silentLeaderFigureData(seen: ObservedRun): SilentLeaderData | null {
  const { simulation, service, interventions } = seen;
  const [payment] = manualPaymentsIn(seen);
  const first = interventions.find(isFault);
  if (!payment || !first || first.at > simulation.now) return null;
  const replicas = replicasByHost(simulation, service);
  const side = partitionSidesOfSimulation(simulation).find(({ hosts }) =>
    hosts.includes(contactedHostOf(simulation, payment)),
  );
  const near = runningReplicas(simulation, service)
    .map(({ host }) => host)
    .filter((host) => side?.hosts.includes(host));
  const silent = [...replicas.keys()].filter((host) => !near.includes(host));
  const own = record(seen, interventions, first.at);
  const { leader } = own;
  const [follower] = own.canvassing.flatMap(({ from }) =>
    near.filter((host) => replicas.get(host)!.slot === from),
  );
  if (!leader || !follower || !silent.includes(leader)) return null;
  const sender = replicas.get(leader)!.slot;
  const receiver = replicas.get(follower)!.slot;

  const worldOf = (run: typeof own, { kind, at }: Intervention): SilentWorld => {
    const timeoutAt =
      run.canvassing.find(({ from }) => from === receiver)?.sentAt ?? simulation.now;
    const heartbeats = run.flights
      .filter(({ from, to }) => from === sender && to === receiver)
      .filter((flight) => flight.kind === 'append-entries' && flight.sentAt < timeoutAt)
      .map(({ sentAt, status, dueAt }) => ({
        sentAt,
        heardAt: status === 'delivered' ? dueAt : null,
      }));
    const heardCount = 1 + heartbeats.findLastIndex(({ heardAt }) => heardAt !== null);
    return {
      fault: kind === 'crash' ? 'crash' : 'cut',
      faultAt: at,
      heartbeats: heartbeats.slice(Math.max(0, heardCount - SHOWN_HEARTBEATS)),
      timeoutAt,
      newLeader: leadersOf(run.simulation, service).find((host) => near.includes(host)) ?? null,
    };
  };
  const world = worldOf(own, first);
  if (world.heartbeats.every(({ heardAt }) => heardAt === null)) return null;
  const faults = otherFault(seen, world, silent);
  if (!faults[0]) return null;
  const others = [...interventions.filter((intervention) => !isFault(intervention)), ...faults];
  const twin = worldOf(record(seen, others, faults[0].at), faults[0]);
  return {
    leader,
    follower,
    silentCount: silent.length,
    replicaCount: replicas.size,
    isAlike: inputOf(world) === inputOf(twin),
    rows: world.fault === 'crash' ? [world, twin] : [twin, world],
  };
}

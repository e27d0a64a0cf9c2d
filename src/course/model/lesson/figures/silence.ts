/** Two runs in which a follower stops hearing its leader: in one the leader crashed, in the other it is cut off. */
import type { Flight } from '../../../../engine/kernel/ports.ts';
import { hostOf, replicasOf } from '../../../../engine/mechanism/source.ts';
import type { Micros } from '../../../../engine/model.ts';
import { runningReplicas, sidesNow } from '../../../../engine/reading/replica-view.ts';
import type { Intervention } from '../../../../engine/scenario/types.ts';
import { leaderOf, leadersOf } from '../../../../engine/simulation/leader.ts';
import type { ObservedRun } from '../short-forms.ts';
import { paymentsIn, restarted } from './replay.ts';

interface SilentWorld {
  readonly fault: 'crash' | 'cut';
  readonly faultAt: Micros;
  /** From the leader to the follower, until the timeout. */
  readonly heartbeats: readonly { readonly sentAt: Micros; readonly heardAt: Micros | null }[];
  readonly timeoutAt: Micros;
  /** Who leads the follower's side in the end. */
  readonly newLeader: string | null;
}

export interface Silence {
  readonly leader: string;
  /** The first replica to time out, on the side of the phone that pays. */
  readonly follower: string;
  readonly silentCount: number;
  readonly replicaCount: number;
  /** True if the follower hears the same heartbeats at the same times in both runs, and times out alike. */
  readonly isAlike: boolean;
  readonly rows: readonly SilentWorld[];
}

/** How many heartbeats are kept from before the silence. */
const HEARD = 3;

const isFault = ({ kind }: Intervention): boolean => kind === 'crash' || kind === 'cut';

function record(seen: ObservedRun, interventions: readonly Intervention[], faultAt: Micros) {
  const flights: Flight[] = [];
  const simulation = restarted(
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

/** The other explanation of the same silence. It begins so that the last heartbeat that was heard still arrives. */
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

/** Null unless a crash or a cut has taken the leader from the side of a phone that pays. */
export function silenceOf(seen: ObservedRun): Silence | null {
  const { simulation, service, interventions } = seen;
  const [payment] = paymentsIn(seen);
  const first = interventions.find(isFault);
  if (!payment || !first || first.at > simulation.now) return null;
  const replicas = replicasOf(simulation, service);
  const side = sidesNow(simulation).find(({ hosts }) =>
    hosts.includes(hostOf(simulation, payment)),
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
  const [sender, receiver] = [leader, follower].map((host) => replicas.get(host)!.slot);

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
      heartbeats: heartbeats.slice(Math.max(0, heardCount - HEARD)),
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

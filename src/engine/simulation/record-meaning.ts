/** Completes a new intervention with what it means in the run on screen. */
import { asPlayed } from '../scenario/meaning.ts';
import type { Intervention, Meaning } from '../scenario/types.ts';
import { leaderOf } from './leader.ts';
import { PaymentWatch } from './payment-watch.ts';
import { repairInterventions } from './repair-all.ts';
import type { Simulation } from './simulation.ts';

export interface MeaningScope {
  /** The service on screen. */
  readonly service: string;
  /** True while the user steps through a payment. */
  readonly isStepping: boolean;
}

export const REPAIR_OF = { crash: 'restart', pause: 'resume' } as const;

const FAULTS: ReadonlySet<Intervention['kind']> = new Set([
  'cut',
  'crash',
  'pause',
  'block',
  'hold',
  'skew',
  'set',
  'storm',
]);

/** Without a `scope`, as in a lesson, only a repair gains a meaning. */
export function withMeaning(
  simulation: Simulation,
  intervention: Intervention,
  scope?: MeaningScope,
): Intervention {
  const { leaderOf: service } = intervention.meant ?? {};
  // The page's picture may be a moment old.
  const host = service === undefined ? null : leaderOf(simulation, service);
  const meant: Meaning = {
    ...intervention.meant,
    ...faultFollowed(simulation, intervention),
    ...(scope && leaderMet(simulation, intervention, service ?? scope.service)),
    ...(scope?.isStepping && intervention.kind !== 'invoke' && stopReached(simulation)),
  };
  return Object.keys(meant).length > 0
    ? { ...intervention, ...(host && { host }), meant }
    : intervention;
}

const played = ({ run, resolution }: Simulation): Intervention[] =>
  run.interventions.map((intervention, index) => asPlayed(intervention, index, resolution));

function faultFollowed(simulation: Simulation, repair: Intervention): Meaning {
  if (repair.kind !== 'restart' && repair.kind !== 'resume') return {};
  const all = played(simulation);
  const fault = all.findLast(
    (one) =>
      (one.kind === 'crash' || one.kind === 'pause') &&
      REPAIR_OF[one.kind] === repair.kind &&
      one.host === repair.host,
  );
  const follows = all.filter(({ meant }) => meant?.leaderOf !== undefined).indexOf(fault!);
  return follows < 0 ? {} : { follows };
}

/** Who leads matters to a fault that hits a healthy system, and to one that hits the leader. */
function leaderMet(simulation: Simulation, fault: Intervention, service: string): Meaning {
  // Where the voters are a setting, who leads is part of the strategy, and handing back would promote a standby.
  if (simulation.scenario.services[service]?.raft?.members) return {};
  const host = FAULTS.has(fault.kind) ? leaderOf(simulation, service) : null;
  if (host === null || simulation.run.interventions.at(-1)?.at === fault.at) return {};
  const matters =
    fault.meant?.leaderOf !== undefined ||
    ('host' in fault && fault.host === host) ||
    repairInterventions(simulation).length === 0;
  return matters ? { ledBy: { service, host } } : {};
}

/** Nothing unless time stands exactly at a stop, or has moved on only by interventions at it. */
function stopReached(simulation: Simulation): Meaning {
  const { now, run, scenario } = simulation;
  const all = played(simulation);
  const last = all.at(-1);
  if (last && last.at >= now) return last.meant?.stop ? { stop: last.meant.stop } : {};
  const payment = simulation.manualOperations.at(-1);
  const stops = payment ? simulation.observer(PaymentWatch)!.stopsOf(payment) : [];
  const [name] = stops.find(([, at]) => at === now) ?? [];
  const sent = run.interventions[all.findIndex(({ at }) => at === payment?.invokedAt)];
  if (!name || !sent) return {};
  return { stop: { client: scenario.clients[payment!.client]!.id, paidAt: sent.at, name } };
}

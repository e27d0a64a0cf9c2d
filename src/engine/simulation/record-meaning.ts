/**
 * Records the intent of an intervention that the user has just made, such as which host was the
 * leader at that time. The code also calls this intent the intervention's "meaning". When the run
 * is replayed in another consistency mode, meaning-resolver.ts uses the intent to apply the
 * intervention in the equivalent situation.
 */
import { interventionAsPlayed } from '../scenario/meaning.ts';
import type { Intervention, InterventionIntent } from '../scenario/types.ts';
import { leaderOf } from './leader.ts';
import { PaymentTracker } from './payment-watch.ts';
import { repairsForActiveFaults } from './repair-all.ts';
import type { Simulation } from './simulation.ts';

/** What the user is looking at when making an intervention. */
export interface InterventionViewContext {
  /** The id of the service that the page is showing. */
  readonly service: string;
  /** True while the user is stepping through the progress of a payment. */
  readonly isStepping: boolean;
}

/** The kind of intervention that repairs each kind of host fault. */
export const REPAIR_KIND_BY_FAULT = { crash: 'restart', pause: 'resume' } as const;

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

/**
 * Returns the intervention with the user's intent recorded in `meant`. `scope` says what the user
 * is looking at, and determines most of the intent. Without `scope`, as in lessons, the only intent
 * added is a reference from a restart or resume to the fault that it repairs.
 */
export function withRecordedIntent(
  simulation: Simulation,
  intervention: Intervention,
  scope?: InterventionViewContext,
): Intervention {
  const { leaderOf: service } = intervention.meant ?? {};
  // Look up the leader in the simulation, because the leader that the page showed may be slightly
  // out of date.
  const host = service === undefined ? null : leaderOf(simulation, service);
  const meant: InterventionIntent = {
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
  run.interventions.map((intervention, index) =>
    interventionAsPlayed(intervention, index, resolution),
  );

/**
 * If the intervention repairs a fault that was aimed at the leader, returns a reference to that
 * fault. A replay can then repair whichever host the fault hit.
 */
function faultFollowed(simulation: Simulation, repair: Intervention): InterventionIntent {
  if (repair.kind !== 'restart' && repair.kind !== 'resume') return {};
  const all = played(simulation);
  const fault = all.findLast(
    (candidate) =>
      (candidate.kind === 'crash' || candidate.kind === 'pause') &&
      REPAIR_KIND_BY_FAULT[candidate.kind] === repair.kind &&
      candidate.host === repair.host,
  );
  const follows = all.filter(({ meant }) => meant?.leaderOf !== undefined).indexOf(fault!);
  return follows < 0 ? {} : { follows };
}

/**
 * Returns an intent (`ledBy`) that records which host leads at the time of a fault. A replay then
 * makes the same host the leader before it applies the fault. The leader is recorded only if its
 * identity matters: if the fault hits the leader, or if no other fault is active.
 */
function leaderMet(
  simulation: Simulation,
  fault: Intervention,
  service: string,
): InterventionIntent {
  // A replay transfers the leadership to the recorded leader. If the scenario picks the voters
  // itself (`members`), that could promote a standby and change the design under test. So record no
  // leader in that case.
  if (simulation.scenario.services[service]?.raft?.members) return {};
  const host = FAULTS.has(fault.kind) ? leaderOf(simulation, service) : null;
  if (host === null || simulation.run.interventions.at(-1)?.at === fault.at) return {};
  const matters =
    fault.meant?.leaderOf !== undefined ||
    ('host' in fault && fault.host === host) ||
    repairsForActiveFaults(simulation).length === 0;
  return matters ? { ledBy: { service, host } } : {};
}

/**
 * If the run is paused exactly at a stop (a point in a payment's progress, such as its commit),
 * returns an intent that triggers the intervention at that stop. If the run has not advanced since
 * the previous intervention, that intervention's stop is reused.
 */
function stopReached(simulation: Simulation): InterventionIntent {
  const { now, run, scenario } = simulation;
  const all = played(simulation);
  const last = all.at(-1);
  if (last && last.at >= now) return last.meant?.stop ? { stop: last.meant.stop } : {};
  const payment = simulation.manualOperations.at(-1);
  const stops = payment ? simulation.observer(PaymentTracker)!.stopsOf(payment) : [];
  const [name] = stops.find(([, at]) => at === now) ?? [];
  const sent = run.interventions[all.findIndex(({ at }) => at === payment?.invokedAt)];
  if (!name || !sent) return {};
  return { stop: { client: scenario.clients[payment!.client]!.id, paidAt: sent.at, name } };
}

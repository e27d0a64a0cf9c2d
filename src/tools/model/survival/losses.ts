/**
 * Finds the confirmed writes that a failure lost, and for how long a write is at risk because only
 * one site has it. The writes come from probes, which are test clients that write continuously.
 */
import type { OperationRecord } from '../../../engine/history/history.ts';
import type { Flight, CloneableObserver, Slot } from '../../../engine/kernel/ports.ts';
import { Measurer } from '../../../engine/measure/measurer.ts';
import { INITIAL_VERSION_ID, SECOND } from '../../../engine/model.ts';
import type { Micros, VersionId } from '../../../engine/model.ts';
import { countLostCrdtUpdates } from '../../../engine/money/missing.ts';
import { dataKindLookupFor } from '../../../engine/scenario/built-in-kinds.ts';
import type { LostWrite, Simulation } from '../../../engine/simulation/simulation.ts';

/** Records when each write reached each replica. */
export class ArrivalLog implements CloneableObserver {
  readonly arrivals: { version: VersionId; slot: Slot; at: Micros }[] = [];
  /** The replicas that have answered a client or another service. */
  readonly responders = new Set<Slot>();

  clone(): ArrivalLog {
    const fields = { arrivals: [...this.arrivals], responders: new Set(this.responders) };
    return Object.assign(new ArrivalLog(), fields);
  }

  responded(_: Micros, slot: Slot): void {
    this.responders.add(slot);
  }

  delivered({ carries, from, to, sentAt, dueAt }: Flight): void {
    if (from < 0 || to < 0) return;
    for (const version of carries)
      this.arrivals.push({ version, slot: from, at: sentAt }, { version, slot: to, at: dueAt });
  }
}

/** Returns the services that the probes' writes have exercised. */
export const probedServicesOf = ({ scenario, replicas }: Simulation, { responders }: ArrivalLog) =>
  Object.values(scenario.services).filter((_, index) =>
    replicas.some(({ service, slot }) => service === index && responders.has(slot)),
  );

const confirmedIn = ({ history }: Simulation): OperationRecord[] =>
  history.filter(({ op, outcome }) => op.f !== 'read' && outcome === 'ok');

/**
 * Returns the confirmed writes that currently exist only on the machines in `doomed`. The result's
 * `window` is the longest time for which a confirmed write has existed only there. It is Infinity
 * if the write can never be replicated elsewhere.
 */
export function writesHeldOnlyBy(simulation: Simulation, doomed: readonly string[]) {
  const log = simulation.observer(ArrivalLog)!;
  const { scenario, replicas, now } = simulation;
  const services = Object.keys(scenario.services);
  const isSafe = (slot: Slot): boolean =>
    !doomed.includes(scenario.hosts[replicas[slot]!.host]!.id);
  const safeAt = new Map<VersionId, Micros>();
  for (const { version, slot, at } of log.arrivals)
    if (isSafe(slot)) safeAt.set(version, Math.min(at, safeAt.get(version) ?? at));
  const isConfined = scenario.clients.map(
    ({ service, key }) =>
      key !== undefined &&
      simulation.replicaHosts(service, key).every((host) => doomed.includes(host)),
  );
  const neverLeaves = ({ client }: OperationRecord): boolean => isConfined[client]!;
  // Also check the replicas' stored values, because not every protocol reports which writes a
  // message carries.
  const isHeld = ({ service, op, invokedAt }: OperationRecord): boolean =>
    replicas.some(({ slot, service: index }) => {
      const held = services[index] === service && isSafe(slot) && simulation.held(slot, op.key);
      return held && (simulation.operation(held.id)?.invokedAt ?? -1) >= invokedAt;
    });
  const confirmed = confirmedIn(simulation);
  const writes = confirmed.filter(
    (write) => neverLeaves(write) || !(safeAt.has(write.id) || isHeld(write)),
  );
  const lags = [
    ...confirmed.map(({ id, finishedAt }) => (safeAt.get(id) ?? 0) - finishedAt),
    ...writes.map((write) => (neverLeaves(write) ? Infinity : now - write.finishedAt)),
  ];
  const losesService = probedServicesOf(simulation, log).some(({ hosts }) =>
    hosts.every((host) => doomed.includes(host)),
  );
  return { writes, window: losesService ? Infinity : Math.max(0, ...lags) };
}

/**
 * Returns the loss window: how long a confirmed write can exist only on the machines in `doomed`,
 * which the failure will destroy. To measure it, a clone of the simulation runs without the failure
 * until the writes are replicated elsewhere.
 */
export function lossWindowOf(simulation: Simulation, doomed: readonly string[]): Micros {
  const shipping = Object.values(simulation.scenario.services).map(
    ({ raft }) => raft?.shipEvery ?? {},
  );
  const longest =
    120 * SECOND + Math.max(0, ...shipping.flatMap((intervals) => Object.values(intervals)));
  const spared = simulation.clone();
  let most = 1;
  for (let wait = 1000; ; wait = Math.ceil(1.2 * wait)) {
    const { writes, window } = writesHeldOnlyBy(spared, doomed);
    most = Math.max(most, window);
    if (writes.length === 0 || most > longest) return most;
    spared.runUntil(simulation.now + wait);
  }
}

/**
 * Returns the confirmed writes that a replicated log lost. Each write of a probe is normally based
 * on the probe's previous write. If it is based on an older version instead, the writes that it
 * skipped must have been lost.
 */
function skippedIn(simulation: Simulation): OperationRecord[] {
  const { services, clients } = simulation.scenario;
  const confirmed = confirmedIn(simulation);
  return clients.flatMap(({ service, key }, index) => {
    const kind = key !== undefined && dataKindLookupFor(services[service]!)(key);
    if (!kind || kind.join || kind.calls || kind.storedResult) return [];
    const own = confirmed.filter(({ client }) => client === index);
    return own.flatMap(({ seen }, nth) => {
      const base = own.findIndex(({ id }) => id === seen?.id);
      return base >= 0 || seen?.id === INITIAL_VERSION_ID ? own.slice(base + 1, nth) : [];
    });
  });
}

/**
 * Returns the number of confirmed writes that the failure lost. If the failure destroyed a site,
 * `destroyed` lists the writes that only this site held. If every machine has recovered,
 * `destroyed` is null.
 */
export function countWritesLostByFailure(
  simulation: Simulation,
  destroyed: readonly OperationRecord[] | null,
): number {
  // Ignore a loss that the probe caused itself. A write that timed out may be applied after the
  // probe's later writes and overwrite them, which is a conflict and not an effect of the failure.
  const isOwnConflict = ({ version, replacedBy, cause }: LostWrite): boolean => {
    const write = simulation.operation(version);
    let late = simulation.operation(replacedBy);
    while (late?.outcome === 'ok' && late.seen) late = simulation.operation(late.seen.id);
    return (
      cause !== 'crash' &&
      cause !== 'rollback' &&
      late?.outcome === 'unknown' &&
      late.invokedAt < write!.invokedAt
    );
  };
  const lost = new Set([
    ...[...(destroyed ?? []), ...skippedIn(simulation)].map(({ id }) => id),
    ...(simulation.observer(Measurer)?.lostWrites ?? [])
      .filter((lostWrite) => !isOwnConflict(lostWrite))
      .map(({ version }) => version),
  ]);
  // Use `countLostCrdtUpdates` only if every machine has recovered, because it would also count the writes that
  // are safe on the disk of a machine that is down.
  return lost.size + (destroyed ? 0 : countLostCrdtUpdates(simulation));
}

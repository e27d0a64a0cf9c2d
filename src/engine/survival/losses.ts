/** Finds the probes' confirmed writes that a failure lost. */
import type { OperationRecord } from '../history/history.ts';
import type { Flight, Observer, Slot } from '../kernel/ports.ts';
import { INITIAL } from '../model.ts';
import type { Micros, VersionId } from '../model.ts';
import { lostIn } from '../money/missing.ts';
import { kindsOf } from '../scenario/built-in-kinds.ts';
import type { Simulation } from '../simulation/simulation.ts';

/** Records when each write reached each replica. Branches run one at a time, so `clone` rewinds instead of copying. */
export class ArrivalLog implements Observer {
  readonly arrivals: { version: VersionId; slot: Slot; at: Micros }[] = [];
  /** The replicas that have answered a client or another service. */
  readonly responders = new Set<Slot>();
  private lengthAtFork: number | undefined;

  clone(): ArrivalLog {
    this.arrivals.length = this.lengthAtFork ??= this.arrivals.length;
    return this;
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

export const probedServicesOf = ({ scenario, replicas }: Simulation, { responders }: ArrivalLog) =>
  Object.values(scenario.services).filter((_, index) =>
    replicas.some(({ service, slot }) => service === index && responders.has(slot)),
  );

const confirmedIn = ({ history }: Simulation): OperationRecord[] =>
  history.filter(({ op, outcome }) => op.f !== 'read' && outcome === 'ok');

/** The confirmed writes that only the machines `doomed` have now, and for how long a write stays so. */
export function heldOnlyBy(simulation: Simulation, log: ArrivalLog, doomed: readonly string[]) {
  const { scenario, replicas, now } = simulation;
  const services = Object.keys(scenario.services);
  const isSafe = (slot: Slot): boolean =>
    !doomed.includes(scenario.hosts[replicas[slot]!.host]!.id);
  const safeAt = new Map<VersionId, Micros>();
  for (const { version, slot, at } of log.arrivals)
    if (isSafe(slot)) safeAt.set(version, Math.min(at, safeAt.get(version) ?? at));
  const isConfined = scenario.clients.map(
    ({ service, key }) =>
      key !== undefined && simulation.keepers(service, key).every((host) => doomed.includes(host)),
  );
  const neverLeaves = ({ client }: OperationRecord): boolean => isConfined[client]!;
  // Not every protocol says which writes a message carries, so the replicas' values count too.
  const isHeld = ({ service, op, invokedAt }: OperationRecord): boolean =>
    replicas.some(({ slot, service: index }) => {
      const held = services[index] === service && isSafe(slot) && simulation.held(slot, op.key);
      return held && (simulation.operation(held.id)?.invokedAt ?? -1) >= invokedAt;
    });
  const confirmed = confirmedIn(simulation);
  const writes = confirmed.filter(
    (one) => neverLeaves(one) || !(safeAt.has(one.id) || isHeld(one)),
  );
  const lags = [
    ...confirmed.map(({ id, finishedAt }) => (safeAt.get(id) ?? 0) - finishedAt),
    ...writes.map((one) => (neverLeaves(one) ? Infinity : now - one.finishedAt)),
  ];
  const losesService = probedServicesOf(simulation, log).some(({ hosts }) =>
    hosts.every((host) => doomed.includes(host)),
  );
  if (losesService) return { writes, window: Infinity };
  return { writes, window: writes.length > 0 ? Math.max(1, ...lags) : 0 };
}

/** The confirmed writes that their own probe's later write did not build on. This shows a log that forgot entries. */
function skippedIn(simulation: Simulation): OperationRecord[] {
  const { services, clients } = simulation.scenario;
  const confirmed = confirmedIn(simulation);
  return clients.flatMap(({ service, key }, index) => {
    const kind = key !== undefined && kindsOf(services[service]!)(key);
    if (!kind || kind.join || kind.calls || kind.told) return [];
    const own = confirmed.filter(({ client }) => client === index);
    return own.flatMap(({ seen }, nth) => {
      const base = own.findIndex(({ id }) => id === seen?.id);
      return base >= 0 || seen?.id === INITIAL ? own.slice(base + 1, nth) : [];
    });
  });
}

/** `destroyed` is null if every machine is back. */
export function lostCountIn(
  simulation: Simulation,
  destroyed: readonly OperationRecord[] | null,
): number {
  const lost = new Set([
    ...[...(destroyed ?? []), ...skippedIn(simulation)].map(({ id }) => id),
    ...simulation.measures().lostWrites.map(({ version }) => version),
  ]);
  // `lostIn` would also count what is safe on the disk of a machine that is down.
  return lost.size + (destroyed ? 0 : lostIn(simulation));
}

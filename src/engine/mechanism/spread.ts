/**
 * Computes the data of the `spread` view: which replicas had a write when that write ended, and
 * which replicas each site's reads contact.
 */
import { typicalLatencyOf } from '../analysis/typical.ts';
import type { OperationRecord } from '../history/history.ts';
import { SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import { requestClassifierFor } from '../reading/results.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { toShownValue } from '../diagram/values.ts';
import {
  contactedHostOf,
  hostsToShow,
  hostsThatAnsweredLast,
  replicasByHost,
  selectRequests,
  toShownRequest,
} from './source.ts';
import type { ShownValue } from '../diagram/values.ts';
import type { MechanismSource, ShownRequest } from './source.ts';
import type { SpreadMechanism } from './types.ts';
import { medianWait } from './waits.ts';
import type { WaitSummary } from './waits.ts';

export interface WriteSpreadSnapshot {
  readonly view: 'spread';
  readonly write: ShownRequest | null;
  readonly rows: readonly {
    readonly host: string;
    /**
     * The cable (direct network connection) to the next row's host, with its usual round-trip time.
     * It is null if there is no such cable.
     */
    readonly cable: { readonly roundTrip: Micros; readonly isCut: boolean } | null;
    /**
     * The value that the replica held when the write ended. If the write has not ended, it is the
     * current value.
     */
    readonly value: ShownValue | null;
    readonly isNew: boolean;
    readonly reads: WaitSummary;
    /** The hosts that took part in answering this host's latest successful read. */
    readonly asked: readonly string[];
  }[];
}

/**
 * How long the view keeps showing the user's write before it goes back to showing background
 * writes.
 */
const MANUAL_STAYS: Micros = 10 * SECOND;

function cableBetween({ simulation, cached }: MechanismSource, hosts: readonly string[]) {
  const { scenario, cuts } = simulation;
  const sites = new Set(
    scenario.hosts.filter(({ id }) => hosts.includes(id)).map(({ site }) => site),
  );
  const at = scenario.fibres.findIndex(({ a, b }) => sites.has(a) && sites.has(b));
  if (at < 0) return null;
  const { latency, reverse = latency } = scenario.fibres[at]!;
  return {
    roundTrip: cached(
      `cable ${at}`,
      () => typicalLatencyOf(latency).median + typicalLatencyOf(reverse).median,
    ),
    isCut: cuts[at]! >= 0,
  };
}

function writeToShow(
  source: MechanismSource,
  { site }: SpreadMechanism,
  staleRead: OperationRecord | undefined,
) {
  const { now, requests } = source.simulation;
  const writes = { key: source.key, operation: 'write' } as const;
  return (
    selectRequests(source, { ...writes, manual: true }).findLast(
      (write) => now - write.invokedAt < MANUAL_STAYS,
    ) ??
    (staleRead && requests.measurer.newestMissed(staleRead)) ??
    (staleRead && requests.measurer.lackedBy(staleRead.id)?.example) ??
    selectRequests(source, { ...writes, ...(site && { site }) }).findLast(
      ({ outcome }) => outcome,
    ) ??
    selectRequests(source, writes).at(-1)
  );
}

export function writeSpreadSnapshotOf(
  source: MechanismSource,
  mechanism: SpreadMechanism,
): WriteSpreadSnapshot {
  const { simulation, service, key, replay, cached } = source;
  const { count, resultOf } = requestClassifierFor(simulation);
  const replicas = replicasByHost(simulation, service);
  const hosts = hostsToShow(simulation, [...replicas.keys()], mechanism.hosts);
  const reads = selectRequests(source, { key, operation: 'read' });
  const places = hosts.map((host) => {
    const own = reads.filter((read) => contactedHostOf(simulation, read) === host);
    const stale = own.filter((read) => resultOf(read) === 'stale');
    return { host, own, stale, asked: hostsThatAnsweredLast(simulation, own) };
  });
  // Explain the stale read that contacted the most replicas, since it is the most surprising.
  const [worst] = places
    .filter(({ stale }) => stale.length > 0)
    .toSorted((a, b) => b.asked.length - a.asked.length || b.stale.length - a.stale.length);
  const write = writeToShow(source, mechanism, worst?.stale.at(-1));
  const heldIn = (moment: Simulation) =>
    hosts.map((host) => moment.held(replicas.get(host)!.slot, key));
  const held = write?.outcome
    ? cached(`spread ${write.id} ${hosts.join()}`, () =>
        heldIn(replay.simulationAt(write.finishedAt)),
      )
    : heldIn(simulation);
  const since = write
    ? selectRequests(source, { key, operation: 'write' }).filter(
        (other) => other.invokedAt >= write.invokedAt,
      )
    : [];
  return {
    view: 'spread',
    write: write ? toShownRequest(simulation, write) : null,
    rows: places.map(({ host, own, asked }, row) => ({
      host,
      cable: cableBetween(source, hosts.slice(row, row + 2)),
      value: held[row] ? toShownValue(simulation, service, key, held[row]) : null,
      isNew: since.some(({ id }) => id === held[row]?.id),
      reads: { median: medianWait(own), counts: count(own) },
      asked,
    })),
  };
}

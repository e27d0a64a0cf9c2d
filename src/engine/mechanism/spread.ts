/** Which replicas had one write when it ended, and which replicas the reads of each place ask. */
import { typicalOf } from '../analysis/typical.ts';
import type { OperationRecord } from '../history/history.ts';
import { SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import { resultsOf } from '../reading/results.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { shownValue } from '../diagram/values.ts';
import { hostOf, hostsToShow, lastAsked, replicasOf, select, shownRequest } from './source.ts';
import type { ShownValue } from '../diagram/values.ts';
import type { MechanismSource, ShownRequest } from './source.ts';
import type { SpreadMechanism } from './types.ts';
import { medianWait } from './waits.ts';
import type { Wait } from './waits.ts';

export interface SpreadSnapshot {
  readonly view: 'spread';
  readonly write: ShownRequest | null;
  readonly rows: readonly {
    readonly host: string;
    /** The direct cable to the next row's host, with its usual round trip. */
    readonly cable: { readonly roundTrip: Micros; readonly isCut: boolean } | null;
    /** What it held when the write ended, or holds now if the write has not. */
    readonly value: ShownValue | null;
    readonly isNew: boolean;
    readonly reads: Wait;
    /** The hosts that its latest answered read heard from. */
    readonly asked: readonly string[];
  }[];
}

/** A phone's write stays in the picture for this long, whatever the traffic writes. */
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
    roundTrip: cached(`cable ${at}`, () => typicalOf(latency).median + typicalOf(reverse).median),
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
    select(source, { ...writes, manual: true }).findLast(
      (one) => now - one.invokedAt < MANUAL_STAYS,
    ) ??
    (staleRead && requests.measurer.newestMissed(staleRead)) ??
    (staleRead && requests.measurer.lackedBy(staleRead.id)?.example) ??
    select(source, { ...writes, ...(site && { site }) }).findLast(({ outcome }) => outcome) ??
    select(source, writes).at(-1)
  );
}

export function spreadOf(source: MechanismSource, mechanism: SpreadMechanism): SpreadSnapshot {
  const { simulation, service, key, replay, cached } = source;
  const { count, resultOf } = resultsOf(simulation);
  const replicas = replicasOf(simulation, service);
  const hosts = hostsToShow(simulation, [...replicas.keys()], mechanism.hosts);
  const reads = select(source, { key, operation: 'read' });
  const places = hosts.map((host) => {
    const own = reads.filter((read) => hostOf(simulation, read) === host);
    const stale = own.filter((one) => resultOf(one) === 'stale');
    return { host, own, stale, asked: lastAsked(simulation, own) };
  });
  // The more replicas a stale read asked, the more it needs explaining.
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
    ? select(source, { key, operation: 'write' }).filter((one) => one.invokedAt >= write.invokedAt)
    : [];
  return {
    view: 'spread',
    write: write ? shownRequest(simulation, write) : null,
    rows: places.map(({ host, own, asked }, row) => ({
      host,
      cable: cableBetween(source, hosts.slice(row, row + 2)),
      value: held[row] ? shownValue(simulation, service, key, held[row]) : null,
      isNew: since.some(({ id }) => id === held[row]?.id),
      reads: { median: medianWait(own), counts: count(own) },
      asked,
    })),
  };
}

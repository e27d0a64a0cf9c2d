/** Checks a 200-client run's metrics by recomputing each one from the operation history. */
import { expect, test } from 'vitest';
import type { Mode, OperationRecord, Simulation } from '../../../src/engine/internal.ts';
import { LinearizabilityChecker } from '../../../src/engine/checker/linearizability.ts';
import { historyEventsOf } from '../../../src/engine/history/recorder.ts';
import { ISLAND, runOf, SECOND, simulated } from '../../engine/runs.ts';

const CUT_AT = 3 * SECOND;
const SETTINGS = [{ path: 'crowd.size', value: 200 }];
const SOUTH = ['nariman-point', 'worli'];

function crowded(mode: Mode) {
  const run = runOf({
    mode,
    settings: SETTINGS,
    interventions: [
      { kind: 'cut', at: CUT_AT, fibres: ISLAND },
      // Client Asha moves to the other side of the partition and reads there twice.
      { kind: 'move', at: CUT_AT + SECOND, client: 'asha', host: 'vashi' },
      ...[1.2, 2.4].map((after) => ({
        kind: 'invoke' as const,
        at: CUT_AT + after * SECOND,
        client: 'asha',
        request: { kind: 'check' as const, key: 'wallet' },
      })),
    ],
  });
  const simulation = simulated(run, 6 * SECOND);
  return { run, simulation };
}

const yes = ({ outcome }: OperationRecord): boolean => outcome === 'ok' || outcome === 'declined';
const isRead = ({ op }: OperationRecord): boolean => op.f === 'read';

function ranked(times: readonly number[], share: number): number | null {
  return times[Math.max(1, Math.ceil(share * times.length)) - 1] ?? null;
}

function latency(records: readonly OperationRecord[], read: boolean) {
  const times = records
    .filter((record) => record.outcome === 'ok' && isRead(record) === read)
    .map((record) => record.finishedAt - record.invokedAt)
    .toSorted((a, b) => a - b);
  const [p50, p90, p99, max] = [0.5, 0.9, 0.99, 1].map((share) => ranked(times, share));
  return { count: times.length, p50, p90, p99, max };
}

/**
 * Counts reads that missed a newer write acknowledged before they began, or that lack a surviving payment. `worst` is
 * the longest lag. lacking.property.test.ts recounts what a read lacks.
 */
function staleReads(simulation: Simulation): { reads: number; worst: number } {
  const records = simulation.history;
  const blamed = new Set(simulation.measures().violations.map(({ blame }) => blame));
  const written = new Map<string, OperationRecord[]>();
  for (const record of records) {
    if (record.outcome !== 'ok' || isRead(record)) continue;
    written.set(record.op.key, [...(written.get(record.op.key) ?? []), record]);
  }
  const byId = new Map(records.map((record) => [record.id, record]));
  let reads = 0;
  let worst = 0;
  for (const read of records) {
    if (read.outcome !== 'ok' || !isRead(read) || !read.seen) continue;
    const seen = byId.get(read.seen.id);
    // When the write seen by this read was acknowledged: Infinity if it never was, or -1 for the initial value.
    const finished = seen ? (seen.outcome === 'ok' ? seen.finishedAt : Infinity) : -1;
    const missed = (written.get(read.op.key) ?? []).filter(
      (write) => finished < write.invokedAt && write.finishedAt < read.invokedAt,
    );
    const lacked = simulation.requests.measurer.lackedBy(read.id);
    const lacksPayment = lacked !== undefined && lacked.surviving > 0;
    if (missed.length === 0 && (!lacksPayment || blamed.has(read.id))) continue;
    const oldest = lacksPayment ? [lacked.oldest] : missed;
    reads++;
    worst = Math.max(worst, read.invokedAt - Math.min(...oldest.map((one) => one.finishedAt)));
  }
  return { reads, worst };
}

function byPlace({ history, scenario }: Simulation) {
  return scenario.sites.map((_, place) => {
    const closed = history.filter((one) => one.place === place && one.outcome !== null);
    return { answered: closed.filter(yes).length, closed: closed.length };
  });
}

for (const mode of ['cp', 'ap'] as const) {
  test(`in ${mode} mode with 200 clients and a partition, the metrics match values recomputed from the history`, () => {
    const { simulation } = crowded(mode);
    const { history, scenario } = simulation;
    expect(history.length).toBeGreaterThan(2000);
    const measures = simulation.measures();
    const count = (outcome: OperationRecord['outcome']): number =>
      history.filter((one) => one.outcome === outcome).length;
    expect(measures.operations).toEqual({
      invoked: history.length,
      ok: count('ok'),
      declined: count('declined'),
      failed: count('failed'),
      unknown: count('unknown') + count(null),
    });
    expect(measures.byPlace).toEqual(byPlace(simulation));
    expect(measures.latency.read).toEqual(latency(history, true));
    expect(measures.latency.write).toEqual(latency(history, false));
    const stale = staleReads(simulation);
    expect([measures.staleReads, measures.stale.reads]).toEqual([stale.reads, stale.reads]);
    expect(measures.stale.worstT).toBe(stale.worst);
    const checker = new LinearizabilityChecker();
    const violations = historyEventsOf(history).flatMap((event) => checker.push(event) ?? []);
    expect(measures.violations.map(({ blame }) => blame)).toEqual(violations.map((v) => v.blame));
    expect(measures.traffic).toMatchObject({
      sent: simulation.messages.sent,
      answered: history.filter(yes).length,
    });
    expect(measures.samples.list.length).toBeGreaterThan(0);

    const hosts = scenario.services['main']!.hosts;
    const after = history.filter((one) => one.outcome !== null && one.invokedAt >= CUT_AT);
    const sides = [SOUTH, hosts.filter((host) => !SOUTH.includes(host))].map((side) => {
      const own = after.filter(({ replica }) => side.includes(hosts[replica]!));
      return [own.filter(yes).length, own.length];
    });
    const [[south, of], [north]] = sides as [[number, number], [number, number]];
    expect(north).toBeGreaterThan(100);
    if (mode === 'cp') expect(south).toBeLessThan(of / 4);
    else expect(south).toBeGreaterThan((3 * of) / 4);
    expect(violations.length > 0).toBe(mode === 'ap');
  });
}

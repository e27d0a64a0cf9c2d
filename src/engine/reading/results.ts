/**
 * Classifies each request by its result, and counts the requests with each result. Tables and views
 * all take their counts from here, so that they agree.
 */
import type { OperationRecord } from '../history/history.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { NamedReading, ReadingOperand, Reading, Readings } from './types.ts';

const NO_RESULTS = {
  waiting: 0,
  ok: 0,
  declined: 0,
  stale: 0,
  /**
   * The write was confirmed, and a live replica holds it, but reconciling the replicas now would
   * erase it.
   */
  atRisk: 0,
  /** The write was confirmed, but no live replica holds it. */
  lost: 0,
  refused: 0,
  timedOut: 0,
};
export type RequestResult = keyof typeof NO_RESULTS;
export type ResultCounts = Readonly<Record<RequestResult, number>>;

const OF_OUTCOME = {
  ok: 'ok',
  declined: 'declined',
  failed: 'refused',
  unknown: 'timedOut',
} as const;

/**
 * A cache of each simulation's results at its current time. A view asks for them many times, and
 * finding the lost writes can take a pass over the history.
 */
const cachedResults = new WeakMap<
  Simulation,
  { moment: string; results: ReturnType<typeof resultsNow> }
>();

/**
 * Returns functions that classify and count requests by result. They are valid until the simulation
 * advances.
 */
export function requestClassifierFor(simulation: Simulation) {
  const moment = `${simulation.now} ${simulation.events}`;
  if (cachedResults.get(simulation)?.moment !== moment)
    cachedResults.set(simulation, { moment, results: resultsNow(simulation) });
  return cachedResults.get(simulation)!.results;
}

function resultsNow({ requests: { lostWrites, measurer } }: Simulation) {
  const lost = new Set(lostWrites.map(({ version }) => version));
  const atRisk = measurer.writesAtRisk(lostWrites);
  const resultOf = ({ id, outcome }: OperationRecord): RequestResult => {
    if (outcome === null) return 'waiting';
    if (atRisk.has(id)) return 'atRisk';
    if (lost.has(id)) return 'lost';
    return measurer.staleness(id) ? 'stale' : OF_OUTCOME[outcome];
  };
  const count = (requests: readonly OperationRecord[]): ResultCounts => {
    const counts = { ...NO_RESULTS };
    for (const request of requests) counts[resultOf(request)]++;
    return counts;
  };
  return { resultOf, count };
}

type Counted = Exclude<RequestResult, 'ok' | 'declined'>;

/**
 * Returns the request results that a reading (a named number measured from a run) counts. The list
 * is empty if the reading measures anything else.
 */
export function resultsCountedBy(reading: Reading): readonly Counted[] {
  if ('op' in reading) {
    const parts = reading.of.map((operand) =>
      typeof operand === 'number' ? [] : resultsCountedBy(operand),
    );
    return reading.op === 'plus' && parts.every(({ length }) => length > 0)
      ? [...new Set(parts.flat())]
      : [];
  }
  if (reading.measure === 'requests' || (reading.measure === 'unanswered' && reading.outcome)) {
    const { outcome, stage, reason } = reading;
    const isUnanswered = outcome === 'failed' || outcome === 'unknown';
    return isUnanswered && !stage && !reason ? [OF_OUTCOME[outcome]] : [];
  }
  // Only a rollback can leave a write merely at risk. For any other cause, a loss is reported only
  // once no replica holds the write. So a reading that is limited to such a cause counts only
  // `lost` writes.
  if (reading.measure === 'lostWrites' && (reading.cause ?? 'rollback') !== 'rollback')
    return ['lost'];
  return OF_MEASURE[reading.measure] ?? [];
}

const OF_MEASURE: Partial<Record<string, readonly Counted[]>> = {
  unanswered: ['refused', 'timedOut'],
  open: ['waiting'],
  staleReads: ['stale'],
  atRisk: ['atRisk'],
  erased: ['lost'],
  lostWrites: ['lost', 'atRisk'],
};

function partOf(reading: ReadingOperand, result: Counted): ReadingOperand {
  if (typeof reading === 'number' || !resultsCountedBy(reading).includes(result)) return 0;
  if ('op' in reading)
    return { op: 'plus', of: reading.of.map((operand) => partOf(operand, result)) };
  if (reading.measure === 'lostWrites')
    return { ...reading, measure: result === 'lost' ? 'erased' : 'atRisk' };
  if (reading.measure !== 'unanswered') return reading;
  return { ...reading, outcome: result === 'refused' ? 'failed' : 'unknown' };
}

/**
 * Returns `readings` plus a breakdown of each reading that counts several kinds of result. Each
 * kind of result gets its own reading, with a name such as `NAME:refused` or `NAME:atRisk`.
 */
export const withResultBreakdowns = (readings: Readings): Readings =>
  Object.fromEntries(
    Object.entries(readings).flatMap(([name, reading]) => {
      const results = resultsCountedBy(reading);
      const parts = (results.length > 1 ? results : []).map((result): [string, NamedReading] => [
        `${name}:${result}`,
        { op: 'plus', of: [partOf(reading, result)], unit: 'count' },
      ]);
      return [[name, reading], ...parts];
    }),
  );

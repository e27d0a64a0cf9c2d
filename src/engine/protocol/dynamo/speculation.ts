/**
 * Implements speculative retry, as in Cassandra. If a read is slow, the coordinator asks one more
 * replica, after either a fixed delay or a percentile of its recent read latencies.
 *
 * As a simplification, the percentile is taken over the recent answered reads of all keys.
 * Cassandra instead keeps a histogram for each table, which includes timeouts and decays by half
 * each minute. Cassandra also never speculates at EACH_QUORUM.
 */
import type { Micros, OperationId } from '../../model.ts';
import { findQuorumShortfall } from './levels.ts';
import { keyPlacementOf, regionLookupFor } from './placement.ts';
import { sendReadRepair } from './read-repair.ts';
import { isOwner } from './store.ts';
import type { CoordinatedOperation, DynamoConfig, ReadLatencyStats, DynamoStep } from './types.ts';

const LATENCY_SAMPLES = 1000;

/**
 * Returns the initial read statistics. The speculation delay starts at half the read timeout, as in
 * Cassandra.
 */
export const initialReadLatencyStats = ({ readTimeout }: DynamoConfig): ReadLatencyStats => ({
  recentLatencies: [],
  count: 0,
  speculativeRetryDelay: readTimeout / 2,
  computedAt: 0,
});

/**
 * Cancels an answered read's speculative retry. If the retry delay is a percentile, also records the read's latency.
 */
export function onReadAnswered(step: DynamoStep, operation: OperationId, since: Micros): void {
  const { state, config, monotonicNow, out } = step;
  if (config.speculativeRetry === 0) return;
  out.cancelTimer(`operation/${operation}/more`);
  if (typeof config.speculativeRetry === 'number') return;
  const { readTimes } = state;
  readTimes.recentLatencies[readTimes.count % LATENCY_SAMPLES] = monotonicNow - since;
  readTimes.count += 1;
}

export function scheduleSpeculativeRetry(step: DynamoStep, operation: OperationId): void {
  const patience = speculationDelay(step);
  if (patience > 0) step.out.setTimer(`operation/${operation}/more`, patience, patience);
}

/**
 * Returns how long, in µs, a read waits before asking an extra replica, or 0 if it never asks. A
 * delay that is based on a percentile is recomputed once per read timeout, as in Cassandra.
 */
function speculationDelay({ state, config, monotonicNow }: DynamoStep): Micros {
  const { speculativeRetry, readTimeout } = config;
  if (typeof speculativeRetry === 'number') return speculativeRetry;
  const { readTimes } = state;
  if (readTimes.recentLatencies.length > 0 && monotonicNow - readTimes.computedAt >= readTimeout) {
    const sorted = readTimes.recentLatencies.toSorted((a, b) => a - b);
    const share = Number.parseFloat(speculativeRetry) / 100;
    readTimes.speculativeRetryDelay = sorted[Math.ceil(share * sorted.length) - 1]!;
    readTimes.computedAt = monotonicNow;
  }
  return readTimes.speculativeRetryDelay;
}

export function onSpeculationTimer(step: DynamoStep, operation: OperationId): void {
  const waiting = step.state.coordinations.get(operation);
  if (waiting?.kind === 'reading' && !waiting.hasReplied) askOneMore(step, waiting);
  if (waiting?.kind === 'repairing') repairOthers(step, waiting);
}

/** Sends the read to one more replica: the nearest that would help to complete the quorum. */
function askOneMore(
  step: DynamoStep,
  reading: Extract<CoordinatedOperation, { kind: 'reading' }>,
): void {
  const { state, config, out } = step;
  const { id, op } = reading.request;
  const region = regionLookupFor(config);
  const readFrom = reading.answers.map(({ from }) => from);
  const unmet = reading.required.filter(
    (share) => findQuorumShortfall([share], readFrom, region) !== null,
  );
  const next = keyPlacementOf(step, op.key).liveReplicas.find(
    (replica) =>
      !reading.askedReplicas.includes(replica) &&
      unmet.some((share) => share.region === null || share.region === region(replica)),
  );
  if (next === undefined) return;
  const askedReplicas = [...reading.askedReplicas, next];
  out.note({
    kind: 'coordinated',
    operation: id,
    key: op.key,
    phase: 'read',
    asked: askedReplicas,
  });
  out.send(next, { kind: 'read-request', operation: id, key: op.key });
  state.coordinations.set(id, { ...reading, askedReplicas });
}

/**
 * Called when a blocking read repair is slow. Sends the newest version to the key's other replicas
 * too, whose acknowledgements also count towards the repair.
 */
function repairOthers(
  step: DynamoStep,
  { request, newest, readFrom }: Extract<CoordinatedOperation, { kind: 'repairing' }>,
): void {
  const { state } = step;
  const { key } = request.op;
  const others = keyPlacementOf(step, key).liveReplicas.filter(
    (replica) =>
      replica !== state.self && !readFrom.includes(replica) && isOwner(state, key, replica),
  );
  sendReadRepair(step, newest, others, request.id);
}

import type { OperationRecord } from '../history/history.ts';
import type { OperationId } from '../model.ts';
import { ExactQuantiles } from './quantiles.ts';
import { isAnswered } from '../history/history.ts';
import type {
  LatencySummary,
  Measures,
  StaleRead,
  StaleReadSummary,
  TrafficCounts,
} from './measures.ts';

export const MAX_LISTED_STALE_READS = 50;

/**
 * Counts the messages and the answered operations of a run, and records latencies and stale reads.
 */
export class TrafficMeter {
  stale: StaleReadSummary = { reads: 0, worstK: 0, worstT: 0, latest: [] };
  private counts = { sent: 0, serving: 0, answered: 0 };
  private readLatencies = new ExactQuantiles();
  private writeLatencies = new ExactQuantiles();

  get traffic(): TrafficCounts {
    return { ...this.counts };
  }

  latency(): Measures['latency'] {
    return { read: summary(this.readLatencies), write: summary(this.writeLatencies) };
  }

  sent(serves: OperationId): void {
    this.counts.sent++;
    if (serves !== 0) this.counts.serving++;
  }

  finished(record: OperationRecord): void {
    if (isAnswered(record)) this.counts.answered++;
    if (record.outcome !== 'ok') return;
    const list = record.op.f === 'read' ? this.readLatencies : this.writeLatencies;
    list.add(record.finishedAt - record.invokedAt);
  }

  recordStaleRead(read: StaleRead): void {
    const { reads, worstK, worstT, latest } = this.stale;
    this.stale = {
      reads: reads + 1,
      worstK: Math.max(worstK, read.k),
      worstT: Math.max(worstT, read.t),
      latest: [...latest.slice(1 - MAX_LISTED_STALE_READS), read],
    };
  }

  clone(): TrafficMeter {
    const copy = new TrafficMeter();
    copy.stale = this.stale;
    copy.counts = { ...this.counts };
    copy.readLatencies = this.readLatencies.clone();
    copy.writeLatencies = this.writeLatencies.clone();
    return copy;
  }
}

function summary(times: ExactQuantiles): LatencySummary {
  return {
    count: times.length,
    p50: times.quantile(0.5),
    p90: times.quantile(0.9),
    p99: times.quantile(0.99),
    max: times.quantile(1),
  };
}

import { StalenessMeter } from '../checker/staleness.ts';
import type { Staleness } from '../checker/staleness.ts';
import { freshnessTimeOf } from '../history/as-of.ts';
import type { OperationRecord } from '../history/history.ts';
import { historyEventsOf } from '../history/recorder.ts';
import type { ClientId, Micros, OperationId } from '../model.ts';

export function stalenessByRead(
  records: readonly OperationRecord[],
): ReadonlyMap<OperationId, Staleness> {
  const operations = new Map(records.map((record) => [record.id, record]));
  const meter = new StalenessMeter();
  const behind = new Map<OperationId, Staleness>();
  for (const event of historyEventsOf(records)) {
    const record = operations.get(event.operation)!;
    const staleness = meter.push(event, record, (id) => operations.get(id));
    if (staleness) behind.set(event.operation, staleness);
  }
  return behind;
}

/**
 * A reply may state a bound on how old its data is. Counts the reads whose data was older than that
 * bound.
 */
export function countStalenessBoundBreaches(records: readonly OperationRecord[]): number {
  const behind = stalenessByRead(records);
  return records.filter((record) => {
    const freshAt = freshnessTimeOf(record);
    const { k, t } = behind.get(record.id) ?? { k: 0, t: 0 };
    return freshAt !== undefined && k > 0 && t > record.invokedAt - freshAt;
  }).length;
}

/**
 * Measures read staleness for clients that write, wait and then read. `afterOf` gives a client's
 * waiting time. The result groups the reads by waiting time, and says for each read how many
 * acknowledged writes it missed.
 */
export function missedWritesByReadDelay(
  records: readonly OperationRecord[],
  afterOf: (client: ClientId) => Micros | undefined,
): ReadonlyMap<Micros, readonly number[]> {
  const byDelay = new Map<Micros, number[]>();
  const behind = stalenessByRead(records);
  for (const { id, client } of records) {
    const after = afterOf(client);
    const misses = behind.get(id)?.k;
    if (after === undefined || misses === undefined) continue;
    const known = byDelay.get(after);
    if (known) known.push(misses);
    else byDelay.set(after, [misses]);
  }
  return byDelay;
}

// @everyday
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { toOperationRecords } from '../../../src/engine/checker/imported.ts';
import { StalenessMeter } from '../../../src/engine/checker/staleness.ts';
import type { OperationRecord } from '../../../src/engine/history/history.ts';
import {
  completionEventOf,
  historyEventsOf,
  invocationEventOf,
} from '../../../src/engine/history/recorder.ts';
import { INITIAL_VERSION_ID } from '../../../src/engine/model.ts';
import { recordsFrom } from '../history/history-records.ts';
import { litmus } from './litmus.ts';
import { forAll } from '../../for-all.ts';

function definition(
  read: OperationRecord,
  all: readonly OperationRecord[],
): { k: number; t: number } {
  const returned = all.find(({ id }) => id === read.seen!.id);
  const finish =
    read.seen!.id === 0
      ? -Infinity
      : returned?.outcome === 'ok'
        ? returned.finishedIndex
        : Infinity;
  const missed = all.filter(
    (write) =>
      write.op.f !== 'read' &&
      write.outcome === 'ok' &&
      write.op.key === read.op.key &&
      finish < write.invokedIndex &&
      write.finishedIndex < read.invokedIndex,
  );
  const earliest = Math.min(...missed.map(({ finishedAt }) => finishedAt));
  return { k: missed.length, t: missed.length === 0 ? 0 : read.invokedAt - earliest };
}

test('a read whose reply has no version is not measured for staleness', () => {
  const [record] = toOperationRecords(litmus('A r x 0'))!.records;
  const { version, ...silent } = completionEventOf(record!);
  expect(version).toBe(INITIAL_VERSION_ID);
  expect(new StalenessMeter().push(silent, record!, () => undefined)).toBeNull();
});

test('each read’s k- and t-staleness match the definition', async () => {
  let stale = 0;
  await forAll(
    200,
    fc.array(fc.nat(1_000_000), { minLength: 60, maxLength: 400, size: 'max' }),
    (ns) => {
      const records = recordsFrom(ns);
      const lookup = (id: number): OperationRecord | undefined => records.find((r) => r.id === id);
      const meter = new StalenessMeter();
      for (const event of historyEventsOf(records)) {
        const record = lookup(event.operation)!;
        const now = event.type === 'invoke' ? invocationEventOf(record) : completionEventOf(record);
        const measured = meter.push(now, record, lookup);
        if (event.type !== 'ok' || event.f !== 'read') {
          expect(measured).toBeNull();
          continue;
        }
        if (measured!.k > 0) stale++;
        expect(measured).toEqual(definition(record, records));
      }
    },
  );
  expect(stale).toBeGreaterThan(50);
});

// @everyday
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ChunkedList } from '../../../src/engine/history/chunked-list.ts';
import type { HistoryEvent } from '../../../src/engine/history/history.ts';
import { historyEventsOf, History } from '../../../src/engine/history/recorder.ts';
import type { Operation, Reply } from '../../../src/engine/model.ts';
import { packOperationId } from '../../../src/engine/model.ts';
import { historyOf, invocationOf } from './history-records.ts';
import { forAll } from '../../for-all.ts';

test('ChunkedList clones are independent of later pushes and sets', async () => {
  const command = fc.oneof(
    fc.record({ kind: fc.constant('push'), on: fc.nat(4) }),
    fc.record({ kind: fc.constant('set'), on: fc.nat(4), where: fc.nat() }),
    fc.record({ kind: fc.constant('clone'), on: fc.nat(4) }),
  );
  await forAll(fc.nat(600), fc.array(command, { maxLength: 60 }), (length, commands) => {
    const first = new ChunkedList<number>();
    for (let i = 0; i < length; i++) first.push(i);
    const lists = [{ list: first, model: first.toArray() }];
    let fresh = 10_000;
    for (const command of commands) {
      const { list, model } = lists[command.on % lists.length]!;
      if (command.kind === 'push') {
        list.push(++fresh);
        model.push(fresh);
      } else if (command.kind === 'clone') {
        lists.push({ list: list.clone(), model: model.slice() });
      } else if (model.length > 0) {
        list.set(command.where % model.length, ++fresh);
        model[command.where % model.length] = fresh;
      }
    }
    for (const { list, model } of lists) {
      expect(list.toArray()).toEqual(model);
      expect(list.length).toBe(model.length);
      expect(list.at(model.length)).toBeUndefined();
    }
  });
});

const invocation = (ordinal: number, op: Operation) => {
  const own = { deadline: 100, place: 1, byHand: true };
  return invocationOf({ id: packOperationId(0, ordinal), client: 0, op, invokedAt: 5, ...own });
};
const PAY: Operation = { f: 'update', key: 'wallet', change: { kind: 'pay', amount: 400 } };

test('completing an operation in a cloned history does not affect the original', () => {
  const history = new History();
  history.invoke(invocation(0, PAY));
  const branch = history.clone();
  const before = history.records;
  const id = packOperationId(0, 0);
  branch.complete(id, 9, { outcome: 'unknown', why: 'timed-out', answeredBy: [] });
  expect(history.operation(id)?.outcome).toBeNull();
  expect(branch.operation(id)).toMatchObject({
    outcome: 'unknown',
    finishedAt: 9,
    finishedIndex: 1,
  });
  history.complete(id, 8, {
    outcome: 'ok',
    answeredBy: [0],
    data: 100,
    seen: { id: 0, data: 500 },
  });
  expect(history.operation(id)).toMatchObject({ outcome: 'ok', data: 100 });
  expect(branch.operation(id)?.outcome).toBe('unknown');
  expect(before[0]?.outcome).toBeNull();
});

test('listeners receive the same events as `eventsOf` derives from the history’s records, in the same order', async () => {
  await forAll(fc.array(fc.nat(1_000_000), { maxLength: 300 }), (ns) => {
    const recorded = historyOf(ns);
    const heard: HistoryEvent[] = [];
    const again = new History();
    again.listen((event) => heard.push(event));
    for (const event of historyEventsOf(recorded.records)) {
      const record = recorded.operation(event.operation)!;
      if (event.type === 'invoke') again.invoke(record);
      else again.complete(record.id, record.finishedAt, record.reply!);
    }
    expect(heard).toEqual(historyEventsOf(recorded.records));
    expect(heard.map(({ index }) => index)).toEqual(heard.map((_, i) => i));
  });
});

const end = (op: Operation, reply: Reply): HistoryEvent => {
  const history = new History();
  let last: HistoryEvent | undefined;
  history.listen((event) => (last = event));
  history.invoke(invocation(0, op));
  history.complete(packOperationId(0, 0), 9, reply);
  return last!;
};

test('an operation’s outcome is converted to an ok, fail or info entry in the history', () => {
  const seen = { id: 7, data: 200 };
  const id = packOperationId(0, 0);
  const cas: Operation = { f: 'cas', key: 'wallet', expected: 7, data: 1 };
  expect(end(PAY, { outcome: 'ok', seen, answeredBy: [] })).toMatchObject({
    type: 'ok',
    f: 'update',
    version: id,
    seen: 7,
  });
  // The checker treats a declined update as a successful read, and a declined CAS as a failure.
  expect(end(PAY, { outcome: 'declined', seen, answeredBy: [] })).toMatchObject({
    type: 'ok',
    f: 'read',
    version: 7,
  });
  expect(end(cas, { outcome: 'declined', why: 'mismatch', seen, answeredBy: [] })).toMatchObject({
    type: 'fail',
    why: 'mismatch',
  });
  expect(end(PAY, { outcome: 'failed', why: 'no-leader', answeredBy: [] }).type).toBe('fail');
  expect(end(PAY, { outcome: 'unknown', why: 'timed-out', answeredBy: [] }).type).toBe('info');
  expect(end({ f: 'read', key: 'wallet' }, { outcome: 'ok', seen, answeredBy: [] })).toMatchObject({
    f: 'read',
    version: 7,
  });
});

test('invoking or completing an operation twice throws', () => {
  const history = new History();
  history.invoke(invocation(3, PAY));
  const id = packOperationId(0, 3);
  expect(() => history.invoke(invocation(3, PAY))).toThrow(/already invoked/);
  history.complete(id, 9, { outcome: 'failed', answeredBy: [] });
  expect(() => history.complete(id, 9, { outcome: 'ok', answeredBy: [] })).toThrow(/not open/);
  expect(history.operation(packOperationId(0, 2))).toBeUndefined();
});

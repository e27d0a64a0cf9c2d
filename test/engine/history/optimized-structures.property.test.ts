// @everyday
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { toOperationRecords } from '../../../src/engine/checker/imported.ts';
import { SessionChecker } from '../../../src/engine/checker/sessions.ts';
import { OperationMap } from '../../../src/engine/history/by-operation.ts';
import { historyEventsOf, History } from '../../../src/engine/history/recorder.ts';
import { OperationFlags } from '../../../src/engine/measure/marks.ts';
import { BatchedSessionChecker } from '../../../src/engine/measure/session-rounds.ts';
import { VersionTimestamps, compareTimestamps } from '../../../src/engine/measure/stamps.ts';
import { clientOf, packOperationId } from '../../../src/engine/model.ts';
import {
  cloneHints,
  dropHints,
  emptyHintStore,
  putHint,
} from '../../../src/engine/protocol/dynamo/hints.ts';
import { RecentWrites } from '../../../src/engine/protocol/dynamo/dedupe.ts';
import { operationTimerName } from '../../../src/engine/protocol/dynamo/timer-name.ts';
import type { Hint, DynamoVersion } from '../../../src/engine/protocol/dynamo/types.ts';
import { createRegisterMachine } from '../../../src/engine/protocol/state-machine/register.ts';
import { litmus } from '../checker/litmus.ts';
import { forAll } from '../../for-all.ts';

const idOf = (clients: number, ordinals: number) =>
  fc.tuple(fc.nat(clients), fc.nat(ordinals)).map(([client, at]) => packOperationId(client, at));
const KIND = fc.constantFrom('put', 'put', 'put', 'drop', 'clone');

test('`OperationMap`, a table keyed by operation id, behaves like a Map, with independent clones', async () => {
  const command = fc.record({ kind: KIND, on: fc.nat(4), id: idOf(20, 40) });
  await forAll(50, fc.array(command, { maxLength: 80, size: 'max' }), (commands) => {
    const all = [{ kept: new OperationMap<number>(), model: new Map<number, number>() }];
    commands.forEach(({ kind, on, id }, item) => {
      const { kept: actual, model } = all[on % all.length]!;
      if (kind === 'clone') return void all.push({ kept: actual.clone(), model: new Map(model) });
      actual.set(id, item);
      model.set(id, item);
    });
    const ids = commands.map(({ id }) => id);
    for (const { kept: actual, model } of all) {
      expect(ids.map((id) => actual.get(id))).toEqual(ids.map((id) => model.get(id)));
      for (const client of new Set(ids.map(clientOf))) {
        const own = [...model].filter(([id]) => clientOf(id) === client);
        const inOrder = own.toSorted(([a], [b]) => a - b).map(([, item]) => item);
        expect(actual.ofClient(client)).toEqual(inOrder);
      }
    }
  });
});

test('the hinted handoff store keeps one hint per (target replica, write) pair, oldest first', async () => {
  const command = fc.record({ kind: KIND, on: fc.nat(4), owner: fc.nat(1), id: idOf(1, 4) });
  await forAll(50, fc.array(command, { maxLength: 40, size: 'max' }), (commands) => {
    const all = [{ hints: emptyHintStore(), model: [] as Hint[] }];
    commands.forEach(({ kind, on, owner, id }, storedAt) => {
      const one = all[on % all.length]!;
      if (kind === 'clone') return void all.push({ ...one, hints: cloneHints(one.hints) });
      const isIt = (hint: Hint): boolean => hint.owner === owner && hint.version.value.id === id;
      const there = one.model.filter(isIt);
      one.model = one.model.filter((hint) => !isIt(hint));
      if (kind === 'drop') return expect(dropHints(one.hints, owner, [id])).toEqual(there);
      const version = { key: 'x', value: { id, data: 1 }, vector: [], seen: null };
      const hint: Hint = { owner, storedAt, version: { ...version, stamp: [storedAt, 0] } };
      putHint(one.hints, hint);
      one.model.push(hint);
    });
    for (const { hints, model } of all) expect(hints.list).toEqual(model);
  });
});

test.each([
  ['before', 'violated'],
  ['after', 'unknown'],
] as const)(
  'checking read-your-writes on blind writes needs timestamps: if they are supplied %s the check, the verdict is %s',
  (when, verdict) => {
    const { records } = toOperationRecords(litmus('B w x 1\nA w x 2\nA r x 1'))!;
    const stamps = new VersionTimestamps();
    const checker = new SessionChecker((a, b) => {
      const first = stamps.get(a);
      const second = stamps.get(b);
      return first && second && compareTimestamps(first, second);
    });
    const broken: number[] = [];
    const rounds = new BatchedSessionChecker(checker, stamps, ({ id }) => broken.push(id));
    const stamp = (): void => records.slice(0, 2).forEach(({ id }, at) => stamps.set(id, [at, 0]));
    if (when === 'before') stamp();
    for (const event of historyEventsOf(records)) {
      const record = records.find(({ id }) => id === event.operation)!;
      rounds.push(event, event.type === 'invoke' ? { ...record, outcome: null } : record);
    }
    if (when === 'after') stamp();
    const read = records[2]!;
    expect(rounds.flush().status(read.client)['read-your-writes'].verdict).toBe(verdict);
    expect(broken).toEqual(verdict === 'violated' ? [read.id] : []);
  },
);

test('`operationAt` returns an operation’s state as it was at an earlier point in the history', () => {
  const history = new History();
  const id = packOperationId(0, 0);
  const asked = { id, client: 0, process: 0, service: 'main', invokedAt: 5, deadline: 100 };
  history.invoke({ ...asked, op: { f: 'read', key: 'x' }, place: 0, byHand: false, replica: 0 });
  const open = history.operation(id);
  history.complete(id, 9, { outcome: 'unknown', why: 'timed-out', answeredBy: [] });
  const then = [0, 1, 2].map((events) => history.operationAt(id, events));
  expect(then).toEqual([undefined, open, history.operation(id)]);
});

test('the deduplication table keeps each client’s 16 latest writes, and a retry does not overwrite the original', async () => {
  const kind = fc.oneof({ arbitrary: fc.constant('put'), weight: 30 }, KIND);
  const command = fc.record({ kind, on: fc.nat(1), id: idOf(1, 40) });
  await forAll(50, fc.array(command, { maxLength: 200, size: 'max' }), (commands) => {
    const all = [{ kept: new RecentWrites(), model: new Map<number, DynamoVersion>() }];
    for (const { kind, on, id } of commands) {
      const { kept: actual, model } = all[on % all.length]!;
      const version = { value: { id } } as DynamoVersion;
      if (kind === 'clone') all.push({ kept: actual.clone(), model: new Map(model) });
      actual.add(version);
      if (!model.has(id)) model.set(id, version);
    }
    for (const { kept: actual, model } of all) {
      for (const { id } of commands) {
        const later = [...model.keys()].filter((it) => it > id && clientOf(it) === clientOf(id));
        expect(actual.versionOf(id)).toBe(later.length < 16 ? model.get(id) : undefined);
      }
    }
  });
});

test('`operationTimerName` returns the right timer name for each operation id, even when two ids collide in its cache', () => {
  const ids = [
    packOperationId(0, 0),
    packOperationId(0, 1),
    packOperationId(256, 1),
    packOperationId(0, 1),
  ];
  expect(ids.map(operationTimerName)).toEqual(ids.map((id) => `operation/${id}`));
});

test('replicas share the cached result of applying a log entry only if they held the same value beforehand', () => {
  const machine = createRegisterMachine({ a: 100 });
  const paying = (ordinal: number, amount: number) => {
    const op = { f: 'update', key: 'a', change: { kind: 'pay', amount } } as const;
    return { id: packOperationId(0, ordinal), client: 0, op };
  };
  const [first, second, apart, poor] = Array.from({ length: 4 }, () => machine.initial());
  machine.apply(apart!, paying(0, 30), 1, 1);
  machine.apply(poor!, paying(0, 95), 1, 1);
  const request = paying(1, 10);
  const states = [first!, second!, apart!, poor!];
  const replies = states.map((state) => machine.apply(state, request, 2, 1));
  expect(replies.map(({ outcome }) => outcome)).toEqual(['ok', 'ok', 'ok', 'declined']);
  expect(replies[1]).toBe(replies[0]);
  const left = states.map((state) => machine.versions(state)[0]!.value.data);
  expect(left).toEqual([90, 90, 60, 5]);
  const later = machine.initial();
  machine.apply(machine.initial(), request, 2, 1);
  machine.apply(later, request, 2 + 128, 1);
  expect(machine.versions(later)[0]!.stamp[0]).toBe(130);
});

test('changing a clone of `OperationFlags` does not affect the original, and vice versa', () => {
  const marks = new OperationFlags();
  for (let i = 0; i < 5000; i++) marks.addOperation();
  marks.add(0, 1);
  const clone = marks.clone();
  clone.addOperation();
  clone.add(0, 2);
  clone.add(5000, 4);
  marks.add(4999, 8);
  const marked = ({ flagsSnapshot }: OperationFlags) => [
    flagsSnapshot.length,
    ...[...flagsSnapshot.entries()].filter(([, m]) => m),
  ];
  expect(marked(marks)).toEqual([5000, [0, 1], [4999, 8]]);
  expect(marked(clone)).toEqual([5001, [0, 3], [5000, 4]]);
});

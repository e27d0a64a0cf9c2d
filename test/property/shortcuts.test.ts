/** What the engine keeps in a quicker way says what the plain way would, in a clone as in its original. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { imported } from '../../src/engine/checker/imported.ts';
import { SessionChecker } from '../../src/engine/checker/sessions.ts';
import { ByOperation } from '../../src/engine/history/by-operation.ts';
import { eventsOf, History } from '../../src/engine/history/recorder.ts';
import { SessionRounds } from '../../src/engine/measure/session-rounds.ts';
import { Stamps, byStamp } from '../../src/engine/measure/stamps.ts';
import { operationId } from '../../src/engine/model.ts';
import { cloneHints, dropHints, noHints, putHint } from '../../src/engine/protocol/dynamo/hints.ts';
import type { Hint } from '../../src/engine/protocol/dynamo/types.ts';
import { litmus } from './litmus.ts';

const idOf = (clients: number, ordinals: number) =>
  fc.tuple(fc.nat(clients), fc.nat(ordinals)).map(([client, at]) => operationId(client, at));
const KIND = fc.constantFrom('put', 'put', 'put', 'drop', 'clone');

test('what is kept by operation is a map, and clones go their own ways', () => {
  const command = fc.record({ kind: KIND, on: fc.nat(4), id: idOf(20, 40) });
  fc.assert(
    fc.property(fc.array(command, { maxLength: 80, size: 'max' }), (commands) => {
      const all = [{ kept: new ByOperation<number>(), model: new Map<number, number>() }];
      commands.forEach(({ kind, on, id }, item) => {
        const { kept, model } = all[on % all.length]!;
        if (kind === 'clone') return void all.push({ kept: kept.clone(), model: new Map(model) });
        kept.set(id, item);
        model.set(id, item);
      });
      const ids = commands.map(({ id }) => id);
      for (const { kept, model } of all) {
        expect(ids.map((id) => kept.get(id))).toEqual(ids.map((id) => model.get(id)));
      }
    }),
    { numRuns: 50 },
  );
});

test('there is one hint for an owner and a write, oldest first, in whatever order writes come', () => {
  const command = fc.record({ kind: KIND, on: fc.nat(4), owner: fc.nat(1), id: idOf(1, 4) });
  fc.assert(
    fc.property(fc.array(command, { maxLength: 40, size: 'max' }), (commands) => {
      const all = [{ hints: noHints(), model: [] as Hint[] }];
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
    }),
    { numRuns: 50 },
  );
});

test.each([
  ['before', 'violated'],
  ['after', 'unknown'],
] as const)('an answer is judged by the stamps of its time: stamped %s it, %s', (when, verdict) => {
  const { records } = imported(litmus('B w x 1\nA w x 2\nA r x 1'))!;
  const stamps = new Stamps();
  const checker = new SessionChecker((a, b) => {
    const [first, second] = [stamps.get(a), stamps.get(b)];
    return first && second && byStamp(first, second);
  });
  const broken: number[] = [];
  const rounds = new SessionRounds(checker, stamps, ({ id }) => broken.push(id));
  const stamp = (): void => records.slice(0, 2).forEach(({ id }, at) => stamps.set(id, [at, 0]));
  if (when === 'before') stamp();
  for (const event of eventsOf(records)) {
    rounds.push(
      event,
      records.find(({ id }) => id === event.operation)!,
    );
  }
  if (when === 'after') stamp();
  const read = records[2]!;
  expect(rounds.finish().status(read.client)['read-your-writes'].verdict).toBe(verdict);
  expect(broken).toEqual(verdict === 'violated' ? [read.id] : []);
});

test('the history tells an operation as it was at an earlier event', () => {
  const history = new History();
  const id = operationId(0, 0);
  const asked = { id, client: 0, process: 0, service: 'main', invokedAt: 5, deadline: 100 };
  history.invoke({ ...asked, op: { f: 'read', key: 'x' }, place: 0, byHand: false, replica: 0 });
  const open = history.operation(id);
  history.complete(id, 9, { outcome: 'unknown', why: 'timed-out', answeredBy: [] });
  const then = [0, 1, 2].map((events) => history.operationAt(id, events));
  expect(then).toEqual([undefined, open, history.operation(id)]);
});

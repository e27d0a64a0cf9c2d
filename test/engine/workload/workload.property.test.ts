// @everyday
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ClientActions } from '../../../src/engine/kernel/ports.ts';
import type { OperationRecord } from '../../../src/engine/history/history.ts';
import type { Reply, Request } from '../../../src/engine/model.ts';
import { amountOf, packOperationId } from '../../../src/engine/model.ts';
import { SimulatedClients } from '../../../src/engine/workload/clients.ts';
import type { ClientConfig } from '../../../src/engine/workload/client-config.ts';
import type { OpenLoopWorkload } from '../../../src/engine/workload/schedule.ts';
import { forAll } from '../../for-all.ts';

const CROWD: OpenLoopWorkload = {
  gapMin: 300_000,
  gapMax: 500_000,
  start: 0,
  keys: ['family/1', 'family/2'],
  readShare: 0.5,
  payMin: 10,
  payMax: 90,
};
const CLIENT: ClientConfig = {
  place: 3,
  service: 'main',
  slot: 1,
  replica: 1,
  deadline: 250_000,
  retries: 0,
};

/** Returns a pseudo-random number in [0, 1) by hashing the arguments, as the simulation kernel does. */
function draw(purpose: string, client: number, ordinal: number): number {
  let hash = 2166136261;
  for (const char of `${purpose}/${client}/${ordinal}`) {
    hash = Math.imul(hash ^ char.charCodeAt(0), 16777619) >>> 0;
  }
  hash = Math.imul(hash ^ (hash >>> 15), 2246822519) >>> 0;
  return ((hash ^ (hash >>> 13)) >>> 0) / 2 ** 32;
}

interface Event {
  readonly at: number;
  readonly run: () => void;
}

/** A minimal event loop for clients. `answer` gives the service's reply and delay, or null for none. */
class ClientHarness {
  now = 0;
  readonly requests: {
    readonly at: number;
    readonly attempt: number;
    readonly request: Request;
  }[] = [];
  readonly clients: SimulatedClients;
  private readonly answer: (
    request: Request,
    attempt: number,
  ) => { after: number; reply: Reply } | null;
  private events: Event[] = [];
  private readonly out: ClientActions;

  constructor(
    configs: readonly ClientConfig[],
    answer: (request: Request, attempt: number) => { after: number; reply: Reply } | null,
  ) {
    this.clients = new SimulatedClients(configs);
    this.answer = answer;
    this.out = {
      draw,
      setAlarm: (client, at, token) => {
        this.events.push({ at, run: () => this.clients.alarm(at, client, token, this.out) });
      },
      request: (client, _slot, request, attempt) => {
        this.requests.push({ at: this.now, attempt, request });
        const answered = this.answer(request, attempt);
        if (!answered) return;
        const at = this.now + answered.after;
        const run = () => this.clients.reply(at, client, request.id, answered.reply, this.out);
        this.events.push({ at, run });
      },
    };
    this.clients.start(0, this.out);
  }

  act(at: number, client: number, act: unknown): void {
    this.events.push({ at, run: () => this.clients.act(at, client, act, this.out) });
  }

  runUntil(end: number): readonly OperationRecord[] {
    for (;;) {
      this.events.sort((a, b) => a.at - b.at);
      const next = this.events[0];
      if (!next || next.at > end) return this.clients.history.records;
      this.events.shift();
      this.now = next.at;
      next.run();
    }
  }
}

const ok = (after: number) => () => ({
  after,
  reply: { outcome: 'ok', answeredBy: [1] } satisfies Reply,
});

test('the operations that simulated clients generate do not depend on the service’s replies', () => {
  const configs = [0, 1, 2].map(() => ({ ...CLIENT, retries: 3, workload: CROWD }));
  const asked = (harness: ClientHarness) =>
    harness.runUntil(20_000_000).map(({ id, op, invokedAt }) => ({ id, op, invokedAt }));
  const quick = asked(new ClientHarness(configs, ok(10_000)));
  const never = asked(new ClientHarness(configs, () => null));
  const refused = asked(
    new ClientHarness(configs, () => ({
      after: 5_000,
      reply: { outcome: 'failed', answeredBy: [] },
    })),
  );
  expect(quick.length).toBeGreaterThan(3 * 35);
  expect(never).toEqual(quick);
  expect(refused).toEqual(quick);
});

test('a client’s request intervals, fraction of reads, keys and amounts follow its workload settings', () => {
  const workload = { ...CROWD, start: 2_000_000, end: 400_000_000 };
  const harness = new ClientHarness([{ ...CLIENT, workload }], ok(10_000));
  const records = harness.runUntil(500_000_000);
  const first = records[0]!.invokedAt;
  expect(first).toBeGreaterThanOrEqual(workload.start);
  expect(first).toBeLessThanOrEqual(workload.start + workload.gapMax);
  records.slice(1).forEach(({ invokedAt }, i) => {
    const gap = invokedAt - records[i]!.invokedAt;
    expect(gap).toBeGreaterThanOrEqual(workload.gapMin);
    expect(gap).toBeLessThanOrEqual(workload.gapMax);
  });
  expect(records.at(-1)!.invokedAt).toBeLessThanOrEqual(workload.end);
  const reads = records.filter(({ op }) => op.f === 'read').length;
  expect(reads / records.length).toBeGreaterThan(0.4);
  expect(reads / records.length).toBeLessThan(0.6);
  const amounts = records.flatMap(({ op }) => (op.f === 'update' ? [amountOf(op.change)] : []));
  expect(Math.min(...amounts)).toBeGreaterThanOrEqual(workload.payMin);
  expect(Math.max(...amounts)).toBeLessThanOrEqual(workload.payMax);
  expect(new Set(records.map(({ op }) => op.key)).size).toBe(2);
});

// In the 450 ms case, the client has already begun its next operation when the reply arrives.
test.each([260_000, 450_000])(
  'an operation’s outcome stays unknown if its reply arrives after the deadline (reply delay: %i µs)',
  (after) => {
    const harness = new ClientHarness([{ ...CLIENT, workload: CROWD }], ok(after));
    const records = harness.runUntil(3_000_000);
    const closed = records.filter(({ outcome }) => outcome !== null);
    expect(closed.length).toBeGreaterThan(4);
    closed.forEach((record, i) => {
      expect(record).toMatchObject({
        outcome: 'unknown',
        why: 'timed-out',
        finishedAt: record.invokedAt + CLIENT.deadline,
        process: i,
      });
    });
  },
);

test('a client retries a failed request under the same id, and the history records one operation', () => {
  const refusedTwice = (_: Request, attempt: number) => ({
    after: 10_000,
    reply: {
      outcome: attempt < 2 ? 'failed' : 'ok',
      answeredBy: [1],
      ...(attempt < 2 ? { why: 'no-leader' } : {}),
    } satisfies Reply,
  });
  const harness = new ClientHarness([{ ...CLIENT, deadline: 1_000_000, retries: 5 }], refusedTwice);
  harness.act(5, 0, { kind: 'check', key: 'wallet' });
  const records = harness.runUntil(2_000_000);
  expect(harness.requests.map(({ attempt }) => attempt)).toEqual([0, 1, 2]);
  expect(new Set(harness.requests.map(({ request }) => request.id)).size).toBe(1);
  expect(records).toMatchObject([
    { id: packOperationId(0, 0), outcome: 'ok', invokedAt: 5, process: 0, byHand: true },
  ]);
  expect(records[0]?.why).toBeUndefined();
});

test('when a client stops retrying, the operation fails with the error of its last attempt', () => {
  const refusal = (after: number) => () => ({
    after,
    reply: { outcome: 'failed', why: 'no-quorum', answeredBy: [] } satisfies Reply,
  });
  const harness = new ClientHarness(
    [{ ...CLIENT, deadline: 200_000, retries: 1000 }],
    refusal(30_000),
  );
  harness.act(5, 0, { kind: 'check', key: 'wallet' });
  const [record] = harness.runUntil(2_000_000);
  expect(record).toMatchObject({ outcome: 'failed', why: 'no-quorum' });
  expect(record!.finishedAt).toBeLessThan(record!.deadline);
  expect(harness.requests.length).toBeGreaterThan(1);
  const once = new ClientHarness([{ ...CLIENT, retries: 0 }], refusal(30_000));
  once.act(5, 0, { kind: 'check', key: 'wallet' });
  expect(once.runUntil(2_000_000)).toMatchObject([{ outcome: 'failed', finishedAt: 30_005 }]);
  expect(once.requests.length).toBe(1);
});

test('a request’s outcome is `unknown`, not `failed`, if any of its attempts got no reply', () => {
  const act = { kind: 'check', key: 'wallet' };
  const client = { ...CLIENT, deadline: 500_000, retries: 2, retryAfter: 100_000 };
  const silent = new ClientHarness([client], () => null);
  silent.act(0, 0, act);
  expect(silent.runUntil(1_000_000)).toMatchObject([{ outcome: 'unknown', finishedAt: 500_000 }]);
  expect(silent.requests.map(({ at }) => at)).toEqual([0, 100_000, 200_000]);
  expect(new Set(silent.requests.map(({ request }) => request.id)).size).toBe(1);

  // The first attempt gets no reply, so the outcome stays unknown although the retries fail.
  const refusal = { outcome: 'failed', why: 'no-quorum', answeredBy: [] } satisfies Reply;
  const refused = new ClientHarness([client], (_, attempt) =>
    attempt === 0 ? null : { after: 1000, reply: refusal },
  );
  refused.act(0, 0, act);
  expect(refused.runUntil(1_000_000)).toMatchObject([{ outcome: 'unknown', finishedAt: 500_000 }]);
  expect(refused.requests.length).toBe(3);

  // The first attempt's success arrives late, at 115 ms, after the second attempt has failed and before the third is
  // sent. It still completes the operation as `ok`.
  const late = new ClientHarness([client], (_, attempt) =>
    attempt === 0 ? ok(115_000)() : { after: 1000, reply: refusal },
  );
  late.act(0, 0, act);
  expect(late.runUntil(1_000_000)).toMatchObject([{ outcome: 'ok', finishedAt: 115_000 }]);
});

test('a client with the `follows` setting reads a key a fixed delay after another client has written it successfully', () => {
  const workload = { ...CROWD, readShare: 0.3, blind: true, removeShare: 0.25 };
  const answer = ({ op }: Request) => ({
    after: 10_000,
    reply: { outcome: op.f === 'write' && op.data === 50 ? 'failed' : 'ok', answeredBy: [1] },
  });
  const configs = [
    { ...CLIENT, workload },
    { ...CLIENT, follows: { client: 0, after: 7000 } },
  ];
  const harness = new ClientHarness(
    configs,
    answer as (request: Request) => { after: number; reply: Reply },
  );
  const records = harness.runUntil(200_000_000);
  const writes = records.filter(({ op }) => op.f === 'write');
  const removed = writes.filter(({ op }) => op.f === 'write' && op.data === null);
  expect(removed.length / writes.length).toBeGreaterThan(0.15);
  expect(removed.length / writes.length).toBeLessThan(0.35);
  expect(writes.some(({ outcome }) => outcome === 'failed')).toBe(true);
  expect(
    records.filter(({ client }) => client === 1).map(({ op, invokedAt }) => ({ op, invokedAt })),
  ).toEqual(
    writes
      .filter(({ outcome }) => outcome === 'ok')
      .map(({ op, finishedAt }) => ({
        op: { f: 'read', key: op.key },
        invokedAt: finishedAt + 7000,
      })),
  );
});

test('a request made while the client is busy is dropped, but still uses up an operation id', () => {
  const harness = new ClientHarness([CLIENT], ok(100_000));
  const pay = { kind: 'change', key: 'wallet', change: { kind: 'pay', amount: 400 } };
  harness.act(5, 0, pay);
  harness.act(10, 0, { kind: 'check', key: 'wallet' });
  harness.act(200_000, 0, { kind: 'check', key: 'wallet' });
  expect(harness.runUntil(1_000_000)).toMatchObject([
    { id: packOperationId(0, 0), op: { f: 'update', change: { amount: 400 } }, place: 3 },
    { id: packOperationId(0, 2), op: { f: 'read' } },
  ]);
});

test('a client has at most one operation in flight, under any requests and replies', async () => {
  const outcomes = ['ok', 'declined', 'failed', 'unknown'] as const;
  const answers = fc.array(fc.record({ after: fc.nat(600_000), outcome: fc.nat(4) }), {
    minLength: 1,
    maxLength: 20,
  });
  await forAll(answers, fc.array(fc.nat(5_000_000), { maxLength: 10 }), (list, acts) => {
    let turn = 0;
    const harness = new ClientHarness([{ ...CLIENT, retries: 2, workload: CROWD }], () => {
      const { after, outcome } = list[turn++ % list.length]!;
      const known = outcomes[outcome];
      return known ? { after, reply: { outcome: known, answeredBy: [1] } } : null;
    });
    for (const at of acts) harness.act(at, 0, { kind: 'check', key: 'wallet' });
    const records = harness.runUntil(5_000_000);
    records.forEach((record, i) => {
      const next = records[i + 1];
      expect(record.outcome === null).toBe(record.id === harness.clients.openOperation(0));
      if (record.outcome === null) return expect(next).toBeUndefined();
      expect(record.finishedAt).toBeLessThanOrEqual(record.deadline);
      if (!next) return undefined;
      expect(next.invokedIndex).toBeGreaterThan(record.finishedIndex);
      expect(next.process !== record.process).toBe(record.outcome === 'unknown');
      return undefined;
    });
  });
});

test('a clone of the simulated clients does not change when the original keeps running', () => {
  const harness = new ClientHarness([{ ...CLIENT, workload: CROWD }], ok(50_000));
  harness.runUntil(2_000_000);
  const clone = harness.clients.clone();
  const before = clone.history.records;
  const later = harness.runUntil(4_000_000);
  expect(clone.history.records).toEqual(before);
  expect(later.length).toBeGreaterThan(before.length);
  expect(later.slice(0, before.length - 1)).toEqual(before.slice(0, -1));
});

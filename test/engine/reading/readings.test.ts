import { describe, expect, test } from 'vitest';
import { runOf as testRun, pay, SECOND, simulated } from '../runs.ts';
import type { OperationRecord, Run, Simulation } from '../../../src/library.ts';
import {
  evaluateReading,
  createSimulationForReadings,
} from '../../../src/engine/reading/evaluate.ts';
import type { OperationFilter, Reading } from '../../../src/engine/reading/types.ts';
import { MERGING_SYSTEM } from '../../../src/course/content/systems/merging/index.ts';
import { PAYTM_SYSTEM } from '../../../src/course/content/systems/paytm/index.ts';
import { runOfSystem } from '../../../src/engine/systems/runs.ts';
import { TRAINS_SYSTEM } from '../../../src/course/content/systems/trains/index.ts';
import { UPI_EVENING_SYSTEM } from '../../../src/course/content/systems/upi-evening/index.ts';
import { UPI_SYSTEM } from '../../../src/course/content/systems/upi/index.ts';

type Test = (one: OperationRecord) => boolean;

function at(seconds: number, run: Run): Simulation {
  return simulated(run, seconds * SECOND, { chronicle: false });
}
const idsOf = (all: readonly OperationRecord[]) => all.map(({ id }) => id);
const valueIn = (run: Simulation) => (reading: Reading) => evaluateReading(reading, run).value;
const isOk: Test = ({ outcome }) => outcome === 'ok';
const took = (one: OperationRecord) => one.finishedAt - one.invokedAt;
const paid = ({ op }: OperationRecord) =>
  op.f === 'update' && op.change.kind === 'pay' ? op.change.amount : 0;
const total = (all: readonly OperationRecord[]) => all.reduce((sum, one) => sum + paid(one), 0);

function expectCount(run: Simulation, reading: Reading, wanted: readonly OperationRecord[]): void {
  expect(wanted.length).toBeGreaterThan(0);
  expect(evaluateReading(reading, run)).toEqual({
    value: wanted.length,
    operations: idsOf(wanted),
  });
}

const island = testRun({ scenario: 'mumbai-island-cut', mode: 'cp', seed: 3 });

describe('metrics computed from a run with a partition', () => {
  const run = at(40, island);
  const value = valueIn(run);
  const { sites, clients, services } = run.scenario;
  const closed = run.history.filter(({ outcome }) => outcome !== null);
  const some = closed.findLast(isOk)!;
  const failed = closed.find(({ outcome }) => outcome === 'failed')!;
  const client = clients[some.client]!.id;
  const sides = run.scenario.cuts[0]!.groups.map(({ hosts }) => hosts);
  const smallSide = sides.find(({ length }) => length < 3)!;
  const hostOf = ({ replica }: OperationRecord) => services['main']!.hosts[replica]!;
  const isInCut: Test = ({ invokedAt: t }) => t >= 10 * SECOND && t < 30 * SECOND;

  test.each<[OperationFilter, Test]>([
    [{ site: sites[some.place]!.id }, ({ place }) => place === some.place],
    [{ client: [client, 'nobody'] }, (one) => one.client === some.client],
    [{ key: some.op.key }, ({ op }) => op.key === some.op.key],
    [{ host: services['main']!.hosts[some.replica]! }, ({ replica }) => replica === some.replica],
    [{ service: 'ma*', operation: 'read' }, ({ op }) => op.f === 'read'],
    [{ operation: 'write' }, ({ op }) => op.f !== 'read'],
    [{ outcome: 'failed' }, ({ outcome }) => outcome === 'failed'],
    [{ reason: failed.why! }, ({ why }) => why === failed.why],
    [{ from: 'partition', to: 'heal' }, ({ invokedAt: t }) => t >= 10 * SECOND && t < 30 * SECOND],
    [{ from: some.invokedAt }, ({ invokedAt }) => invokedAt >= some.invokedAt],
    [{ to: some.invokedAt }, ({ invokedAt }) => invokedAt < some.invokedAt],
    [{ within: took(failed) }, (one) => took(one) <= took(failed)],
    [{ last: 5 * SECOND }, ({ invokedAt }) => invokedAt >= 35 * SECOND],
    [{ change: 'pay' }, (one) => paid(one) > 0],
    [{ minority: true }, (one) => isInCut(one) && smallSide.includes(hostOf(one))],
    [{ above: 20 }, (one) => paid(one) > 20],
  ])(
    'a filtered `requests` metric counts exactly the requests that match the filter: %j',
    (filter, holds) => {
      expect(closed.every(holds)).toBe(false);
      expectCount(run, { measure: 'requests', ...filter }, closed.filter(holds));
    },
  );

  test('the outcome counts, availability and total amount paid match values computed directly from the operations', () => {
    const unanswered = closed.filter(({ outcome }) => /failed|unknown/.test(outcome!));
    expectCount(run, { measure: 'ok' }, closed.filter(isOk));
    expectCount(run, { measure: 'unanswered' }, unanswered);
    expect(value({ measure: 'availability' })).toBeCloseTo(1 - unanswered.length / closed.length);
    expect(value({ measure: 'amount', outcome: 'ok' })).toBe(total(closed.filter(isOk)));
  });

  test.each([1, 50, 99, 100])(
    'latency at percentile %i uses the nearest-rank method',
    (percentile) => {
      const times = closed.filter(isOk).map(took);
      const covers = (time: number) =>
        times.filter((other) => other <= time).length * 100 >= percentile * times.length;
      const wanted = Math.min(...times.filter(covers));
      const result = evaluateReading({ measure: 'latency', percentile }, run);
      expect(result.value).toBe(wanted / 1000);
      expect(result.operations.map((id) => took(run.operation(id)!))).toEqual([wanted]);
    },
  );

  test('the metrics `keys`, `sites`, `lastRead` and `lastLatency` match values recomputed from the history', () => {
    const own = closed.filter((one) => one.client === some.client && one.id <= some.id);
    const filter = { client, to: some.invokedAt + 1 };
    expect(value({ measure: 'keys' })).toBe(5);
    expect(value({ measure: 'sites' })).toBe(
      new Set(clients.filter((c) => c.workload).map((c) => c.site)).size,
    );
    expect(value({ measure: 'sites', client })).toBe(1);
    expect(value({ measure: 'lastLatency', ...filter })).toBe(took(some) / 1000);
    const read = own.findLast((one) => one.op.f === 'read' && isOk(one))!;
    expect(value({ measure: 'lastRead', client, to: read.invokedAt + 1 })).toBe(read.seen!.data);
  });

  test('metrics report the partition’s duration, the size of its largest side and the number of readable replicas', () => {
    const during = valueIn(at(20, island));
    const readings: Reading[] = [
      { measure: 'partitionTime' },
      { measure: 'largestSide', service: 'main' },
    ];
    expect(readings.map(during)).toEqual([10_000, 3]);
    expect(readings.map(value)).toEqual([20_000, 5]);
    const readable = { measure: 'readable', service: 'main', key: 'wallet-1' } as const;
    expect([during(readable), value(readable)]).toEqual([3, 5]);
  });

  test('a request that is still in flight is not counted', () => {
    const early = at((some.invokedAt + 1) / SECOND, island);
    expect(early.operation(some.id)!.outcome).toBeNull();
    expect(evaluateReading({ measure: 'requests' }, early).operations).not.toContain(some.id);
    const open = closed.filter((one) => one.invokedAt <= early.now && one.finishedAt > early.now);
    expectCount(early, { measure: 'open' }, open);
  });

  test('metrics can be combined with minus, min, max, times, plus and ratio', () => {
    const [all, ok] = [{ measure: 'requests' }, { measure: 'ok' }] as const;
    const others = closed.filter((one) => !isOk(one));
    expectCount(run, { op: 'minus', of: [all, ok] }, others);
    expectCount(run, { op: 'min', of: [all, ok] }, closed.filter(isOk));
    expectCount(run, { op: 'max', of: [ok, all] }, closed);
    expect(value({ op: 'times', of: [all, 3] })).toBe(3 * closed.length);
    expect(value({ op: 'plus', of: [all, ok, ok] })).toBe(3 * closed.length - 2 * others.length);
    expect(value({ op: 'ratio', of: [ok, all] })).toBeCloseTo(1 - others.length / closed.length);
  });

  test('a metric without data is null, and so is any arithmetic on it', () => {
    const none = { measure: 'availability', client: 'nobody' } as const;
    const readings: Reading[] = [
      none,
      { measure: 'latency', percentile: 50, client: 'nobody' },
      { measure: 'stored', key: 'nothing' },
      { measure: 'elapsed', since: 'crash' },
      { op: 'plus', of: [{ measure: 'ok' }, none] },
      { op: 'ratio', of: [{ measure: 'ok' }, { measure: 'ok', from: 'crash' }] },
    ];
    expect(readings.map(value)).toEqual(readings.map(() => null));
    expect(value({ measure: 'elapsed', since: 'partition' })).toBe(30_000);
  });
});

describe('consistency metrics', () => {
  const bounded = runOfSystem(TRAINS_SYSTEM, { variant: 'cut', strategy: 'say-how-old' }, 2);
  const run = at(45, bounded);
  const value = valueIn(run);
  const ofKey = run.history.filter((one) => one.op.key === 'expected' && isOk(one));
  const writes = ofKey.filter(({ op }) => op.f !== 'read');
  const reads = ofKey.filter(({ op }) => op.f === 'read');
  /** Finds the first acknowledged write that `read` missed. There is only one writer, so ids give the write order. */
  const firstMissed = (read: OperationRecord) =>
    writes.find(({ id, finishedAt }) => id > read.seen!.id && finishedAt < read.invokedAt);
  const stale = reads.filter(firstMissed);

  test('the metrics for the number of stale reads and their worst staleness match values recomputed from the history', () => {
    const behind = stale.map((read) => read.invokedAt - firstMissed(read)!.finishedAt);
    expectCount(run, { measure: 'staleReads' }, stale);
    expect(value({ measure: 'staleness' })).toBe(Math.max(...behind) / 1000);
    expect(value({ measure: 'age' })).toBe(Math.max(...reads.map((r) => r.reply!.age!)) / 1000);
  });

  test('the `ageViolations` metric counts reads whose reply understates how stale the value is', () => {
    expect(value({ measure: 'ageViolations' })).toBe(0);
    const history = run.history.map((one) => ({ ...one, reply: { ...one.reply, age: 0 } }));
    const lying = Object.create(run, { history: { value: history } }) as Simulation;
    expectCount(lying, { measure: 'ageViolations' }, stale);
  });

  test('when two writes conflict across a partition, the earlier one is counted as lost', () => {
    const [four] = run.history.filter(({ op }) => op.key === 'platform');
    expectCount(run, { measure: 'lostWrites', key: 'platform' }, [four!]);
    const holding = (platform: number, of: Simulation) =>
      valueIn(of)({ measure: 'replicas', key: 'platform', holding: platform });
    const inCut = at(35, bounded);
    expect([holding(4, inCut), holding(6, inCut), holding(6, run)]).toEqual([3, 2, 5]);
    expect(valueIn(inCut)({ measure: 'convergenceTime', since: 'heal' })).toBeNull();
  });

  test('replicas differ just before the convergence time and agree just after', () => {
    const moment = 40 * SECOND + value({ measure: 'convergenceTime', since: 'heal' })! * 1000;
    const versions = (time: number) => {
      const then = at(time / SECOND, bounded);
      const held = (slot: number) => ['expected', 'platform'].map((k) => then.held(slot, k)!.id);
      return new Set(then.replicas.map(({ slot }) => held(slot).join())).size;
    };
    expect(versions(moment - 2)).toBeGreaterThan(1);
    expect(versions(moment + 1)).toBe(1);
  });

  test('a metric can report what the run would have measured with another strategy and the same seed', () => {
    const hash = run.traceHash();
    const other = at(45, runOfSystem(TRAINS_SYSTEM, { variant: 'cut', strategy: 'wait' }, 2));
    const refused = other.history.filter(({ outcome }) => /failed|unknown/.test(outcome ?? ''));
    expectCount(run, { measure: 'unanswered', strategy: 'wait' }, refused);
    expect(value({ measure: 'lostWrites', strategy: 'wait' })).toBe(0);
    expect(run.traceHash()).toBe(hash);
    expect(() => value({ measure: 'ok', strategy: 'pray' })).toThrow('unknown-reference');
  });
});

describe('metrics of consistency anomalies', () => {
  const cp = at(13, island);
  const ap = at(13, { ...island, mode: 'ap' });

  test('two payments based on the same version of the balance count as a double spend', () => {
    const pays = (client: string): Run['interventions'][number] => pay(SECOND, client, 400);
    const both = { ...island, scenario: 'mumbai', interventions: ['asha', 'ravi'].map(pays) };
    const spends = (run: Run) =>
      valueIn(at(2, run))({ measure: 'breaches', invariant: 'no-double-spend' });
    expect([spends(both), spends({ ...both, mode: 'ap' })]).toEqual([0, 1]);
    expect(valueIn(ap)({ measure: 'breaches', invariant: 'nothing-lost' })).toBeNull();
  });

  test('filtering the `violations` metric by key counts only the violations on that key', () => {
    const { violations } = ap.measures();
    const ofKey = violations.filter(({ key }) => key === 'wallet-1');
    const revealing = ofKey.map(({ blame }) => ap.operation(blame)!);
    expect(ofKey.length).toBeLessThan(violations.length);
    expectCount(ap, { measure: 'violations', key: 'wallet-1' }, revealing);
    expect(valueIn(cp)({ measure: 'violations' })).toBe(0);
  });

  test('the `regressions` metric counts reads that return a lower value than the same client’s earlier read of that key', () => {
    const reads = ap.history.filter((one) => isOk(one) && one.op.f === 'read');
    const isLower: Test = (read) =>
      reads.some(
        ({ id, client, op, seen }) =>
          id < read.id &&
          client === read.client &&
          op.key === read.op.key &&
          seen!.data! > read.seen!.data!,
      );
    expectCount(ap, { measure: 'regressions' }, reads.filter(isLower));
  });

  test('a metric with a `mode` option is measured by replaying the run in that mode', () => {
    const violations = { measure: 'violations' } as const;
    expect(evaluateReading({ ...violations, mode: 'ap' }, cp)).toEqual(
      evaluateReading(violations, ap),
    );
    expect(valueIn(ap)({ ...violations, mode: 'cp' })).toBe(0);
  });
});

describe('metrics of a double spend: two payments from one balance of 600, made on opposite sides of a partition', () => {
  const { fibres } = at(0, island).scenario.cuts[0]!;
  const pays = (client: string, amount: number, seconds: number): Run['interventions'][number] =>
    pay(seconds * SECOND, client, amount);
  const both: Run = {
    ...island,
    scenario: 'mumbai',
    mode: 'ap',
    interventions: [
      { kind: 'cut', at: SECOND, fibres },
      pays('asha', 400, 2),
      pays('ravi', 300, 3),
      { kind: 'heal', at: 5 * SECOND, fibres },
    ],
  };
  const during = at(4, both);
  const after = at(30, both);
  const wallet = { service: 'main', key: 'wallet' };
  const hosts = during.scenario.clients.slice(0, 2).map(({ host }) => host);

  test('during the partition, each side’s balance reflects only its own payment', () => {
    const of = (measure: 'displayed' | 'missedWrites') =>
      hosts.map((host) => valueIn(during)({ measure, ...wallet, host }));
    expect(of('displayed')).toEqual([200, 300]);
    expect(of('missedWrites')).toEqual([1, 0]);
  });

  test('both payments count as violations, and the final balance reflects only the later one', () => {
    const debited = (client: string) => valueIn(after)({ measure: 'debited', ...wallet, client });
    expectCount(after, { measure: 'violatingAnswers', manual: true }, after.history);
    expect(valueIn(after)({ measure: 'requests', manual: false })).toBe(0);
    expect(['asha', 'ravi'].map(debited)).toEqual([0, 300]);
    const lost = (cause: 'concurrent-lww' | 'skew') =>
      valueIn(after)({ measure: 'lostWrites', cause });
    expect([lost('concurrent-lww'), lost('skew')]).toEqual([1, 0]);
  });
});

describe('metrics that are computed from the replicas’ stored state', () => {
  test('a CRDT update counts as lost when the only replica that has it crashes', () => {
    const run = runOfSystem(MERGING_SYSTEM, { variant: 'likes' }, 1);
    const crash = { kind: 'crash', at: 12 * SECOND, host: 'delhi-1' } as const;
    const whole = at(13, run);
    const crashed = at(13, { ...run, interventions: [crash] });
    const lost = (of: Simulation) => valueIn(of)({ measure: 'lostMerges', service: 'likes' });
    const inDelhi = crashed.history.filter(
      (one) => isOk(one) && one.replica === 1 && one.invokedAt >= 10 * SECOND,
    );
    expect(inDelhi.length).toBeGreaterThan(0);
    expect(lost(whole)).toBe(0);
    expect(lost(crashed)).toBeGreaterThanOrEqual(inDelhi.length);
  });

  test('the `stored` metric gives a counter’s merged value, or its value at one replica if `host` is given', () => {
    const run = at(14, runOfSystem(MERGING_SYSTEM, { variant: 'seats' }, 1));
    const sold = run.history.filter(({ invokedAt }) => invokedAt < run.now - 1000);
    const inDelhi = sold.filter(({ replica }) => replica === 1);
    const taken = (all: readonly OperationRecord[]) => all.filter(isOk).length;
    expect(valueIn(run)({ measure: 'stored' })).toBe(90 - taken(sold));
    expect(valueIn(run)({ measure: 'stored', host: 'delhi-1' })).toBe(90 - taken(inDelhi));
  });

  test('concurrent list edits in three partitioned cities leave three sibling versions', () => {
    const run = runOfSystem(MERGING_SYSTEM, { variant: 'list', strategy: 'decided-by-hand' }, 1);
    const siblings = (time: number) => valueIn(at(time, run))({ measure: 'siblings', key: 'list' });
    expect([siblings(30), siblings(44)]).toEqual([1, 3]);
    const early = valueIn(at(5, run));
    expect(early({ measure: 'replicas', key: 'page', holding: ['Diwali: '] })).toBe(3);
    expect(early({ measure: 'replicas', key: 'page', holding: ['Holi'] })).toBe(0);
    const containing = (...parts: string[]) =>
      early({ measure: 'replicas', key: 'page', containing: parts });
    expect([containing('wali'), containing('wali', 'Holi')]).toEqual([3, 0]);
  });
});

describe('metrics of multi-step payments', () => {
  /** A run with a ₹300 payment at 3 s, whose payee's bank is unreachable until 25 s. */
  function payment(strategy?: string): Run {
    const run = runOfSystem(UPI_SYSTEM, { variant: 'cut', ...(strategy && { strategy }) }, 1);
    const heal = { kind: 'heal' as const, at: 25 * SECOND, fibres: ['bank-bengaluru-line'] };
    return { ...run, interventions: [heal] };
  }

  test('a payment blocked by a partition counts as pending until the partition heals, and then as paid', () => {
    const during = at(24, payment());
    const after = at(60, payment());
    const readings: Reading[] = [
      { measure: 'inProgress' },
      { measure: 'pending' },
      { measure: 'requests', stage: 'paid' },
      { measure: 'requests', calls: ['take'], payee: 'bank-bengaluru:*' },
      { measure: 'requests', calls: ['take', 'give'] },
      { measure: 'requests', payee: 'bank-mumbai:*' },
      { measure: 'moneyCreated' },
    ];
    expect(readings.map(valueIn(during))).toEqual([1, 1, 0, 1, 0, 0, 0]);
    expect(readings.map(valueIn(after))).toEqual([0, 0, 1, 1, 1, 0, 0]);
    expect(valueIn(during)({ measure: 'completionTime', since: 'partition' })).toBeNull();
    const end = 25 + valueIn(after)({ measure: 'completionTime', since: 'heal' })! / 1000;
    const balance = (time: number) =>
      valueIn(at(time, payment()))({ measure: 'stored', service: 'bank-bengaluru' });
    expect([balance(end - 0.2), balance(end)]).toEqual([5000, 5300]);
  });

  test('money counts as in transit until the payee is credited', () => {
    const during = at(24, payment());
    const after = at(60, payment());
    expect([during, after].map((run) => valueIn(run)({ measure: 'moneyInTransit' }))).toEqual([
      300, 0,
    ]);
    const knownAt = 3 + valueIn(after)({ measure: 'resolutionTime' })! / 1000;
    const pending = (time: number) => valueIn(at(time, payment()))({ measure: 'pending' });
    expect([pending(knownAt - 0.001), pending(knownAt + 0.001)]).toEqual([1, 0]);
  });

  test('under two-phase commit, a payment counts as `prepared` at the reachable bank but not at the cut-off bank', () => {
    const value = valueIn(at(5, payment('two-phase')));
    const prepared = (participant: string) => value({ measure: 'prepared', participant });
    expect(['bank-mumbai', 'bank-bengaluru'].map(prepared)).toEqual([1, 0]);
  });

  test('the `moneyCreated` metric equals the rise in total balances when a timed-out payment is wrongly refunded', () => {
    const [block] = UPI_EVENING_SYSTEM.variants['answers-lost']!.timeline!;
    const [paying] = UPI_SYSTEM.variants['failover']!.timeline!;
    const run = runOfSystem(UPI_SYSTEM, { strategy: 'hasty' }, 1);
    const value = valueIn(at(20, { ...run, interventions: [{ ...block!, at: SECOND }, paying!] }));
    expect(value({ measure: 'stored', service: 'bank-*' })).toBe(15_300);
    expect(value({ measure: 'moneyCreated' })).toBe(300);
  });
});

describe('metrics that reconcile payments with balances', () => {
  const of = (run: Simulation, key: string) => run.history.filter(({ op }) => op.key === key);

  test('reconciliation metrics identify wallet overdrafts and offline card payments that were later declined', () => {
    const run = at(70, runOfSystem(PAYTM_SYSTEM, {}, 1));
    const value = valueIn(run);
    const overdraft = { measure: 'discrepancyAmount', kind: 'overdraft', key: 'wallet' } as const;
    expect(evaluateReading(overdraft, run)).toEqual({
      value: 100,
      operations: idsOf(of(run, 'wallet')),
    });
    expect([99, 100].map((above) => value({ ...overdraft, above }))).toEqual([100, 0]);
    expect(value({ measure: 'covered', key: 'wallet' })).toBe(300);
    const [online, offline] = of(run, 'cards:family');
    expectCount(run, { measure: 'requests', key: 'cards:family', offline: true }, [offline!]);
    expectCount(run, { measure: 'discrepancies', kind: 'declined', key: 'cards:f*' }, [offline!]);
    expectCount(run, { measure: 'posted', key: 'cards:family' }, [online!]);
  });

  test('`postingDelay` is the time from submitting a bank transfer until the account is debited', () => {
    const variants = { neft: { only: { service: ['neft', 'orders-*'] } } };
    const run = runOfSystem({ ...PAYTM_SYSTEM, variants }, { variant: 'neft' }, 1);
    const end = at(70, run);
    const { value, operations } = evaluateReading({ measure: 'postingDelay' }, end);
    const again = at(0, run);
    const postedAt = new Map<number, number>();
    while (again.now < end.now) {
      again.runUntil(again.now + SECOND / 2);
      for (const id of evaluateReading({ measure: 'posted' }, again).operations)
        if (!postedAt.has(id)) postedAt.set(id, again.now);
    }
    const waits = operations.map((id) => postedAt.get(id)! - end.operation(id)!.invokedAt);
    expect(value).toBeGreaterThan(10_000);
    expect(Math.abs(Math.max(...waits) / 1000 - value!)).toBeLessThan(600);
  });

  test('under last-write-wins, the reported loss equals the acknowledged payments minus the actual debits', () => {
    const run = at(70, runOfSystem(PAYTM_SYSTEM, { variant: 'wallet', strategy: 'later-wins' }, 1));
    const debited = Object.entries(run.scenario.services['wallet']!.initial).reduce(
      (sum, [key, first]) => sum + first - run.held(0, key)!.data!,
      0,
    );
    const lost = evaluateReading({ measure: 'discrepancyAmount', kind: 'lost' }, run);
    expect(lost.value).toBe(total(run.history.filter(isOk)) - debited);
    expect(total(lost.operations.map((id) => run.operation(id)!))).toBe(lost.value);
  });
});

test('consistency checkers are attached to a simulation only if a metric needs them', () => {
  const availability = { measure: 'availability' } as const;
  const bare = createSimulationForReadings(island, [availability, { measure: 'ok' }]);
  const observed = createSimulationForReadings(island, [
    { op: 'plus', of: [availability, { measure: 'lostWrites' }] },
  ]);
  for (const run of [bare, observed]) run.runUntil(20 * SECOND);
  expect(() => bare.measures()).toThrow('without measures');
  expect(observed.measures().operations.invoked).toBe(bare.history.length);
  expect(bare.history).toEqual(observed.history);
  expect(bare.traceHash()).toBe(observed.traceHash());
});

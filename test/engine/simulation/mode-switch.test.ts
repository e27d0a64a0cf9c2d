import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { composeSimulation, createSimulation } from '../../../src/engine/internal.ts';
import type {
  Intervention,
  Mode,
  OperationRecord,
  Run,
  Simulation,
} from '../../../src/engine/internal.ts';
import type { CloneableObserver } from '../../../src/engine/kernel/ports.ts';
import type { DynamoState } from '../../../src/engine/protocol/dynamo/types.ts';
import type { RaftState } from '../../../src/engine/protocol/raft/state.ts';
import { mumbai } from '../../../src/engine/scenario/library/mumbai.ts';
import { fullEngineParts } from '../../../src/engine/simulation/parts.ts';
import type { FullEngineParts } from '../../../src/engine/simulation/plain-parts.ts';
import { check, ISLAND, ms, outcomes, pay, resolved, runOf, simulated, switchTo } from '../runs.ts';
import { forAll } from '../../for-all.ts';

const SOUTH = [0, 1];
const ALL = [0, 1, 2, 3, 4];

const cut = (at: number): Intervention => ({ kind: 'cut', at, fibres: ISLAND });
const heal = (at: number): Intervention => ({ kind: 'heal', at, fibres: ISLAND });
const crash = (at: number, host: string): Intervention => ({ kind: 'crash', at, host });
const restart = (at: number, host: string): Intervention => ({ kind: 'restart', at, host });

const runWith = (mode: Mode, interventions: Intervention[], seed = 7): Run =>
  runOf({ mode, interventions, seed });
const played = (mode: Mode, until: number, interventions: Intervention[]): Simulation =>
  simulated({ mode, interventions }, until);

const composedOf = (run: Run, parts: FullEngineParts): Simulation =>
  composeSimulation(run, resolved(run), parts);
const balances = (simulation: Simulation, slots = ALL) =>
  slots.map((slot) => simulation.held(slot, 'wallet')?.data);
const same = (balance: number) => ALL.map(() => balance);

describe('a mode switch while a minority of the replicas (South Mumbai) is cut off', () => {
  test('switching from CP to AP lets the minority serve requests from its last state', () => {
    const simulation = played('cp', ms(7000), [
      pay(ms(1000), 'asha', 100),
      cut(ms(2000)),
      pay(ms(3000), 'asha', 50),
      switchTo('ap', ms(4000)),
      pay(ms(5000), 'asha', 50),
      heal(ms(8000)),
    ]);
    expect(outcomes(simulation)).toEqual(['ok', 'failed', 'ok']);
    expect(balances(simulation)).toEqual([450, 450, 500, 500, 500]);
    simulation.runUntil(ms(12_000));
    expect(balances(simulation)).toEqual(same(450));
    const switchEvents = simulation.chronicle.filter(({ event }) => event.kind === 'switched');
    expect(switchEvents).toMatchObject([{ first: ms(4000), count: 1, event: { mode: 'ap' } }]);
  });

  const interventions = [
    pay(ms(1000), 'asha', 100),
    cut(ms(2000)),
    pay(ms(3000), 'asha', 50),
    switchTo('cp', ms(4000)),
    pay(ms(6000), 'asha', 10),
    check(ms(6000), 'ravi'),
  ];

  test('switching from AP to CP makes the minority unavailable without discarding its acknowledged writes', () => {
    const simulation = played('ap', ms(7000), [...interventions, heal(ms(8000))]);
    expect(outcomes(simulation)).toEqual(['ok', 'ok', 'failed', 'ok']);
    expect(simulation.history.at(-1)!.seen?.data).toBe(500);
    expect(balances(simulation)).toEqual([450, 450, 500, 500, 500]);
    // After the heal, the minority's pre-switch write survives, because the majority has not written since.
    simulation.runUntil(ms(10_000));
    expect(balances(simulation)).toEqual(same(450));
  });

  test('after a switch from AP to CP, the majority side’s later write wins over the minority side’s earlier write', () => {
    const north = pay(ms(7000), 'ravi', 30);
    const simulation = played('ap', ms(12_000), [...interventions, north, heal(ms(8000))]);
    expect(balances(simulation)).toEqual(same(470));
  });

  test('if the majority side is split too, requests fail after a switch to CP until a majority reconnects', () => {
    const navi = ['harbour', 'sion-panvel-bridge', 'airoli'];
    const simulation = played('ap', ms(10_000), [
      cut(ms(1000)),
      { kind: 'cut', at: ms(1001), fibres: navi },
      switchTo('cp', ms(2000)),
      pay(ms(4000), 'asha', 10),
      pay(ms(4000), 'ravi', 10),
      heal(ms(6000)),
      pay(ms(8000), 'ravi', 10),
    ]);
    expect(outcomes(simulation)).toEqual(['failed', 'failed', 'ok']);
    expect(simulation.history[0]!.reply?.gathered).toEqual({ have: 2, of: 5, need: 3 });
  });
});

describe('a replica that misses a mode switch', () => {
  test.each([
    ['cp', 'ap'],
    ['ap', 'cp'],
  ] as const)(
    'if it was down during the switch, the replica changes from %s to %s when it restarts',
    (before, after) => {
      const simulation = played(before, ms(4000), [
        pay(ms(1000), 'asha', 100),
        crash(ms(2000), 'nariman-point'),
        switchTo(after, ms(3000)),
        restart(ms(5000), 'nariman-point'),
        pay(ms(7000), 'asha', 50),
      ]);
      expect(simulation.facts(0)).toBeUndefined();
      simulation.runUntil(ms(5000));
      expect(simulation.held(0, 'wallet')?.data).toBe(500);
      simulation.runUntil(ms(9000));
      expect(outcomes(simulation)).toEqual(['ok', 'ok']);
      expect(balances(simulation)).toEqual(same(450));
    },
  );

  test('does not overwrite newer data with its own unreplicated write, even after missing two switches', () => {
    const alone = (['crash', 'restart'] as const).map((kind, i) => ({
      kind,
      at: ms(1005 + 6000 * i),
      host: 'nariman-point',
    }));
    const simulation = played('ap', ms(12_000), [
      // Only the coordinator has this payment when it crashes.
      pay(ms(1000), 'asha', 100),
      ...alone,
      cut(ms(1001)),
      switchTo('cp', ms(2000)),
      pay(ms(4000), 'ravi', 30),
      switchTo('ap', ms(5000)),
      heal(ms(6000)),
    ]);
    expect(outcomes(simulation)).toEqual(['ok', 'ok']);
    expect(balances(simulation)).toEqual(same(570));
  });

  test('if the replica was paused, it changes to the new mode as soon as it resumes', () => {
    const simulation = createSimulation(
      runWith('cp', [
        { kind: 'pause', at: ms(1000), host: 'worli' },
        switchTo('ap', ms(2000)),
        { kind: 'resume', at: ms(4000), host: 'worli' },
      ]),
    );
    const names = () => simulation.replicas.map(({ protocol }) => protocol.name);
    simulation.runUntil(ms(3000));
    expect(names()).toEqual(['dynamo', 'raft', 'dynamo', 'dynamo', 'dynamo']);
    simulation.runUntil(ms(4000));
    expect(names()).toEqual(ALL.map(() => 'dynamo'));
  });
});

test('a mode switch makes an in-flight read fail, and leaves an in-flight payment’s outcome unknown', () => {
  const simulation = played('cp', ms(3000), [
    check(ms(1000), 'ravi'),
    pay(ms(1000), 'asha', 100),
    switchTo('ap', ms(1002)),
  ]);
  expect(simulation.history.map(({ outcome, why }) => [outcome, why])).toEqual([
    ['failed', 'switched'],
    ['unknown', 'switched'],
  ]);
});

test.each([
  ['cp', 'ap'],
  ['ap', 'cp'],
] as const)(
  'a mode switch from %s to %s drops the old mode’s messages, even those sent at the instant of the switch',
  (first, next) => {
    const at = ms(3000);
    const all = (kind: 'pause' | 'resume', time: number) =>
      mumbai.hosts.map(({ id: host }): Intervention => ({ kind, at: time, host }));
    const kinds = { before: new Set<string>(), since: new Set<string>() };
    const watcher: CloneableObserver = {
      clone: () => watcher,
      delivered({ from, to, kind, dueAt }) {
        if (from >= 0 && to >= 0) kinds[dueAt < at ? 'before' : 'since'].add(kind);
      },
    };
    // Resume the paused hosts at the instant of the switch. Their overdue timers then fire and send messages in the old
    // mode.
    const run = runWith(first, [
      ...all('pause', ms(1000)),
      ...all('resume', at),
      switchTo(next, at),
    ]);
    createSimulation(run, { observers: () => [watcher] }).runUntil(ms(5000));
    expect(kinds.before.size).toBeGreaterThan(0);
    expect(kinds.since.size).toBeGreaterThan(0);
    expect([...kinds.since].filter((kind) => kinds.before.has(kind))).toEqual([]);
  },
);

test('a mid-run switch between AP and tunable mode changes the quorum sizes and keeps the stored data', () => {
  const simulation = played('ap', ms(6000), [
    pay(ms(1000), 'asha', 100),
    switchTo('tunable', ms(1001)),
    cut(ms(2000)),
    pay(ms(3000), 'asha', 50),
    switchTo('ap', ms(4000)),
    pay(ms(5000), 'asha', 50),
  ]);
  expect(outcomes(simulation)).toEqual(['ok', 'failed', 'ok']);
  expect(balances(simulation, SOUTH)).toEqual([450, 450]);
});

describe('a switch to AP during a partition, when custom quorums are too large for the minority side', () => {
  const interventions = [
    cut(ms(2000)),
    pay(ms(3000), 'asha', 50),
    switchTo('ap', ms(4000)),
    pay(ms(5000), 'asha', 50),
    check(ms(6000), 'asha'),
  ];
  const settings = ['read', 'write'].map((level) => ({ path: `services.main.${level}`, value: 3 }));
  const after = (mode: Mode) => simulated({ ...runWith(mode, interventions), settings }, ms(7000));

  test('makes the minority side available if the run began in tunable mode, because the quorums are reset', () => {
    const simulation = after('tunable');
    expect(outcomes(simulation)).toEqual(['failed', 'ok', 'ok']);
  });

  test('leaves the minority side unavailable if the run began in CP mode, because the quorums are kept', () => {
    const simulation = after('cp');
    expect(outcomes(simulation)).toEqual(['failed', 'failed', 'failed']);
  });
});

test('a replica paused through two mode switches converges after it resumes', () => {
  const simulation = played('tunable', ms(12_000), [
    pay(ms(1000), 'asha', 100),
    { kind: 'pause', at: ms(2000), host: 'vashi' },
    switchTo('cp', ms(3000)),
    switchTo('tunable', ms(5000)),
    { kind: 'resume', at: ms(6000), host: 'vashi' },
  ]);
  expect(balances(simulation)).toEqual(same(500));
  expect(simulation.measures().convergedAt).toBeGreaterThanOrEqual(ms(6000));
});

test('switching to the mode already in force changes nothing', () => {
  const simulation = played('cp', ms(1000), []);
  expect(simulation.intervene(switchTo('cp', ms(1001)))).toEqual({ kind: 'changes-nothing' });
  expect(simulation.intervene(switchTo('ap', ms(1001)))).toBeNull();
  simulation.runUntil(ms(2000));
  expect(simulation.mode('main')).toBe('ap');
  expect(simulation.intervene(switchTo('ap', ms(2001)))).toEqual({ kind: 'changes-nothing' });
  const twice = played('cp', ms(3000), [switchTo('cp', ms(1000)), pay(ms(2000), 'asha', 1)]);
  expect(outcomes(twice)).toEqual(['ok']);
  expect((twice.replicas[0]!.state as RaftState).term).toBeGreaterThan(0);
});

const someMode = fc.constantFrom<Mode>('cp', 'ap', 'tunable');
const someRun = fc.record({
  seed: fc.integer({ min: 1, max: 10_000 }),
  mode: someMode,
  switches: fc.array(fc.tuple(someMode, fc.integer({ min: ms(1000), max: ms(6000) })), {
    minLength: 1,
    maxLength: 4,
  }),
  faults: fc.subarray([
    cut(ms(1500)),
    heal(ms(4500)),
    crash(ms(2500), 'worli'),
    restart(ms(5500), 'worli'),
    crash(ms(3000), 'vashi'),
  ]),
});

describe('switching the consistency mode mid-run', () => {
  test('the trace hash is the same whether the switch is scripted in advance or applied live to a clone', async () => {
    const moment = fc.integer({ min: ms(500), max: ms(6500) });
    await forAll(25, someRun, moment, ({ seed, mode, switches, faults }, at) => {
      const payments = [1100, 2100, 3100, 4100, 5100].flatMap((time) => [
        pay(ms(time), 'asha', 10),
        pay(ms(time) + 500, 'ravi', 20),
      ]);
      const acts = [
        ...faults,
        ...payments,
        ...switches.map(([next, time]) => switchTo(next, time)),
      ];
      const interventions = acts.toSorted((a, b) => a.at - b.at);
      const run = runOf({ mode, seed, interventions });
      const straight = simulated(run, ms(8000));
      const earlier = interventions.filter((intervention) => intervention.at <= at);
      const forked = createSimulation({ ...run, interventions: earlier });
      forked.runUntil(at);
      const clone = forked.clone();
      for (const intervention of interventions.slice(earlier.length)) clone.replay(intervention);
      forked.runUntil(ms(7000));
      clone.runUntil(ms(8000));
      expect(clone.traceHash()).toBe(straight.traceHash());
      expect(balances(clone)).toEqual(balances(straight));
    });
  });

  /**
   * Runs for 9 s and counts the successful and unknown payments. `left` holds each distinct total debited at a replica.
   */
  function paidOff(
    run: Run,
    parts: FullEngineParts,
  ): { paid: number; pending: number; left: number[] } {
    const simulation = composedOf(run, parts);
    simulation.runUntil(ms(9000));
    const count = (outcome: string) => outcomes(simulation).filter((one) => one === outcome).length;
    const left = new Set(balances(simulation).map((balance) => 600 - (balance ?? 0)));
    return { paid: count('ok'), pending: count('unknown'), left: [...left] };
  }

  function runsThatLose(parts: FullEngineParts, runs: number): number {
    let losing = 0;
    for (let seed = 1; seed <= runs; seed++) {
      const mode = seed % 2 === 0 ? 'cp' : 'ap';
      const at = ms(2000) + seed * 7919;
      const payments: Intervention[] = [];
      for (let time = ms(1000); time < at; time += ms(130)) payments.push(pay(time, 'asha', 1));
      const last = switchTo(mode === 'cp' ? 'ap' : 'cp', at);
      const run = runOf({ mode, seed, interventions: [...payments, last] });
      const { paid, pending, left } = paidOff(run, parts);
      const [spent, ...others] = left;
      if (others.length > 0 || spent! < paid || spent! > paid + pending) losing++;
    }
    return losing;
  }

  test('when there is no partition, the switch carries over every acknowledged payment', () => {
    expect(runsThatLose(fullEngineParts, 40)).toBe(0);
  });

  const withBug = (alter: (state: object, replica: number) => object): FullEngineParts => {
    const protocols = Object.entries(fullEngineParts.protocols).map(([name, protocol]) => {
      const leave: typeof protocol.leave = (was, ground) =>
        protocol.leave({ ...was, state: alter(was.state!, was.id) }, ground);
      return [name, { ...protocol, leave }];
    });
    return { ...fullEngineParts, protocols: Object.fromEntries(protocols) };
  };

  test('the switch loses payments if an injected bug carries over only one replica’s data', () => {
    const alone = withBug((state, replica) =>
      'store' in state && replica !== 2 ? { ...(state as DynamoState), store: new Map() } : state,
    );
    expect(runsThatLose(alone, 40)).toBeGreaterThan(0);
  });

  /**
   * Runs a payment under CP, crashes the leader just after it acknowledges, switches to AP, and returns the surviving
   * replicas' balances. Returns null if, with this seed, the client's replica is not the leader.
   */
  function balancesWithoutLeader(
    seed: number,
    parts: FullEngineParts,
  ): Set<number | null | undefined> | null {
    const payment = pay(ms(1000), 'asha', 100);
    const before = simulated(runWith('cp', [payment], seed), ms(1500));
    const [{ finishedAt, outcome }] = before.history as [OperationRecord];
    const leader = ALL.find((slot) => before.facts(slot)?.role === 'leader');
    // The test needs a commit that only the leader knows of, so the client's replica (0) must be the leader. A follower
    // would learn of the commit when it relayed the reply.
    if (leader !== 0 || outcome !== 'ok') return null;
    const gone = finishedAt + 1;
    const interventions = [payment, crash(gone, 'nariman-point'), switchTo('ap', gone)];
    const simulation = composedOf(runWith('cp', interventions, seed), parts);
    simulation.runUntil(ms(6000));
    return new Set(balances(simulation, ALL.slice(1)));
  }
  const ledBySouth = (parts: FullEngineParts) =>
    Array.from({ length: 24 }, (_, i) => balancesWithoutLeader(i + 1, parts)).filter(
      (found) => found !== null,
    );

  test('a switch from CP to AP preserves Raft log entries that a replica has not yet applied', () => {
    const found = ledBySouth(fullEngineParts);
    expect(found.length).toBeGreaterThan(2);
    for (const each of found) expect([...each]).toEqual([500]);
  });

  test('if an injected bug makes replicas drop their unapplied log entries, the switch loses a payment', () => {
    const forgetful = withBug((state) => {
      if (!('log' in state)) return state;
      const { log, lastApplied } = state as RaftState;
      return { ...state, log: { ...log, length: lastApplied + 1 } };
    });
    expect(ledBySouth(forgetful).some((each) => each.has(600))).toBe(true);
  });
});

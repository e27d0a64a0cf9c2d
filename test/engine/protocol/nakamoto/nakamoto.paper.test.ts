/** Tests sections 5 (rules) and 11 (mining race) of Nakamoto's Bitcoin paper (2008). */
import { describe, expect, test } from 'vitest';
import {
  composeSimulation,
  createSimulation,
  scenarioProblems,
} from '../../../../src/engine/internal.ts';
import type { Intervention, Scenario, Simulation } from '../../../../src/engine/internal.ts';
import { evaluateReading } from '../../../../src/engine/reading/evaluate.ts';
import { MAX_MEMPOOL_SIZE } from '../../../../src/engine/protocol/state-machine/blocks.ts';
import { fullEngineParts } from '../../../../src/engine/simulation/parts.ts';
import { LEDGERS_SYSTEM } from '../../../../src/course/content/systems/ledgers/index.ts';
import { runOfSystem as ledgersRun } from '../../../../src/engine/systems/runs.ts';
import { SECOND, check, ms, pay, runOf, simulated } from '../../runs.ts';
import { sized } from '../../../tiers.ts';

const HOSTS = ['small', 'large'];

/** Builds a scenario with two miners. Each has one client, which is named after it. */
function twoMiners(nakamoto: object, timeline: Intervention[] = [], balance = 500): Scenario {
  const latency = { kind: 'constant', micros: ms(5) } as const;
  return {
    version: 1,
    name: 'two-miners',
    duration: 200 * SECOND,
    detectionDelay: ms(200),
    sites: HOSTS.map((id, index) => ({ id, lon: 72.8 + index / 10, lat: 19 })),
    fibres: [{ id: 'link', a: 'small', b: 'large', latency }],
    hosts: HOSTS.map((id) => ({ id, site: id })),
    services: {
      main: { mode: 'longest-chain', hosts: HOSTS, initial: { wallet: balance }, nakamoto },
    },
    clients: HOSTS.map((id) => ({
      id,
      site: id,
      host: id,
      service: 'main',
      access: latency,
      deadline: 60 * SECOND,
      key: 'wallet',
    })),
    cuts: [],
    timeline,
  };
}
const cut = (at: number): Intervention => ({ kind: 'cut', at, fibres: ['link'] });
const heal = (at: number): Intervention => ({ kind: 'heal', at, fibres: ['link'] });
const chainAt = (run: Simulation, host: string) => run.blocks('main').get(host)!.chain;
const outcomes = (run: Simulation) => run.manualOperations.map(({ outcome }) => outcome);
const lostIn = (run: Simulation) => run.measures().lostWrites.map(({ version }) => version);

describe('a mining race between miners with 10 % and 90 % of the hash power', () => {
  const RUNS = sized(3000, 100_000);
  /**
   * For z = 1 to 6, the probability that the miner with 10 % of the hash power catches up after the other has mined z
   * blocks. `EXACT` is from Rosenfeld (2014), `PRINTED` from the Bitcoin paper.
   */
  const EXACT = [0.2, 0.056, 0.01712, 0.005456, 0.0017818, 0.0005914];
  const PRINTED = [0.2045873, 0.0509779, 0.0131722, 0.0034552, 0.0009137, 0.0002428];
  /** End a race once the weaker miner is this many blocks behind. Its chance of catching up is then only 1 in 9^8. */
  const HOPELESS = 8;

  /**
   * Runs one mining race. Returns the chain height at which the weaker miner was last level with or ahead of its rival.
   */
  function lastLevel(seed: number): number {
    const settings = { hashPower: { small: 1, large: 9 }, heartbeat: 3600 * SECOND };
    const scenario = twoMiners(settings, [cut(1)]);
    const run = composeSimulation(runOf({ scenario, seed }), scenario, fullEngineParts, {
      measured: false,
    });
    const heightAt = (slot: number): number =>
      (run.replicas[slot]!.state as { chain: unknown[] }).chain.length - 1;
    let last = 0;
    while (heightAt(1) - heightAt(0) < HOPELESS) {
      run.runUntil(run.nextAt());
      if (heightAt(0) >= heightAt(1)) last = heightAt(1);
    }
    return last;
  }

  test(
    `the weaker miner catches up as often as probability theory predicts (${RUNS} races)`,
    { timeout: 600_000 },
    () => {
      const lasts = Array.from({ length: RUNS }, (_, index) => lastLevel(index + 1));
      const deviations = (probabilities: readonly number[]) =>
        probabilities.map((p, index) => {
          const count = lasts.filter((last) => last > index).length;
          return Math.abs(count - p * RUNS) / Math.sqrt(RUNS * p * (1 - p));
        });
      for (const deviation of deviations(EXACT)) expect(deviation).toBeLessThan(3);
      // The results match the exact probabilities, so they must differ from the Bitcoin paper's approximations
      // (`PRINTED`). Only the larger sample of `npm run prove` can show the difference.
      for (const deviation of sized([], deviations(PRINTED))) expect(deviation).toBeGreaterThan(3);
    },
  );
});

test('a payment is acknowledged and visible to reads once its block has enough confirmations', () => {
  const run = createSimulation(
    runOf({ scenario: twoMiners({ confirmations: 4 }, [pay(SECOND, 'small', 100)]) }),
  );
  const depth = (): number => {
    const chain = chainAt(run, 'small');
    const height = chain.findIndex(({ requests }) => requests.length > 0);
    return height < 0 ? 0 : chain.length - height;
  };
  while (depth() < 3) run.runUntil(run.nextAt());
  run.replay(check(run.now + 1, 'large'));
  run.runUntil(run.now + ms(20));
  expect([depth(), outcomes(run), run.manualOperations[1]!.seen?.data]).toEqual([
    3,
    [null, 'ok'],
    500,
  ]);
  while (depth() < 4) run.runUntil(run.nextAt());
  run.replay(check(run.now + ms(10), 'large'));
  run.runUntil(run.now + ms(30));
  expect([outcomes(run), run.manualOperations[2]!.seen?.data]).toEqual([['ok', 'ok', 'ok'], 400]);
});

test('of two payments that spend the same money, a single chain accepts one and declines the other', () => {
  const scenario = twoMiners({}, [pay(SECOND, 'small', 400), pay(SECOND, 'large', 300)]);
  const run = simulated(runOf({ scenario }));
  expect(new Set(outcomes(run))).toEqual(new Set(['declined', 'ok']));
  expect(chainAt(run, 'small').flatMap(({ requests }) => requests)).toHaveLength(1);
  expect(run.measures().verdict).toBe('ok');
});

test('a miner finds its blocks at the same times with and without a partition', () => {
  const minedAt = (timeline: Intervention[]) => {
    const run = createSimulation(runOf({ scenario: twoMiners({}, timeline) }), { notes: true });
    run.runUntil(60 * SECOND);
    return run.notes
      .filter(({ note }) => note.kind === 'block-mined')
      .map(({ time, slot }) => [time, slot]);
  };
  expect(minedAt([]).length).toBeGreaterThan(15);
  expect(minedAt([cut(5 * SECOND), heal(40 * SECOND)])).toEqual(minedAt([]));
});

describe('Nakamoto consensus after a partition', () => {
  const UNEVEN = { hashPower: { large: 3 }, confirmations: 2 };
  const apart = (...interventions: Intervention[]) =>
    createSimulation(
      runOf({ scenario: twoMiners(UNEVEN, [cut(1), ...interventions, heal(100 * SECOND)]) }),
    );

  test('the longer chain wins, and the payment that conflicts with it is undone', () => {
    const run = apart(pay(SECOND, 'small', 400), pay(SECOND, 'large', 300));
    run.runUntil(99 * SECOND);
    const [shorter, longer] = HOSTS.map((host) => chainAt(run, host));
    expect([outcomes(run), lostIn(run)]).toEqual([['ok', 'ok'], []]);
    run.runUntil(102 * SECOND);
    expect(chainAt(run, 'small').slice(0, longer!.length)).toEqual(longer);
    expect(lostIn(run)).toEqual([run.manualOperations[0]!.id]);
    expect(evaluateReading({ measure: 'blocks', service: 'main', forked: true }, run).value).toBe(
      shorter!.length - 1,
    );
    expect([0, 1].map((slot) => run.held(slot, 'wallet')?.data)).toEqual([200, 200]);
  });

  test('when the balance still covers a payment from the discarded fork, the payment is mined again exactly once', () => {
    const run = apart(pay(SECOND, 'small', 100), pay(SECOND, 'large', 300));
    run.runUntil(200 * SECOND);
    expect([lostIn(run), run.held(1, 'wallet')?.data]).toEqual([[], 100]);
  });

  test('a payment on an abandoned fork is not reported as lost until the crashed miner that holds it restarts', () => {
    const crash = { kind: 'crash', at: 90 * SECOND, host: 'small' } as const;
    const run = apart(pay(SECOND, 'small', 400), pay(SECOND, 'large', 300), crash);
    run.runUntil(110 * SECOND);
    expect(lostIn(run)).toEqual([]);
    run.replay({ kind: 'restart', at: 111 * SECOND, host: 'small' });
    run.runUntil(115 * SECOND);
    expect(lostIn(run)).toEqual([run.manualOperations[0]!.id]);
  });

  test.each([
    ['does not revive a dropped payment, even if a later deposit covers it', 400, 110, 700],
    ['keeps a payment from the discarded fork if the balance still covers it', 100, 101.1, 600],
  ])('after a fork is discarded, a restarted miner %s', (_, amount, crashesAt, balance) => {
    const change = { kind: 'add', amount: 500 } as const;
    const run = apart(pay(SECOND, 'small', amount), pay(SECOND, 'large', 300));
    const at = Math.round(crashesAt * SECOND);
    run.runUntil(at - 1);
    expect(lostIn(run)).toEqual([run.manualOperations[0]!.id]);
    run.replay({ kind: 'crash', at, host: 'small' });
    run.replay({ kind: 'restart', at: 112 * SECOND, host: 'small' });
    const request = { kind: 'change', key: 'wallet', change } as const;
    run.replay({ kind: 'invoke', at: 115 * SECOND, client: 'large', request });
    run.replay({ kind: 'crash', at: 140 * SECOND, host: 'small' });
    run.replay({ kind: 'restart', at: 141 * SECOND, host: 'small' });
    run.runUntil(200 * SECOND);
    expect(run.held(1, 'wallet')?.data).toBe(balance);
  });

  test('a stale read is attributed to the partition', () => {
    const run = apart(pay(SECOND, 'large', 300), check(50 * SECOND, 'small'));
    run.runUntil(60 * SECOND);
    expect(run.measures().violations.map(({ cause }) => cause.kind)).toEqual(['cut']);
  });
});

test('a blockchain payment counts as rolled back exactly when it was confirmed but is missing from the final balances', () => {
  let total = 0;
  for (let seed = 1; seed <= sized(5, 100); seed++) {
    const run = simulated(ledgersRun(LEDGERS_SYSTEM, { strategy: 'chain' }, seed));
    // Recompute from balances and client replies only, without using blocks, versions or metrics.
    const missing = Object.keys(run.scenario.services['main']!.initial).flatMap((key) => {
      const payments = run.history.filter(({ op }) => op.key === key);
      const amounts = payments.map(
        ({ op }) => (op as { change: { amount: number } }).change.amount,
      );
      const [debited, ...others] = new Set(
        run.replicas.map(({ slot }) => 500 - run.held(slot, key)!.data!),
      );
      expect(others).toEqual([]);
      // No double spend: the wallet was debited by exactly one of its payments.
      expect(amounts.length > 0 ? amounts : [0]).toContain(debited);
      const confirmed = amounts.filter((_, index) => payments[index]!.outcome === 'ok');
      return confirmed
        .toSpliced(confirmed.indexOf(debited!), Number(confirmed.includes(debited!)))
        .map((amount) => `${key} ${amount}`);
    });
    const counted = evaluateReading(
      { measure: 'lostWrites', cause: 'rollback' },
      run,
    ).operations.map((id) => {
      const { op } = run.operation(id)!;
      return `${op.key} ${(op as { change: { amount: number } }).change.amount}`;
    });
    expect(counted.toSorted()).toEqual(missing.toSorted());
    total += missing.length;
  }
  expect(total).toBeGreaterThan(100);
});

test('a service can switch out of a blockchain mode and keep its balances, but cannot switch into one', () => {
  const to = (mode: string) =>
    ({ kind: 'switch', at: 60 * SECOND, service: 'main', mode }) as Intervention;
  for (const mode of ['cp', 'ap']) {
    const scenario = twoMiners({}, [
      pay(SECOND, 'small', 100),
      to(mode),
      pay(70 * SECOND, 'large', 50),
    ]);
    expect(
      simulated(runOf({ scenario }), 72 * SECOND).manualOperations.map(({ data }) => data),
    ).toEqual([400, 350]);
  }
  expect(() => createSimulation(runOf({ scenario: twoMiners({}, [to('bft')]) }))).toThrow(/mode/);
});

test('a blockchain scenario is rejected if it gives hash power to an unknown host or has a key that is not a wallet', () => {
  const paths = (scenario: Scenario) => scenarioProblems(scenario).map(({ path }) => path);
  expect(paths(twoMiners({ hashPower: { huge: 5 } }))).toEqual([
    'services.main.nakamoto.hashPower.huge',
  ]);
  const counters = twoMiners({}, [], 0);
  counters.services['main']!.keys = { wallet: { kind: 'counter', join: 'merge' } };
  expect(scenarioProblems(counters)).toMatchObject([{ parameters: { how: 'wallets-only' } }]);
});

test('a miner whose mempool is full refuses further payments', () => {
  const scenario = twoMiners({ blockInterval: 3600 * SECOND }, [], 1_000_000);
  const gap = ms(20);
  const workload = {
    kind: 'open-loop',
    gapMin: gap,
    gapMax: gap,
    start: 0,
    readShare: 0,
    payMin: 1,
    payMax: 1,
  } as const;
  scenario.clients = scenario.clients.map((client) => ({
    ...client,
    deadline: gap - 1,
    workload: { ...workload, keys: ['wallet'] },
  }));
  const run = simulated(runOf({ scenario }), 12 * SECOND);
  expect(run.history.findLast(({ outcome }) => outcome)).toMatchObject({
    outcome: 'failed',
    why: 'overload',
  });
  expect(
    run.replicas.map(({ state }) => (state as { mempool: Map<number, unknown> }).mempool.size),
  ).toEqual([MAX_MEMPOOL_SIZE, MAX_MEMPOOL_SIZE]);
});

test('when a scenario would produce too many blocks or votes, validation rejects it and names the responsible field', () => {
  const problems = (scenario: Scenario) =>
    scenarioProblems(scenario).map(({ kind, path }) => `${kind} ${path}`);
  expect(problems(twoMiners({ blockInterval: ms(1) }))).toEqual([
    expect.stringContaining('nakamoto.blockInterval'),
  ]);
  const { scenario } = LEDGERS_SYSTEM;
  const busy = (mode: 'cp' | 'bft', gap: number, heartbeat = SECOND): Scenario => ({
    ...scenario,
    strategies: {},
    services: { main: { ...scenario.services['main']!, mode, tendermint: { heartbeat } } },
    clients: scenario.clients.map((client) =>
      client.workload ? { ...client, workload: { ...client.workload, gapMin: gap } } : client,
    ),
  });
  expect(problems(busy('cp', ms(50)))).toEqual([]);
  expect(problems(busy('bft', ms(50)))).toEqual([
    expect.stringMatching(/^too-busy clients.\d+.workload.gapMin/),
  ]);
  expect(problems(busy('bft', SECOND, ms(1)))).toEqual([
    'too-busy services.main.tendermint.heartbeat',
  ]);
});

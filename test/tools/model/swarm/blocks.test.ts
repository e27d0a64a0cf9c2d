/** Checks the guarantees of Tendermint and longest-chain (Nakamoto) consensus in random runs. */
import { afterEach, expect, test, vi } from 'vitest';
import {
  DEFAULT_PROFILE,
  createSimulation,
  scenarioProblems,
} from '../../../../src/engine/internal.ts';
import type { Mode } from '../../../../src/engine/internal.ts';
import { checkSwarmSeed } from '../../../../src/tools/model/swarm/swarm.ts';
import { nakamotoProtocol } from '../../../../src/engine/protocol/nakamoto/nakamoto.ts';
import { tendermintProtocol } from '../../../../src/engine/protocol/tendermint/tendermint.ts';
import { replayChain } from '../../../../src/tools/model/swarm/blocks.ts';
import { generateSwarmRun } from '../../../../src/tools/model/swarm/draw.ts';
import { observeTendermint } from '../../../../src/tools/model/swarm/tendermint/properties.ts';
import { SECOND } from '../../../engine/runs.ts';
import { sized } from '../../../tiers.ts';

const profileOf = (mode: Mode, more = {}) => ({ ...DEFAULT_PROFILE, modes: [mode], ...more });
const seeds = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1);

afterEach(() => void vi.restoreAllMocks());

test.each([
  ['bft', sized(25, 10_000)],
  ['longest-chain', sized(15, 2000)],
] as const)(
  'in mode %s, %i random runs violate no correctness property',
  { timeout: 900_000 },
  (mode, count) => {
    const failures = seeds(count).flatMap((seed) => {
      const caught = checkSwarmSeed(seed, profileOf(mode));
      return caught ? `${seed} ${caught.property}` : [];
    });
    expect(failures).toEqual([]);
  },
);

test('random BFT runs are valid and have at most f Byzantine replicas', () => {
  const kinds = new Set<string>();
  const sizes = new Set<string>();
  for (const seed of seeds(15)) {
    const run = generateSwarmRun(seed, profileOf('bft'));
    expect(scenarioProblems(run.scenario)).toEqual([]);
    const { hosts, tendermint } = run.scenario.services['main']!;
    expect(3 * tendermint!.byzantine!.length).toBeLessThan(hosts.length);
    sizes.add(`${tendermint!.byzantine!.length} of ${hosts.length}`);
    const simulation = createSimulation(run, { notes: true, measured: false });
    simulation.runUntil(run.scenario.duration);
    for (const { note } of simulation.notes) kinds.add(note.kind);
    expect(simulation.history.at(-1)!.invokedAt).toBeGreaterThanOrEqual(50 * SECOND);
  }
  expect([...sizes]).toEqual(expect.arrayContaining(['1 of 4', '2 of 7']));
  expect([...kinds]).toEqual(expect.arrayContaining(['block-equivocated', 'block-next-round']));
});

test('with f + 1 Byzantine replicas, correct replicas decide different blocks', () => {
  const tooMany = profileOf('bft', {
    places: 4,
    tendermint: { byzantine: ['place-1', 'place-4'], equivocation: 'split' },
  });
  const run = generateSwarmRun(1, tooMany);
  const broken = new Set<string>();
  createSimulation(run, {
    observers: (replicas) => [observeTendermint(broken, replicas)],
  }).runUntil(60 * SECOND);
  expect([...broken]).toEqual(['one-block-a-height']);
});

const isFound = (mode: Mode, property: string, more = {}): boolean =>
  seeds(40).some((seed) => checkSwarmSeed(seed, profileOf(mode, more), property));

test('random BFT runs detect double voting by a faulty replica that forgets its votes in a crash', () => {
  const boot = tendermintProtocol.boot.bind(null);
  vi.spyOn(tendermintProtocol, 'boot').mockImplementation((self, config, journal) =>
    boot(
      self,
      config,
      journal.filter(({ kind }) => kind !== 'signed'),
    ),
  );
  expect(isFound('bft', 'one-vote-a-step', { weather: { crash: 60 }, pace: SECOND / 2 })).toBe(
    true,
  );
});

test('random BFT runs use both equivocation strategies for Byzantine replicas, `random` and `split`', () => {
  const drawn = seeds(40).map(
    (seed) =>
      generateSwarmRun(seed, profileOf('bft')).scenario.services['main']!.tendermint!.equivocation,
  );
  expect(drawn.filter((each) => each === 'random').length).toBeGreaterThan(20);
  expect(drawn).toContain('split');
});

/** Injects a bug by running `after` on a miner's state at the end of each of its steps. */
function plantInMiner(after: (state: Parameters<typeof nakamotoProtocol.step>[0]) => void): void {
  const step = nakamotoProtocol.step.bind(null);
  vi.spyOn(nakamotoProtocol, 'step').mockImplementation((state, ...rest) => {
    step(state, ...rest);
    after(state);
  });
}

test('random longest-chain runs detect a faulty miner that includes a payment in its chain twice', () => {
  plantInMiner(({ chain, mempool }) => {
    for (const request of chain.at(-1)!.block.requests) mempool.set(request.id, request);
  });
  expect(isFound('longest-chain', 'spent-once-in-a-chain')).toBe(true);
});

test('random longest-chain runs detect a faulty miner that switches to a shorter chain', () => {
  let steps = 0;
  plantInMiner(({ chain }) => {
    if (++steps === 500) chain.splice(-2);
  });
  expect(isFound('longest-chain', 'longer-chains-only')).toBe(true);
});

test('replaying a blockchain skips a payment that exceeds the balance, and counts it as overspent', () => {
  const requests = [1, 2].map(
    (id) =>
      ({
        id,
        client: 0,
        op: { f: 'update', key: 'red', change: { kind: 'pay', amount: 30 } },
      }) as const,
  );
  const chain = [{ id: 1, parent: 0, height: 1, by: 0, requests }];
  expect(replayChain(chain, { red: 40 })).toEqual({
    balances: new Map([['red', 10]]),
    overspent: 1,
  });
});

test.each(['bft', 'longest-chain'] as const)(
  'in mode %s, a cloned simulation gives the same result as the original and does not affect it',
  (mode) => {
    const run = generateSwarmRun(3, profileOf(mode));
    const whole = createSimulation(run);
    const original = createSimulation(run);
    whole.runUntil(60 * SECOND);
    original.runUntil(20 * SECOND);
    for (const simulation of [original.clone(), original]) {
      simulation.runUntil(60 * SECOND);
      expect([simulation.traceHash(), simulation.blocks('main')]).toEqual([
        whole.traceHash(),
        whole.blocks('main'),
      ]);
    }
  },
);

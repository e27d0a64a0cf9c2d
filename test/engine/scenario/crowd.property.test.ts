// @everyday
import { describe, expect, test } from 'vitest';
import type { RecordedRandomDraw } from '../../../src/engine/kernel/random.ts';
import { createSimulation } from '../../../src/engine/run/create.ts';
import { expandCrowd, walletCount, zipfWeights } from '../../../src/engine/scenario/crowd.ts';
import { builtIn } from '../../../src/engine/run/built-in.ts';
import { parseScenario } from '../../../src/engine/scenario/schema.ts';
import { resolveScenario } from '../../../src/engine/run/resolve.ts';
import type { Intervention, Mode, Run } from '../../../src/engine/scenario/types.ts';
import { LINK_DEFAULTS, decodeLink, encodeLink } from '../../../src/formats/link/link.ts';
import { pay, runOf, simulated } from '../runs.ts';

const mumbai = builtIn('mumbai')!;
const SOUTH = ['nariman-point', 'worli'];

function crowded(size: number, parts: Partial<Run> = {}): Run {
  return runOf({
    settings: size === 0 ? [] : [{ path: 'crowd.size', value: size }],
    seed: 1,
    ...parts,
  });
}

const INTERVENTIONS: Intervention[] = [
  pay(2_000_000, 'asha', 100),
  { kind: 'invoke', at: 3_000_000, client: 'ravi', request: { kind: 'check', key: 'wallet' } },
];

describe('the effect of background clients (a `crowd`) on existing clients', () => {
  test.each([
    ['mumbai', 'cp', '3a4e21590671ba8a'],
    ['mumbai', 'ap', '377d3603c3dc7e84'],
    ['mumbai-island-cut', 'cp', '761613a39bf2d516'],
    ['mumbai-island-cut', 'ap', '309bfe3b9e9bb047'],
  ] as const)(
    'with no background clients, the scenario %s in mode %s still gives its recorded trace hash',
    (name, mode, hash) => {
      const simulation = simulated(crowded(0, { scenario: name, mode }), 60_000_000);
      expect(simulation.traceHash()).toBe(hash);
    },
  );

  test.each(['cp', 'ap'] as const)(
    'in %s mode, adding background clients leaves existing clients’ random draws unchanged',
    (mode) => {
      const randomDraws = (size: number): Map<string, number> => {
        const drawn = new Map<string, number>();
        const recorder = ({ purpose, key, value }: RecordedRandomDraw): void => {
          drawn.set(`${purpose} ${key.join(' ')}`, value);
        };
        const run = crowded(size, { mode, interventions: INTERVENTIONS });
        createSimulation(run, { recorder }).runUntil(4_000_000);
        return drawn;
      };
      const alone = randomDraws(0);
      const among = randomDraws(12);
      expect(among.size).toBeGreaterThan(alone.size * 1.5);
      for (const [key, value] of alone) if (among.has(key)) expect(among.get(key)).toBe(value);
      // The two existing clients must still make all the same random draws for their access latency.
      const access = [...alone.keys()].filter((key) => /^access [01] /.test(key));
      expect(access.length).toBeGreaterThanOrEqual(4);
      expect(access.filter((key) => !among.has(key))).toEqual([]);
    },
  );

  test('background clients do not use the wallet of the scenario’s own clients', () => {
    const simulation = createSimulation(crowded(12, { mode: 'ap', interventions: INTERVENTIONS }));
    simulation.runUntil(20_000_000);
    const { clients, services } = simulation.scenario;
    expect(clients.slice(0, 2).map(({ id }) => id)).toEqual(['asha', 'ravi']);
    expect(Object.keys(services['main']!.initial)[0]).toBe('wallet');
    const onWallet = simulation.history.filter(({ op }) => op.key === 'wallet');
    expect(onWallet.map(({ client }) => client)).toEqual([0, 1]);
    expect(simulation.history.length).toBeGreaterThan(400);
  });
});

describe('generated background clients (a `crowd`)', () => {
  test('in the Mumbai scenario, every background wallet gets requests from both the south and the north', () => {
    const simulation = simulated(crowded(12, { mode: 'ap' }), 30_000_000);
    const { sites, services } = simulation.scenario;
    const sides = new Map<string, Set<boolean>>();
    for (const { op, place } of simulation.history) {
      const seen = sides.get(op.key) ?? new Set();
      sides.set(op.key, seen.add(SOUTH.includes(sites[place]!.id)));
    }
    expect(sides.size).toBe(Object.keys(services['main']!.initial).length - 1);
    expect([...sides.values()].every(({ size }) => size === 2)).toBe(true);
  });

  test('wallet choice follows a Zipf distribution with integer weights', () => {
    expect(zipfWeights(4, 0)).toEqual([1_000_000, 1_000_000, 1_000_000, 1_000_000]);
    expect(zipfWeights(4, 1)).toEqual([1_000_000, 500_000, 333_333, 250_000]);
    expect(zipfWeights(2, 4)).toEqual([1_000_000, 62_500]);
    expect(zipfWeights(1000, 4).every((weight) => weight >= 1)).toBe(true);
    const simulation = simulated(crowded(40, { mode: 'ap' }), 60_000_000);
    const total = simulation.history.length;
    const weights = zipfWeights(20, 1);
    const sum = weights.reduce((all, weight) => all + weight, 0);
    weights.forEach((weight, rank) => {
      const share = simulation.history.filter(({ op }) => op.key === `family-${rank + 1}`).length;
      const expected = (total * weight) / sum;
      // Allow five standard deviations; a count's standard deviation is about its square root.
      expect(Math.abs(share - expected)).toBeLessThan(5 * Math.sqrt(expected));
    });
  });

  test('by default there is one wallet per two clients and hosts are assigned round-robin', () => {
    expect(walletCount({ size: 0 })).toBe(0);
    expect(walletCount({ size: 7 })).toBe(4);
    expect(walletCount({ size: 7, keys: 30 })).toBe(30);
    const at = [{ site: 'bkc', host: 'vashi' }];
    const { clients } = expandCrowd({ ...mumbai, crowd: { ...mumbai.crowd!, size: 3, at } });
    expect(clients.slice(2)).toMatchObject(at.concat(at, at));
    const spread = expandCrowd({ ...mumbai, crowd: { ...mumbai.crowd!, size: 6 } }).clients;
    expect(spread.slice(2).map(({ site }) => site)).toEqual([
      ...mumbai.sites.map(({ id }) => id),
      'nariman-point',
    ]);
  });

  test('expanding a `crowd` setting into clients is idempotent', () => {
    const once = expandCrowd({ ...mumbai, crowd: { ...mumbai.crowd!, size: 12 } });
    expect(expandCrowd(once)).toEqual(once);
  });
});

describe('a share link with 200 background clients', () => {
  test.each(['cp', 'ap', 'tunable'] satisfies Mode[])(
    'in %s mode, is shorter than 100 characters and survives a round trip',
    (mode) => {
      const run = crowded(200, { mode, interventions: INTERVENTIONS });
      const rest = { ...LINK_DEFAULTS, playhead: 5_000_000, prefixHash: 7 };
      const link = encodeLink({ run, ...rest });
      if (!link.ok) throw new Error(link.problem.kind);
      expect(link.value.length).toBeLessThan(100);
      expect(decodeLink(link.value)).toEqual({ ok: true, value: { run, ...rest } });
    },
  );
});

describe('validation of workload and `crowd` (background client) settings', () => {
  test.each([
    [{ size: 257 }, 'out-of-range', 'crowd.size'],
    [{ size: 255 }, 'too-large', 'crowd.size'],
    [{ size: 1.5 }, 'out-of-range', 'crowd.size'],
    [{ size: 12, keys: 1024 }, 'too-large', 'crowd.keys'],
    [{ size: 12, gapMin: 10_000, gapMax: 10_000 }, 'ok', ''],
    [{ size: 250, gapMin: 1000, gapMax: 1000 }, 'too-large', 'crowd.size'],
    [{ service: 'side' }, 'unknown-reference', 'crowd.service'],
    [{ at: [{ site: 'bkc', host: 'pune' }] }, 'unknown-reference', 'crowd.at.0.host'],
    [{ at: [{ site: 'pune', host: 'bkc' }] }, 'unknown-reference', 'crowd.at.0.site'],
    [{ payMin: 30 }, 'contradicts', 'crowd.payMin'],
    [{ skew: 5 }, 'out-of-range', 'crowd.skew'],
    [{ skew: -1 }, 'out-of-range', 'crowd.skew'],
    [{ colour: 'red' }, 'unknown-field', 'crowd.colour'],
  ])(
    'validation accepts valid `crowd` settings and names the faulty field in invalid ones: %o',
    (change, kind, path) => {
      const parsed = parseScenario({ ...mumbai, crowd: { ...mumbai.crowd!, ...change } });
      expect(parsed.ok ? ['ok', ''] : [parsed.problem.kind, parsed.problem.path]).toEqual([
        kind,
        path,
      ]);
    },
  );

  test('rejects a workload that does not give one weight for each of its keys', () => {
    const scenario = structuredClone(builtIn('mumbai-island-cut')!);
    scenario.clients[0]!.workload!.weights = [1];
    const parsed = parseScenario(scenario);
    expect(parsed).toMatchObject({
      ok: false,
      problem: { kind: 'contradicts', path: 'clients.0.workload.weights' },
    });
  });

  test('rejects a setting that asks for too many background clients', () => {
    expect(resolveScenario(crowded(300))).toMatchObject({
      ok: false,
      problem: { path: 'crowd.size' },
    });
  });
});

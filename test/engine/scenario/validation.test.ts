import { describe, expect, test } from 'vitest';
import { LIMITS } from '../../../src/engine/validation/limits.ts';
import { BUILT_IN } from '../../../src/course/content/systems/index.ts';
import { builtIn } from '../../../src/engine/run/built-in.ts';
import { resolveDefaultScenario } from '../../../src/engine/simulation/plain.ts';
import { resolveServices } from '../../../src/engine/scenario/presets.ts';
import { parseRun, parseScenario } from '../../../src/engine/scenario/schema.ts';
import { resolveScenario } from '../../../src/engine/run/resolve.ts';
import type { Fibre, Mode, Run, Scenario } from '../../../src/engine/scenario/types.ts';
import { STANDARD_PLAYGROUND_SETTINGS } from '../../../src/app/run/initial.ts';
import { TRAFFIC_CROWDS } from '../../../src/engine/scenario/traffic.ts';
import { resolved, runOf } from '../runs.ts';

const mumbai = builtIn('mumbai')!;
const crowd = builtIn('mumbai-island-cut')!;

function broken(change: (draft: Record<string, never>) => void): unknown {
  const draft = structuredClone(mumbai) as unknown as Record<string, never>;
  change(draft);
  return draft;
}

function problemOf(data: unknown): [string, string] {
  const parsed = parseScenario(data);
  return parsed.ok ? ['ok', ''] : [parsed.problem.kind, parsed.problem.path];
}

function component(scenario: Scenario, from: string, cut: readonly string[]): string[] {
  const reached = new Set([from]);
  for (const site of reached) {
    for (const fibre of scenario.fibres) {
      if (cut.includes(fibre.id)) continue;
      if (fibre.a === site) reached.add(fibre.b);
      if (fibre.b === site) reached.add(fibre.a);
    }
  }
  return [...reached].sort();
}

/** Returns the latency bounds in µs of the route with the lowest mean. */
function shortest(scenario: Scenario, from: string, to: string): { min: number; max: number } {
  const bounds = (fibre: Fibre): { min: number; max: number } => {
    if (fibre.latency.kind !== 'uniform') throw new Error('built-in fibres are uniform');
    return fibre.latency;
  };
  let best = { min: Infinity, max: Infinity };
  const walk = (site: string, seen: string[], min: number, max: number): void => {
    if (site === to && min + max < best.min + best.max) best = { min, max };
    for (const fibre of scenario.fibres) {
      const next = fibre.a === site ? fibre.b : fibre.b === site ? fibre.a : null;
      if (next === null || seen.includes(next)) continue;
      walk(next, [...seen, next], min + bounds(fibre).min, max + bounds(fibre).max);
    }
  };
  walk(from, [from], 0, 0);
  return best;
}

describe('the built-in scenarios', () => {
  test.each(BUILT_IN.map((scenario) => [scenario.name, scenario] as const))(
    'the scenario %s is valid and round-trips through JSON',
    (_, scenario) => {
      expect(parseScenario(JSON.parse(JSON.stringify(scenario)))).toEqual({
        ok: true,
        value: scenario,
      });
    },
  );

  test('every pair of Mumbai sites is 15-40 ms apart by its shortest route', () => {
    for (const a of mumbai.sites) {
      for (const b of mumbai.sites) {
        if (a.id >= b.id) continue;
        const { min, max } = shortest(mumbai, a.id, b.id);
        expect(min, `${a.id} to ${b.id}`).toBeGreaterThanOrEqual(15_000);
        expect(max, `${a.id} to ${b.id}`).toBeLessThanOrEqual(40_000);
      }
    }
  });

  test('each named partition splits the hosts into exactly its declared groups', () => {
    for (const cut of mumbai.cuts) {
      const named = cut.groups.map((group) => [...group.hosts].sort());
      expect(named.map((group) => component(mumbai, group[0]!, cut.fibres))).toEqual(named);
      expect(named.flat().sort()).toEqual(mumbai.hosts.map((host) => host.id).sort());
    }
    const [island, , navi] = mumbai.cuts;
    const both = [...island!.fibres, ...navi!.fibres];
    const sizes = ['worli', 'andheri', 'vashi'].map((site) => component(mumbai, site, both).length);
    expect(sizes).toEqual([2, 2, 1]);
  });

  test('each predefined partition is a minimal cut: all sites stay connected if any one of its links is left up', () => {
    for (const cut of mumbai.cuts) {
      for (const spared of cut.fibres) {
        const fewer = cut.fibres.filter((fibre) => fibre !== spared);
        expect(component(mumbai, 'bkc', fewer), `${cut.id} without ${spared}`).toHaveLength(5);
      }
    }
  });

  test('in the `mumbai-island-cut` scenario, every wallet has clients on both sides of the partition', () => {
    expect(crowd.clients).toHaveLength(10);
    for (const site of crowd.sites) {
      expect(crowd.clients.filter((client) => client.site === site.id)).toHaveLength(2);
    }
    const wallets = Object.keys(crowd.services['main']!.initial);
    expect(wallets).toHaveLength(5);
    expect(wallets).not.toContain('wallet');
    const south = crowd.cuts[0]!.groups[0]!.hosts;
    for (const wallet of wallets) {
      const users = crowd.clients.filter((client) => client.workload?.keys.includes(wallet));
      expect(users.some((client) => south.includes(client.site))).toBe(true);
      expect(users.some((client) => !south.includes(client.site))).toBe(true);
    }
    for (const client of crowd.clients) {
      expect(client.deadline).toBeLessThan(client.workload!.gapMin);
    }
  });
});

test.each(BUILT_IN)(
  'each named partition of $name separates exactly the sides that it names',
  (scenario) => {
    const siteOf = (host: string): string => scenario.hosts.find(({ id }) => id === host)!.site;
    for (const { id, fibres, groups } of scenario.cuts.filter(({ oneWay }) => !oneWay)) {
      const sides = groups.map(({ hosts }) => hosts);
      const reached = sides.map(([first]) => {
        const sites = component(scenario, siteOf(first!), fibres);
        return sides.flat().filter((host) => sites.includes(siteOf(host)));
      });
      expect(reached, id).toEqual(sides);
    }
  },
);

describe('scenario validation, which reports the kind and the field of each problem', () => {
  test('rejects missing, unknown, mistyped and out-of-range fields', () => {
    expect(problemOf(null)).toEqual(['wrong-type', '']);
    expect(problemOf(broken((s) => delete s['sites']))).toEqual(['missing', 'sites']);
    expect(problemOf({ ...mumbai, colour: 'red' })).toEqual(['unknown-field', 'colour']);
    expect(problemOf({ ...mumbai, duration: '60' })).toEqual(['wrong-type', 'duration']);
    expect(problemOf({ ...mumbai, duration: 1.5 })).toEqual(['out-of-range', 'duration']);
    expect(problemOf({ ...mumbai, version: 2 })).toEqual(['wrong-type', 'version']);
    expect(problemOf({ ...mumbai, name: 'two\nlines' })).toEqual(['out-of-range', 'name']);
    expect(problemOf(structuredCloneWith('fibres.0.latency.min', 0))).toEqual([
      'out-of-range',
      'fibres.0.latency.min',
    ]);
    expect(problemOf(structuredCloneWith('fibres.0.latency.kind', 'gamma'))[0]).toBe('wrong-type');
  });

  test('input that exceeds the size limits is rejected as `too-large`', () => {
    const sites = Array.from({ length: LIMITS.sites + 1 }, (_, i) => ({
      id: `s${i}`,
      lon: 0,
      lat: 0,
    }));
    expect(problemOf({ ...mumbai, sites })).toEqual(['too-large', 'sites']);
    let nested: unknown = { kind: 'constant', micros: 1 };
    for (let i = 0; i < 5000; i++) nested = { kind: 'mixture', parts: [{ weight: 1, of: nested }] };
    expect(problemOf(structuredCloneWith('fibres.0.latency', nested))[0]).toBe('too-large');
    const busy = { ...crowd, duration: LIMITS.duration };
    expect(problemOf(busy)).toEqual(['too-large', 'clients.3.workload']);
    // Validation limits the request rate even in a short scenario, because the user can keep the simulation running
    // after `duration` ends.
    const eager = (gapMin: number) =>
      crowd.clients.map((client) => ({
        ...client,
        workload: { ...client.workload!, gapMin, gapMax: gapMin },
      }));
    expect(problemOf({ ...crowd, duration: 1000, clients: eager(3000) })).toEqual([
      'too-large',
      'clients.5.workload',
    ]);
  });

  test('when a scenario’s timers or workloads would send too many messages per second, validation rejects it', () => {
    const everywhere = (heartbeat: number) => ({
      ...mumbai,
      hosts: Array.from({ length: 64 }, (_, i) => ({ id: `h${i}`, site: 'bkc' })),
      clients: [],
      cuts: [],
      services: {
        main: {
          ...mumbai.services['main'],
          mode: 'ap',
          hosts: Array.from({ length: 64 }, (_, i) => `h${i}`),
          dynamo: { heartbeat },
        },
      },
    });
    expect(problemOf(everywhere(1000))).toEqual(['too-busy', 'services.main.dynamo.heartbeat']);
    expect(parseScenario(everywhere(100_000))).toMatchObject({ ok: true });
    const clients = crowd.clients.map((client) => ({
      ...client,
      workload: { ...client.workload!, gapMin: 1000, end: 2_000_000 },
    }));
    expect(problemOf({ ...crowd, clients })).toEqual(['too-busy', 'clients.9.workload.gapMin']);
  });

  test.each([
    [{ kind: 'block', pairs: [] }, 'out-of-range', 'pairs'],
    [{ kind: 'block', pairs: [['bkc']] }, 'missing', 'pairs.0.1'],
    [{ kind: 'hold', pairs: [['bkc', 'pune']] }, 'unknown-reference', 'pairs.0.1'],
    [{ kind: 'hold', pairs: [['bkc', 'bkc']] }, 'contradicts', 'pairs.0.1'],
    [
      {
        kind: 'release',
        pairs: [
          ['bkc', 'worli'],
          ['bkc', 'worli'],
        ],
      },
      'duplicate',
      'pairs.1',
    ],
    [{ kind: 'pause', host: 'pune' }, 'unknown-reference', 'host'],
    [{ kind: 'skew', host: 'bkc', offset: 0.5 }, 'out-of-range', 'offset'],
    [{ kind: 'skew', host: 'bkc', offset: 3_600_000_001 }, 'out-of-range', 'offset'],
    [{ kind: 'set', path: 'fibres.harbour.latency', value: 1 }, 'out-of-range', 'path'],
    [{ kind: 'set', path: 'fibres.tunnel.loss', value: 1 }, 'unknown-reference', 'path'],
    [{ kind: 'set', path: 'hosts.harbour.disk', value: 1 }, 'unknown-reference', 'path'],
    [{ kind: 'set', path: 'fibres.harbour.loss', value: 1.01 }, 'out-of-range', 'value'],
    [{ kind: 'set', path: 'fibres.harbour.loss', value: 1 / 3 }, 'out-of-range', 'value'],
    [{ kind: 'set', path: 'fibres.harbour.extra', value: -1 }, 'out-of-range', 'value'],
    [{ kind: 'set', path: 'hosts.bkc.disk', value: 0.5 }, 'out-of-range', 'value'],
    [{ kind: 'storm', fibres: ['harbour'], duration: 0 }, 'out-of-range', 'duration'],
    [{ kind: 'storm', fibres: ['tunnel'], duration: 1 }, 'unknown-reference', 'fibres.0'],
    [{ kind: 'move', client: 'meera', host: 'bkc' }, 'unknown-reference', 'client'],
    [{ kind: 'move', client: 'asha', host: 'pune' }, 'unknown-reference', 'host'],
    [{ kind: 'members', service: 'other', hosts: ['bkc'] }, 'unknown-reference', 'service'],
    [{ kind: 'members', service: 'main', hosts: ['pune'] }, 'unknown-reference', 'hosts.0'],
    [{ kind: 'members', service: 'main', hosts: [] }, 'out-of-range', 'hosts'],
    [{ kind: 'switch', service: 'other', mode: 'ap' }, 'unknown-reference', 'service'],
    [{ kind: 'switch', service: 'main', mode: 'ca' }, 'wrong-type', 'mode'],
    [{ kind: 'answer', client: 'meera' }, 'unknown-reference', 'client'],
    [{ kind: 'earthquake' }, 'wrong-type', 'kind'],
  ])(
    'the invalid intervention %o is reported with its problem kind and field',
    (act, kind, field) => {
      const timeline = [{ at: 1000, ...act }];
      expect(problemOf({ ...mumbai, timeline })).toEqual([kind, `timeline.0.${field}`]);
    },
  );

  test('rejects unknown references, duplicates, contradictory values and unreachable sites', () => {
    const cases: [string, unknown, string][] = [
      ['fibres.0.a', 'pune', 'unknown-reference'],
      ['fibres.0.b', 'nariman-point', 'contradicts'],
      ['hosts.1.site', 'pune', 'unknown-reference'],
      ['services.main.hosts.2', 'pune', 'unknown-reference'],
      ['services.main.hosts.2', 'worli', 'duplicate'],
      ['clients.0.host', 'pune', 'unknown-reference'],
      ['clients.0.service', 'constructor', 'unknown-reference'],
      ['clients.0.key', 'purse', 'unknown-reference'],
      ['cuts.0.fibres.0', 'tunnel', 'unknown-reference'],
      ['cuts.0.groups.0.hosts.0', 'pune', 'unknown-reference'],
      ['services.main.read', 6, 'too-many-copies'],
      ['services.main.dynamo', { n: 6 }, 'too-many-copies'],
      ['fibres.0.latency.min', 19_000, 'contradicts'],
      // This maximum contradicts the default `electionTimeoutMin`, which is higher.
      ['services.main.raft', { electionTimeoutMax: 100_000 }, 'contradicts'],
    ];
    for (const [path, value, kind] of cases) {
      const field = { 'services.main.raft': 'electionTimeoutMin', 'services.main.dynamo': 'n' }[
        path
      ];
      const at = field === undefined ? path : `${path}.${field}`;
      expect(problemOf(structuredCloneWith(path, value))).toEqual([kind, at]);
    }
    expect(problemOf(structuredCloneWith('sites.1.id', 'nariman-point'))).toEqual([
      'duplicate',
      'sites.1.id',
    ]);
    const island = { ...mumbai, fibres: mumbai.fibres.slice(0, 1), cuts: [] };
    expect(problemOf(island)).toEqual(['unreachable', 'services.main.hosts.2']);
    const farAway = { ...mumbai.clients[1], site: 'lakshadweep' };
    const sites = [...mumbai.sites, { id: 'lakshadweep', lon: 72.6, lat: 10.6 }];
    expect(problemOf({ ...mumbai, sites, clients: [mumbai.clients[0], farAway] })).toEqual([
      'unreachable',
      'clients.1.host',
    ]);
    const timeline = [{ kind: 'cut', at: 5, fibres: ['harbour'], where: [1, 2] }];
    expect(problemOf({ ...mumbai, timeline })).toEqual(['contradicts', 'timeline.0.where']);
  });
});

function structuredCloneWith(path: string, value: unknown): unknown {
  return broken((draft) => {
    const segments = path.split('.');
    let at: Record<string, unknown> = draft;
    for (const segment of segments.slice(0, -1)) at = at[segment] as Record<string, unknown>;
    at[segments.at(-1)!] = value;
  });
}

describe('resolving a run’s mode and settings', () => {
  test.each([
    ['cp', 'raft', undefined],
    ['ap', 'dynamo', { read: 'ONE', write: 'ONE', quorum: 'sloppy', readRepair: 'async' }],
    [
      'tunable',
      'dynamo',
      { read: 'QUORUM', write: 'QUORUM', quorum: 'strict', readRepair: 'blocking' },
    ],
  ] as const)(
    'each mode selects a replication protocol and its default settings: %s',
    (mode, protocol, preset) => {
      const [service] = services(runOf({ mode }));
      expect(service).toMatchObject({ mode, protocol, ...preset });
    },
  );

  test('explicit service settings override the mode’s preset', () => {
    const settings = [
      { path: 'services.main.read', value: 'ONE' },
      { path: 'services.main.write', value: 2 },
    ];
    expect(services(runOf({ mode: 'tunable', settings }))[0]).toMatchObject({
      read: 'ONE',
      write: 2,
      quorum: 'strict',
    });
  });

  test('the `speculativeRetry` setting accepts 0, a time or a percentile', () => {
    const path = 'services.main.dynamo.speculativeRetry';
    const fits = (value: string | number): boolean =>
      resolveScenario(runOf({ settings: [{ path, value }] })).ok;
    expect([0, 50_000, '50p', '99p', '99.9p'].filter((value) => !fits(value))).toEqual([]);
    const others = [5, -1, '', '99', 'p99', '49p', '100p', '99.99p', '99 p', '99P', '9p'];
    expect(others.filter(fits)).toEqual([]);
  });

  test('a service with `switchable: false` keeps its own consistency mode when the run selects another', () => {
    const scenario = structuredClone(mumbai);
    scenario.services['main']!.switchable = false;
    expect(services(runOf({ scenario, mode: 'ap' }))[0]!.mode).toBe('cp');
  });

  test('a setting can change a list item, chosen by id or index, or a field of an omitted optional object', () => {
    const settings = [
      { path: 'fibres.harbour.loss', value: 0.25 },
      { path: 'clients.1.deadline', value: 500_000 },
      { path: 'services.main.dynamo.hintedHandoff', value: false },
    ];
    const resolved = resolveScenario(runOf({ settings }));
    if (!resolved.ok) throw new Error(resolved.problem.kind);
    expect(resolved.value.fibres[3]!.loss).toBe(0.25);
    expect(resolved.value.clients[1]!.deadline).toBe(500_000);
    expect(resolved.value.services['main']!.dynamo).toEqual({ hintedHandoff: false });
    expect(mumbai.fibres[3]!.loss, 'the built-in scenario is not mutated').toBeUndefined();
  });

  test.each([
    ['services.main.colour', 'red', 'unknown-field'],
    ['services.other.read', 'ONE', 'unknown-reference'],
    ['fibres.tunnel.loss', 0.5, 'unknown-reference'],
    ['fibres.99.loss', 0.5, 'unknown-reference'],
    ['duration.seconds', 5, 'unknown-field'],
    ['', 5, 'unknown-field'],
    ['__proto__.polluted', 'yes', 'unknown-field'],
    ['services.main.read', 'MOST', 'wrong-type'],
    ['duration', 'long', 'wrong-type'],
    ['fibres.harbour.loss', 2, 'out-of-range'],
    ['clients.asha.host', 'pune', 'unknown-reference'],
  ])(
    'validation rejects a setting with an invalid path or value: %s=%s gives the error %s',
    (path, value, kind) => {
      const resolved = resolveScenario(runOf({ settings: [{ path, value }] }));
      expect(resolved).toMatchObject({ ok: false, problem: { kind } });
      expect(Object.hasOwn(Object.prototype, 'polluted')).toBe(false);
    },
  );

  test('validation rejects a run that names an unknown scenario, network link or mode', () => {
    expect(resolveScenario(runOf({ scenario: 'pune' }))).toMatchObject({
      problem: { kind: 'unknown-reference', path: 'scenario' },
    });
    const interventions = [{ kind: 'cut', at: 5, fibres: ['tunnel'] } as const];
    expect(resolveScenario(runOf({ interventions: interventions as never }))).toMatchObject({
      problem: { kind: 'unknown-reference', path: 'interventions.0.fibres.0' },
    });
    expect(parseRun(runOf({ mode: 'ca' as Mode }))).toMatchObject({
      problem: { kind: 'wrong-type', path: 'mode' },
    });
  });

  test('parsing a run sorts its interventions stably by time', () => {
    const heal = { kind: 'heal', at: 9, fibres: ['harbour'] } as const;
    const cut = { kind: 'cut', at: 2, fibres: ['harbour'] } as const;
    const again = { kind: 'cut', at: 2, fibres: ['airoli'] } as const;
    const parsed = parseRun(runOf({ interventions: [heal, cut, again] as never }));
    expect(parsed).toMatchObject({ ok: true, value: { interventions: [cut, again, heal] } });
  });
});

const services = (run: Run) => resolveServices(resolved(run));

describe('the shortcut that builds the default scenario without schema validation', () => {
  const modes: readonly (Mode | undefined)[] = [undefined, 'cp', 'ap', 'tunable'];
  test.each(modes)('gives the same scenario as resolving it with validation (mode: %s)', (mode) => {
    const plain = runOf({ scenario: mumbai.name, ...(mode && { mode }) });
    expect(resolveScenario(plain)).toEqual({ ok: true, value: resolveDefaultScenario(plain) });
  });

  test.each(Object.keys(TRAFFIC_CROWDS))(
    'does so for a new playground run with %s traffic',
    (level) => {
      const settings = [...STANDARD_PLAYGROUND_SETTINGS, { path: 'traffic', value: level }];
      const run = runOf({ scenario: mumbai.name, mode: 'cp', settings });
      expect(resolveScenario(run)).toEqual({ ok: true, value: resolveDefaultScenario(run) });
    },
  );

  test('returns null if the run has custom settings or uses any other scenario', () => {
    for (const { name } of BUILT_IN.filter(({ name }) => name !== mumbai.name))
      expect(resolveDefaultScenario(runOf({ scenario: name }))).toBeNull();
    const set = [{ path: 'services.main.read', value: 'ONE' }];
    expect(resolveDefaultScenario(runOf({ settings: set }))).toBeNull();
    for (const path of ['traffic', 'hedgedRequests'])
      expect(resolveDefaultScenario(runOf({ settings: [{ path, value: 'x' }] }))).toBeNull();
    expect(resolveDefaultScenario(runOf({ scenario: mumbai }))).toBeNull();
    expect(resolveDefaultScenario(runOf({ scenario: 'nowhere' }))).toBeNull();
  });
});

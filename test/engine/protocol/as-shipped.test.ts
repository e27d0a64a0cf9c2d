import { describe, expect, it, test } from 'vitest';
import { BUILT_IN } from '../../../src/course/content/systems/index.ts';
import {
  builtIn,
  settingsOverridingUpstreamDefaults,
  scenarioModelCard,
  mumbai,
  UPSTREAM_DEFAULTS,
  resolveScenario,
} from '../../../src/engine/internal.ts';
import type { Mode, Run, Scenario, ServiceSettings } from '../../../src/engine/internal.ts';
import { overriddenUpstreamDefaults } from '../../../src/engine/scenario/as-shipped.ts';
import { check, ISLAND, ms, pay, resolved, runOf, simulated } from '../runs.ts';

const AS_SHIPPED = { path: 'asShipped', value: true } as const;
const MODES = ['cp', 'ap', 'tunable'] as const;

const scenarioOf = (run: Partial<Run>): Scenario => resolved(runOf(run));
const configOf = (run: Partial<Run>): object =>
  scenarioModelCard(scenarioOf(run)).services[0]!.config;
const shipped = (run: Partial<Run>): object =>
  configOf({ ...run, settings: [...(run.settings ?? []), AS_SHIPPED] });

/** Lists the real systems' defaults that the `asShipped` option applies, each as a setting path and value. */
function writtenOut(
  scenario: Run['scenario'],
  mode: Mode,
): (Run['settings'][number] & { by: string })[] {
  const whole = scenarioOf({ scenario, mode, settings: [AS_SHIPPED] });
  return overriddenUpstreamDefaults(whole).map(({ original, path }) => {
    const value = path
      .split('.')
      .reduce<unknown>((at, name) => (at as Record<string, unknown>)[name], whole);
    return { path, value: value as number, by: original };
  });
}

const own = (service: Partial<ServiceSettings>, base = mumbai): Scenario => ({
  ...base,
  services: { main: { ...base.services['main']!, ...service } },
});

describe.each(MODES)(
  'the `asShipped` setting, which applies the default settings of real databases (mode %s)',
  (mode) => {
    it('each of these defaults changes the simulator’s configuration when applied alone', () => {
      // Serial writes bring in the defaults of Paxos as well.
      const serial = own({ write: 'SERIAL' });
      const plain = writtenOut('mumbai', mode);
      const settings = [
        ...plain,
        ...writtenOut(serial, mode).filter(({ by }) => !plain.some((one) => one.by === by)),
      ];
      const named = UPSTREAM_DEFAULTS.filter(
        ({ modes, sets }) => modes.includes(mode) && sets !== null,
      );
      expect([...new Set(settings.map(({ by }) => by))]).toEqual(named.map(({ id }) => id));
      for (const { id } of named) {
        const alone = settings
          .filter(({ by }) => by === id)
          .map(({ path, value }) => ({ path, value }));
        expect(configOf({ mode, settings: alone }), id).not.toEqual(configOf({ mode }));
      }
    });

    it('produces the same run as setting each of those defaults explicitly', () => {
      const settings = writtenOut('mumbai-island-cut', mode).map(({ path, value }) => ({
        path,
        value,
      }));
      const scenario = 'mumbai-island-cut';
      const byName = simulated({ scenario, mode, settings: [AS_SHIPPED] }, ms(13_000));
      expect(simulated({ scenario, mode, settings }, ms(13_000)).traceHash()).toBe(
        byName.traceHash(),
      );
    });

    it('changes every built-in scenario’s configuration when true, and has no effect when false', () => {
      for (const { name: scenario } of BUILT_IN) {
        expect(shipped({ scenario, mode })).not.toEqual(configOf({ scenario, mode }));
        expect(
          configOf({ scenario, mode, settings: [{ path: 'asShipped', value: false }] }),
        ).toEqual(configOf({ scenario, mode }));
        // Only one scenario overrides the real systems' defaults: in AP mode, `cassandra-india` sets its own read and
        // write levels.
        const own = scenario === 'cassandra-india' && mode === 'ap' ? ['read', 'write'] : [];
        expect(
          settingsOverridingUpstreamDefaults(runOf({ scenario, mode })).map(({ path }) => path),
        ).toEqual(own.map((level) => `services.main.${level}`));
      }
    });
  },
);

test('the `asShipped` setting applies the documented defaults of etcd, Cassandra and Dynamo', () => {
  expect(shipped({ scenario: 'india', mode: 'cp' })).toMatchObject({
    electionTimeoutMin: 1_000_000,
    electionTimeoutMax: 2_000_000,
    heartbeat: 100_000,
    preVote: true,
  });
  expect(shipped({ mode: 'ap' })).toMatchObject({ n: 3, quorum: 'sloppy', commitLog: 'periodic' });
  // AP mode uses Dynamo's default of 3 replicas (1 per city). Tunable mode uses Cassandra's 3 per data centre.
  expect(shipped({ scenario: 'india', mode: 'ap' })).toMatchObject({ perRegion: 1 });
  expect(shipped({ scenario: 'india', mode: 'tunable' })).toMatchObject({
    perRegion: 3,
    suspectAfter: 18_000_000,
    antiEntropyInterval: 0,
    timestampSource: 'client',
  });
});

test('hints can be handed off on a periodic timer, as in Cassandra, rather than when a replica returns', () => {
  // Anti-entropy is off, so only hinted handoff makes the replicas converge.
  const scenario = own({
    mode: 'tunable',
    read: 'ONE',
    write: 'ONE',
    dynamo: { hintInterval: ms(4000), antiEntropyInterval: 0 },
  });
  const caughtUp = (handOffAt: string): number => {
    const run = runOf({
      scenario,
      settings: [{ path: 'services.main.dynamo.handOffAt', value: handOffAt }],
      interventions: [
        { kind: 'cut', at: ms(1000), fibres: ISLAND },
        pay(ms(3000), 'asha', 100),
        { kind: 'heal', at: ms(5000), fibres: ISLAND },
      ],
    });
    return simulated(run, ms(11_000)).measures().convergedAt ?? Infinity;
  };
  expect(caughtUp('return')).toBeLessThan(ms(6000));
  // The partition heals at 5 s. Hinted handoff runs every 4 s, so its next run, at 8 s, brings the replica up to date.
  expect(caughtUp('interval')).toBeGreaterThanOrEqual(ms(8000));
  expect(caughtUp('interval')).toBeLessThan(ms(9000));
  expect(shipped({ mode: 'tunable' })).toMatchObject({ handOffAt: 'interval' });
});

describe('applying real databases’ defaults (`asShipped`) when some settings are given explicitly', () => {
  it('if the Raft heartbeat interval is set explicitly, neither it nor the election timeout is overridden', () => {
    const scenario = own({ raft: { heartbeat: 70_000 } });
    expect(shipped({ scenario })).toMatchObject({
      heartbeat: 70_000,
      electionTimeoutMin: 150_000,
      reads: 'follower',
    });
    expect(settingsOverridingUpstreamDefaults(runOf({ scenario }))).toEqual([
      { service: 'main', original: 'election', path: 'services.main.raft.heartbeat' },
    ]);
  });

  it('`asShipped` keeps a value that the user set on a built-in scenario', () => {
    const settings = [{ path: 'services.main.dynamo.n', value: 4 }];
    expect(shipped({ mode: 'tunable', settings })).toMatchObject({
      n: 4,
      timestampSource: 'client',
    });
  });

  it('Cassandra’s defaults do not override the read and write levels that the user set in tunable mode', () => {
    const settings = [{ path: 'services.main.read', value: 'ALL' }];
    expect(shipped({ mode: 'tunable', settings })).toMatchObject({ read: 'ALL', n: 3 });
    // Cassandra's default of N = 3 is too small for W = 4, so the scenario keeps its own N = 5.
    const four = [{ path: 'services.main.write', value: 4 }];
    expect(shipped({ mode: 'tunable', settings: four })).toMatchObject({ write: 4, n: 5 });
  });
});

test('the `asShipped` setting (use the real systems’ defaults) rejects a value that is not a boolean', () => {
  const run = runOf({ settings: [{ path: 'asShipped', value: 3 }] });
  expect(resolveScenario(run)).toMatchObject({
    problem: { kind: 'wrong-type', path: 'asShipped' },
  });
});

/** Two isolated hosts, one of which loses power a second after acknowledging a payment. */
const POWER: Scenario = {
  ...own({ mode: 'ap', hosts: ['worli', 'bkc'] }),
  hosts: mumbai.hosts.map((host) => ({ ...host, disk: { kind: 'constant', micros: 4000 } })),
  clients: [{ ...mumbai.clients[0]!, site: 'worli', host: 'worli' }],
  cuts: [],
  timeline: [
    { kind: 'cut', at: ms(900), fibres: builtIn('mumbai')!.fibres.map(({ id }) => id) },
    pay(ms(2000), 'asha', 150),
    { kind: 'crash', at: ms(3000), host: 'worli' },
    { kind: 'restart', at: ms(3500), host: 'worli' },
    check(ms(5000), 'asha'),
  ],
};

test('with real-world default settings, a crash loses a write that was acknowledged at consistency level ONE', () => {
  const outcomes = (settings: Run['settings']): unknown[] =>
    simulated({ scenario: POWER, settings }, ms(8000)).history.map(({ outcome, data, seen }) => [
      outcome,
      data ?? seen?.data,
    ]);
  expect(outcomes([])).toEqual([
    ['ok', 450],
    ['ok', 450],
  ]);
  expect(outcomes([AS_SHIPPED])).toEqual([
    ['ok', 450],
    ['ok', 600],
  ]);
});

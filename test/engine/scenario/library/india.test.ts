import { describe, expect, test } from 'vitest';
import { pay, runOf, SECOND, simulated } from '../../runs.ts';
import type { OperationRecord } from '../../../../src/engine/history/history.ts';
import { createSimulation } from '../../../../src/engine/run/create.ts';
import type { Simulation } from '../../../../src/engine/simulation/simulation.ts';
import { builtIn } from '../../../../src/engine/run/built-in.ts';
import type { Intervention, Mode, Run } from '../../../../src/engine/scenario/types.ts';

const india = builtIn('india')!;
const cutOf = (id: string): string[] => india.cuts.find((cut) => cut.id === id)!.fibres;

function run(mode: Mode, cut: string, parts: Partial<Run> = {}): Run {
  return runOf({
    scenario: 'india',
    mode,
    settings: [{ path: 'crowd.size', value: 18 }],
    seed: 3,
    interventions: [{ kind: 'cut', at: 10 * SECOND, fibres: cutOf(cut) }],
    ...parts,
  });
}

const played = (of: Run, until = 30 * SECOND): Simulation => simulated(of, until);

const placeOf = ({ place }: OperationRecord): string => india.sites[place]!.id;
const levels = (level: string): Run['settings'] => [
  { path: 'crowd.size', value: 18 },
  { path: 'services.main.read', value: level },
  { path: 'services.main.write', value: level },
];

function between(
  simulation: Simulation,
  from: string,
  to: string,
): { micros: number; via: string }[] {
  const slot = (host: string): number => india.hosts.findIndex(({ id }) => id === host);
  return simulation
    .flights(0)
    .filter((flight) => flight.from === slot(from) && flight.to === slot(to))
    .map(({ route, sentAt, dueAt }) => ({
      micros: dueAt - sentAt,
      via: route.map(({ fibre }) => india.fibres[fibre]!.id).join(' '),
    }));
}

describe('the India scenario with only the Mumbai-Delhi link cut', () => {
  test('messages are rerouted via Bengaluru and take 27.5 ms longer', () => {
    const simulation = createSimulation(run('ap', 'mumbai-delhi-line'));
    const travel = (from: number): { micros: number; via: Set<string> } => {
      const seen: { micros: number; via: string }[] = [];
      for (let at = from; at < from + 4 * SECOND; at += 10_000) {
        simulation.runUntil(at);
        seen.push(...between(simulation, 'mumbai-1', 'delhi-1'));
      }
      const sum = seen.reduce((total, { micros }) => total + micros, 0);
      return { micros: sum / seen.length, via: new Set(seen.map(({ via }) => via)) };
    };
    const before = travel(5 * SECOND);
    expect(before.via).toEqual(new Set(['mumbai-1-link mumbai-delhi delhi-1-link']));
    const after = travel(11 * SECOND);
    expect(after.via).toEqual(
      new Set(['mumbai-1-link mumbai-bengaluru delhi-bengaluru delhi-1-link']),
    );
    expect(before.micros / 1000).toBeCloseTo(20 + 1.2, 0);
    expect((after.micros - before.micros) / 1000).toBeCloseTo(25 + 22.5 - 20, 0);
  });

  test.each(['cp', 'ap', 'tunable'] as const)('no request is refused (mode %s)', (mode) => {
    const { history } = played(run(mode, 'mumbai-delhi-line'));
    expect(history.filter(({ outcome }) => outcome === 'failed')).toEqual([]);
    // Only requests in flight around the time of the cut may time out.
    const lost = history.filter(({ outcome }) => outcome === 'unknown');
    for (const { invokedAt } of lost) {
      expect(invokedAt).toBeGreaterThan(10 * SECOND - 250_000);
      expect(invokedAt).toBeLessThan(10 * SECOND + 500_000);
    }
  });
});

describe('the India scenario with Delhi cut off by a partition', () => {
  const settled = ({ history }: Simulation): readonly OperationRecord[] =>
    history.filter(({ invokedAt, finishedAt }) => invokedAt > 11 * SECOND && finishedAt > 0);

  test('QUORUM succeeds in Mumbai and Bengaluru, and fails in Delhi', () => {
    const after = settled(played(run('tunable', 'delhi-off', { settings: levels('QUORUM') })));
    for (const record of after) {
      const refused = placeOf(record) === 'delhi';
      expect([placeOf(record), record.outcome]).toEqual([
        placeOf(record),
        refused ? 'failed' : 'ok',
      ]);
      if (refused) expect(record.reply?.gathered).toEqual({ have: 3, of: 9, need: 5 });
    }
    expect(new Set(after.map(placeOf))).toEqual(new Set(['mumbai', 'delhi', 'bengaluru']));
  });

  test('LOCAL_QUORUM succeeds in every city, and the cities diverge', () => {
    const of = run('tunable', 'delhi-off', { settings: levels('LOCAL_QUORUM') });
    const simulation = played(of);
    expect(settled(simulation).every(({ outcome }) => outcome === 'ok')).toBe(true);
    const valueIn = (host: string, key: string): number | undefined =>
      simulation.held(
        india.hosts.findIndex(({ id }) => id === host),
        key,
      )?.id;
    const keys = Object.keys(simulation.scenario.services['main']!.initial);
    const differ = keys.filter((key) => valueIn('mumbai-1', key) !== valueIn('delhi-1', key));
    expect(differ.length).toBeGreaterThan(keys.length / 2);
    expect(simulation.measures().verdict).toBe('violated');
  });

  test('EACH_QUORUM and ALL fail in every city', () => {
    for (const level of ['EACH_QUORUM', 'ALL']) {
      const after = settled(played(run('tunable', 'delhi-off', { settings: levels(level) })));
      expect(new Set(after.map(({ outcome }) => outcome))).toEqual(new Set(['failed']));
    }
  });

  test('CP fails requests in Delhi and serves the other two cities', () => {
    const after = settled(played(run('cp', 'delhi-off')));
    const outcomes = (place: string): Set<string | null> =>
      new Set(after.filter((record) => placeOf(record) === place).map(({ outcome }) => outcome));
    expect(outcomes('delhi')).toEqual(new Set(['failed']));
    expect(outcomes('mumbai')).toEqual(new Set(['ok']));
    expect(outcomes('bengaluru')).toEqual(new Set(['ok']));
  });
});

test('isolating one rack affects only the requests sent to it', () => {
  const after = played(run('cp', 'one-rack')).history.filter(
    ({ invokedAt }) => invokedAt > 11 * SECOND && invokedAt < 29 * SECOND,
  );
  const ownRack = india.hosts.findIndex(({ id }) => id === 'mumbai-3');
  for (const { replica, outcome } of after) {
    expect(outcome).toBe(replica === ownRack ? 'unknown' : 'ok');
  }
});

test('clients in the three data centre cities and in Indore all pay from the same wallet', () => {
  const interventions: Intervention[] = india.clients.map(({ id }, index) =>
    pay((index + 2) * SECOND, id, 100),
  );
  const { history } = played(run('cp', 'one-rack', { settings: [], interventions }));
  expect(history.map(placeOf)).toEqual(['mumbai', 'delhi', 'bengaluru', 'indore']);
  expect(history.map(({ data }) => data)).toEqual([500, 400, 300, 200]);
});

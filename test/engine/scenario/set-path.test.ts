import { describe, expect, test } from 'vitest';
import { simulateCommand } from '../../../src/cli/simulate.ts';
import { simulateRun } from '../../../src/cli/report.ts';
import { resolveScenario, normalizeRunSpelling } from '../../../src/engine/internal.ts';
import type { Run, Scenario, Setting } from '../../../src/engine/internal.ts';
import type { TimelineEntry } from '../../../src/engine/scenario/types.ts';
import { decodeLink, encodeLink } from '../../../src/formats/link/link.ts';
import { renameInStrategies } from '../../../src/playground/editor/draft/strategies.ts';
import {
  A_OFF,
  CITIES,
  balancesOf,
  threeCityScenario,
} from '../../course/content/systems/paytm/random-runs.ts';
import { ms, runOf, update, valueOf } from '../runs.ts';

const KEYS = 'services.main.keys.state';
const board: Scenario = {
  ...threeCityScenario({
    main: {
      mode: 'ap',
      switchable: true,
      hosts: CITIES,
      initial: { state: 0 },
      keys: { state: { kind: 'board' } },
    },
  }),
  duration: ms(12_000),
};

const runWith = (scenario: Scenario, settings: Record<string, Setting['value']> = {}): Run =>
  runOf({
    scenario,
    seed: 1,
    settings: Object.entries(settings).map(([path, value]) => ({ path, value })),
  });
const played = (...run: Parameters<typeof runWith>) => simulateRun(runWith(...run), null);
const hashOf = (...run: Parameters<typeof runWith>) => played(...run).report.traceHash;

function problemOf(...run: Parameters<typeof runWith>) {
  const resolved = resolveScenario(runWith(...run));
  return resolved.ok ? null : resolved.problem;
}

const linkOf = (run: Run): string => valueOf(encodeLink({ run, playhead: 0 }));

const writes = (at: number, city: string, amount: number): TimelineEntry =>
  update(ms(at), `main-${city}`, 'state', { kind: 'set', amount });

describe('a scripted scenario event that has an id', () => {
  const toCp = { kind: 'switch', at: ms(2000), service: 'main', mode: 'cp' } as const;
  const having = (...entries: TimelineEntry[]): Scenario => ({
    ...board,
    timeline: [...entries, writes(4000, 'a', 1)],
  });
  const scripted: Scenario = {
    ...having({ ...toCp, id: 'to-cp', by: 'operator' }),
    strategies: { 'hands-off': [{ path: 'timeline.to-cp.off', value: true }] },
    invariants: [{ name: 'converged', guaranteedIn: ['hands-off'] }],
  };

  test('the id lets the event be switched off, and otherwise changes nothing', () => {
    expect(hashOf(scripted)).toBe(hashOf(having(toCp)));
    expect(hashOf(scripted, { strategy: 'hands-off' })).toBe(hashOf(having()));
    expect(hashOf(scripted)).not.toBe(hashOf(having()));
  });

  test('the event can be rescheduled with `--set`, and disabled by a setting in a share link', async () => {
    const hash = async (run: Run, ...options: string[]) => {
      const printed = await simulateCommand([`#${linkOf(run)}`, '--json', ...options]);
      return JSON.parse(typeof printed === 'string' ? printed : printed.text).traceHash;
    };
    const moved = hashOf(having({ ...toCp, at: ms(6000) }));
    expect(moved).not.toBe(hashOf(scripted));
    expect(await hash(runWith(scripted), '--set', 'timeline.to-cp.at=6s')).toBe(moved);
    expect(await hash(runWith(scripted, { 'timeline.to-cp.off': true }))).toBe(hashOf(having()));
  });

  test('a preset’s invariant is no longer marked as guaranteed if the user re-enables an event that the preset disables', () => {
    const isPromised = (more = {}) =>
      played(scripted, { strategy: 'hands-off', ...more }).report.invariants[0]!.promised;
    expect([isPromised(), isPromised({ 'timeline.to-cp.off': false })]).toEqual([true, false]);
  });

  test.each<[Record<string, Setting['value']>, string, string]>([
    [{ 'timeline.to-ap.off': true }, 'unknown-reference', 'timeline.to-ap.off'],
    [{ 'timeline.1.id': 'to-cp' }, 'duplicate', 'timeline.1.id'],
    [{ 'timeline.to-cp.off': 'yes' }, 'wrong-type', 'timeline.0.off'],
    [
      { 'timeline.to-cp.off': true, 'timeline.to-cp.service': 'no' },
      'unknown-reference',
      'timeline.0.service',
    ],
  ])(
    'validation rejects an invalid override of a scripted event, naming the problem and the field: %j',
    (settings, kind, path) => {
      expect(problemOf(scripted, settings)).toMatchObject({ kind, path });
    },
  );
});

describe('a setting whose value is a list', () => {
  const MEMBERS = 'services.main.raft.members';
  const voting = (value: string[]): Scenario => ({
    ...board,
    timeline: [
      { kind: 'cut', at: ms(1000), fibres: A_OFF },
      writes(3000, 'a', 1),
      writes(3000, 'b', 2),
    ],
    strategies: {
      few: [
        { path: 'services.main.mode', value: 'cp' },
        { path: MEMBERS, value },
      ],
    },
    invariants: [{ name: 'linearizable', guaranteedIn: ['few'] }],
  });

  test('can set the Raft voters, so that only the voters’ side of a partition stays available', () => {
    const served = (member: string) => {
      const { simulation, report } = played(voting([member]), { strategy: 'few' });
      expect(report.invariants[0]!.promised).toBe(true);
      return simulation.history.map(({ outcome }) => outcome === 'ok');
    };
    expect([served('a'), served('b')]).toEqual([
      [true, false],
      [false, true],
    ]);
  });

  test('the original scenario’s list is not mutated when a setting overrides one of the list’s items', () => {
    const scenario = voting(['a']);
    expect(problemOf(scenario, { strategy: 'few', [`${MEMBERS}.0`]: 'b' })).toBeNull();
    expect(scenario).toEqual(voting(['a']));
  });

  test('host names in the list are validated and normalised, and are updated when a host is renamed', () => {
    expect(problemOf(voting(['a', 'z']), { strategy: 'few' })).toMatchObject({
      path: `${MEMBERS}.1`,
    });
    expect(normalizeRunSpelling(runWith(voting(['A', ' b'])))).toEqual(runWith(voting(['a', 'b'])));
    const renamed = renameInStrategies(voting(['a', 'b']), 'hosts', (id) =>
      id === 'a' ? null : 'x',
    );
    expect(renamed).toEqual(voting(['x']));
  });

  test('round-trips through a share link', () => {
    const run = runWith(board, { [MEMBERS]: ['a', 'b'] });
    expect(decodeLink(linkOf(run))).toMatchObject({ value: { run } });
  });
});

describe('resolving concurrent writes by keeping the greatest value (`join: greatest`)', () => {
  const GREATEST = { [`${KEYS}.join`]: 'greatest' };
  const apart: Scenario = {
    ...board,
    timeline: [
      { kind: 'cut', at: ms(1000), fibres: A_OFF },
      writes(2000, 'b', 3),
      writes(3000, 'a', 2),
      { kind: 'heal', at: ms(4000), fibres: A_OFF },
    ],
    invariants: [{ name: 'nothing-lost', guaranteedIn: [] }],
  };

  test('keeps the greater of two concurrent writes, whereas last-write-wins keeps the later', () => {
    expect(balancesOf(played(apart).simulation, 'main')).toEqual([2, 2, 2]);
    const { simulation, report } = played(apart, GREATEST);
    expect(balancesOf(simulation, 'main')).toEqual([3, 3, 3]);
    expect(report.invariants[0]!.breaches).toBe(0);
  });

  test.each(['cp', 'ap', 'tunable'])('never lets a write lower the value, in mode %s', (mode) => {
    const scenario = { ...board, timeline: [writes(2000, 'b', 3), writes(3000, 'a', 2)] };
    const { simulation } = played(scenario, { ...GREATEST, 'services.main.mode': mode });
    expect(simulation.history.map(({ outcome }) => outcome)).toEqual(['ok', 'ok']);
    expect(balancesOf(simulation, 'main')).toEqual([3, 3, 3]);
  });

  test('is allowed only for the `board` (departure board) data type', () => {
    expect(problemOf(board, { ...GREATEST, [`${KEYS}.kind`]: 'wallet' })).toMatchObject({
      path: `${KEYS}.join`,
    });
  });
});

describe('a workload whose writes store their send time (`writesTime`)', () => {
  const WORKLOAD = 'clients.0.workload';
  const times = { gapMin: ms(300), gapMax: ms(700), start: 0, end: ms(5000) };
  const writing = {
    keys: ['state'],
    readShare: 0,
    payMin: 0,
    payMax: 0,
    blind: true,
    writesTime: true,
  };
  const rider: Scenario = {
    ...board,
    clients: [{ ...board.clients[0]!, workload: { kind: 'open-loop', ...times, ...writing } }],
  };

  test.each(['last-writer', 'greatest'])(
    'all replicas end up holding the send time (in ms) of the last write, under the merge rule %s',
    (join) => {
      const { simulation } = played(rider, { [`${KEYS}.join`]: join });
      const last = Math.floor(simulation.history.at(-1)!.invokedAt / 1000);
      expect(last).toBeGreaterThan(4000);
      expect(balancesOf(simulation, 'main')).toEqual([last, last, last]);
    },
  );

  test.each<[string, Record<string, Setting['value']>]>([
    ['blind', { [`${WORKLOAD}.blind`]: false }],
    ['payMax', { [`${WORKLOAD}.payMax`]: 5 }],
    ['blind', { [`${WORKLOAD}.removeShare`]: 0.5, [`${KEYS}.join`]: 'greatest' }],
  ])(
    'validation rejects conflicting workload settings and names the field (field `%s`, settings %j)',
    (field, settings) => {
      expect(problemOf(rider, settings)).toMatchObject({ path: `${WORKLOAD}.${field}` });
    },
  );
});

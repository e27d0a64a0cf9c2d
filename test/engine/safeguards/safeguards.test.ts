import { describe, expect, test } from 'vitest';
import { STANDARD_PLAYGROUND_SETTINGS } from '../../../src/app/run/initial.ts';
import { SECOND, resolveScenario } from '../../../src/library.ts';
import type { Intervention, Run } from '../../../src/library.ts';
import { saferSettingsOf } from '../../../src/tools/model/survival/safer-settings.ts';
import { SAFEGUARDS } from '../../../src/engine/safeguards/list.ts';
import {
  leaderPreservingTransfers,
  createSafeguardMeasurer,
  withSeedOffset,
} from '../../../src/engine/safeguards/measure.ts';
import {
  excessHarmOf,
  significantHarmsOf,
  compareByHarmPrevented,
} from '../../../src/engine/safeguards/harm.ts';
import { measureSafeguardOutcome } from '../../../src/engine/safeguards/outcome.ts';
import { SAFEGUARD_SCENES } from '../../../src/course/content/answers/safeguards.ts';
import { safeguardsOfRun, withSafeguards } from '../../../src/engine/safeguards/switch.ts';
import { mumbai } from '../../../src/engine/scenario/library/mumbai.ts';
import { safeguardRuns } from '../../course/content/answers/played.ts';
import { sized } from '../../tiers.ts';
import { busyRun, cablesOf, drawnRun, pairsTo } from './drawn-run.ts';
import { Replayer } from '../../../src/engine/what-if/replay.ts';
import { after } from '../../app/run/free-play.ts';

const service = 'main';
const scope = { service };
const END = 15 * SECOND;
function outcomeOf(run: Run, until: number) {
  const slices = measureSafeguardOutcome(new Replayer(), { run, until, service }, false);
  let slice = slices.next();
  while (!slice.done) slice = slices.next();
  return slice.value;
}
const rowsOf = (input, measure = createSafeguardMeasurer()) =>
  [...measure(input)].flatMap((update) => update?.measured?.[1] ?? []);
const credited = (run: Run, until = END) =>
  rowsOf({ run, until, service }).filter(({ harms }) => harms.length > 0);
const offIn = (run: Run) => safeguardsOfRun(run, scope).flatMap(({ id, isOn }) => (isOn ? [] : id));
const asShipped = (run: Run): Run => ({
  ...run,
  settings: [...STANDARD_PLAYGROUND_SETTINGS, { path: 'asShipped', value: true }],
});
function scenarioOf(run: Run) {
  const scenario = resolveScenario(run);
  if (!scenario.ok) throw new Error(scenario.problem.path);
  return scenario.value;
}

describe.each(SAFEGUARDS)('$id', ({ id, upstream }) => {
  test('its scene’s run shows harm without it and none with it, on ten seeds', () => {
    for (let seed = 1; seed <= 10; seed++) {
      const { until, on: run, off } = safeguardRuns(id, seed);
      const on = outcomeOf(run, until);
      expect(offIn(run)).toEqual(SAFEGUARD_SCENES[id].off ?? []);
      const harms = significantHarmsOf({ on, off: outcomeOf(off, until) });
      // A customer must notice it.
      expect(harms.filter((harm) => harm !== 'behind' && harm !== 'newLeaders')).not.toEqual([]);
      expect(on).toMatchObject({ staleRead: 0, lostWrite: 0, otherAnomaly: 0 });
      // A replica that is cut off can only be right by not answering.
      expect(on.requests - on.answered).toBe(id === 'readIndex' || id === 'readRepair' ? 1 : 0);
    }
  });

  test('it is credited for its scene’s run, whether it is on or off', () => {
    const { on, off, until } = safeguardRuns(id);
    for (const run of [on, off]) expect(credited(run, until).map((row) => row.id)).toContain(id);
  });

  test('switching it off and on gives the first run back', () => {
    const { on, off } = safeguardRuns(id);
    expect(withSafeguards(off, scope, [id], true)).toEqual(on);
  });

  test('it is off under the real system’s defaults only if its row says so, and can be switched there', () => {
    const run = asShipped(busyRun(upstream.whose === 'etcd' ? 'cp' : 'tunable', []));
    expect(offIn(run).includes(id)).toBe(upstream.lacks !== undefined);
    const off = withSafeguards(run, scope, [id], false);
    expect(offIn(off)).toContain(id);
    expect(offIn(withSafeguards(off, scope, [id], true))).toEqual(
      offIn(run).filter((one) => one !== id),
    );
  });
});

test.each(SAFEGUARDS.filter(({ bug }) => bug === undefined))(
  'an incident report tries switching $id on',
  ({ id }) => {
    const off = safeguardRuns(id).off;
    const settings = [...off.settings, ...saferSettingsOf(scenarioOf(off)).at(-1)!];
    expect(offIn({ ...off, settings })).toEqual([]);
  },
);

describe('with BKC leading', () => {
  const at = 3 * SECOND;
  const rowsAfter = (...faults: Intervention[]) => {
    const run = busyRun('cp', [{ kind: 'transfer', at: SECOND, service, host: 'bkc' }, ...faults]);
    return credited(run);
  };

  test('nothing is credited without a fault', () => {
    expect(rowsAfter()).toEqual([]);
  });

  test('PreVote keeps the leader when a follower returns, and two fewer answers are no harm', () => {
    const fibres = cablesOf('vashi');
    expect(
      rowsAfter({ kind: 'cut', at, fibres }, { kind: 'heal', at: 8 * SECOND, fibres }),
    ).toMatchObject([
      {
        id: 'preVote',
        harms: ['newLeaders'],
        on: { answered: 134, newLeaders: 0 },
        off: { answered: 132, newLeaders: 1 },
      },
    ]);
  });

  test('PreVote keeps the answers when a follower cannot hear', () => {
    expect(rowsAfter({ kind: 'block', at, pairs: pairsTo('vashi') })).toMatchObject([
      { id: 'preVote', on: { answered: 119 }, off: { answered: 75, newLeaders: 25 } },
    ]);
  });

  test('CheckQuorum saves the most answers when the leader cannot hear', () => {
    expect(
      rowsAfter({ kind: 'block', at, pairs: pairsTo('bkc') }).sort(compareByHarmPrevented)[0],
    ).toMatchObject({ id: 'checkQuorum', on: { answered: 111 }, off: { answered: 19 } });
  });

  test('CheckQuorum hides the absence of ReadIndex when the leader is cut off', () => {
    expect(
      rowsAfter({
        kind: 'cut',
        at,
        fibres: ['mahim-causeway', 'dadar-sion-rail', 'sion-panvel-bridge', 'airoli'],
      }),
    ).toMatchObject([
      { id: 'readIndex', alsoOff: ['checkQuorum'], on: { staleRead: 0 }, off: { staleRead: 44 } },
    ]);
  });
});

test('raised timestamps keep the writes when a clock is a minute ahead', () => {
  const run = busyRun('tunable', [
    { kind: 'skew', at: SECOND, host: 'andheri', offset: 60 * SECOND },
  ]);
  expect(credited(run)).toMatchObject([
    { id: 'raisedTimestamps', on: { lostWrite: 0 }, off: { lostWrite: 4 } },
  ]);
});

test.each([1, 2, 3])(
  'a fault on the leader that seed %i elects is judged as a fault on the leader',
  (seed) => {
    const { host } = outcomeOf(busyRun('cp', [], seed), 2 * SECOND).elections.at(-1)!;
    const run = busyRun('cp', [{ kind: 'block', at: 2 * SECOND, pairs: pairsTo(host) }], seed);
    expect(credited(run, 6 * SECOND).map(({ id }) => id)).toContain('checkQuorum');
  },
);

test('a fault meets the same leader without a safeguard that changes the first election', () => {
  const at = 3 * SECOND;
  const rows = [1, 2, 3, 4, 5, 6, 7].flatMap((seed) => {
    const run = after(busyRun('cp', [], seed), at - 1, { kind: 'crash', host: 'bkc' });
    const [preVote] = rowsOf({ run, until: at, service });
    return preVote;
  });
  expect(rows.some(({ now, off }) => off.elections[0].host !== now.elections[0].host)).toBe(true);
  for (const { now, off } of rows)
    expect(off.elections.at(-1).host).toBe(now.elections.at(-1).host);
});

test('following the playhead forwards and backwards gives the rows of a fresh start', () => {
  const run = safeguardRuns('hintedHandoff').on;
  const follow = createSafeguardMeasurer();
  for (const until of [3_550_000, 6 * SECOND, 4_500_000]) {
    const input = { run, until, service };
    expect(rowsOf(input, follow)).toEqual(rowsOf(input));
  }
});

test('read repair is not listed where a read asks one replica', () => {
  expect(safeguardsOfRun(busyRun('ap', []), scope).map(({ id }) => id)).not.toContain('readRepair');
});

test('ReadIndex can be switched on where the scenario itself has the bug', () => {
  const main = { ...mumbai.services[service]!, raft: { bug: 'read-without-read-index' as const } };
  const run = { ...busyRun('cp', []), scenario: { ...mumbai, services: { main } } };
  expect(offIn(withSafeguards(run, scope, ['readIndex'], true))).toEqual([]);
  expect(offIn(run)).toEqual(['readIndex']);
});

test('in drawn runs, a credited safeguard also matters on most of five seeds that were not tried', () => {
  const claims = Array.from({ length: sized(3, 200) }, (_, at) => drawnRun(at + 1)).flatMap((run) =>
    credited(run).map(({ id, alsoOff, harms, now }) => {
      const transfers = leaderPreservingTransfers(run, service, now);
      const repeats = [1000, 2000, 3000, 4000, 5000].filter((offset) => {
        const without = (ids: typeof alsoOff) =>
          outcomeOf(withSeedOffset(withSafeguards(run, scope, ids, false), offset, transfers), END);
        const pair = { on: without(alsoOff), off: without([...alsoOff, id]) };
        return harms.every((harm) => excessHarmOf(harm, pair) > 0);
      });
      return { seed: run.seed, id, harms, repeats: repeats.length };
    }),
  );
  expect(claims).not.toEqual([]);
  expect(claims.filter(({ repeats }) => repeats < 3)).toEqual([]);
}, 600_000);

import { expect, test } from 'vitest';
import type {
  Intervention,
  Mode,
  Run,
  Scenario,
  Simulation,
} from '../../../src/engine/internal.ts';
import { countMissingCrdtUpdates } from '../../../src/engine/money/missing.ts';
import { MERGING_SYSTEM } from '../../../src/course/content/systems/merging/index.ts';
import { ms, simulationOf, switchTo, update } from '../runs.ts';

const merging = MERGING_SYSTEM.scenario;
const { hosts } = merging.services['shared']!;
/** The id of the client attached to each of the three hosts, in the order of `hosts`. */
const FRIENDS = ['meera', 'kabir', 'divya'];
const CABLES = ['mumbai-delhi', 'mumbai-bengaluru', 'delhi-bengaluru'];
/** For each host in `hosts`, the ids of the two network links to cut in order to isolate it. */
const AROUND = [
  [0, 1],
  [0, 2],
  [1, 2],
].map((cables) => cables.map((cable) => CABLES[cable]!));

const act = (at: number, client: string, key: string, name: string, text: string): Intervention => {
  const fields = key === 'list' ? { item: text } : { text };
  return update(at, client, key, { kind: 'act', name, fields });
};
const to = (at: number, mode: Mode, service = 'shared') => switchTo(mode, at, service);

function started(
  service: string,
  mode: Mode,
  seed: number,
  settings: Run['settings'] = [],
): Simulation {
  const scenario: Scenario = {
    ...merging,
    services: { [service]: merging.services[service]! },
    clients: merging.clients.filter((client) => client.service === service && !client.workload),
    timeline: [],
  };
  return simulationOf({ scenario, mode, settings, seed });
}

const shown = (simulation: Simulation, key: string) =>
  hosts.map((_, slot) =>
    simulation.show('shared', key, simulation.held(slot, key)!)!.items.join('\n'),
  );
const everywhere = (text: string) => hosts.map(() => text);

test.each([1, 2, 3, 4, 5, 6])(
  'after a switch to AP, a partitioned leader’s uncommitted writes do not replace acknowledged ones (seed %i)',
  (seed) => {
    const run = started('shared', 'cp', seed);
    run.replay(act(ms(3000), 'meera', 'list', 'add', 'diyas'));
    run.replay(act(ms(4500), 'meera', 'page', 'write', 'Diwali: '));
    run.runUntil(ms(6000));
    const leader = hosts.findIndex((_, slot) => run.facts(slot)?.role === 'leader');
    const alone = FRIENDS[leader]!;
    const other = FRIENDS[(leader + 1) % 3]!;
    run.replay({ kind: 'cut', at: ms(6001), fibres: AROUND[leader]! });
    run.replay(act(ms(6100), alone, 'list', 'add', 'sweets'));
    run.replay(act(ms(7500), alone, 'page', 'write', 'laddoos '));
    run.replay(act(ms(11_000), other, 'list', 'add', 'lamps'));
    run.replay(act(ms(12_500), other, 'page', 'write', 'flowers '));
    run.runUntil(ms(14_000));
    const outcomes = run.manualOperations.map(({ outcome }) => outcome);
    expect(outcomes.map((outcome) => outcome === 'ok')).toEqual([
      true,
      true,
      false,
      false,
      true,
      true,
    ]);
    run.replay(to(ms(14_001), 'ap'));
    run.replay({ kind: 'heal', at: ms(16_000), fibres: AROUND[leader]! });
    run.runUntil(ms(20_000));
    const list = shown(run, 'list')[0]!;
    const page = shown(run, 'page')[0]!;
    expect(list.split('\n')).toEqual(expect.arrayContaining(['diyas', 'lamps']));
    expect(page.replace('laddoos ', '')).toBe('Diwali: flowers ');
    expect([shown(run, 'list'), shown(run, 'page')]).toEqual([list, page].map(everywhere));
    expect(countMissingCrdtUpdates(run)).toBe(0);
  },
);

test.each([1, 2, 3])(
  'after a switch to AP and back to CP, an old uncommitted list addition does not erase a newer one (seed %i)',
  (seed) => {
    const run = started('shared', 'cp', seed);
    run.runUntil(ms(5000));
    const leader = hosts.findIndex((_, slot) => run.facts(slot)?.role === 'leader');
    const alone = FRIENDS[leader]!;
    const other = FRIENDS[(leader + 1) % 3]!;
    run.replay({ kind: 'cut', at: ms(5001), fibres: AROUND[leader]! });
    run.replay(act(ms(5100), alone, 'list', 'add', 'sweets'));
    run.replay(to(ms(7000), 'ap'));
    run.replay(to(ms(8000), 'cp'));
    run.replay(act(ms(13_000), other, 'list', 'add', 'lamps'));
    run.replay({ kind: 'heal', at: ms(15_000), fibres: AROUND[leader]! });
    run.runUntil(ms(20_000));
    expect(run.manualOperations.at(-1)!.outcome).toBe('ok');
    expect(shown(run, 'list')).toEqual(everywhere('lamps\nsweets'));
  },
);

test('when seats are split into per-replica shares, a switch to CP and back never oversells them', () => {
  const run = started('seats', 'ap', 5, [{ path: 'strategy', value: 'shared-out' }]);
  const buy = (at: number, client: string, amount: number): Intervention => {
    const change = { kind: 'pay', amount } as const;
    return { kind: 'invoke', at, client, request: { kind: 'change', key: 'seats', change } };
  };
  run.replay(buy(ms(1000), 'imran', 30));
  run.replay(to(ms(4000), 'cp', 'seats'));
  run.replay(buy(ms(10_000), 'imran', 50));
  run.replay(to(ms(14_000), 'ap', 'seats'));
  run.replay({ kind: 'cut', at: ms(16_000), fibres: CABLES });
  // Ten seats remain, split into shares: the Mumbai replica may sell four, and the other two replicas three each.
  const people = ['imran', 'priya', 'joseph'];
  for (const [i, amount] of [10, 4, 3, 1].entries()) {
    for (const client of people) run.replay(buy(ms(17_000 + 1500 * i), client, amount));
  }
  run.replay({ kind: 'heal', at: ms(24_000), fibres: CABLES });
  run.runUntil(ms(29_000));
  const bought = run.manualOperations.map(({ outcome }) => outcome === 'ok');
  const NOBODY = [false, false, false];
  expect(bought).toEqual([true, true, ...NOBODY, true, false, false, false, true, true, ...NOBODY]);
  expect(hosts.map((_, slot) => run.held(slot, 'seats')!.data)).toEqual([0, 0, 0]);
});

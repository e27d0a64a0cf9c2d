import { expect, test } from 'vitest';
import { builtIn, scenarioAsSaved } from '../../../../src/engine/internal.ts';
import type { Scenario, Setting } from '../../../../src/engine/internal.ts';
import { mergingScenario as played } from '../../../../src/course/content/systems/merging/scenario.ts';
import { draftProblems } from '../../../../src/app/my-work/draft.ts';
import { builtInDraft } from '../../../../src/playground/editor/draft/draft.ts';
import { newRunOf } from '../../../../src/formats/scenario/run-file.ts';
import {
  ENTITY_LIST_FIELDS,
  renameEntity,
  removeEntity,
} from '../../../../src/playground/editor/draft/edits.ts';
import { syncStrategyPaths } from '../../../../src/playground/editor/draft/strategies.ts';
import {
  withServiceHosts,
  withServiceName,
  withWalletName,
  withoutService,
  withoutWallet,
} from '../../../../src/playground/editor/state/services.ts';

const trains = builtIn('trains')!;
const merging = builtIn('merging')!;

const set = (path: string, value: Setting['value']): Setting => ({ path, value });

/** A scenario whose strategies refer to every kind of id: hosts, clients and so on. */
const NAMED: Scenario = {
  ...merging,
  name: 'named',
  services: {
    ...merging.services,
    seats: { ...merging.services['seats']!, raft: { members: ['mumbai-1', 'delhi-1'] } },
  },
  shown: { service: 'shared', key: 'list' },
  strategies: {
    ...merging.strategies,
    elsewhere: [
      set('clients.imran.host', 'delhi-1'),
      set('clients.sunita.site', 'delhi'),
      set('hosts.delhi-1.queue', 8),
      set('fibres.mumbai-delhi.loss', 0.25),
      set('services.seats.raft.members.0', 'bengaluru-1'),
      set('services.seats.raft.start.delhi-1.term', 2),
      set('services.seats.initial.seats', 30),
    ],
    shops: [
      set('clients.imran.service', 'likes'),
      set('clients.imran.key', 'likes'),
      set('shown.service', 'seats'),
      set('shown.key', 'seats'),
    ],
  },
};

function chosen(scenario: Scenario, name: string): Scenario {
  const run = { ...newRunOf(scenario), settings: [set('strategy', name)] };
  const written = scenarioAsSaved(run);
  if (!written.ok) throw new Error(`${name}: ${JSON.stringify(written.problem)}`);
  return written.value;
}

type Edit = (scenario: Scenario) => Scenario;

/** Edits that each rename one service, key, or other id that a strategy mentions. */
function renamings(scenario: Scenario): [string, Edit][] {
  const said = JSON.stringify(scenario.strategies);
  const things = (['site', 'fibre', 'host', 'client'] as const).flatMap((what) =>
    scenario[ENTITY_LIST_FIELDS[what]]
      .filter(({ id }) => said.includes(id))
      .map(({ id }): [string, Edit] => [id, (now) => renameEntity(now, what, id, 'another')]),
  );
  const services = Object.entries(scenario.services).flatMap(([id, { initial }]) => [
    [id, (now) => withServiceName(now, id, 'another')] as [string, Edit],
    ...Object.keys(initial).map((key): [string, Edit] => [
      `${id}.${key}`,
      (now) => withWalletName(now, id, key, 'another'),
    ]),
  ]);
  return [...things, ...services];
}

test.each([trains, NAMED].map((scenario) => [scenario.name, scenario] as const))(
  'renaming an id commutes with applying a strategy (scenario: %s)',
  (_, scenario) => {
    for (const [what, edit] of renamings(scenario)) {
      for (const name of Object.keys(scenario.strategies!))
        expect(chosen(edit(scenario), name), what).toEqual(edit(chosen(scenario, name)));
    }
  },
);

test('a renamed key keeps its preset settings, even if it no longer matches the key prefix that the preset names', () => {
  const shop: Scenario = {
    ...merging,
    services: {
      ...merging.services,
      shop: {
        ...merging.services['seats']!,
        initial: { 'item-1': 5, 'item-2': 5 },
        keys: { item: { kind: 'counter', join: 'merge' } },
      },
    },
    strategies: { 'shared-out': [set('services.shop.keys.item.kind', 'shares')] },
  };
  const item = withWalletName(shop, 'shop', 'item-1', 'item-9');
  expect(item.strategies).toEqual(shop.strategies);
  const apart = withWalletName(shop, 'shop', 'item-1', 'seat');
  expect(chosen(apart, 'shared-out').services['shop']!.keys).toEqual({
    item: { kind: 'shares', join: 'merge' },
    seat: { kind: 'shares', join: 'merge' },
  });
});

test('removing a key, service or client also removes it from every strategy (a named group of settings)', () => {
  const left: [Scenario, string[]][] = [
    [withoutWallet(NAMED, 'shared', 'list'), ['later-wins', 'shared-out', 'elsewhere', 'shops']],
    [withoutService(NAMED, 'shared'), ['later-wins', 'shared-out', 'elsewhere', 'shops']],
    [removeEntity(NAMED, 'client', 'imran'), Object.keys(NAMED.strategies!)],
    [removeEntity(NAMED, 'fibre', 'mumbai-delhi'), Object.keys(NAMED.strategies!)],
  ];
  for (const [draft, names] of left) {
    expect(draftProblems(draft)).toEqual([]);
    expect(Object.keys(draft.strategies!)).toEqual(names);
    for (const name of names) chosen(draft, name);
  }
  const other = { ...trains.services['boards']!, initial: { wallet: 600 }, keys: {} };
  const two = { ...trains, services: { ...trains.services, other } };
  const bare = withoutService(two, 'boards');
  expect(draftProblems(bare)).toEqual([]);
  expect(bare).not.toHaveProperty('strategies');
  expect(bare.invariants?.flatMap(({ guaranteedIn }) => guaranteedIn)).not.toContain('say-how-old');
});

test('an index in a setting path such as `clients.2.deadline` is updated when an edit shifts that list item', () => {
  const { timeline } = played;
  const client = merging.clients.findIndex(({ id }) => id === 'kabir');
  const act = timeline.findIndex(({ kind }) => kind === 'heal');
  const draft: Scenario = {
    ...merging,
    timeline,
    strategies: {
      later: [
        set(`clients.${client}.deadline`, 300_000),
        set(`timeline.${act}.at`, 50_000_000),
        set('services.shared.hosts.2', 'delhi-1'),
      ],
    },
  };
  const paths = (after: Scenario): readonly string[] =>
    (syncStrategyPaths(draft, after).strategies?.['later'] ?? []).map(({ path }) => path);
  const own = paths(draft);
  expect(own).toEqual(draft.strategies!['later']!.map(({ path }) => path));
  expect(paths(removeEntity(draft, 'client', 'meera'))[0]).toBe(`clients.${client - 1}.deadline`);
  const [first, ...interventions] = draft.timeline;
  expect(paths({ ...draft, timeline: interventions })[1]).toBe(`timeline.${act - 1}.at`);
  expect(paths({ ...draft, timeline: [...interventions, first!] })[1]).toBe(
    `timeline.${act - 1}.at`,
  );
  const later = draft.timeline.map((each, at) => (at === act ? { ...each, at: 41_000_000 } : each));
  expect(paths({ ...draft, timeline: later })).toEqual(own);
  expect(paths({ ...draft, timeline: draft.timeline.toSpliced(act, 1) })).toEqual([own[0], own[2]]);
  expect(paths(removeEntity(draft, 'client', 'kabir'))).toEqual(own.slice(1));
  const hosts = ['mumbai-1', 'bengaluru-1'];
  expect(paths(withServiceHosts(draft, 'shared', hosts))[2]).toBe('services.shared.hosts.1');
});

test('removing a timeline event, or its host, also removes that event’s settings from every preset', () => {
  const draft = builtInDraft('migration')!;
  const settingsFor = ({ strategies = {} }: Scenario, id: string): Setting[] =>
    Object.values(strategies).flatMap((all) => all.filter(({ path }) => path.includes(`.${id}.`)));
  expect(settingsFor(draft, 'open-new')).not.toEqual([]);
  const timeline = draft.timeline.filter(({ id }) => id !== 'open-new');
  for (const edited of [{ ...draft, timeline }, removeEntity(draft, 'host', 'hyderabad')]) {
    const next = syncStrategyPaths(draft, edited);
    expect(settingsFor(next, 'open-new')).toEqual([]);
    expect(settingsFor(next, 'close-old')).toEqual(settingsFor(draft, 'close-old'));
    expect(draftProblems(next)).toEqual([]);
  }
});

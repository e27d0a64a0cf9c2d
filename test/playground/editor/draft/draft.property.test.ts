import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { BUILT_IN } from '../../../../src/course/content/systems/index.ts';
import { typicalLatencyOf } from '../../../../src/engine/internal.ts';
import type { Run, Scenario } from '../../../../src/engine/internal.ts';
import { hi as placeNames } from '../../../../src/ui/text/page/places/hi.ts';
import { draftFromRun, draftText, draftProblems } from '../../../../src/app/my-work/draft.ts';
import {
  builtInDraft,
  threeCityDraft,
  draftLinkFragment,
  knownSites,
  readDraft,
  twoSiteDraft,
  defaultFibre,
} from '../../../../src/playground/editor/draft/draft.ts';
import { newRunOf } from '../../../../src/formats/scenario/run-file.ts';
import {
  sidesOfNamedCut,
  newCut,
  syncCutSides,
  withSideName,
} from '../../../../src/playground/editor/draft/cuts.ts';
import {
  ENTITY_LIST_FIELDS,
  renameEntity,
  withValue,
  removeEntity,
} from '../../../../src/playground/editor/draft/edits.ts';
import type { EntityKind } from '../../../../src/playground/editor/draft/edits.ts';
import { withEntityName } from '../../../../src/playground/editor/state/names.ts';
import { LATENCY_KINDS, convertLatency } from '../../../../src/playground/editor/state/latency.ts';
import {
  withServiceHosts,
  withServiceName,
  withClientService,
  withWalletName,
  withoutService,
  withoutWallet,
} from '../../../../src/playground/editor/state/services.ts';
import { syncStrategyPaths } from '../../../../src/playground/editor/draft/strategies.ts';
import { decodeLink } from '../../../../src/formats/link/link.ts';
import { ISLAND, ms, pay, runOf, simulated } from '../../../engine/runs.ts';
import { RICH } from '../../../formats/link/rich.ts';
import { forAll } from '../../../for-all.ts';
import { isSmall, sample, sized } from '../../../tiers.ts';

/** 'upi-evening' is omitted: it only adds banks and background clients, which make validation slow. */
const SCENARIOS = BUILT_IN.filter(({ name }) => name !== 'upi-evening');
const SOUND: readonly Scenario[] = [...SCENARIOS, RICH, twoSiteDraft(), threeCityDraft()];

const hashOf = (run: Run, until: number): string => simulated(run, until).traceHash();

test.each(BUILT_IN.map(({ name }) => name))(
  'the built-in scenario %s loads into the editor without errors and still produces the same trace',
  (name) => {
    const draft = draftFromRun(runOf({ scenario: name }))!;
    expect(draftProblems(draft)).toEqual([]);
    expect(builtInDraft(name)).not.toBeNull();
    const run = { ...newRunOf(draft), seed: 7 };
    expect(hashOf(run, ms(4000))).toBe(hashOf({ ...runOf({ scenario: name }), seed: 7 }, ms(4000)));
  },
);

test('a run keeps its mode, settings and interventions when it is turned into a scenario editor draft', () => {
  const run = runOf({
    mode: 'tunable',
    settings: [{ path: 'services.main.read', value: 'ONE' }],
    seed: 1,
    interventions: [
      pay(ms(1200), 'asha', 100),
      { kind: 'cut', at: ms(1600), fibres: [...ISLAND] },
      pay(ms(2600), 'ravi', 300),
      { kind: 'heal', at: ms(3200), fibres: [...ISLAND] },
    ],
  });
  const draft = draftFromRun(run)!;
  expect(draft.timeline).toHaveLength(4);
  expect(draft.services['main']).toMatchObject({ mode: 'tunable', read: 'ONE' });
  expect(hashOf(newRunOf(draft), ms(5000))).toBe(hashOf(run, ms(5000)));
});

test.each(SOUND.map((scenario) => [scenario.name, scenario] as const))(
  'the scenario %s round-trips through a draft file and a share link',
  async (_, scenario) => {
    const file = new Blob([draftText(scenario)]);
    expect(await readDraft(file)).toEqual({ ok: true, draft: { ...scenario } });
    const link = decodeLink(draftLinkFragment(scenario));
    expect(link.ok && link.value.run).toEqual(newRunOf(scenario));
  },
);

test('an invalid scenario draft can be saved to a file and read back, but gets no share link', async () => {
  const emptied = withValue(twoSiteDraft(), ['fibres', 0, 'latency', 'min'], Number.NaN);
  const unfinished = withValue(emptied, ['clients', 0, 'host'], 'nowhere');
  expect(await readDraft(new Blob([draftText(unfinished)]))).toEqual({
    ok: true,
    draft: unfinished,
  });
  expect(draftLinkFragment(unfinished)).toBe('');
});

test('a malformed scenario file is rejected with an error that names the offending field', async () => {
  const small = twoSiteDraft();
  const bad: [unknown, string, string][] = [
    [
      withValue(small, ['fibres', 0, 'latency', 'kind'], 'never'),
      'wrong-type',
      'fibres.0.latency.kind',
    ],
    [withValue(small, ['hosts'], undefined), 'missing', 'hosts'],
    [{ ...small, colour: 'red' }, 'unknown-field', 'colour'],
    [
      { ...small, sites: Array.from({ length: 10_000 }, () => small.sites[0]) },
      'too-large',
      'sites',
    ],
  ];
  for (const [data, kind, field] of bad) {
    const read = await readDraft(new Blob([JSON.stringify(data)]));
    expect(read).toMatchObject({ ok: false, notice: { key: 'file', parameters: { kind, field } } });
  }
});

const named = fc.constantFrom<EntityKind>('site', 'fibre', 'host', 'client', 'cut');
const edit = fc.record({ what: named, at: fc.nat({ max: 30 }), to: fc.constantFrom(null, 'new') });
/** Problems that an edit may leave for the user to fix, such as too few or disconnected sites. */
const TOLERATED = /^(unreachable|too-many-copies|contradicts|out-of-range|missing)$/;

test('removing or renaming an entity in a scenario draft leaves no dangling reference', async () => {
  const runs = sized(100, 500);
  const someEdits = fc.array(edit, { minLength: 1, maxLength: 5 });
  await forAll(runs, fc.constantFrom(...sample(SOUND, isSmall)), someEdits, (scenario, edits) => {
    const text = JSON.stringify(scenario);
    let draft = scenario;
    for (const [step, { what, at, to }] of edits.entries()) {
      const items = draft[ENTITY_LIST_FIELDS[what]];
      const id = items[at % Math.max(1, items.length)]?.id;
      if (id === undefined) continue;
      const edited =
        to === null
          ? removeEntity(draft, what, id)
          : renameEntity(draft, what, id, `${to}-${step}`);
      draft = syncStrategyPaths(draft, edited);
      const left = draftProblems(draft).filter(({ kind }) => !TOLERATED.test(kind));
      expect(left).toEqual([]);
    }
    expect(JSON.stringify(scenario)).toBe(text);
  });
});

test('a strategy stays valid when the hosts of hundreds of its clients are removed', () => {
  const left = ['chennai-1', 'mumbai-1', 'delhi-1'].reduce(
    (draft, host) => removeEntity(draft, 'host', host),
    builtInDraft('irctc')!,
  );
  expect(draftProblems(left).filter(({ kind }) => !TOLERATED.test(kind))).toEqual([]);
});

test('renaming a bank service also updates the references to its accounts', () => {
  const next = withServiceName(builtInDraft('upi-evening')!, 'bank-delhi', 'bank-noida');
  expect(draftProblems(next)).toEqual([]);
  expect(JSON.stringify(next)).not.toContain('bank-delhi:');
});

test.each(sample(SOUND, (one) => isSmall(one) || one.name === 'bank'))(
  'renaming an entity in a draft of the $name scenario keeps the draft valid, and can be reversed',
  (scenario) => {
    // In these large scenarios, rename only the first few items of each kind; the rest are alike.
    const isLarge = ['paytm', 'flipkart', 'microservices'].includes(scenario.name);
    const most = sized(isLarge || scenario.name === 'bank' ? 3 : Infinity, isLarge ? 12 : Infinity);
    for (const what of ['site', 'fibre', 'host', 'client', 'cut'] as const) {
      for (const { id } of scenario[ENTITY_LIST_FIELDS[what]].slice(0, most)) {
        const next = renameEntity(scenario, what, id, 'another-name');
        expect(draftProblems(next)).toEqual([]);
        expect(renameEntity(next, what, 'another-name', id)).toEqual(scenario);
      }
    }
    const service = Object.keys(scenario.services)[0]!;
    for (const key of Object.keys(scenario.services[service]!.initial).slice(0, most)) {
      // Keep the key's bank prefix (`bank:`) and rename only the part after it.
      const name = key.replace(/[^:]*$/, 'purse');
      const next = withWalletName(scenario, service, key, name);
      expect(draftProblems(next)).toEqual([]);
      expect(withWalletName(next, service, name, key)).toEqual(scenario);
      // Removing a key makes the draft invalid if a multi-step transaction uses that key. In the `migration` scenario,
      // transactions use every key.
      const isCalled =
        scenario.name === 'migration' ||
        JSON.stringify(scenario.services).includes(`"key":"${key}"`);
      expect(draftProblems(withoutWallet(scenario, service, key)).length > 0).toBe(isCalled);
    }
    const next = withServiceName(scenario, service, 'ledger');
    expect(draftProblems(next)).toEqual([]);
    expect(withServiceName(next, 'ledger', service)).toEqual(scenario);
  },
);

test('when a host or wallet is removed from a draft scenario, its clients move to another host or wallet', () => {
  for (const scenario of SOUND) {
    const service = Object.keys(scenario.services)[0]!;
    const { hosts } = scenario.services[service]!;
    for (const gone of hosts) {
      const left = withServiceHosts(
        scenario,
        service,
        hosts.filter((host) => host !== gone),
      );
      expect(draftProblems(left).filter(({ kind }) => !TOLERATED.test(kind))).toEqual([]);
      expect(left.clients).toHaveLength(scenario.clients.length);
    }
    expect(withServiceHosts(scenario, service, hosts)).toEqual(scenario);
  }
  const paid = draftFromRun(runOf({ interventions: [pay(ms(1200), 'asha', 100)] }))!;
  const other = withValue(paid, ['services', 'main', 'initial', 'purse'], 50);
  const moved = withoutWallet(other, 'main', 'wallet');
  expect(moved.clients.map(({ key }) => key)).toEqual(['purse', 'purse']);
  expect(moved.timeline).toMatchObject([{ client: 'asha', request: { key: 'purse' } }]);
});

test('the sides of a predefined partition keep their names when a host is added to the scenario', () => {
  const names = (draft: Scenario, id: string): unknown => {
    const cut = draft.cuts.find((each) => each.id === id)!;
    return sidesOfNamedCut(draft, cut).map(({ hosts, groupIndex }) => [
      groupIndex === null ? null : cut.groups[groupIndex]?.name,
      hosts.length,
    ]);
  };
  const mumbai = builtInDraft('mumbai')!;
  expect(names(mumbai, 'island-city')).toEqual([
    ['south', 2],
    ['north', 3],
  ]);
  const thane = { ...mumbai, hosts: [...mumbai.hosts, { id: 'thane', site: 'bkc' }] };
  expect(names(thane, 'island-city')).toEqual([
    ['south', 2],
    [null, 4],
  ]);
  expect(names(syncCutSides(mumbai, thane), 'island-city')).toEqual([
    ['south', 2],
    ['north', 4],
  ]);
  // Simulates editing the links of a predefined partition. An unfinished selection may not split the network yet.
  const cutting = (before: Scenario, fibres: string[]) =>
    syncCutSides(before, withValue(before, ['cuts', 0, 'fibres'], fibres));
  const one = cutting(mumbai, ['harbour']);
  expect(names(one, 'island-city')).toEqual([[null, 5]]);
  expect(cutting(one, mumbai.cuts[0]!.fibres)).toEqual(mumbai);
  const vashi = ['harbour', 'sion-panvel-bridge', 'airoli'];
  expect(names(cutting(one, vashi), 'island-city')).toEqual([
    [null, 1],
    [null, 4],
  ]);
  // `syncCutSides` must leave an unedited scenario unchanged.
  for (const scenario of SOUND) expect(syncCutSides(scenario, { ...scenario })).toEqual(scenario);
});

test('the three-city template has the India scenario’s latencies and a predefined partition for each city', () => {
  const cities = threeCityDraft();
  const india = builtInDraft('india')!;
  for (const { id, latency } of cities.fibres) {
    expect(india.fibres.find((fibre) => fibre.id === id)!.latency).toEqual(latency);
  }
  expect(
    cities.cuts.map((cut) => sidesOfNamedCut(cities, cut).map(({ hosts }) => hosts.length)),
  ).toEqual([
    [1, 2],
    [1, 2],
    [1, 2],
  ]);
  const again = defaultFibre(cities, 'mumbai', 'delhi');
  expect(again).toEqual({ ...cities.fibres[0], id: 'cable-1' });
});

test('a partition added in the scenario editor is valid, and its sides can be named', () => {
  for (const scenario of SOUND) {
    const cut = newCut({ ...scenario, cuts: [] })!;
    const [least] = sidesOfNamedCut(scenario, cut);
    const name = withSideName(cut, least!, 'alone');
    expect(draftProblems({ ...scenario, cuts: [name] })).toEqual([]);
    expect(name.groups).toEqual([{ name: 'alone', hosts: least!.hosts }]);
    expect(withSideName(name, { ...least!, groupIndex: 0 }, '')).toEqual(cut);
  }
  const island = { ...twoSiteDraft(), fibres: [] };
  expect(newCut(island)).toBeNull();
});

test('changing the kind of a link’s latency distribution roughly preserves the median', () => {
  const { latency } = twoSiteDraft().fibres[0]!;
  for (const from of LATENCY_KINDS) {
    for (const to of LATENCY_KINDS) {
      if (from === 'mixture' && to === 'mixture') continue;
      const next = convertLatency(to, convertLatency(from, latency));
      expect(next.kind).toBe(to);
      expect(draftProblems(withValue(twoSiteDraft(), ['fibres', 0, 'latency'], next))).toEqual([]);
      const { median } = typicalLatencyOf(next);
      expect(median, `${from} to ${to}`).toBeGreaterThan(15_900);
      expect(median, `${from} to ${to}`).toBeLessThan(17_500);
    }
  }
  const none = { kind: 'uniform' as const, min: Number.NaN, max: 17_000 };
  for (const to of LATENCY_KINDS) {
    const next = convertLatency(to, none);
    expect(draftProblems(withValue(twoSiteDraft(), ['fibres', 0, 'latency'], next))).toEqual([]);
  }
});

test('removing one of two services moves its clients to the other', () => {
  const { clients, timeline } = RICH;
  const two: Scenario = {
    ...RICH,
    services: { ...RICH.services, shop: { ...RICH.services['main']!, initial: { till: 5 } } },
    clients: [...clients, { ...clients[0]!, id: 'till', service: 'shop', key: 'till' }],
    crowd: { ...RICH.crowd!, service: 'main' },
  };
  expect(draftProblems(two)).toEqual([]);
  for (const gone of ['main', 'shop']) {
    const left = withoutService(two, gone);
    expect(draftProblems(left)).toEqual([]);
    expect(Object.keys(left.services)).toHaveLength(1);
    expect(left.clients).toHaveLength(two.clients.length);
  }
  expect(withoutService(two, 'shop').timeline).toEqual(timeline);
  expect(draftProblems(withClientService(two, clients[0]!.id, 'shop'))).toEqual([]);
  expect(withoutService(RICH, 'main')).toBe(RICH);
});

test('the places selectable in the scenario editor are real places, with unique ids and Hindi names', () => {
  const ids = knownSites().map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
  expect(ids).toContain('worli');
  expect(ids).toContain('bengaluru');
  expect(ids).toEqual(expect.arrayContaining(['pune', 'kolkata', 'kochi']));
  expect(ids.filter((id) => !Object.hasOwn(placeNames.places, id))).toEqual([]);
});

test('renaming a site also renames the hosts, links and region named after it', () => {
  const site = { kind: 'site', id: 'delhi' } as const;
  // Rename once per keystroke, as the editor does while the user types.
  const draft = ['p', 'pu', 'pun', 'pune'].reduce(
    ({ now, id }, to) => ({ now: withEntityName(now, { ...site, id }, to), id: to }),
    { now: threeCityDraft(), id: 'delhi' },
  ).now;
  expect(JSON.stringify(draft)).not.toContain('delhi');
  expect(draft.sites.find(({ id }) => id === 'pune')?.region).toBe('pune');
  expect(draft.hosts.map(({ id }) => id).join()).toContain('pune');
  expect(draftProblems(draft)).toEqual([]);
});

/** A draft is the run it was made of, and no edit of it leaves a name that names nothing. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { BUILT_IN, createSimulation } from '../../src/engine/index.ts';
import type { Run, Scenario } from '../../src/engine/index.ts';
import {
  builtInDraft,
  citiesDraft,
  draftLink,
  draftOf,
  draftText,
  knownPlaces,
  problemsOf,
  readDraft,
  runOfDraft,
  smallDraft,
  typicalOf,
  usualCable,
} from '../../src/store/draft/draft.ts';
import { cutSides, newCut, sidesFollowed, withSideName } from '../../src/store/draft/cuts.ts';
import { LISTS, renamed, withValue, without } from '../../src/store/draft/edits.ts';
import type { Named } from '../../src/store/draft/edits.ts';
import { withName } from '../../src/store/draft/names.ts';
import { LATENCY_KINDS, latencyAs } from '../../src/store/draft/latency.ts';
import {
  withHosts,
  withServiceName,
  withServiceOf,
  withWalletName,
  withoutService,
  withoutWallet,
} from '../../src/store/draft/services.ts';
import { decodeLink } from '../../src/share/link.ts';
import { ISLAND, ms, pay, runOf } from '../engine/runs.ts';
import { RICH } from '../links/rich.ts';

/** The evening is the small stage with banks, and a crowd that makes each judgement slow. */
const STAGES = BUILT_IN.filter(({ name }) => name !== 'upi-evening');
const SOUND: readonly Scenario[] = [...STAGES, RICH, smallDraft(), citiesDraft()];

const hashOf = (run: Run, until: number): string => {
  const simulation = createSimulation(run);
  simulation.runUntil(until);
  return simulation.traceHash();
};

test.each(BUILT_IN.map(({ name }) => name))('%s opens as a draft that can run', (name) => {
  const draft = draftOf(runOf({ scenario: name }))!;
  expect(problemsOf(draft)).toEqual([]);
  expect(builtInDraft(name)).not.toBeNull();
  const run = { ...runOfDraft(draft), seed: 7 };
  expect(hashOf(run, ms(4000))).toBe(hashOf({ ...runOf({ scenario: name }), seed: 7 }, ms(4000)));
});

test('mode, settings and what hands did are part of it: it runs as the run did', () => {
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
  const draft = draftOf(run)!;
  expect(draft.timeline).toHaveLength(4);
  expect(draft.services['main']).toMatchObject({ mode: 'tunable', read: 'ONE' });
  expect(hashOf(runOfDraft(draft), ms(5000))).toBe(hashOf(run, ms(5000)));
});

test.each(SOUND.map((scenario) => [scenario.name, scenario] as const))(
  '%s: saved and read again, and shared, it is the same',
  async (_, scenario) => {
    const file = new Blob([draftText(scenario)]);
    expect(await readDraft(file)).toEqual({ ok: true, draft: { ...scenario } });
    const link = decodeLink(draftLink(scenario));
    expect(link.ok && link.value.run).toEqual(runOfDraft(scenario));
  },
);

test('an unfinished system is saved and opened again as it was left, and has no link', async () => {
  const emptied = withValue(smallDraft(), ['fibres', 0, 'latency', 'min'], Number.NaN);
  const unfinished = withValue(emptied, ['clients', 0, 'host'], 'nowhere');
  expect(await readDraft(new Blob([draftText(unfinished)]))).toEqual({
    ok: true,
    draft: unfinished,
  });
  expect(draftLink(unfinished)).toBe('');
});

test('a file that is no scenario is refused with its field', async () => {
  const small = smallDraft();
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

const named = fc.constantFrom<Named>('site', 'fibre', 'host', 'client', 'cut');
const edit = fc.record({ what: named, at: fc.nat({ max: 30 }), to: fc.constantFrom(null, 'new') });
/** What is left to be put right by hand: too few places, or nothing that joins them. */
const LEFT = /^(unreachable|too-many-copies|contradicts|out-of-range|missing)$/;

test('whatever goes or gets another name, no reference is left hanging', () => {
  fc.assert(
    fc.property(
      fc.constantFrom(...SOUND),
      fc.array(edit, { minLength: 1, maxLength: 5 }),
      (scenario, edits) => {
        const text = JSON.stringify(scenario);
        let draft = scenario;
        for (const [step, { what, at, to }] of edits.entries()) {
          const items = draft[LISTS[what]];
          const id = items[at % Math.max(1, items.length)]?.id;
          if (id === undefined) continue;
          draft =
            to === null ? without(draft, what, id) : renamed(draft, what, id, `${to}-${step}`);
          const left = problemsOf(draft).filter(({ kind }) => !LEFT.test(kind));
          expect(left).toEqual([]);
        }
        expect(JSON.stringify(scenario)).toBe(text);
      },
    ),
    { numRuns: process.env['PROVE'] ? 500 : 150 },
  );
});

test('a bank under another name takes its customers’ addresses along', () => {
  const next = withServiceName(builtInDraft('upi-evening')!, 'bank-delhi', 'bank-noida');
  expect(problemsOf(next)).toEqual([]);
  expect(JSON.stringify(next)).not.toContain('bank-delhi:');
});

test('another name changes nothing else: the draft still runs', () => {
  for (const scenario of SOUND) {
    // The rest of its crowd is alike.
    const most = scenario.name === 'paytm' ? 12 : Infinity;
    for (const what of ['site', 'fibre', 'host', 'client', 'cut'] as const) {
      for (const { id } of scenario[LISTS[what]].slice(0, most)) {
        const next = renamed(scenario, what, id, 'another-name');
        expect(problemsOf(next)).toEqual([]);
        expect(renamed(next, what, 'another-name', id)).toEqual(scenario);
      }
    }
    const service = Object.keys(scenario.services)[0]!;
    for (const key of Object.keys(scenario.services[service]!.initial).slice(0, most)) {
      // An address keeps its bank.
      const name = key.replace(/[^:]*$/, 'purse');
      const next = withWalletName(scenario, service, key, name);
      expect(problemsOf(next)).toEqual([]);
      expect(withWalletName(next, service, name, key)).toEqual(scenario);
      expect(problemsOf(withoutWallet(scenario, service, key))).toEqual([]);
    }
    const next = withServiceName(scenario, service, 'ledger');
    expect(problemsOf(next)).toEqual([]);
    expect(withServiceName(next, 'ledger', service)).toEqual(scenario);
  }
});

test('whoever used a machine or a wallet that a service no longer has uses another', () => {
  for (const scenario of SOUND) {
    const service = Object.keys(scenario.services)[0]!;
    const { hosts } = scenario.services[service]!;
    for (const gone of hosts) {
      const left = withHosts(
        scenario,
        service,
        hosts.filter((host) => host !== gone),
      );
      expect(problemsOf(left).filter(({ kind }) => !LEFT.test(kind))).toEqual([]);
      expect(left.clients).toHaveLength(scenario.clients.length);
    }
    // All back again, nobody has to move.
    expect(withHosts(scenario, service, hosts)).toEqual(scenario);
  }
  const paid = draftOf(runOf({ interventions: [pay(ms(1200), 'asha', 100)] }))!;
  const other = withValue(paid, ['services', 'main', 'initial', 'purse'], 50);
  const moved = withoutWallet(other, 'main', 'wallet');
  expect(moved.clients.map(({ key }) => key)).toEqual(['purse', 'purse']);
  expect(moved.timeline).toMatchObject([{ client: 'asha', act: { key: 'purse' } }]);
});

test('the sides of a named cut keep their names while the system changes', () => {
  const names = (draft: Scenario, id: string): unknown => {
    const cut = draft.cuts.find((each) => each.id === id)!;
    return cutSides(draft, cut).map(({ hosts, group }) => [
      group === null ? null : cut.groups[group]?.name,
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
  expect(names(sidesFollowed(mumbai, thane), 'island-city')).toEqual([
    ['south', 2],
    ['north', 4],
  ]);
  // Cables are chosen one by one: on the way from one cut to another nobody may be parted.
  const cutting = (before: Scenario, fibres: string[]) =>
    sidesFollowed(before, withValue(before, ['cuts', 0, 'fibres'], fibres));
  const one = cutting(mumbai, ['harbour']);
  expect(names(one, 'island-city')).toEqual([[null, 5]]);
  expect(cutting(one, mumbai.cuts[0]!.fibres)).toEqual(mumbai);
  const vashi = ['harbour', 'sion-panvel-bridge', 'airoli'];
  expect(names(cutting(one, vashi), 'island-city')).toEqual([
    [null, 1],
    [null, 4],
  ]);
  // Groups that are no sides were written so.
  for (const scenario of SOUND) expect(sidesFollowed(scenario, { ...scenario })).toEqual(scenario);
});

test('three cities begin as far apart as they are, each to be cut off by a key', () => {
  const cities = citiesDraft();
  const india = builtInDraft('india')!;
  for (const { id, latency } of cities.fibres) {
    expect(india.fibres.find((fibre) => fibre.id === id)!.latency).toEqual(latency);
  }
  expect(cities.cuts.map((cut) => cutSides(cities, cut).map(({ hosts }) => hosts.length))).toEqual([
    [1, 2],
    [1, 2],
    [1, 2],
  ]);
  // A second cable between two places is another one.
  const [again] = [usualCable(cities, 'mumbai', 'delhi')];
  expect(again).toEqual({ ...cities.fibres[0], id: 'cable-1' });
});

test('a new cut parts a place that none parts yet, and its sides can be named', () => {
  for (const scenario of SOUND) {
    const cut = newCut({ ...scenario, cuts: [] })!;
    const [least] = cutSides(scenario, cut);
    const name = withSideName(cut, least!, 'alone');
    expect(problemsOf({ ...scenario, cuts: [name] })).toEqual([]);
    expect(name.groups).toEqual([{ name: 'alone', hosts: least!.hosts }]);
    expect(withSideName(name, { ...least!, group: 0 }, '')).toEqual(cut);
  }
  const island = { ...smallDraft(), fibres: [] };
  expect(newCut(island)).toBeNull();
});

test('another law of delay is about as long, whatever it was before', () => {
  const { latency } = smallDraft().fibres[0]!;
  for (const from of LATENCY_KINDS) {
    for (const to of LATENCY_KINDS) {
      if (from === 'mixture' && to === 'mixture') continue;
      const next = latencyAs(to, latencyAs(from, latency));
      expect(next.kind).toBe(to);
      expect(problemsOf(withValue(smallDraft(), ['fibres', 0, 'latency'], next))).toEqual([]);
      const { median } = typicalOf(next);
      expect(median, `${from} to ${to}`).toBeGreaterThan(15_900);
      expect(median, `${from} to ${to}`).toBeLessThan(17_500);
    }
  }
  const none = { kind: 'uniform' as const, min: Number.NaN, max: 17_000 };
  for (const to of LATENCY_KINDS) {
    const next = latencyAs(to, none);
    expect(problemsOf(withValue(smallDraft(), ['fibres', 0, 'latency'], next))).toEqual([]);
  }
});

test('without one of two services everybody uses the other', () => {
  const { clients, timeline } = RICH;
  const two: Scenario = {
    ...RICH,
    services: { ...RICH.services, shop: { ...RICH.services['main']!, initial: { till: 5 } } },
    clients: [...clients, { ...clients[0]!, id: 'till', service: 'shop', key: 'till' }],
    crowd: { ...RICH.crowd!, service: 'main' },
  };
  expect(problemsOf(two)).toEqual([]);
  for (const gone of ['main', 'shop']) {
    const left = withoutService(two, gone);
    expect(problemsOf(left)).toEqual([]);
    expect(Object.keys(left.services)).toHaveLength(1);
    expect(left.clients).toHaveLength(two.clients.length);
  }
  expect(withoutService(two, 'shop').timeline).toEqual(timeline);
  expect(problemsOf(withServiceOf(two, clients[0]!.id, 'shop'))).toEqual([]);
  // The last one stays.
  expect(withoutService(RICH, 'main')).toBe(RICH);
});

test('the places to choose from have a name each, and no two are one', () => {
  const ids = knownPlaces().map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
  expect(ids).toContain('worli');
  expect(ids).toContain('bengaluru');
});

test('what is called after a place goes by its new name, too', () => {
  const site = { what: 'site', id: 'delhi' } as const;
  // As it is typed, letter by letter.
  const draft = ['p', 'pu', 'pun', 'pune'].reduce(
    ({ now, id }, to) => ({ now: withName(now, { ...site, id }, to), id: to }),
    { now: citiesDraft(), id: 'delhi' },
  ).now;
  expect(JSON.stringify(draft)).not.toContain('delhi');
  expect(draft.sites.find(({ id }) => id === 'pune')?.region).toBe('pune');
  expect(draft.hosts.map(({ id }) => id).join()).toContain('pune');
  expect(problemsOf(draft)).toEqual([]);
});

import { describe, expect, it } from 'vitest';
import { MUMBAI_ATLAS } from '../../../../../src/ui/kit/geography/mumbai.ts';
import { india } from '../../../../../src/engine/scenario/library/india.ts';
import { mumbai } from '../../../../../src/engine/scenario/library/mumbai.ts';
import type { Scenario } from '../../../../../src/library.ts';
import {
  isAroundMumbai,
  isBuiltInMumbaiTopology,
} from '../../../../../src/ui/kit/geography/map-choice.ts';
import { buildMumbaiAtlas } from '../../../../../src/ui/live/map/components/scenario-atlas.ts';
import { buildMapModel } from '../../../../../src/ui/live/map/run/map-model.ts';
import { initialState } from '../../../../../src/app/run/initial.ts';
import { DEFAULT_PREFERENCES } from '../../../../../src/app/persistence/saved.ts';
import { rectsOverlap, squareAround } from '../../../../../src/ui/kit/drawing/geometry.ts';
import { layOutMap } from '../../../../../src/ui/live/map/render/layout.ts';
import { en } from '../../../../../src/ui/text/en.ts';
import { initialSummary } from '../../../../../src/engine/summary/initial.ts';

const SIZE = { width: 704, height: 659 };
const client = mumbai.clients[0];
if (!client) throw new Error('the stage has a phone');

const scenarioWith = (
  places: readonly (readonly [string, number, number])[],
  fibres: readonly (readonly [string, string, string])[],
  hosts: readonly string[],
): Scenario => ({
  ...mumbai,
  name: 'own',
  sites: places.map(([id, lon, lat]) => ({ id, lon, lat })),
  fibres: fibres.map(([id, a, b]) => ({ id, a, b, latency: { kind: 'constant', micros: 15_000 } })),
  hosts: hosts.map((id) => ({ id, site: id })),
  services: { main: { mode: 'ap', hosts: [...hosts], initial: { wallet: 600 } } },
  clients: [{ ...client, id: 'meera', site: hosts[0] ?? '', host: hosts[0] ?? '' }],
  cuts: [],
  timeline: [],
});

const layoutOf = (scenario: Scenario) =>
  layOutMap(
    buildMumbaiAtlas(scenario),
    SIZE,
    scenario.hosts.map(({ id }) => ({ host: id, name: id, shortName: id, value: '600' })),
  );

describe('the map geometry of a scenario', () => {
  it('uses the hand-drawn map only for the unmodified Mumbai scenario', () => {
    expect(isBuiltInMumbaiTopology(mumbai)).toBe(true);
    const [asha, ...others] = mumbai.clients;
    if (!asha) throw new Error('the stage has two phones');
    const moved = { ...asha, site: 'vashi', host: 'vashi', lon: 72.9986, lat: 19.0631 };
    expect(isBuiltInMumbaiTopology({ ...mumbai, clients: [moved, ...others] })).toBe(false);
    expect(isBuiltInMumbaiTopology({ ...mumbai, fibres: mumbai.fibres.slice(1) })).toBe(false);
  });

  it('contains exactly the sites, links, replicas and clients of a custom scenario', () => {
    const own = scenarioWith(
      [
        ['pune', 73.85, 18.52],
        ['hub', 73.4, 18.75],
        ['nashik', 73.79, 19.99],
      ],
      [
        ['west', 'pune', 'hub'],
        ['north', 'hub', 'nashik'],
      ],
      ['pune', 'nashik'],
    );
    const layout = layoutOf(own);
    expect(Object.keys(layout.nodes).toSorted()).toEqual(['hub', 'nashik', 'pune']);
    expect(layout.cables.map(({ fibre, a, b }) => [fibre, a, b])).toEqual([
      ['west', 'pune', 'hub'],
      ['north', 'hub', 'nashik'],
    ]);
    expect(layout.signs.map(({ host }) => host)).toEqual(['pune', 'nashik']);
    expect(layout.clients.map((person) => person.client)).toEqual(['meera']);
    for (const { x, y } of Object.values(layout.nodes)) {
      expect(x).toBeGreaterThan(0);
      expect(x).toBeLessThan(SIZE.width);
      expect(y).toBeGreaterThan(0);
      expect(y).toBeLessThan(SIZE.height);
    }
  });

  it('gives finite coordinates to a single site at the pole', () => {
    const node = layoutOf(scenarioWith([['pole', 0, 90]], [], ['pole'])).nodes['pole'];
    expect(Number.isFinite(node?.x) && Number.isFinite(node?.y)).toBe(true);
  });

  it('reuses the hand-drawn geometry of known sites and links', () => {
    const subset = { ...mumbai, fibres: mumbai.fibres.slice(1) };
    const atlas = buildMumbaiAtlas(subset);
    expect(atlas.cables).toEqual(MUMBAI_ATLAS.cables.slice(1));
    expect(atlas.signs).toEqual(MUMBAI_ATLAS.signs);
    const texts = subset.hosts.map(({ id }) => ({
      host: id,
      name: id,
      shortName: id,
      value: '₹600',
    }));
    for (const size of [SIZE, { width: 390, height: 437 }]) {
      const sidesOn = (drawn: typeof atlas) =>
        layOutMap(drawn, size, texts).signs.map(({ connectorLine: [node, foot] }) => [
          Math.round(foot.x - node.x),
          Math.round(foot.y - node.y),
        ]);
      expect(sidesOn(atlas)).toEqual(sidesOn(MUMBAI_ATLAS));
    }
  });

  it('replica labels cover no site and no other label, even after sites are added to or removed from the Mumbai map', () => {
    const own = mumbai.sites.map(({ id, lon, lat }) => [id, lon, lat] as const);
    const added = [
      ['dadar', 72.8428, 19.0178],
      ['kurla', 72.8797, 19.0726],
      ['powai', 72.9052, 19.1176],
      ['middle', 72.87, 19.037],
    ] as const;
    const left = [own, ...own.map((_, i) => own.toSpliced(i, 1)), own.slice(0, 3), own.slice(2)];
    for (const places of left.flatMap((some) => [some, ...added.map((one) => [...some, one])])) {
      const ids = places.map(([id]) => id);
      const fibres = ids.slice(1).map((id) => [`to-${id}`, ids[0]!, id] as const);
      const atlas = {
        ...buildMumbaiAtlas(scenarioWith(places, fibres, ids)),
        landRings: [],
        lakes: [],
      };
      for (const [width, height] of [
        [704, 659],
        [390, 437],
        [360, 260],
      ] as const) {
        const texts = ids.map((host) => ({ host, name: host, shortName: host, value: '₹600' }));
        const { signs, nodes, unitPx } = layOutMap(atlas, { width, height }, texts);
        const hidden = signs.flatMap(({ host, rect }) => [
          ...Object.keys(nodes).filter((id) =>
            rectsOverlap(rect, squareAround(nodes[id]!, 0.4 * unitPx)),
          ),
          ...signs.filter((sign) => sign.host !== host && rectsOverlap(rect, sign.rect)),
        ]);
        expect([ids, width, hidden]).toEqual([ids, width, []]);
      }
    }
  });

  it('a site far outside the city is drawn at the map’s edge, so that the city is not shrunk to fit it', () => {
    const pune = { id: 'pune', lon: 73.86, lat: 18.52 };
    const own: Scenario = {
      ...mumbai,
      sites: [...mumbai.sites, pune],
      hosts: [...mumbai.hosts, { id: 'pune', site: 'pune' }],
    };
    expect(isAroundMumbai(own)).toBe(true);
    const atlas = buildMumbaiAtlas(own);
    expect(atlas.offMapDistancesKm).toEqual({ pune: 115 });
    const layout = layoutOf(own);
    const home = layoutOf(mumbai);
    const wide = ({ nodes }: typeof layout): number =>
      (nodes['vashi']?.x ?? 0) - (nodes['worli']?.x ?? 0);
    expect(wide(layout)).toBeGreaterThan(0.6 * wide(home));
    const at = layout.nodes['pune']!;
    for (const host of Object.keys(MUMBAI_ATLAS.hosts)) {
      expect(at.x).toBeGreaterThan(layout.nodes[host]!.x);
    }
    expect(at.y).toBeGreaterThan(layout.nodes['vashi']!.y);
    for (const { rect } of layout.signs) {
      expect(layout.signs.filter((other) => rectsOverlap(other.rect, rect))).toHaveLength(1);
    }
    const [sign] = buildMapModel(
      en,
      { ...initialState(DEFAULT_PREFERENCES, false), scenario: own, summary: initialSummary(own) },
      [],
      false,
      atlas,
    ).signs.slice(-1);
    expect(sign?.ariaLabel).toContain('115\u00a0km');
    expect(isAroundMumbai(india)).toBe(false);
  });
});

import {
  draftText,
  draftProblems,
  systemFieldIfAny,
  parseDraft,
} from '../../../app/my-work/draft.ts';
import { parseRunFileText, readFileText } from '../../../app/persistence/documents.ts';
import type { Notice, TextFile } from '../../../app/state/state.ts';
import { BUILT_IN } from '../../../entries/systems.ts';
import {
  LIMITS,
  builtIn,
  findNameProblem,
  parseDraftScenario,
  CITY_NAMES,
  findCityByName,
  systemOf,
} from '../../../engine/internal.ts';
import type { Fibre, Problem, Scenario, Site } from '../../../engine/internal.ts';
import { encodeLink } from '../../../formats/link/link.ts';
import { FILE_TOO_LONG_PROBLEM } from '../../../formats/scenario/json.ts';
import { scenarioWarnings, withoutUnitHint } from '../../../formats/scenario/warnings.ts';
import type { ScenarioWarning } from '../../../formats/scenario/warnings.ts';
import { en as placeText } from '../../../ui/text/page/places/en.ts';
import { newCut } from './cuts.ts';
import { freshId } from './edits.ts';
import { draftWithResolvedFaultTargets } from './of-run.ts';

/**
 * Returns the fields of the draft's system definition that have lost entries. An entry is lost when
 * the user deletes the scenario item that it refers to, such as a host.
 */
export const prunedSystemFields = (draft: Scenario): readonly string[] =>
  systemOf(draft)?.reduced ?? [];

/**
 * Returns a copy of the built-in scenario `name` for editing, or null if there is no such scenario.
 */
export function builtInDraft(name: string): Scenario | null {
  const scenario = builtIn(name);
  return scenario ? { ...structuredClone(scenario), ...systemFieldIfAny(name) } : null;
}

/** Returns warnings about implausible values. Returns none while the draft has errors. */
export const draftWarnings = (
  draft: Scenario,
  problems: readonly Problem[],
): readonly ScenarioWarning[] =>
  problems.length === 0 ? scenarioWarnings(draft).map(withoutUnitHint) : [];

/**
 * Returns the size limit that the draft exceeds, or null. Size is checked separately from other
 * errors, because it is more serious. A draft with other errors can be saved and loaded again, but
 * an oversized draft could not be loaded.
 */
export function sizeLimitProblem(draft: Scenario): Problem | null {
  if (JSON.stringify(draft).length > LIMITS.text) return FILE_TOO_LONG_PROBLEM;
  if (parseDraftScenario(draft)) return null;
  return draftProblems(draft).find(({ kind }) => kind === 'too-large') ?? null;
}

/**
 * Returns a share link fragment that opens the draft at time 0, or '' if the draft is too large or
 * invalid.
 */
export function draftLinkFragment(draft: Scenario): string {
  const opened = parseRunFileText(draftText(draft));
  const encoded = opened.ok ? encodeLink(opened.link) : opened;
  return encoded.ok && 'value' in encoded ? encoded.value : '';
}

export type ReadDraftResult =
  | { readonly ok: true; readonly draft: Scenario }
  | { readonly ok: false; readonly notice: Notice };

/** Reads a file as a draft: a valid or unfinished scenario, or a saved run with its interventions. */
export async function readDraft(file: TextFile): Promise<ReadDraftResult> {
  const text = await readFileText(file);
  if (typeof text !== 'string') return text;
  const opened = parseRunFileText(text);
  if (!opened.ok) {
    const unfinished = parseDraft(text);
    return unfinished ? { ok: true, draft: unfinished } : opened;
  }
  const draft = draftWithResolvedFaultTargets(opened.link.run);
  if (draft) return { ok: true, draft };
  return { ok: false, notice: { key: 'file', parameters: { kind: 'damaged', field: '' } } };
}

/**
 * Returns the real places that the editor offers as sites: districts of Mumbai and Indian cities.
 * Numbered racks within a city are excluded.
 */
export function knownSites(): readonly Site[] {
  const places = new Map<string, Site>();
  // Collect the real places among the sites of the built-in scenarios. A site is a real place if
  // `placeText.places` has a name for it. The other sites stand for a service or a generic
  // location.
  for (const { sites } of BUILT_IN.filter(({ services }) => Object.keys(services).length === 1))
    for (const site of sites)
      if (!/-\d$/.test(site.id) && Object.hasOwn(placeText.places, site.id))
        places.set(site.id, { ...site, ...places.get(site.id) });
  for (const name of CITY_NAMES) {
    const id = name.toLowerCase();
    const { lon, lat } = findCityByName(name)!;
    places.set(id, { id, lon, lat, ...places.get(id), region: id });
  }
  return [...places.values()];
}

/**
 * Returns a fibre (a network connection) between sites `a` and `b`. If a built-in scenario connects
 * the same sites, its fibre is copied. Otherwise the fibre gets a typical in-city latency.
 */
export function defaultFibre(draft: Scenario, a: string, b: string): Fibre {
  const known = BUILT_IN.flatMap(({ fibres }) => fibres).find((fibre) =>
    [a, b].every((end) => end === fibre.a || end === fibre.b),
  );
  const taken = draft.fibres.some(({ id }) => id === known?.id);
  if (known && !taken) return structuredClone(known);
  const latency = known?.latency ?? { kind: 'uniform', min: 15_000, max: 17_000 };
  const name = `${a}-${b}`;
  const isFree = !findNameProblem(name, 'id') && !draft.fibres.some(({ id }) => id === name);
  return {
    id: isFree ? name : freshId(draft.fibres, 'cable'),
    a,
    b,
    latency: structuredClone(latency),
  };
}

export const emptyDraft = (): Scenario => ({
  version: 1,
  name: 'my-system',
  duration: 30_000_000,
  detectionDelay: 200_000,
  sites: [],
  fibres: [],
  hosts: [],
  services: {},
  clients: [],
  cuts: [],
  timeline: [],
});

/** Returns a draft with two sites, which is the smallest scenario that can be partitioned. */
export const twoSiteDraft = (): Scenario => joinedDraft('my-system', 'mumbai', ['worli', 'bkc']);

export const threeCityDraft = (): Scenario =>
  joinedDraft('three-cities', 'india', ['mumbai', 'delhi', 'bengaluru']);

/**
 * Client names for `joinedDraft`, which creates a client at each site that has none in the built-in
 * scenario.
 */
const PEOPLE = ['asha', 'ravi', 'meera'];

/**
 * Builds a draft from some sites (`places`) of the built-in scenario `source`. Each site gets one
 * host and one user-driven client, and a fibre joins every pair of sites.
 */
function joinedDraft(name: string, source: string, places: readonly string[]): Scenario {
  const { clients, crowd, invariants, services } = structuredClone(builtIn(source)!);
  const { raft } = services['main']!;
  // Drop `crowd.at`, which lists the hosts of the background clients. This draft does not have
  // those hosts.
  const { at: _, ...emptyCrowd } = crowd!;
  const phone = (id: string, site: string) => ({
    id,
    site,
    service: 'main',
    host: site,
    access: { kind: 'constant' as const, micros: 1000 },
    deadline: 1_000_000,
    key: 'wallet',
  });
  const empty: Scenario = {
    ...emptyDraft(),
    name,
    sites: knownSites().filter(({ id }) => places.includes(id)),
    hosts: places.map((site) => ({ id: site, site })),
    services: {
      main: {
        mode: 'ap',
        switchable: true,
        hosts: [...places],
        initial: { wallet: 600 },
        ...(raft && { raft }),
      },
    },
    clients: places.map((site, i) => {
      const there = clients.find((client) => client.site === site);
      return phone(there?.id ?? PEOPLE[i] ?? `phone-${i}`, site);
    }),
    crowd: emptyCrowd,
    ...(invariants && { invariants }),
  };
  const pairs = places.flatMap((a, i) => places.slice(i + 1).map((b) => [a, b] as const));
  const joined = pairs.reduce(
    (draft, [a, b]) => ({ ...draft, fibres: [...draft.fibres, defaultFibre(draft, a, b)] }),
    empty,
  );
  return places.slice(places.length === 2 ? 1 : 0).reduce((draft) => {
    const cut = newCut(draft);
    return cut ? { ...draft, cuts: [...draft.cuts, cut] } : draft;
  }, joined);
}

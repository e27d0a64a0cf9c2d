/**
 * A scenario on the way to being one: what the editor opens, judges, saves and shares. Every judgement
 * is the engine's, as of a file. Fetched with the editor.
 */
import {
  BUILT_IN,
  LIMITS,
  builtIn,
  scenarioProblems,
  unfinishedScenario,
  writtenScenario,
} from '../../engine/index.ts';
import type { Fibre, Problem, Run, Scenario, Site } from '../../engine/index.ts';
import { builtInSystem, systemOf } from '../../engine/internal.ts';
import { doubtsOf } from '../../files/doubts.ts';
import type { Doubt } from '../../files/doubts.ts';
import { readJson } from '../../files/json.ts';
import { firstRun } from '../../files/run-file.ts';
import { systemText } from '../../files/system-file.ts';
import { encodeLink } from '../../share/link.ts';
import { openText, textOfFile } from '../files/documents.ts';
import { newCut } from './cuts.ts';
import { freshId } from './edits.ts';
import type { Notice, TextFile } from '../state/state.ts';

/** For the screen, which enters the engine for types only. */
export { LEVELS, parseSetPath, setPath, typicalOf } from '../../engine/index.ts';
export type { SetWhat } from '../../engine/index.ts';
export type { Problem } from '../../engine/index.ts';
export type { Doubt } from '../../files/doubts.ts';

/** The run as a scenario: its mode and settings applied, its hands in the timeline. */
export function draftOf(run: Run): Scenario | null {
  const written = writtenScenario(run);
  if (!written.ok) return null;
  const { timeline } = written.value;
  // A scenario's own come first where two act at once.
  const all = [...timeline, ...run.interventions].toSorted((a, b) => a.at - b.at);
  return { ...written.value, timeline: structuredClone(all), ...systemField(run.scenario) };
}

function systemField(scenario: Run['scenario']): Pick<Scenario, 'system'> {
  if (typeof scenario === 'string') return builtInSystem(scenario) ? { system: scenario } : {};
  return scenario.system === undefined ? {} : { system: scenario.system };
}

/** The fields of its system that lose an item, because that names something which the draft no longer has. */
export const reducedIn = (draft: Scenario): readonly string[] => systemOf(draft)?.reduced ?? [];

export function builtInDraft(name: string): Scenario | null {
  const scenario = builtIn(name);
  return scenario ? { ...structuredClone(scenario), ...systemField(name) } : null;
}

/** What keeps it from running; empty = nothing. */
export const problemsOf = (draft: Scenario): readonly Problem[] => scenarioProblems(draft);

/** What of it can hardly be meant, once it can run. */
export const doubtsIn = (draft: Scenario, problems: readonly Problem[]): readonly Doubt[] =>
  problems.length === 0 ? doubtsOf(draft) : [];

/** As a file: to be read by people while it is small enough to be opened again. */
export function draftText(draft: Scenario): string {
  const own = typeof draft.system === 'object' && systemOf(draft);
  if (own) return systemText(own.record);
  const readable = `${JSON.stringify(draft, null, 2)}\n`;
  return readable.length <= LIMITS.text ? readable : JSON.stringify(draft);
}

/** The fragment that opens it where a run begins; '' when it is too large for a link, or unsound. */
export function draftLink(draft: Scenario): string {
  const opened = openText(draftText(draft));
  const encoded = opened.ok ? encodeLink(opened.link) : opened;
  return encoded.ok && 'value' in encoded ? encoded.value : '';
}

export type ReadDraft =
  { readonly ok: true; readonly draft: Scenario } | { readonly ok: false; readonly notice: Notice };

/** A text as a draft that still has something to be put right, as the editor saves it; else null. */
export function unfinishedDraft(text: string): Scenario | null {
  const read = text.length > LIMITS.text ? null : readJson(text);
  if (!read?.ok) return null;
  // JSON has no word for a number that was emptied but null, which a scenario never holds.
  const filled = (_: string, value: unknown): unknown => value ?? Number.NaN;
  return unfinishedScenario(JSON.parse(JSON.stringify(read.value.value), filled));
}

/** A file as a draft: a scenario, finished or not, or a run with what its hands did. */
export async function readDraft(file: TextFile): Promise<ReadDraft> {
  const text = await textOfFile(file);
  if (typeof text !== 'string') return text;
  const opened = openText(text);
  if (!opened.ok) {
    const unfinished = unfinishedDraft(text);
    return unfinished ? { ok: true, draft: unfinished } : opened;
  }
  const draft = draftOf(opened.link.run);
  if (draft) return { ok: true, draft };
  return { ok: false, notice: { key: 'file', parameters: { kind: 'damaged', field: '' } } };
}

/** Places that the built-in stages know; a rack of a city is none, nor is a bank beside it. */
export function knownPlaces(): readonly Site[] {
  const places = new Map<string, Site>();
  for (const { sites } of BUILT_IN) {
    for (const site of sites)
      if (!/-\d$|^bank-/.test(site.id)) places.set(site.id, { ...places.get(site.id), ...site });
  }
  return [...places.values()];
}

/** The cable that a built-in stage has between these places, as it is there; else one of a city. */
export function usualCable(draft: Scenario, a: string, b: string): Fibre {
  const known = BUILT_IN.flatMap(({ fibres }) => fibres).find((fibre) =>
    [a, b].every((end) => end === fibre.a || end === fibre.b),
  );
  const taken = draft.fibres.some(({ id }) => id === known?.id);
  if (known && !taken) return structuredClone(known);
  const latency = known?.latency ?? { kind: 'uniform', min: 15_000, max: 17_000 };
  return { id: freshId(draft.fibres, 'cable'), a, b, latency: structuredClone(latency) };
}

/** The smallest system that can be cut in two. */
export const smallDraft = (): Scenario => joinedDraft('my-system', 'mumbai', ['worli', 'bkc']);

/** A copy in each of three cities, as far apart as they are. */
export const citiesDraft = (): Scenario =>
  joinedDraft('three-cities', 'india', ['mumbai', 'delhi', 'bengaluru']);

/** For places where nobody of the stage is. */
const PEOPLE = ['asha', 'ravi', 'meera'];

/** A machine and a phone at each of these places of a stage, all joined to each other. */
function joinedDraft(name: string, stage: string, places: readonly string[]): Scenario {
  const { clients, crowd, invariants, services } = structuredClone(builtIn(stage)!);
  const { raft } = services['main']!;
  // Wherever there are machines: those of the stage are others.
  const { at: _, ...nobody } = crowd!;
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
    version: 1,
    name,
    duration: 30_000_000,
    detectionDelay: 200_000,
    sites: knownPlaces().filter(({ id }) => places.includes(id)),
    fibres: [],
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
    // Nobody yet: the city can be let in.
    crowd: nobody,
    cuts: [],
    timeline: [],
    ...(invariants && { invariants }),
  };
  const pairs = places.flatMap((a, i) => places.slice(i + 1).map((b) => [a, b] as const));
  const joined = pairs.reduce(
    (draft, [a, b]) => ({ ...draft, fibres: [...draft.fibres, usualCable(draft, a, b)] }),
    empty,
  );
  // A key for each place to be cut off; of two, both are by one cut.
  return places.slice(places.length === 2 ? 1 : 0).reduce((draft) => {
    const cut = newCut(draft);
    return cut ? { ...draft, cuts: [...draft.cuts, cut] } : draft;
  }, joined);
}

/** The run it would be: what a file of it opens as. */
export const runOfDraft = (draft: Scenario): Run => firstRun(draft);

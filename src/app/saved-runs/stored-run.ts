/** A run as the browser stores it. */
import { LIMITS } from '../../engine/internal.ts';
import { isAlike } from '../../formats/lesson/exercise-rules.ts';
import type { Micros, Run } from '../../engine/internal.ts';
import { IN_STORAGE, encodeLink } from '../../formats/link/link.ts';
import type { LinkContent } from '../../formats/link/link.ts';
import { orNull } from '../my-work/library.ts';
import { openFragment, openText, runFileText, upToLimits } from '../persistence/documents.ts';
import { NO_STORAGE, count, readRunText } from '../persistence/saved.ts';
import { listedBranches } from '../run/branch-tree.ts';
import { trafficChanges } from '../run/traffic.ts';
import { isPlayground } from '../state/destinations.ts';
import type { State } from '../state/state.ts';
import type { Storage } from '../state/storage.ts';
import type { WorkItem } from '../state/work.ts';
import { playgroundRun } from '../traffic-choice.ts';

export interface StoredRun {
  /** Its `ownRunId`, or 0 for a visit. */
  readonly id: number;
  /** Its address, which holds the moment and what was in view. '' if the run is too large for one. */
  readonly fragment: string;
  readonly playhead: Micros;
  /** How far it had been played, if that is later than `playhead`. */
  readonly playedUntil?: Micros;
  /** All that the user can change, as a link of any size or as a run file. Playing does not alter it. */
  readonly text: string;
}

/** Null unless `data` has the fields of a stored run. */
export function storedRunOf(data: unknown): StoredRun | null {
  const { id, fragment, playhead, playedUntil, text } = (data ?? {}) as Record<string, unknown>;
  if (typeof fragment !== 'string' || typeof text !== 'string') return null;
  const moments = momentsOf({ playhead: count(playhead), playedUntil: count(playedUntil) });
  return { id: count(id), fragment, ...moments, text: text || fragment };
}

export const momentsOf = ({ playhead, playedUntil }: Pick<State, 'playhead' | 'playedUntil'>) =>
  playedUntil > playhead ? { playhead, playedUntil } : { playhead };

export const readStoredRun = (storage: Storage, key: string): StoredRun | null =>
  storedRunOf(orNull((): unknown => JSON.parse(readRunText(storage, key))));

export const runOfItem = ({ place, text }: WorkItem): StoredRun =>
  storedRunOf({ fragment: '', ...place, text }) ?? { id: 0, fragment: '', playhead: 0, text };

type Changeable = Pick<LinkContent, 'run' | 'branches' | 'comparedRuns' | 'title'> &
  Partial<Pick<LinkContent, 'savedTunableSettings' | 'lock'>>;

export function changeableOf(state: State): Changeable {
  const { run, playedUntil, comparedRuns, title, lock, savedTunableSettings } = state;
  const branches = listedBranches(run, playedUntil, state.branches);
  return { run, branches, comparedRuns, title, lock, savedTunableSettings };
}

export function storedText(content: Changeable): string {
  const link = encodeLink({ ...content, playhead: 0 }, IN_STORAGE);
  // A run that the link refuses is stored all the same, so that it can be downloaded.
  return link.ok ? link.value : runFileText(content.run);
}

function openWhole(text: string): LinkContent | null {
  const file = text.startsWith('{')
    ? orNull(() => JSON.parse(text) as { interventions: unknown[] })
    : null;
  const isCutShort = orNull(() => file!.interventions.splice(LIMITS.interventions).length > 0);
  const opened = file ? openText(JSON.stringify(file)) : openFragment(text, IN_STORAGE);
  return opened.ok ? { ...opened.link, ...(isCutShort && { isCutShort }) } : null;
}

/** Null if it is damaged, or no longer valid. */
export function openStored({
  fragment,
  text,
  playhead,
  playedUntil = 0,
}: StoredRun): LinkContent | null {
  const whole = openWhole(text);
  if (!whole) return null;
  const address = fragment === '' ? null : openFragment(fragment);
  if (!address?.ok) return upToLimits({ ...whole, ...momentsOf({ playhead, playedUntil }) });
  const { branches, savedTunableSettings = [] } = whole;
  return { ...address.link, branches, savedTunableSettings };
}

export const hasOwnActions = ({ run, branches }: Changeable): boolean =>
  run.interventions.length > 0 ||
  branches.some((branch) => branch.name !== null || branch.run.interventions.length > 0);

/** False for a playground in which only a mode and a level of traffic were chosen. */
export function hasWork(content: Changeable): boolean {
  const { run, comparedRuns, savedTunableSettings = [] } = content;
  if (!isPlayground(run) || hasOwnActions(content)) return true;
  const fresh = playgroundRun(run.scenario as string, NO_STORAGE);
  const traffic = trafficChanges(run, 'off').map(({ path }) => path);
  const isChosen = (setting: Run['settings'][number]): boolean =>
    !traffic.includes(setting.path) && !fresh.settings.some((one) => isAlike(one, setting));
  return [run, ...comparedRuns].some(
    ({ seed, settings }) =>
      seed !== fresh.seed || [...settings, ...savedTunableSettings].some(isChosen),
  );
}

/** One that cannot be read may hold anything. */
export function isWorthKeeping(stored: StoredRun): boolean {
  const link = openStored(stored);
  return !link || hasWork(link);
}

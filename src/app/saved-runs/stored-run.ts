/** Converts a run to and from the form in which it is kept in browser storage. */
import { LIMITS } from '../../engine/internal.ts';
import { isEqualIgnoringKeyOrder } from '../../formats/lesson/exercise-rules.ts';
import type { Micros, Run } from '../../engine/internal.ts';
import { STORAGE_LINK_LIMITS, encodeLink } from '../../formats/link/link.ts';
import type { LinkContent } from '../../formats/link/link.ts';
import { tryOrNull } from '../my-work/library.ts';
import { decodeFragment, parseRunFileText, truncateRunToLimits } from '../persistence/documents.ts';
import { runFileText } from '../../formats/scenario/run-file.ts';
import { NO_STORAGE, toNonNegativeInteger, readStoredText } from '../persistence/saved.ts';
import { compactBranches } from '../run/branch-tree.ts';
import { trafficChanges } from '../run/traffic-levels.ts';
import { isPlayground } from '../state/destinations.ts';
import type { State } from '../state/state.ts';
import type { Storage } from '../state/storage.ts';
import type { WorkItem } from '../state/work.ts';
import { newPlaygroundRun } from '../traffic-choice.ts';

export interface StoredRun {
  /**
   * The run's `ownRunId`, or 0 for a visit (a temporary run, such as a lesson or a received link).
   */
  readonly id: number;
  /**
   * The run's URL fragment, which also records the playhead and what was displayed. It is '' if the
   * run is too large for a URL.
   */
  readonly fragment: string;
  readonly playhead: Micros;
  /**
   * The furthest time to which the run was played. The field is set only if that is later than
   * `playhead`.
   */
  readonly playedUntil?: Micros;
  /**
   * An encoding of everything that the user can change in the run. Playback does not alter this
   * text. It has the format of a share link, but with no size limit. A run that cannot be encoded
   * as a link is stored as a run file instead.
   */
  readonly text: string;
}

/** Returns `data` as a stored run, or null if it lacks the required fields. */
export function parseStoredRun(data: unknown): StoredRun | null {
  const { id, fragment, playhead, playedUntil, text } = (data ?? {}) as Record<string, unknown>;
  if (typeof fragment !== 'string' || typeof text !== 'string') return null;
  const moments = playbackPositionOf({
    playhead: toNonNegativeInteger(playhead),
    playedUntil: toNonNegativeInteger(playedUntil),
  });
  return { id: toNonNegativeInteger(id), fragment, ...moments, text: text || fragment };
}

/** Returns the playhead, together with `playedUntil` if that is later. */
export const playbackPositionOf = ({
  playhead,
  playedUntil,
}: Pick<State, 'playhead' | 'playedUntil'>) =>
  playedUntil > playhead ? { playhead, playedUntil } : { playhead };

export const readStoredRun = (storage: Storage, key: string): StoredRun | null =>
  parseStoredRun(tryOrNull((): unknown => JSON.parse(readStoredText(storage, key))));

export const storedRunOfItem = ({ place, text }: WorkItem): StoredRun =>
  parseStoredRun({ fragment: '', ...place, text }) ?? { id: 0, fragment: '', playhead: 0, text };

type EditableContent = Pick<LinkContent, 'run' | 'branches' | 'comparedRuns' | 'title'> &
  Partial<Pick<LinkContent, 'savedTunableSettings' | 'lock'>>;

/** Returns the parts of the state that the user can change and that are saved with the run. */
export function editableContentOf(state: State): EditableContent {
  const { run, playedUntil, comparedRuns, title, lock, savedTunableSettings } = state;
  const branches = compactBranches(run, playedUntil, state.branches);
  return { run, branches, comparedRuns, title, lock, savedTunableSettings };
}

/** Encodes a run for storage as a link's fragment or, failing that, as a run file's text. */
export function encodeForStorage(content: EditableContent): string {
  const link = encodeLink({ ...content, playhead: 0 }, STORAGE_LINK_LIMITS);
  // If the run cannot be encoded as a link, store it as a run file, so that the user can still
  // download it.
  return link.ok ? link.value : runFileText(content.run);
}

function decodeStoredText(text: string): LinkContent | null {
  const file = text.startsWith('{')
    ? tryOrNull(() => JSON.parse(text) as { interventions: unknown[] })
    : null;
  const isCutShort = tryOrNull(() => file!.interventions.splice(LIMITS.interventions).length > 0);
  const opened = file
    ? parseRunFileText(JSON.stringify(file))
    : decodeFragment(text, STORAGE_LINK_LIMITS);
  return opened.ok ? { ...opened.link, ...(isCutShort && { isCutShort }) } : null;
}

/** Decodes a stored run. Returns null if the run is damaged or no longer valid. */
export function decodeStoredRun({
  fragment,
  text,
  playhead,
  playedUntil = 0,
}: StoredRun): LinkContent | null {
  const whole = decodeStoredText(text);
  if (!whole) return null;
  const address = fragment === '' ? null : decodeFragment(fragment);
  if (!address?.ok)
    return truncateRunToLimits({ ...whole, ...playbackPositionOf({ playhead, playedUntil }) });
  const { branches, savedTunableSettings = [] } = whole;
  return { ...address.link, branches, savedTunableSettings };
}

/**
 * Returns true if the user has intervened in the run or in one of its branches, or has named a
 * branch.
 */
export const hasUserActions = ({ run, branches }: EditableContent): boolean =>
  run.interventions.length > 0 ||
  branches.some((branch) => branch.name !== null || branch.run.interventions.length > 0);

/**
 * Returns true if the run is worth saving. Every run is, except a playground run in which the user
 * has changed nothing but the mode and the traffic level.
 */
export function hasUserWork(content: EditableContent): boolean {
  const { run, comparedRuns, savedTunableSettings = [] } = content;
  if (!isPlayground(run) || hasUserActions(content)) return true;
  const fresh = newPlaygroundRun(run.scenario as string, NO_STORAGE);
  const traffic = trafficChanges(run, 'off').map(({ path }) => path);
  const isChosen = (setting: Run['settings'][number]): boolean =>
    !traffic.includes(setting.path) &&
    !fresh.settings.some((standard) => isEqualIgnoringKeyOrder(standard, setting));
  return [run, ...comparedRuns].some(
    ({ seed, settings }) =>
      seed !== fresh.seed || [...settings, ...savedTunableSettings].some(isChosen),
  );
}

/**
 * Returns true if a stored run contains work of the user's. A run that cannot be decoded also
 * counts, because it might contain work.
 */
export function isWorthKeeping(stored: StoredRun): boolean {
  const link = decodeStoredRun(stored);
  return !link || hasUserWork(link);
}

/**
 * Answers questions about where the user is: which page is open, which page a URL names, and
 * whether a run belongs to the playground.
 */

import { panelDescriptorOf, panelIds } from './panels.ts';
import type { PanelId, PlaygroundMap, State } from './state.ts';
import { inOpening, inLesson, isPlayingRecording } from '../player/guided.ts';
import { LAYOUT_MAPS, protocolSourceOf } from '../../engine/internal.ts';
import type { LinkContent } from '../../formats/link/link.ts';

/** The maps available for free play, each with the URL query parameter that starts a fresh run on it. */
export const PLAYGROUNDS = {
  mumbai: 'playground',
  'india-five-cities': 'india-five-cities',
  india: 'india',
} as const satisfies Record<PlaygroundMap, string>;

/**
 * Returns true if the panel is a page, which is shown instead of the run. A page has its own URL
 * query parameter (`address`) and its own browser history entry.
 */
export const isPage = (panel: PanelId | null): boolean =>
  panelDescriptorOf(panel).address !== undefined;

/** Returns the query parameter that opens `page`. */
export const pageQueryParameter = (page: PanelId): string => panelDescriptorOf(page).address ?? '';

const pageAddresses = (): Record<PanelId, string> =>
  Object.fromEntries(
    panelIds()
      .filter(isPage)
      .map((page) => [page, pageQueryParameter(page)]),
  );

/**
 * Returns the page that is on screen once `panel` has opened, or null if the run is shown. `page`
 * is the page that was open before, if any.
 */
export function pageAfterOpeningPanel(panel: PanelId | null, page: PanelId | null): PanelId | null {
  if (panel === null || isPage(panel)) return panel;
  return panelDescriptorOf(panel).overPage ? page : null;
}

function namedIn<Id extends string>(search: string, all: Readonly<Record<Id, string>>): Id | null {
  const query = new URLSearchParams(search);
  return (Object.keys(all) as Id[]).find((id) => query.has(all[id])) ?? null;
}

/** Returns the page that the URL query `search` opens, or null. */
export const pageInQuery = (search: string): PanelId | null => namedIn(search, pageAddresses());
export const playgroundInQuery = (search: string): PlaygroundMap | null =>
  namedIn(search, PLAYGROUNDS);

/** True if the run uses one of the built-in free-play scenarios (`PLAYGROUNDS`). */
export const isPlayground = ({ scenario }: State['run']): boolean =>
  typeof scenario === 'string' && Object.hasOwn(PLAYGROUNDS, scenario);

/**
 * Returns true if the run can become the user's own run. Three kinds of run cannot, and are only
 * ever shown temporarily: a system, a run with user-written protocol code, and a run from a
 * read-only link.
 */
export const canBeOwnRun = ({ run, lock }: Pick<LinkContent, 'run' | 'lock'>): boolean =>
  lock === 'none' &&
  (typeof run.scenario === 'string' ? isPlayground(run) : !run.scenario.system) &&
  protocolSourceOf(run) === undefined;

/**
 * Returns true if the background traffic pays from the same wallet as the user's phones. That is
 * the case in the playground, and on a map from the topology editor (Build).
 */
export const trafficSharesWallet = (run: State['run']): boolean =>
  typeof run.scenario === 'string'
    ? isPlayground(run)
    : !run.scenario.system && run.scenario.crowd?.key !== undefined;

/**
 * Returns the current free-play scenario. Returns null in the introduction, a lesson, the recorder,
 * the code editor, a system or a custom scenario.
 */
export function currentPlayground({ run, guided, codeEditor }: State): PlaygroundMap | null {
  return isPlayground(run) &&
    !codeEditor &&
    !inOpening({ guided }) &&
    !inLesson({ guided }) &&
    !isPlayingRecording({ guided })
    ? (run.scenario as PlaygroundMap)
    : null;
}

/** True if the user may give the run another layout of replicas. */
export const canChangeLayout = (state: State): boolean =>
  LAYOUT_MAPS.has(state.run.scenario) && !inOpening(state) && !inLesson(state) && !state.codeEditor;

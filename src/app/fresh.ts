/** Builds the app's initial state, and new runs of built-in scenarios. */
import { preferredLanguage } from './persistence/browser-language.ts';
import {
  DEFAULT_PLAYBACK_START_TIME,
  OPENING_SCENARIO,
  SCENARIO_START_TIME,
} from './run/first-run.ts';
import { initialState } from './run/initial.ts';
import type { State } from './state/state.ts';
import type { Autosave } from './autosave.ts';
import type { AppPorts } from './ports.ts';
import { newPlaygroundRun } from './traffic-choice.ts';

/** Builds the app's initial state. A first visit uses the browser's language, unless the app is embedded in a site. */
export function createInitialAppState({ saved, isFirstVisit }: Autosave, ports: AppPorts): State {
  const { embedded, reducedMotion, languages = [] } = ports;
  const language = (isFirstVisit && !embedded && preferredLanguage(languages)) || saved.language;
  return { ...initialState({ ...saved, language }, reducedMotion), embedded };
}

/**
 * Returns a new run of a built-in scenario, and its start time (`at`). `blank` is true if the map
 * must be hidden while the run loads. The HTML contains a prerendered map of `OPENING_SCENARIO`,
 * which would be the wrong map for any other scenario.
 */
export function newRunWithStartTime(scenario: string, tab: AppPorts['tabStorage']) {
  const blank = scenario !== OPENING_SCENARIO;
  return {
    run: newPlaygroundRun(scenario, tab),
    at: blank ? SCENARIO_START_TIME : DEFAULT_PLAYBACK_START_TIME,
    blank,
  };
}

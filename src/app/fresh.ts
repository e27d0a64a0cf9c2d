/** Builds the app's initial state, and new runs of built-in scenarios. */
import { preferredLanguage } from './persistence/browser-language.ts';
import { CURTAIN, OPENING_SCENARIO, SCENARIO_OPENS_AT } from './run/first-run.ts';
import { initialState } from './run/initial.ts';
import type { State } from './state/state.ts';
import type { Autosave } from './autosave.ts';
import type { AppPorts } from './ports.ts';
import { playgroundRun } from './traffic-choice.ts';

/** Builds the app's initial state. A first visit uses the browser's language, unless the app is embedded in a site. */
export function firstState({ saved, isFirstVisit }: Autosave, ports: AppPorts): State {
  const { embedded, reducedMotion, languages = [] } = ports;
  const language = (isFirstVisit && !embedded && preferredLanguage(languages)) || saved.language;
  return { ...initialState({ ...saved, language }, reducedMotion), embedded };
}

/**
 * Returns a new run of a built-in scenario, and its start time (`at`). `blank` is true if the prerendered map must be
 * hidden while the run loads, because it shows a different scenario.
 */
export function freshStart(scenario: string, tab: AppPorts['tabStorage']) {
  const blank = scenario !== OPENING_SCENARIO;
  return { run: playgroundRun(scenario, tab), at: blank ? SCENARIO_OPENS_AT : CURTAIN, blank };
}

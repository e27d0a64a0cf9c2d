/** Names the safeguards that a run has switched off. */
import { safeguardsOf } from '../../engine/internal.ts';
import type { SafeguardId } from '../../engine/internal.ts';
import { currentMode, mainServiceOf } from '../../app/run/main-service.ts';
import type { State } from '../../app/state/state.ts';
import type { Messages } from '../text/en.ts';
import { list } from '../text/format.ts';
import { SAFEGUARD_NAMES } from '../text/safeguard-names.ts';

export const safeguardNames = (words: Messages, ids: readonly SafeguardId[]): string =>
  list(
    ids.map((id) => SAFEGUARD_NAMES[id]),
    words.and,
  );

/**
 * Returns the safeguards that the run's own settings switch off. Safeguards that the scenario
 * itself lacks are not included.
 */
export function safeguardsSwitchedOff(
  state: Pick<State, 'run' | 'scenario' | 'mode' | 'summary'>,
  mode = currentMode(state),
): SafeguardId[] {
  const { run, scenario } = state;
  // Return early if the run changes no service's settings. Store selectors call this on every update.
  if (!run.settings.some(({ path }) => path.startsWith('services.'))) return [];
  const isSet = ({ path }: { path: string }) =>
    run.settings.some((setting) => setting.path === path);
  return safeguardsOf(scenario, { service: mainServiceOf(scenario).id, mode })
    .filter(({ isOn, toggle }) => !isOn && toggle.some(isSet))
    .map(({ id }) => id);
}

/**
 * Formats a mode with its disabled safeguards, such as "CP without PreVote", or just "without
 * PreVote" if `mode` is omitted.
 */
export const modeWithoutSafeguardsText = (
  words: Messages,
  ids: readonly SafeguardId[],
  mode = '',
): string =>
  ids.length === 0 ? mode : words.mode.without({ mode, names: safeguardNames(words, ids) }).trim();

/**
 * Changes the level of background traffic in the run on screen.
 *
 * A change normally replays the run. But where the background clients share the user's wallet, a
 * level can bring another opening balance, or clients who spend from it. A replay could then decline
 * a payment that the user saw succeed. Such a change starts a new run instead, and says so.
 */
import { resolveScenario } from '../engine/internal.ts';
import type { Scenario } from '../engine/internal.ts';
import { canKeepBothPayments, conflictChanges } from './run/conflict.ts';
import { displayedDataOf } from './run/focus.ts';
import { currentMode } from './run/main-service.ts';
import { hasBackgroundPayers } from './run/other-payers.ts';
import { trafficChanges } from './run/traffic-levels.ts';
import { applySettingChanges } from './run/tuning.ts';
import { editableContentOf, hasUserWork } from './saved-runs/stored-run.ts';
import { trafficSharesWallet } from './state/destinations.ts';
import type { App } from './state/app.ts';
import type { SettingChange, State, TrafficLevel } from './state/state.ts';
import type { RunReplacer, RunStarter } from './roles.ts';

interface Parts extends Pick<App, 'store'> {
  readonly opener: Pick<RunStarter, 'openScenario'>;
  readonly replays: Pick<RunReplacer, 'changeSettings'>;
}

function openingBalanceOf(scenario: Scenario): number {
  const { settings, key } = displayedDataOf(scenario);
  return settings.initial[key] ?? 0;
}

/** Returns true if the user's payments find the same money in both scenarios. */
const hasSameMoney = (before: Scenario, after: Scenario): boolean =>
  openingBalanceOf(before) === openingBalanceOf(after) &&
  ![before, after].some((scenario) => hasBackgroundPayers({ scenario }));

function changesFor(state: State, level: TrafficLevel): SettingChange[] {
  const changes = trafficChanges(state.run, level);
  return canKeepBothPayments(applySettingChanges(state, changes).run)
    ? changes
    : [...changes, ...conflictChanges('last-write-wins')];
}

export function changeTraffic({ store, opener, replays }: Parts, level: TrafficLevel): void {
  const state = store.getState();
  const changes = changesFor(state, level);
  const { run } = applySettingChanges(state, changes);
  const next = resolveScenario(run);
  if (!next.ok || !trafficSharesWallet(run) || hasSameMoney(state.scenario, next.value)) {
    replays.changeSettings(changes, undefined, false);
    return;
  }
  const balance = openingBalanceOf(next.value);
  // A recording and a test of the user's code would end if their run were replaced, so replay them.
  if (state.guided !== null || state.codeEditor !== null) {
    replays.changeSettings(changes, undefined, false);
    store.setState({ notice: { key: 'otherWallet', parameters: { balance } } });
    return;
  }
  const isKept = state.ownRunId !== null && hasUserWork(editableContentOf(state));
  opener.openScenario(next.value.name, { ...run, mode: currentMode(state), interventions: [] });
  store.setState({
    notice: { key: 'newWallet', parameters: { balance }, ...(isKept && { action: 'bring-back' }) },
  });
}

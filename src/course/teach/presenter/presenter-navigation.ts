/**
 * Implements Next and Back in presenter view. While a script plays, both are passed on to the
 * player. Otherwise they step through the run's events. After the last event, one press of Next
 * announces a suggested action, such as cutting a cable. A second press performs that action.
 */
import { createStore } from 'zustand/vanilla';
import { hadNetworkFault } from '../../../app/run/fault-status.ts';
import { isTunableMode, isConsensusMode, currentMode } from '../../../app/run/main-service.ts';
import type { Micros } from '../../../engine/internal.ts';
import { currentPlayground } from '../../../app/state/destinations.ts';
import type { State } from '../../../app/state/state.ts';
import type { LatencyComparison } from './text/price/en.ts';
import type { ShellContext } from '../../../ui/kit/context.ts';
import type { Screen } from '../../../ui/kit/screen.ts';
import { storyControllerOf } from '../../systems/story/story.ts';
import { currentDemoId, inOpening, inLesson, isScriptOver } from '../../../app/player/guided.ts';
import { followSuggestion, suggestionsFor, type Suggestion } from './suggestions.ts';

type PresenterShell = Pick<ShellContext, 'app' | 'screen'>;

interface PresenterState {
  /** The current system, stored here because the key handler outlives the React context that created it. */
  readonly system?: ShellContext['system'];
  /** True once the presenter has asked to step. Until then, free play has no Next or Back button. */
  readonly isStepping: boolean;
  /** True once the presenter view has announced the next suggestion. Another key press performs it. */
  readonly isSuggestionAnnounced: boolean;
  /** The suggestions already performed, so that a suggestion that had no effect is not offered again. */
  readonly followedSuggestions: readonly string[];
  /** The previous mode's median write latency, kept for comparison. */
  readonly previousLatency: { readonly wasCp: boolean; readonly micros: Micros } | null;
}

const INITIAL_STATE: PresenterState = {
  isStepping: false,
  isSuggestionAnnounced: false,
  followedSuggestions: [],
  previousLatency: null,
};

export const presenterStore = createStore<PresenterState>(() => INITIAL_STATE);

/** Returns true if the user plays freely in the playground, with no script to step through. */
export const isFreePlay = (state: State): boolean =>
  state.guided === null && currentPlayground(state) !== null;

const nameOf = (suggestion: Suggestion, { run }: State): string =>
  `${suggestion.kind} ${'client' in suggestion ? suggestion.client : ''} ${run.interventions.length}`;

/** Returns the next action to suggest to the presenter, such as cutting a cable. */
export function nextSuggestion(
  { app }: PresenterShell,
  screen: Screen,
  { followedSuggestions, system }: PresenterState,
): Suggestion {
  const suggestions = suggestionsFor({ app, system }, screen);
  const state = app.store.getState();
  return (
    suggestions.find((suggestion) => !followedSuggestions.includes(nameOf(suggestion, state))) ??
    suggestions.at(-1)!
  );
}

/** Returns the median write latencies under CP and AP, or null unless both are known. */
export function latencyComparisonOf(
  state: State,
  { previousLatency }: PresenterState,
): LatencyComparison | null {
  const now = state.summary.meters.latency.write.p50;
  const voted = isConsensusMode(currentMode(state));
  // The tunable mode is not part of the CP versus AP comparison.
  if (isTunableMode(currentMode(state))) return null;
  // A comparison needs one latency from each mode. `previousLatency` was measured before the mode
  // switch. If `now` still has that value, no latency has been measured in the new mode yet.
  if (
    previousLatency === null ||
    now === null ||
    previousLatency.wasCp === voted ||
    previousLatency.micros === now
  )
    return null;
  return voted
    ? { cpLatency: now, apLatency: previousLatency.micros, wasPartitioned: false }
    : { cpLatency: previousLatency.micros, apLatency: now, wasPartitioned: false };
}

/**
 * Returns the median write latency so far, or null if there were no writes or a cable was cut
 * during the run.
 */
const uncutWriteLatency = (state: State): Micros | null =>
  hadNetworkFault(state) ? null : state.summary.meters.latency.write.p50;

function showNext(shell: PresenterShell): void {
  const { app, screen } = shell;
  const state = app.store.getState();
  const suggestion = nextSuggestion(shell, screen.getState(), presenterStore.getState());
  const micros = suggestion.kind === 'mode' ? uncutWriteLatency(state) : null;
  presenterStore.setState(({ followedSuggestions }) => ({
    isSuggestionAnnounced: false,
    // Opening another system (a `system` suggestion) resets the list of suggestions already shown.
    followedSuggestions:
      suggestion.kind === 'system' ? [] : [...followedSuggestions, nameOf(suggestion, state)],
    previousLatency:
      micros === null ? null : { wasCp: isConsensusMode(currentMode(state)), micros },
  }));
  followSuggestion({ ...shell, system: presenterStore.getState().system }, suggestion);
}

/** True if background clients send requests forever, so that the run's events never run out. */
const isEndless = ({ scenario }: State): boolean =>
  scenario.clients.some(({ workload }) => workload !== undefined);

export function advancePresentation(shell: PresenterShell): void {
  const { store, actions } = shell.app;
  const state = store.getState();
  const isAnnounced =
    presenterStore.getState().isSuggestionAnnounced &&
    shell.screen.getState().captionOverride !== null;
  if (state.violationMoment !== null && !inLesson(state)) return actions.leaveViolationMoment();
  if (storyControllerOf(shell).next()) return;
  // A suggestion is normally announced by one click and performed by the next. A system's demo has
  // no caption area for the announcement, so perform the suggestion at once.
  if (currentDemoId(state) !== null) return showNext(shell);
  if (state.guided && !isScriptOver(state)) return actions.proceed();
  // Perform the next suggestion only once its caption is on screen. The caption is lazy-loaded and may appear late.
  if (isAnnounced) {
    showNext(shell);
    return;
  }
  if (inOpening(state)) return presenterStore.setState({ isSuggestionAnnounced: true });
  presenterStore.setState({ isStepping: true, previousLatency: null });
  // Pause at each step, so that its caption can be read.
  actions.play(false);
  if (isEndless(state)) presenterStore.setState({ isSuggestionAnnounced: true });
  else actions.requestTimeline({ kind: 'step', stride: 'narrated', direction: 1 });
}

export function stepPresentationBack(shell: PresenterShell): void {
  const { player, actions } = shell.app;
  if (storyControllerOf(shell).back()) return;
  presenterStore.setState({ isSuggestionAnnounced: false, previousLatency: null });
  if (player.back()) return;
  actions.play(false);
  actions.requestTimeline({ kind: 'step', stride: 'narrated', direction: -1 });
}

/** Keeps the presenter's suggestions in sync with the run. Returns a function that unsubscribes. */
export function syncPresenterSuggestions({ app: { store, actions } }: PresenterShell): () => void {
  presenterStore.setState(INITIAL_STATE);
  return store.subscribe((now, before) => {
    const lastStep = now.timelineResults?.lastStep;
    if (lastStep && lastStep !== before.timelineResults?.lastStep) {
      const isEnd = lastStep.at === null && lastStep.direction > 0;
      presenterStore.setState({ isSuggestionAnnounced: isEnd });
      // Close any open panel, so that it does not hide the caption that says what comes next.
      if (isEnd && now.panel !== null) actions.openPanel(null);
    }
    if (now.playing && !before.playing) presenterStore.setState({ isSuggestionAnnounced: false });
    // After an undo or restart, clear the list of suggestions already shown.
    if (now.run.interventions.length < before.run.interventions.length)
      presenterStore.setState({ followedSuggestions: [] });
  });
}

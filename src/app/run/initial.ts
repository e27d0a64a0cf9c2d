/** The store's state before the worker first replies: an idle scenario with no faults. */
import { ENGINE_REVISION, mumbai, HEDGED_REQUESTS_SETTING_PATH } from '../../engine/internal.ts';
import type { Mode, Run } from '../../engine/internal.ts';
import { displayedServiceSettings } from '../../engine/summary/groups.ts';
import { initialSummary } from '../../engine/summary/initial.ts';
import type { RunCheckpoint } from '../../worker/shared/messages.ts';
import { DEFAULT_PLAYBACK_START_TIME, OPENING_SCENARIO, OPENING_SEED } from './first-run.ts';
import { DEFAULT_PACE } from './pace.ts';
import type { Preferences, State } from '../state/state.ts';

/** The settings of every new playground run, apart from its traffic level. */
export const STANDARD_PLAYGROUND_SETTINGS: Run['settings'] = [
  { path: HEDGED_REQUESTS_SETTING_PATH, value: true },
];

/** Returns a run of a built-in scenario with no settings and no interventions. */
export function blankRun(scenario: string, seed: number, mode?: Mode): Run {
  return {
    scenario,
    ...(mode ? { mode } : {}),
    settings: [],
    seed,
    interventions: [],
    engineRevision: ENGINE_REVISION,
  };
}

/**
 * Returns a checkpoint of the introduction's run, with no faults, at the time when a leader has
 * been elected.
 */
export function faultFreeOpeningCheckpoint(): RunCheckpoint {
  const run = blankRun(OPENING_SCENARIO, OPENING_SEED);
  return {
    run,
    playhead: DEFAULT_PLAYBACK_START_TIME,
    playedUntil: DEFAULT_PLAYBACK_START_TIME,
    branches: [],
    undone: [],
  };
}

/** State values for a run that the user started, rather than opened from a share link. */
export const UNSHARED_RUN_STATE = {
  title: null,
  lock: 'none',
} as const;

export function initialState(
  saved: Omit<Preferences, 'reducedMotion' | 'isPresenterPaced'>,
  reducedMotion: boolean,
): State {
  // Start with the opening's scenario, the only built-in one that is not lazy-loaded.
  const scenario = mumbai;
  return {
    language: saved.language,
    theme: saved.theme,
    reducedMotion,
    isPresenterPaced: false,
    sound: saved.sound,
    singleKeys: saved.singleKeys,
    showOtherMode: saved.showOtherMode,
    showWrites: saved.showWrites,
    otherMode: null,
    replayProgress: null,
    run: blankRun(OPENING_SCENARIO, OPENING_SEED),
    scenario,
    mode: displayedServiceSettings(scenario).mode,
    guided: null,
    playing: true,
    playhead: 0,
    speed: DEFAULT_PACE.speed,
    summary: initialSummary(scenario),
    rewinding: false,
    seekStatus: null,
    isSeeking: false,
    simulatedUntil: 0,
    canUndo: false,
    canRedo: false,
    savedTunableSettings: [],
    undoHistory: { done: [], undone: [] },
    branches: [],
    comparedRuns: [],
    playedUntil: 0,
    timelineResults: null,
    ...UNSHARED_RUN_STATE,
    ownRunId: null,
    hasReplacedRun: false,
    codeEditor: null,
    embedded: false,
    notice: null,
    panel: null,
    page: null,
    origin: null,
    eventLog: null,
    inspection: null,
    playheadBeforeRewind: null,
    steppedPaymentAt: null,
    violationMoment: null,
    inspectedHost: null,
    listedOperationIds: [],
    requestFilter: null,
    showWholeRun: false,
    closedToWrites: null,
    fatalError: null,
  };
}

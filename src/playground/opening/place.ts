/**
 * Saves the user's place in the opening (the guided first-visit introduction), so that a reload
 * resumes there. The opening has no URL, so the place is kept in the tab's storage. It consists of
 * checkpoints: one for the latest prompt, and earlier ones for Undo.
 */
import { tryOrNull } from '../../app/my-work/library.ts';
import { readStoredText, writeStoredText } from '../../app/persistence/saved.ts';
import { inOpening, isBeforeFirstPrompt, isScriptOver } from '../../app/player/guided.ts';
import type { PlayerCheckpoint } from '../../app/player/player.ts';
import type { GuidedState } from '../../app/player/script.ts';
import { isReload } from '../../app/routes/is-reload.ts';
import { OPENING_SEED } from '../../app/run/first-run.ts';
import type { App } from '../../app/state/app.ts';
import type { State } from '../../app/state/state.ts';
import { ENGINE_REVISION, resolveScenario } from '../../engine/internal.ts';
import { openingScript } from './script.ts';
import { OPENING_POSITION_KEY } from './watch-place.ts';

interface StoredCheckpoint extends Omit<PlayerCheckpoint, 'guided'> {
  readonly stepId: string;
  readonly progress: Omit<GuidedState, 'script' | 'step'>;
}

interface Place {
  readonly checkpoints: readonly StoredCheckpoint[];
  /**
   * True if the user chose the reduced-motion version of the opening, which advances one message at
   * a time.
   */
  readonly reducedMotion: boolean;
}

function toStored({ guided, ...moment }: PlayerCheckpoint): StoredCheckpoint {
  const { script: _, step, ...progress } = guided;
  return { ...moment, stepId: step.id, progress };
}

/**
 * Returns the user's stored place in the opening, or null if it is missing or damaged. Also returns
 * null if it was saved by an app release with different steps or a different engine.
 */
const storedPlace = ({ tabStorage }: App): Place | null =>
  tryOrNull(() => {
    const place: Place = JSON.parse(readStoredText(tabStorage, OPENING_POSITION_KEY));
    const { steps } = openingScript(OPENING_SEED);
    const fits = ({ run, at, stepId, progress }: StoredCheckpoint): boolean =>
      steps[progress.index]?.id === stepId &&
      Number.isSafeInteger(at) &&
      run.engineRevision === ENGINE_REVISION &&
      resolveScenario(run).ok;
    return place.checkpoints.length > 0 && place.checkpoints.every(fits) ? place : null;
  });

function resume({ store, actions, player }: App, place: Place): void {
  if (place.reducedMotion) actions.startOpeningHopByHop();
  else if (!inOpening(store.getState())) actions.startOpening();
  const { script } = store.getState().guided!;
  player.checkpoints = place.checkpoints.map(({ run, at, progress }) => ({
    guided: { ...progress, script, step: script.steps[progress.index]! },
    run,
    at,
  }));
  const latest = player.checkpoints.pop()!;
  player.restore(latest);
  if (latest.guided.chosenOption !== null) player.choose(latest.guided.chosenOption);
}

/**
 * Resumes the opening at its stored position, and from then on saves the position at every prompt.
 *
 * `hasBegun` is true if the page started by showing the opening, as it does on a first visit. If
 * the page started with something else, the opening resumes only if the page was reloaded.
 */
export function persistOpeningPosition(app: App, hasBegun: boolean): void {
  const { store, player, tabStorage } = app;
  const place = storedPlace(app);
  // Resume at the stored place. If the page started with the opening, first check that the opening
  // is still showing, because the user may have skipped it while this code was loading.
  if (place && (hasBegun ? inOpening(store.getState()) : isReload())) resume(app, place);
  const save = (state: State): void => {
    const { guided, run, page, reducedMotion } = state;
    const hasPlace =
      inOpening(state) && !page && !isBeforeFirstPrompt(state) && !isScriptOver(state);
    if (!hasPlace) return void writeStoredText(tabStorage, '', OPENING_POSITION_KEY);
    if (!guided?.prompt || guided.phase === 'playing') return;
    const checkpoints = [...player.checkpoints, { guided, run, at: guided.stopAt! }].map(toStored);
    writeStoredText(
      tabStorage,
      JSON.stringify({ checkpoints, reducedMotion } satisfies Place),
      OPENING_POSITION_KEY,
    );
  };
  save(store.getState());
  store.subscribe((now, before) => {
    if (now.guided !== before.guided || now.page !== before.page) save(now);
  });
}

/** Shows the run that an undo or a redo leads to. Lazy-loaded. */
import type { AppParts } from './parts.ts';
import { isTrial } from './replays.ts';
import { UNSHARED_RUN_STATE } from './run/initial.ts';
import type { UndoStep } from './state/changes.ts';
import type { State } from './state/state.ts';

export function applyUndoStep(
  app: AppParts,
  { targetVersion, changes: undoHistory, change }: UndoStep,
): void {
  const { store, session, player, ownRun, save } = app;
  const { run, playhead, playedUntil, undone, savedTunableSettings } = targetVersion;
  const load = (branches?: State['branches']): void => {
    store.setState({ savedTunableSettings, undoHistory, notice: null });
    session.load(run, playhead, { savesBranch: true, playedUntil, undone, branches });
  };
  if (change.kind === 'run') {
    const { ownRunId = null, title = null, branches } = targetVersion;
    const isSame = ownRunId === store.getState().ownRunId;
    ownRun.switchTo(ownRunId, () => {
      // Clear what a share link or lesson set for the old run, such as its title.
      player.stop();
      store.setState({ ...UNSHARED_RUN_STATE, title });
      load(isSame ? undefined : branches);
    });
  } else load(isTrial(change.kind) ? store.getState().branches : undefined);
  save();
}

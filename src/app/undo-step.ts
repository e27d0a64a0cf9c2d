/** Loads the version of the run that results from an undo or a redo. This file is lazy-loaded. */
import type { App } from './state/app.ts';
import type { RunSession } from './run/session.ts';
import type { RunOwnership } from './roles.ts';
import { isSettingOrSeedChange } from './run/trial.ts';
import { UNSHARED_RUN_STATE } from './run/initial.ts';
import type { UndoStep } from './state/changes.ts';
import type { State } from './state/state.ts';

export interface UndoDeps extends Pick<App, 'store' | 'player' | 'save'> {
  readonly session: Pick<RunSession, 'load'>;
  readonly ownRun: Pick<RunOwnership, 'switchTo'>;
}

export function applyUndoStep(
  { store, session, player, ownRun, save }: UndoDeps,
  { targetVersion, changes: undoHistory, change }: UndoStep,
): void {
  const { run, playhead, playedUntil, undone, savedTunableSettings } = targetVersion;
  const load = (branches?: State['branches']): void => {
    store.setState({ savedTunableSettings, undoHistory, notice: null });
    session.load(run, playhead, { savesBranch: true, playedUntil, undone, branches });
  };
  if (change.kind === 'run') {
    const { ownRunId = null, title = null, branches } = targetVersion;
    const isSame = ownRunId === store.getState().ownRunId;
    ownRun.switchTo(ownRunId, () => {
      // A lesson or share link may have opened the outgoing run. Stop its script, and reset its
      // title and lock.
      player.stop();
      store.setState({ ...UNSHARED_RUN_STATE, title });
      load(isSame ? undefined : branches);
    });
  } else load(isSettingOrSeedChange(change.kind) ? store.getState().branches : undefined);
  save();
}

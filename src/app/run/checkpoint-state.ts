import type { RunCheckpoint } from '../../worker/shared/messages.ts';
import type { State } from '../state/state.ts';
import { isInputPrompted } from '../player/guided.ts';

type CheckpointState = Pick<State, 'run' | 'branches' | 'playedUntil'> &
  Partial<Pick<State, 'canUndo' | 'canRedo'>>;

/** Returns the store fields that are derived from the run's checkpoint. */
export function checkpointState(
  checkpoint: RunCheckpoint,
  { guided, undoHistory }: Pick<State, 'guided' | 'undoHistory'>,
): CheckpointState {
  const { run, branches, playedUntil, undone } = checkpoint;
  const update = { run, branches, playedUntil };
  // In a script with prompts, Undo goes back one step of the script, so leave `canUndo` and
  // `canRedo` to the player.
  if (isInputPrompted({ guided })) return update;
  const canUndo = run.interventions.length + undoHistory.done.length > 0;
  return { ...update, canUndo, canRedo: undone.length + undoHistory.undone.length > 0 };
}

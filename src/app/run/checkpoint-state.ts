import type { RunCheckpoint } from '../../worker/shared/messages.ts';
import type { State } from '../state/state.ts';

type CheckpointState = Pick<State, 'run' | 'branches' | 'playedUntil'> &
  Partial<Pick<State, 'canUndo' | 'canRedo'>>;

export function checkpointState(
  checkpoint: RunCheckpoint,
  { openingStep, undoHistory }: Pick<State, 'openingStep' | 'undoHistory'>,
): CheckpointState {
  const { run, branches, playedUntil, undone } = checkpoint;
  const update = { run, branches, playedUntil };
  // The guided intro sets `canUndo` itself, so leave it unchanged while the intro plays.
  if (openingStep !== null) return update;
  const canUndo = run.interventions.length + undoHistory.done.length > 0;
  return { ...update, canUndo, canRedo: undone.length + undoHistory.undone.length > 0 };
}

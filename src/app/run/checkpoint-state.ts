import type { RunCheckpoint } from '../../worker/shared/messages.ts';
import type { State } from '../state/state.ts';

type CheckpointState = Pick<State, 'run' | 'branches' | 'frontier'> &
  Partial<Pick<State, 'canUndo' | 'canRedo'>>;

export function checkpointState(
  checkpoint: RunCheckpoint,
  { openingStep, changes }: Pick<State, 'openingStep' | 'changes'>,
): CheckpointState {
  const { run, branches, frontier, undone } = checkpoint;
  const news = { run, branches, frontier };
  // The guided intro sets `canUndo` itself, so leave it unchanged while the intro plays.
  if (openingStep !== null) return news;
  const canUndo = run.interventions.length + changes.done.length > 0;
  return { ...news, canUndo, canRedo: undone.length + changes.undone.length > 0 };
}

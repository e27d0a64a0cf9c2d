/** Merges the changes that a demo makes into one undo step. The user's own interventions stay separate. */
import type { Action } from '../../engine/internal.ts';
import type { App } from '../../app/state/app.ts';
import type { State } from '../../app/state/state.ts';

const isOf = (
  actions: readonly Action[],
  intervention: State['run']['interventions'][number],
): boolean =>
  actions.some((action) =>
    action.kind === 'invoke'
      ? intervention.kind === 'invoke' && intervention.client === action.client
      : action.kind === intervention.kind ||
        (action.kind === 'repair' && intervention.kind !== 'invoke'),
  );

/** Makes a whole demo a single undo step. Call the returned function after each change to the run. */
export function asOneStep({ store }: App, actions: readonly Action[]): () => void {
  const { run, savedTunableSettings, playhead, playedUntil, undoHistory } = store.getState();
  const before = { run, savedTunableSettings, playhead, playedUntil, undone: [] };
  return () => {
    const now = store.getState();
    const last = now.run.interventions.at(-1);
    const isChanged = now.undoHistory.done.at(-1)?.after.run === now.run;
    if (now.run === run || !(isChanged || (last && isOf(actions, last)))) return;
    const after = {
      run: now.run,
      savedTunableSettings: now.savedTunableSettings,
      playhead: now.playhead,
      playedUntil: now.playedUntil,
      undone: [],
    };
    const done = [...undoHistory.done, { kind: 'shown' as const, before, after }];
    store.setState({ undoHistory: { done, undone: [] } });
  };
}

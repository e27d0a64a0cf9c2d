/** Merges the changes that a scripted demo makes into one undo step. The user's own interventions stay separate. */
import type { Action } from '../../engine/internal.ts';
import type { App } from '../../app/state/app.ts';
import type { State } from '../../app/state/state.ts';

const isOf = (deeds: readonly Action[], act: State['run']['interventions'][number]): boolean =>
  deeds.some((deed) =>
    deed.kind === 'invoke'
      ? act.kind === 'invoke' && act.client === deed.client
      : deed.kind === act.kind || (deed.kind === 'repair' && act.kind !== 'invoke'),
  );

/** Makes a whole scripted demo a single undo step. Call the returned function after each change to the run. */
export function asOneStep({ store }: App, deeds: readonly Action[]): () => void {
  const { run, parked, playhead, frontier, changes } = store.getState();
  const before = { run, parked, playhead, frontier, undone: [] };
  return () => {
    const now = store.getState();
    const last = now.run.interventions.at(-1);
    const isChanged = now.changes.done.at(-1)?.after.run === now.run;
    if (now.run === run || !(isChanged || (last && isOf(deeds, last)))) return;
    const after = {
      run: now.run,
      parked: now.parked,
      playhead: now.playhead,
      frontier: now.frontier,
      undone: [],
    };
    const done = [...changes.done, { kind: 'shown' as const, before, after }];
    store.setState({ changes: { done, undone: [] } });
  };
}

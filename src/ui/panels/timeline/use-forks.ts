/**
 * Shows a notice when an intervention at an earlier time creates a branch, listing the later interventions that the new
 * branch lacks.
 */
import { useEffect } from 'react';
import type { Intervention, Micros } from '../../../engine/index.ts';
import { runDifference, divergenceTime } from '../../../store/run/branch-tree.ts';
import type { State } from '../../../store/state/state.ts';
import { useShell } from '../../base/context.ts';
import { interventionPhrases } from '../../text/time-phrases.ts';
import type { TimelineTextContext } from '../../text/time-phrases.ts';

interface Fork {
  readonly at: Micros;
  /** The previous branch's later interventions, which the new branch lacks. */
  readonly missing: readonly Intervention[];
}

/** Returns the fork that an intervention caused between the two states, or null if there is none. */
function forkIn(now: State, before: State): Fork | null {
  const left = now.branches.at(-1);
  if (!left || now.branches.length <= before.branches.length) return null;
  const at = divergenceTime(now.run, left.run);
  // Report only forks caused by an intervention. Undo, a mode change and a new run show their own notices.
  const intervened = now.run.interventions.at(-1)?.at === now.playhead;
  if (!intervened || at <= 0 || left.shownUntil <= at + 1) return null;
  return { at, missing: runDifference(now.run, left.run).there };
}

export function useForks(context: TimelineTextContext): void {
  const { app, screen } = useShell();
  useEffect(
    () =>
      app.store.subscribe((now, before) => {
        const fork = forkIn(now, before);
        // Skip forks made by a scripted demo: the user did not cause them, and undo reverts them.
        if (fork === null || screen.getState().showing?.over === false) return;
        const { at, missing } = fork;
        const story = context.says.forked({ at, missing: interventionPhrases(context, missing) });
        const notice = { key: 'told', parameters: { story }, action: 'undo' } as const;
        // Deferred so that the fork notice replaces the intervention's own, less important notice.
        queueMicrotask(() => app.store.setState({ notice }));
      }),
    [app, screen, context],
  );
}

/** Keeps the number of a run's branches within its limit. */
import { isSameRunPart } from '../../engine/index.ts';
import type { AppParts } from '../parts.ts';
import { divergenceTime, listedBranches } from '../run/branch-tree.ts';
import type { Branch } from '../state/state.ts';
import { alertOf, itemOfRun } from './run-items.ts';
import { storedText } from './stored-run.ts';

/** With the one on screen. */
export const BRANCHES_KEPT_MAX = 64;

/** Drops first those that only repeat another's actions, then the oldest, and named ones last. It says so for these two. */
export function limitBranches({ store, session, work }: AppParts): void {
  const { run, playedUntil, branches } = store.getState();
  if (branches.length < BRANCHES_KEPT_MAX || session.intervening) return;
  const kept = [...listedBranches(run, playedUntil, branches)];
  if (kept.length === branches.length && kept.length <= BRANCHES_KEPT_MAX) return;
  const hasSameActions = (a: Branch, b: Branch): boolean =>
    a !== b && isSameRunPart(a.run.interventions, b.run.interventions);
  const isRepeat = (one: Branch): boolean =>
    one.name === null &&
    (one.run.interventions.length === 0 || kept.some((other) => hasSameActions(one, other)));
  while (kept.length > BRANCHES_KEPT_MAX) {
    const others = kept.filter((one) => divergenceTime(one.run, run) < Infinity);
    const repeat = others.find(isRepeat);
    const dropped = repeat ?? others.find(({ name }) => name === null) ?? others[0] ?? kept[0]!;
    kept.splice(kept.indexOf(dropped), 1);
    if (repeat) continue;
    const text = storedText({
      run: dropped.run,
      title: dropped.name,
      branches: [],
      comparedRuns: [],
    });
    const item = itemOfRun({ id: 0, fragment: '', playhead: dropped.shownUntil, text });
    alertOf(work, 'oldestBranch', [item]);
  }
  session.setBranches(kept);
}

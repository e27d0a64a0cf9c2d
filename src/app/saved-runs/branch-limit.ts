/** Keeps the number of a run's branches within its limit. */
import { isSameRunPart } from '../../engine/internal.ts';
import type { App } from '../state/app.ts';
import type { RunSession } from '../run/session.ts';
import { divergenceTime, compactBranches } from '../run/branch-tree.ts';
import type { Branch } from '../state/state.ts';
import { addWorkAlerts, workItemOfRun } from './run-items.ts';
import { encodeForStorage } from './stored-run.ts';

interface Parts extends Pick<App, 'store' | 'work'> {
  readonly session: Pick<RunSession, 'intervening' | 'setBranches'>;
}

/** The maximum number of branches that a run lists, including the branch on screen. */
export const LISTED_BRANCHES_MAX = 64;

/**
 * Drops branches until the run is within the limit. Branches are dropped in this order:
 * - Unnamed branches that have no interventions, or the same interventions as another branch. The
 *   user is not told.
 * - The other unnamed branches, oldest first. The user is alerted.
 * - Named branches. The user is alerted.
 */
export function limitBranches({ store, session, work }: Parts): void {
  const { run, playedUntil, branches } = store.getState();
  if (branches.length < LISTED_BRANCHES_MAX || session.intervening) return;
  const listed = [...compactBranches(run, playedUntil, branches)];
  if (listed.length === branches.length && listed.length <= LISTED_BRANCHES_MAX) return;
  const hasSameActions = (a: Branch, b: Branch): boolean =>
    a !== b && isSameRunPart(a.run.interventions, b.run.interventions);
  const isRepeat = (branch: Branch): boolean =>
    branch.name === null &&
    (branch.run.interventions.length === 0 ||
      listed.some((other) => hasSameActions(branch, other)));
  while (listed.length > LISTED_BRANCHES_MAX) {
    const others = listed.filter((branch) => divergenceTime(branch.run, run) < Infinity);
    const repeat = others.find(isRepeat);
    const dropped = repeat ?? others.find(({ name }) => name === null) ?? others[0] ?? listed[0]!;
    listed.splice(listed.indexOf(dropped), 1);
    if (repeat) continue;
    const text = encodeForStorage({
      run: dropped.run,
      title: dropped.name,
      branches: [],
      comparedRuns: [],
    });
    const item = workItemOfRun({ id: 0, fragment: '', playhead: dropped.shownUntil, text });
    addWorkAlerts(work, 'oldestBranch', [item]);
  }
  session.setBranches(listed);
}

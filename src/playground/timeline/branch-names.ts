/** Names the branches of a run, which are its alternative versions, by how they differ from the run on screen. */
import type { Intervention, Run } from '../../engine/internal.ts';
import { runDifference, modeOfRun } from '../../app/run/branch-tree.ts';
import type { BranchNode } from '../../app/run/branch-tree.ts';
import { isTunableMode } from '../../app/run/main-service.ts';
import { tunableValues } from '../../app/run/numbers.ts';
import { capitalize } from '../../ui/live/faults/fault-text-context.ts';
import { interventionPhrase, interventionPhrases } from '../../ui/live/time-line/time-phrases.ts';
import type { TimelineTextContext } from '../../ui/live/time-line/time-phrases.ts';
import { simTimeToHundredths } from '../../ui/text/format.ts';

type NameableBranch = Pick<BranchNode, 'name' | 'run' | 'playedUntil'>;

/** Returns the name that the user gave a branch, or else describes how it differs from `onScreen`. */
export function branchDisplayName(
  context: TimelineTextContext,
  onScreen: Run,
  branch: NameableBranch,
): string {
  if (branch.name !== null) return branch.name;
  const { called } = context.text;
  const { words } = context.eventLogContext;
  const { run } = branch;
  const { setupDifference } = runDifference(onScreen, run);
  const difference = interventionDifference(context, onScreen, branch);
  // To tell similar branches apart, append how this branch's interventions differ from the current run's.
  const also = (name: string): string => (difference === null ? name : `${name} · ${difference}`);
  switch (setupDifference) {
    case 'scenario':
      return called.system;
    case 'mode': {
      const mode = modeOfRun(run) ?? 'cp';
      // Name a branch in tunable mode by its quorum levels, since several branches may use that mode.
      const levels = isTunableMode(mode) ? quorumLevelsName(context, run) : null;
      return also(levels ?? called.mode({ mode: words.rules[mode].technicalName }));
    }
    case 'settings':
      return also(settingsDifferenceName(context, onScreen, run));
    case 'seed':
      return also(called.seed({ seed: run.seed }));
    case null:
      return difference ?? called.same;
  }
}

const isUnique = (name: string, _: number, all: readonly string[]): boolean =>
  all.indexOf(name) === all.lastIndexOf(name);

/** Returns unique names for branches, appending the fork time and then a number to duplicates. */
export function branchDisplayNames(
  context: TimelineTextContext,
  onScreen: Run,
  branches: readonly BranchNode[],
): readonly string[] {
  const names = branches.map((branch) =>
    branch.onScreen
      ? (branch.name ?? context.text.onScreen)
      : branchDisplayName(context, onScreen, branch),
  );
  const timed = names.map((name, i) =>
    isUnique(name, i, names)
      ? name
      : `${name} · ${simTimeToHundredths(branches[i]!.forkPoint?.at ?? 0)}`,
  );
  return timed.map((name, i) =>
    isUnique(name, i, timed) ? name : `${name} · ${branches[i]!.number}`,
  );
}

/**
 * Describes how a branch's interventions differ from those of the run on screen, or returns null if
 * they are the same.
 *
 * Only one difference is described. Faults and repairs take priority over client requests, and a
 * large shift in time takes priority over a small one.
 */
function interventionDifference(
  context: TimelineTextContext,
  onScreen: Run,
  { run, playedUntil }: NameableBranch,
): string | null {
  const { called } = context.text;
  const { onlyInCurrent, onlyInOther, moved } = runDifference(onScreen, run);
  for (const asked of [false, true]) {
    const counts = (intervention: Intervention): boolean =>
      (intervention.kind === 'invoke') === asked;
    const more = onlyInOther.filter(counts);
    if (more.length > 0) return called.with({ interventions: interventionPhrases(context, more) });
    // Interventions that the run on screen has and the branch lacks. Ignore any after the branch's end (`playedUntil`).
    const less = onlyInCurrent.filter(
      (intervention) => intervention.at <= playedUntil && counts(intervention),
    );
    if (less.length > 0)
      return called.without({ interventions: interventionPhrases(context, less) });
    const [far] = moved
      .filter(({ intervention }) => counts(intervention))
      .toSorted((a, b) => Math.abs(b.timeShift) - Math.abs(a.timeShift));
    if (far)
      return called.moved({
        intervention: interventionPhrase(context, far.intervention),
        timeShift: far.timeShift,
      });
  }
  return null;
}

/**
 * Describes a run's quorums, e.g. "Write 5 of 9, read 5 of 9". Returns null if they are unknown.
 */
function quorumLevelsName(
  { eventLogContext: { words } }: TimelineTextContext,
  run: Run,
): string | null {
  const levels = tunableValues(run)?.levels;
  return levels
    ? capitalize(words.mode.levels({ writes: levels.write, reads: levels.read }))
    : null;
}

/** Names `run` by how it differs from the run on screen: in its quorum levels, its client count or both. */
function settingsDifferenceName(context: TimelineTextContext, onScreen: Run, run: Run): string {
  const { called } = context.text;
  const levels = quorumLevelsName(context, run);
  const clientCount = tunableValues(run)?.customers ?? 0;
  const names = [
    ...(levels !== null && levels !== quorumLevelsName(context, onScreen) ? [levels] : []),
    ...(clientCount === (tunableValues(onScreen)?.customers ?? 0)
      ? []
      : [called.customers({ clientCount })]),
  ];
  return names.length > 0 ? names.join(' · ') : called.numbers;
}

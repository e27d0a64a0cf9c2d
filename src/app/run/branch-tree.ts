/** Arranges a run's branches as a tree. A branch that is a prefix of another is merged into it. */
import { builtIn, isSameRunPart, sameUntil } from '../../engine/internal.ts';
import type { Intervention, Micros, Mode, Run } from '../../engine/internal.ts';
import { mainService } from '../../worker/shared/groups.ts';
import type { Branch } from '../../worker/shared/summary-types.ts';

export interface BranchNode {
  /** 1-based number in order of creation. Stable regardless of which branch is on screen. */
  readonly number: number;
  /** Ids of the saved branches that this node stands for, newest first. Empty for a run not yet saved. */
  readonly branchIds: readonly number[];
  readonly name: string | null;
  readonly run: Run;
  readonly playedUntil: Micros;
  readonly onScreen: boolean;
  /** Where this branch forks: its parent's row in the list, and the time. Null for the root. */
  readonly forkPoint: { readonly row: number; readonly at: Micros } | null;
}

const SYSTEM = ['scenario', 'mode', 'settings', 'seed'] as const;

export function modeOfRun({ mode, scenario }: Run): Mode | undefined {
  const written = typeof scenario === 'string' ? builtIn(scenario) : scenario;
  return mode ?? (written && mainService(written).mode);
}

const isSamePart = (part: (typeof SYSTEM)[number], a: Run, b: Run): boolean =>
  part === 'mode' ? modeOfRun(a) === modeOfRun(b) : isSameRunPart(a[part], b[part]);

/** The time up to which two runs are identical. Infinity if they never diverge. */
export function divergenceTime(a: Run, b: Run): Micros {
  if (SYSTEM.some((part) => !isSamePart(part, a, b))) return 0;
  return sameUntil(a.interventions, b.interventions);
}

/** `number` is Infinity until one of its saved branches has one. */
type UnplacedBranch = Omit<BranchNode, 'forkPoint'>;

/**
 * True for a branch that is not worth listing: it has no name, fixed number or interventions, and the user left it by changing
 * the scenario, mode, settings or seed.
 */
const isTrial = ({ name, number, run }: Branch, next: Run): boolean =>
  name === null &&
  number === undefined &&
  run.interventions.length === 0 &&
  SYSTEM.some((part) => !isSamePart(part, next, run));

/** Orders branches by when they were first saved, oldest first. Unsaved branches come last. */
const byAge = (a: UnplacedBranch, b: UnplacedBranch): number =>
  (a.branchIds.at(-1) ?? Infinity) - (b.branchIds.at(-1) ?? Infinity);

/** Deduplicates the branches. The one on screen comes first; the rest follow from newest to oldest. */
function distinct(
  run: Run,
  playedUntil: Micros,
  branches: readonly Branch[],
): readonly UnplacedBranch[] {
  const lines: UnplacedBranch[] = [
    { number: Infinity, branchIds: [], name: null, run, playedUntil, onScreen: true },
  ];
  for (const [i, branch] of [...branches.entries()].toReversed()) {
    if (isTrial(branch, branches[i + 1]?.run ?? run)) continue;
    const { id, name, shownUntil, number = Infinity } = branch;
    // An entry has one name, so a branch with another name stays apart.
    const open = lines.filter((one) => name === null || [null, name].includes(one.name));
    // Find an entry in `lines` that this branch duplicates: an identical run if there is one, otherwise the oldest
    // entry that has this branch as a prefix.
    const line =
      open.find((one) => divergenceTime(one.run, branch.run) === Infinity) ??
      open
        .filter(
          (one) => shownUntil <= Math.min(divergenceTime(one.run, branch.run), one.playedUntil),
        )
        .toSorted(byAge)[0];
    if (!line) {
      lines.push({
        number,
        branchIds: [id],
        name,
        run: branch.run,
        playedUntil: shownUntil,
        onScreen: false,
      });
      continue;
    }
    lines[lines.indexOf(line)] = {
      ...line,
      number: Math.min(line.number, number),
      branchIds: [...line.branchIds, id],
      name: line.name ?? name,
      playedUntil: Math.max(line.playedUntil, shownUntil),
    };
  }
  const last = Math.max(0, ...branches.map(({ number = 0 }) => number));
  const aged = lines.filter(({ number }) => number === Infinity).toSorted(byAge);
  return lines.map((line) =>
    aged.includes(line) ? { ...line, number: last + aged.indexOf(line) + 1 } : line,
  );
}

/** The fewest saved branches that give the same list, oldest first, each with its number fixed. */
export function listedBranches(
  run: Run,
  playedUntil: Micros,
  branches: readonly Branch[],
): readonly Branch[] {
  const [shown, ...others] = distinct(run, playedUntil, branches);
  const listed = others.map(({ branchIds, number, name, playedUntil: shownUntil }) => ({
    ...branches.find(({ id }) => id === branchIds[0])!,
    number,
    name,
    shownUntil,
  }));
  const { number, name } = shown!;
  if (others.length === 0 && name === null) return [];
  // This stands for the run on screen, and does not change as it plays.
  const id = Math.max(...branches.map((branch) => branch.id)) + 1;
  const own = { id, number, name, run, leftAt: 0, shownUntil: run.interventions.at(-1)?.at ?? 0 };
  return [...listed, own].toSorted((a, b) => a.number - b.number);
}

/**
 * Orders the branches for display as a tree. Each follows its parent, and siblings are ordered by fork time, latest
 * first.
 */
export function branchTree(
  run: Run,
  playedUntil: Micros,
  branches: readonly Branch[],
): readonly BranchNode[] {
  const [first, ...others] = distinct(run, playedUntil, branches);
  const placed: BranchNode[] = [{ ...first!, forkPoint: null }];
  const waiting = others.toSorted(
    (a, b) => divergenceTime(run, b.run) - divergenceTime(run, a.run),
  );
  for (const line of waiting) {
    const partitions = placed.map((other) => divergenceTime(other.run, line.run));
    const at = Math.max(...partitions);
    placed.push({ ...line, forkPoint: { row: partitions.indexOf(at), at } });
  }
  return placed;
}

/** True if `run` has another mode or other settings than `other`, and no action that `other` lacks. */
const isUnderOtherMode = (run: Run, other: Run): boolean =>
  isSamePart('scenario', run, other) &&
  isSamePart('seed', run, other) &&
  !(isSamePart('mode', run, other) && isSamePart('settings', run, other)) &&
  sameUntil(run.interventions, other.interventions) >= (run.interventions.at(-1)?.at ?? -1);

/**
 * The branches for a share link, oldest first. It leaves out the one on screen, and those that the user left only by
 * changing the mode, which the recipient can do too.
 */
export function otherBranches(
  run: Run,
  playedUntil: Micros,
  branches: readonly Branch[],
): readonly Branch[] {
  const lines = distinct(run, playedUntil, branches);
  // The newest of the branches with the same actions stands for all of them.
  const listed = lines.filter(
    (line, index) =>
      !line.onScreen &&
      (line.name !== null ||
        !lines.slice(0, index).some((newer) => isUnderOtherMode(line.run, newer.run))),
  );
  return branches.flatMap((branch) => {
    const line = listed.find((one) => one.branchIds[0] === branch.id);
    const { id, run: its, leftAt, shownUntil } = branch;
    return line ? [{ id, name: line.name, run: its, leftAt, shownUntil }] : [];
  });
}

/** The differences between two runs: interventions that are in only one of them, or in both at different times. */
export interface RunDifference {
  /** The first part of the setup in which the two runs differ, or null if their setups are the same. */
  readonly setupDifference: 'scenario' | 'mode' | 'settings' | 'seed' | null;
  readonly onlyInCurrent: readonly Intervention[];
  readonly onlyInOther: readonly Intervention[];
  readonly moved: readonly { readonly intervention: Intervention; readonly timeShift: Micros }[];
}

/** A key for comparing interventions. It ignores their time, the order of their links and where each link is cut. */
const untimedKey = (intervention: Intervention): string =>
  intervention.kind === 'cut' || intervention.kind === 'heal'
    ? `${intervention.kind} ${intervention.fibres.toSorted().join(' ')}`
    : JSON.stringify({ ...intervention, at: 0 });

export function runDifference(here: Run, there: Run): RunDifference {
  const setupDifference = SYSTEM.find((part) => !isSamePart(part, here, there)) ?? null;
  const only = (a: Run, b: Run): Intervention[] =>
    a.interventions.filter(
      (intervention) => !b.interventions.some((other) => isSameRunPart(intervention, other)),
    );
  const left = only(there, here);
  const moved: RunDifference['moved'][number][] = [];
  const alone = only(here, there).filter((intervention) => {
    const at = left.findIndex((other) => untimedKey(other) === untimedKey(intervention));
    if (at < 0) return true;
    const [other] = left.splice(at, 1);
    moved.push({ intervention, timeShift: other!.at - intervention.at });
    return false;
  });
  return { setupDifference, onlyInCurrent: alone, onlyInOther: left, moved };
}

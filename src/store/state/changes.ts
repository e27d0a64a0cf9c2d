/**
 * Undo history of whole-run changes (mode, settings, seed, restart, replacement). Undo treats these and interventions
 * as one sequence.
 */
import type { Intervention, Micros, Run } from '../../engine/index.ts';

export interface RunVersion {
  readonly run: Run;
  /** Tunable mode's settings, put aside while another mode is active. */
  readonly parked: Run['settings'];
  readonly playhead: Micros;
  /** The furthest time played, where the timeline ends. */
  readonly frontier: Micros;
  /** Redo stack of interventions, newest last. */
  readonly undone: readonly (readonly Intervention[])[];
}

export interface RunChange {
  /** What changed. 'shown' groups all the changes made automatically by a scripted demo. */
  readonly kind: 'rule' | 'numbers' | 'seed' | 'start' | 'run' | 'shown';
  readonly before: RunVersion;
  readonly after: RunVersion;
}

/** Undo and redo stacks of whole-run changes, newest last. */
export interface RunChanges {
  readonly done: readonly RunChange[];
  readonly undone: readonly RunChange[];
}

export interface UndoStep {
  readonly change: RunChange;
  readonly to: RunVersion;
  readonly changes: RunChanges;
}

const sameInterventions = (a: Run, b: Run): boolean =>
  JSON.stringify(a.interventions) === JSON.stringify(b.interventions);

/** The version to show after an undo or redo. Mode, settings and seed changes keep the current playhead. */
function landing({ kind }: RunChange, to: RunVersion, now: RunVersion): RunVersion {
  const staying = kind === 'rule' || kind === 'numbers' || kind === 'seed';
  return staying ? { ...to, playhead: now.playhead, frontier: now.frontier } : to;
}

/** Undoes the last change. Null if there is none, or a later intervention must be undone first. */
export function stepBack({ done, undone }: RunChanges, now: RunVersion): UndoStep | null {
  const last = done.at(-1);
  if (!last) return null;
  if (now.run.interventions.length > 0 && !sameInterventions(last.after.run, now.run)) return null;
  const change = { ...last, after: now };
  const changes = { done: done.slice(0, -1), undone: [...undone, change] };
  return { change, changes, to: landing(last, last.before, now) };
}

/** Redoes the last undone change. Null if there is none, or an earlier intervention must be redone first. */
export function stepForth({ done, undone }: RunChanges, now: RunVersion): UndoStep | null {
  const change = undone.at(-1);
  if (!change || !sameInterventions(change.before.run, now.run)) return null;
  const changes = { done: [...done, change], undone: undone.slice(0, -1) };
  return { change, changes, to: landing(change, change.after, now) };
}

/** Undoes changes until `run` is reached. Returns null if they do not lead back to it. */
export function stepBackTo(run: Run, changes: RunChanges, now: RunVersion): UndoStep | null {
  const step = stepBack(changes, now);
  return !step || step.to.run === run ? step : stepBackTo(run, step.changes, step.to);
}

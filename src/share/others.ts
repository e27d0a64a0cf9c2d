/**
 * The other runs of a link, each told by what differs from the first: [hands they share, the hands
 * after those, mode, settings, seed, scenario], where 0 = as the first has it; zeros at the end are
 * left out. A branch begins with [left at, shown until, name].
 */
import { isSame } from '../engine/index.ts';
import type { Micros, Run } from '../engine/index.ts';
import { refused, within } from './problem.ts';
import type { Read } from './problem.ts';
import { packRun, readRun } from './runs.ts';
import type { PackedRun } from './runs.ts';
import { readNumber, readText } from './values.ts';

/** A future that was left and kept. */
export interface LinkBranch {
  readonly name: string | null;
  readonly run: Run;
  /** Where it was left, and how far it had been shown. */
  readonly leftAt: Micros;
  readonly shownUntil: Micros;
}

/** The run that the others are told from. */
export interface First {
  readonly run: Run;
  readonly packed: PackedRun;
}

/** The same while a link is read. */
interface FirstRead extends First {
  readonly onMigrated: () => void;
}

/** Most others that a link takes: systems beside the one on screen, and branches. */
export const COMPARED_MAX = 2;
export const BRANCHES_MAX = 16;

const trimmed = (fields: readonly unknown[]): readonly unknown[] =>
  fields.slice(0, fields.findLastIndex((field) => field !== 0) + 1);

/** How many hands both begin with. */
function sharedHands(a: Run, b: Run): number {
  const differs = a.interventions.findIndex((hand, i) => !isSame(hand, b.interventions[i]));
  return differs === -1 ? a.interventions.length : differs;
}

function packOther(run: Run, first: First): Read<readonly unknown[]> {
  const shared = sharedHands(first.run, run);
  const packed = packRun(run, shared);
  if (!packed.ok) return packed;
  const { scenario, mode, settings, seed, interventions } = packed.value;
  const same = (field: 'scenario' | 'mode' | 'settings'): boolean =>
    isSame(packed.value[field], first.packed[field]);
  const value = [
    shared,
    interventions,
    same('mode') ? 0 : Number(mode) + 1,
    same('settings') ? 0 : settings || [],
    Number(seed) - Number(first.packed.seed),
    same('scenario') ? 0 : typeof scenario === 'number' ? scenario + 1 : scenario,
  ];
  return { ok: true, value };
}

function readOther(fields: readonly unknown[], first: FirstRead): Read<Run> {
  const [shared = 0, interventions = 0, mode = 0, settings = 0, seed = 0, scenario = 0] = fields;
  const known = first.run.interventions;
  const hands = readNumber('interventions', shared, known.length);
  if (!hands.ok) return hands;
  if (typeof seed !== 'number') return refused('wrong-type', 'seed', { expected: 'whole' });
  const packed: PackedRun = {
    ...first.packed,
    interventions,
    seed: Number(first.packed.seed) + seed,
    ...(mode !== 0 && { mode: typeof mode === 'number' ? mode - 1 : mode }),
    ...(settings !== 0 && { settings }),
    ...(scenario !== 0 && { scenario: typeof scenario === 'number' ? scenario - 1 : scenario }),
  };
  const judged = scenario === 0 ? first.run.scenario : undefined;
  return readRun(packed, first.onMigrated, known.slice(0, hands.value), judged);
}

/** 0 = none. */
export function packCompared(runs: readonly Run[], first: First): Read<unknown> {
  return packAll('compare', runs, COMPARED_MAX, (run) => packOther(run, first));
}

export function readCompared(field: unknown, first: FirstRead): Read<readonly Run[]> {
  return readAll('compare', field, COMPARED_MAX, (fields) => readOther(fields, first));
}

/** 0 = none. */
export function packBranches(branches: readonly LinkBranch[], first: First): Read<unknown> {
  return packAll('branches', branches, BRANCHES_MAX, ({ run, name, leftAt, shownUntil }) => {
    const text = readText('name', name ?? 0);
    if (!text.ok) return text;
    const packed = packOther(run, first);
    if (!packed.ok) return packed;
    return { ok: true, value: [leftAt, shownUntil, text.value ?? 0, ...packed.value] };
  });
}

export function readBranches(field: unknown, first: FirstRead): Read<readonly LinkBranch[]> {
  return readAll('branches', field, BRANCHES_MAX, ([left = 0, shown = 0, text = 0, ...fields]) => {
    const leftAt = readNumber('leftAt', left);
    if (!leftAt.ok) return leftAt;
    const shownUntil = readNumber('shownUntil', shown);
    if (!shownUntil.ok) return shownUntil;
    const name = readText('name', text);
    if (!name.ok) return name;
    const run = readOther(fields, first);
    if (!run.ok) return run;
    const value = {
      name: name.value,
      run: run.value,
      leftAt: leftAt.value,
      shownUntil: shownUntil.value,
    };
    return { ok: true, value };
  });
}

function packAll<T>(
  part: string,
  items: readonly T[],
  limit: number,
  pack: (item: T) => Read<readonly unknown[]>,
): Read<unknown> {
  if (items.length > limit) return refused('too-large', part, { limit });
  const packed: unknown[] = [];
  for (const [i, item] of items.entries()) {
    const one = pack(item);
    if (!one.ok) return within(`${part}.${i}`, one);
    packed.push(trimmed(one.value));
  }
  return { ok: true, value: packed.length > 0 ? packed : 0 };
}

function readAll<T>(
  part: string,
  field: unknown,
  limit: number,
  read: (fields: readonly unknown[]) => Read<T>,
): Read<readonly T[]> {
  if (field === 0) return { ok: true, value: [] };
  if (!Array.isArray(field)) return refused('wrong-type', part, { expected: 'Array' });
  if (field.length > limit) return refused('too-large', part, { limit });
  const items: T[] = [];
  for (const [i, fields] of (field as unknown[]).entries()) {
    const one: Read<T> = Array.isArray(fields)
      ? read(fields)
      : refused('wrong-type', '', { expected: 'Array' });
    if (!one.ok) return within(`${part}.${i}`, one);
    items.push(one.value);
  }
  return { ok: true, value: items };
}

/**
 * Encodes the additional runs of a share link: its saved branches, and the runs compared side by
 * side. To keep the link short, each is stored as its difference from the link's main run.
 *
 * A run is the tuple [number of interventions shared with the main run, remaining interventions,
 * mode, settings, seed, scenario, meanings], in which 0 means "same as the main run". `meanings`
 * holds the interventions' `meant` fields. A branch's tuple starts with three more fields, [leftAt,
 * shownUntil, name], and may end with the branch's number.
 */
import { isSameRunPart } from '../../engine/internal.ts';
import type { Micros, Run } from '../../engine/internal.ts';
import { linkFailure, withFieldPrefix } from './problem.ts';
import type { LinkResult } from './problem.ts';
import { packRun, unpackRun } from './runs.ts';
import type { PackedRun, RunDecodeContext } from './runs.ts';
import { unpackWholeNumber, unpackOptionalText } from './values.ts';

/** A saved alternative continuation of a share link's main run. */
export interface LinkBranch {
  readonly name: string | null;
  readonly run: Run;
  /** The simulated time at which the user left this branch. */
  readonly leftAt: Micros;
  /** The furthest simulated time to which this branch was played. */
  readonly shownUntil: Micros;
  /** The number that identifies the branch in the list of branches. */
  readonly number?: number;
}

/** The main run of a share link. The link's other runs are encoded as differences from this run. */
export interface BaseRun {
  readonly run: Run;
  readonly packed: PackedRun;
}

interface DecodedBaseRun extends BaseRun {
  readonly report: RunDecodeContext;
}

export const MAX_COMPARED_RUNS = 2;
export const MAX_LINK_BRANCHES = 16;

const trimmed = (fields: readonly unknown[]): readonly unknown[] =>
  fields.slice(0, fields.findLastIndex((field) => field !== 0) + 1);

function commonPrefixLength(a: Run, b: Run): number {
  const differs = a.interventions.findIndex(
    (intervention, i) => !isSameRunPart(intervention, b.interventions[i]),
  );
  return differs === -1 ? a.interventions.length : differs;
}

function packOther(run: Run, first: BaseRun): LinkResult<readonly unknown[]> {
  const shared = commonPrefixLength(first.run, run);
  const packed = packRun(run, shared);
  if (!packed.ok) return packed;
  const { scenario, mode, settings, seed, interventions, meanings } = packed.value;
  const same = (field: 'scenario' | 'mode' | 'settings'): boolean =>
    isSameRunPart(packed.value[field], first.packed[field]);
  const value = [
    shared,
    interventions,
    same('mode') ? 0 : Number(mode) + 1,
    same('settings') ? 0 : settings || [],
    Number(seed) - Number(first.packed.seed),
    same('scenario') ? 0 : typeof scenario === 'number' ? scenario + 1 : scenario,
    meanings,
  ];
  return { ok: true, value };
}

function readOther(fields: readonly unknown[], first: DecodedBaseRun): LinkResult<Run> {
  const [shared = 0, interventions = 0, mode = 0, settings = 0, seed = 0, scenario = 0] = fields;
  const known = first.run.interventions;
  const prefixLength = unpackWholeNumber(
    'interventions',
    shared,
    first.report.found.isCutShort ? Infinity : known.length,
  );
  if (!prefixLength.ok) return prefixLength;
  if (typeof seed !== 'number') return linkFailure('wrong-type', 'seed', { expected: 'whole' });
  const packed: PackedRun = {
    ...first.packed,
    interventions,
    meanings: fields[6] ?? 0,
    seed: Number(first.packed.seed) + seed,
    ...(mode !== 0 && { mode: typeof mode === 'number' ? mode - 1 : mode }),
    ...(settings !== 0 && { settings }),
    ...(scenario !== 0 && { scenario: typeof scenario === 'number' ? scenario - 1 : scenario }),
  };
  const validated = scenario === 0 ? first.run.scenario : undefined;
  return unpackRun(packed, first.report, known.slice(0, prefixLength.value), validated);
}

/** Encodes the side-by-side runs by how they differ from the main run. An empty list is encoded as 0. */
export function packComparedRuns(runs: readonly Run[], first: BaseRun): LinkResult<unknown> {
  return packAll('compare', runs, MAX_COMPARED_RUNS, (run) => packOther(run, first));
}

export function unpackComparedRuns(
  field: unknown,
  first: DecodedBaseRun,
): LinkResult<readonly Run[]> {
  return readAll('compare', field, MAX_COMPARED_RUNS, (fields) => readOther(fields, first));
}

/** Encodes the saved branches as deltas from the main run; an empty list becomes 0. */
export function packBranches(
  branches: readonly LinkBranch[],
  first: BaseRun,
  limit: number,
): LinkResult<unknown> {
  return packAll('branches', branches, limit, ({ run, name, leftAt, shownUntil, number = 0 }) => {
    const text = unpackOptionalText('name', name ?? 0);
    if (!text.ok) return text;
    const packed = packOther(run, first);
    if (!packed.ok) return packed;
    return { ok: true, value: [leftAt, shownUntil, text.value ?? 0, ...packed.value, number] };
  });
}

export function unpackBranches(
  field: unknown,
  first: DecodedBaseRun,
  limit: number,
): LinkResult<readonly LinkBranch[]> {
  return readAll('branches', field, limit, ([left = 0, shown = 0, text = 0, ...fields]) => {
    const leftAt = unpackWholeNumber('leftAt', left);
    if (!leftAt.ok) return leftAt;
    const shownUntil = unpackWholeNumber('shownUntil', shown);
    if (!shownUntil.ok) return shownUntil;
    const name = unpackOptionalText('name', text);
    if (!name.ok) return name;
    const run = readOther(fields, first);
    if (!run.ok) return run;
    const number = unpackWholeNumber('number', fields[7] ?? 0);
    if (!number.ok) return number;
    const value = {
      name: name.value,
      run: run.value,
      leftAt: leftAt.value,
      shownUntil: shownUntil.value,
      ...(number.value > 0 && { number: number.value }),
    };
    return { ok: true, value };
  });
}

function packAll<T>(
  part: string,
  items: readonly T[],
  limit: number,
  pack: (item: T) => LinkResult<readonly unknown[]>,
): LinkResult<unknown> {
  if (items.length > limit) return linkFailure('too-large', part, { limit });
  const packed: unknown[] = [];
  for (const [i, item] of items.entries()) {
    const result = pack(item);
    if (!result.ok) return withFieldPrefix(`${part}.${i}`, result);
    packed.push(trimmed(result.value));
  }
  return { ok: true, value: packed.length > 0 ? packed : 0 };
}

function readAll<T>(
  part: string,
  field: unknown,
  limit: number,
  read: (fields: readonly unknown[]) => LinkResult<T>,
): LinkResult<readonly T[]> {
  if (field === 0) return { ok: true, value: [] };
  if (!Array.isArray(field)) return linkFailure('wrong-type', part, { expected: 'Array' });
  if (field.length > limit) return linkFailure('too-large', part, { limit });
  const items: T[] = [];
  for (const [i, fields] of (field as unknown[]).entries()) {
    const result: LinkResult<T> = Array.isArray(fields)
      ? read(fields)
      : linkFailure('wrong-type', '', { expected: 'Array' });
    if (!result.ok) return withFieldPrefix(`${part}.${i}`, result);
    items.push(result.value);
  }
  return { ok: true, value: items };
}

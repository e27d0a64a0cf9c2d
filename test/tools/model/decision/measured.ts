import { measureFailures } from '../../../../src/tools/model/decision/measure.ts';
import { measureFailureFamily } from '../../../../src/tools/model/survival/measure.ts';
import {
  evaluateLayoutChange,
  survivalInputForLevel,
  survivalTasksByFamily,
  gridTask,
  planGrid,
  recommendLevel,
  summariseCell,
} from '../../../../src/tools/model.ts';
import type { DecisionFile, FailureKind, GridPlan } from '../../../../src/tools/model.ts';
import { resolveDecision } from '../../../../src/tools/test-layout/formats/decision-file.ts';

type Sites = Record<string, readonly [replicas: number, rate: number]>;

/** A decision file whose sites are all `ms` apart, unless `more` gives round trips. */
export function fileOf(sites: Sites, ms: number, more: object = {}): DecisionFile {
  const all = Object.entries(sites).map(([id, [replicas, rate]]) => ({ id, replicas, rate }));
  const roundTripsMs = all.map((a) => all.map((b) => (a === b ? 0 : ms)));
  return {
    version: 1,
    kind: 'decision',
    sites: all,
    roundTripsMs,
    levels: ['RAFT'],
    ...more,
  } as unknown as DecisionFile;
}

export function resolved(file: DecisionFile) {
  const result = resolveDecision(file);
  if (!result.ok) throw new Error(result.problem.kind);
  return result.value;
}

export const planOf = (file: DecisionFile): GridPlan => planGrid(resolved(file).decision);

export const tablesOf = ({ decision }: GridPlan) =>
  decision.levels.map((level) =>
    survivalTasksByFamily(survivalInputForLevel(decision, level)).map(measureFailureFamily),
  );

/** Runs one seed with no failure and with the failures of `kinds`. The hours of the other kinds count as calm. */
export function measured(
  whole: GridPlan,
  kinds: readonly FailureKind[] = [],
  seed = 1,
  hasTables = kinds.includes('siteLost'),
) {
  const isWanted = (_: unknown, i: number) => i === 0 || kinds.includes(whole.columns[i]!.kind);
  const plan = {
    ...whole,
    columns: whole.columns.filter(isWanted),
    rows: whole.rows.map((row) => ({
      ...row,
      interventionsByColumn: row.interventionsByColumn.filter(isWanted),
    })),
  };
  const cells = plan.rows.map((row) =>
    [...measureFailures(gridTask(plan, row, seed))].map((run) => summariseCell([run])),
  );
  const tables = hasTables ? tablesOf(plan) : plan.rows.map(() => []);
  return { plan, cells, tables, runs: 1, recommendation: recommendLevel(plan, cells, tables) };
}

type Measured = ReturnType<typeof measured>;

export const changeBetween = (today: Measured, { plan, cells, tables }: Measured) =>
  evaluateLayoutChange(today, plan, cells[0]!, tables[0]!);

/** Text and figures for the consistency-level comparison, shared by the UI, the report and the CLI. */
import { ENGINE_REVISION } from '../../../engine/internal.ts';
import {
  FINAL_RUN_COUNT,
  DEFAULT_DECISION,
  MIN_SERVED_SHARE,
  ACTUAL_FAILURE_KINDS,
  simulatesPairPartitions,
  isUserSupplied,
} from '../../model.ts';
import type { Problem } from '../../../engine/internal.ts';
import type {
  CellSummary,
  DecisionInput,
  DecisionLevel,
  GridCells,
  LayoutChange,
  GridColumn,
  GridPlan,
  Recommendation,
  Remedy,
} from '../../model.ts';
import type { DecideMessages } from '../../test-layout/text/decide/en.ts';
import { count, list, shortDuration } from '../../../ui/text/format.ts';
import { formatExactDuration, problemText } from '../../../ui/text/problems.ts';
import type { ProblemMessages } from '../../../ui/text/problems/en.ts';

/** The complete results of simulating each consistency level under each failure case. */
export interface MeasuredGrid {
  readonly plan: GridPlan;
  readonly cells: GridCells;
  readonly recommendation: Recommendation;
  readonly runs: number;
  /**
   * The proposed change of layout. Absent until it has been measured, and also if no change is
   * needed or none would help.
   */
  readonly change?: LayoutChange;
  /**
   * Other changes that would let a level meet the requirements, such as a longer deadline. Absent
   * until they have been measured.
   */
  readonly remedies?: readonly Remedy[];
}

export { joinSentences } from '../survival.ts';

/**
 * A warning or a note, given as the key of its sentence in the text catalogue and that sentence's
 * parameters.
 */
export interface DecisionNote {
  readonly kind: keyof DecideMessages['notes'];
  readonly parameters: Problem['parameters'];
}

export const decisionNoteText = (
  text: DecideMessages,
  { kind, parameters }: DecisionNote,
): string => text.notes[kind](parameters as never);

/**
 * Returns true for a note about data residency. Such a note affects the advice rather than the
 * parsing of the input, so reports print it beside the advice.
 */
export const isResidencyNote = ({ kind }: DecisionNote): boolean =>
  kind === 'residency' || kind === 'replicas-in-india';

export function decisionProblemText(
  text: DecideMessages,
  problems: ProblemMessages,
  problem: DecisionNote | Problem,
): string {
  if (!('path' in problem)) return decisionNoteText(text, problem);
  const { line } = problem.parameters;
  const where = line === undefined ? '' : `${problems.line({ line: String(line) })}: `;
  return where + problemText(problems, { ...problem, field: problem.path });
}

export const siteName = ({ cities }: DecideMessages, id: string): string =>
  Object.hasOwn(cities, id) ? cities[id]! : id;

/** Lists data centres as alternatives: "Mumbai, Pune or Delhi". */
export const siteNames = (
  text: DecideMessages,
  { decision }: GridPlan,
  sites: readonly number[],
): string =>
  list(
    sites.map((site) => siteName(text, decision.sites[site]!.id)),
    text.or,
  );

export const decisionLevelName = (text: DecideMessages, level: DecisionLevel): string =>
  text.levels[level] ?? level;

/** Returns the display name of a failure case, which is one column of the grid of results. */
export function columnName(
  text: DecideMessages,
  { sites }: DecisionInput,
  column: GridColumn,
): string {
  const [a = '', b = ''] = column.affectedSites.map((site) => siteName(text, sites[site]!.id));
  return text.failures[column.kind]({ a, b });
}

/** Formats a fraction as a percentage, rounding down so that only exactly 1 shows as 100%. */
export const formatFlooredPercent = (share: number | null): string =>
  share === null ? '–' : `${Math.floor(share * 1000 + 1e-6) / 10}%`;

export function latencyText(text: DecideMessages, ms: number | null): string {
  if (ms === null) return '–';
  return Number.isFinite(ms) ? shortDuration(ms * 1000) : text.noAnswer;
}

export const hoursText = (text: DecideMessages, hours: number): string =>
  text.hours({
    hours: hours < 100 ? String(Number(hours.toFixed(hours < 10 ? 2 : 1))) : count(hours),
  });

/**
 * Returns the label that says whether a number was given by the user (`isOwn`) or assumed. A number
 * counts as assumed only if it equals its default.
 */
export const inputSourceLabel = ({ rupees }: DecideMessages, isOwn: boolean): string =>
  isOwn ? rupees.yours : rupees.assumed;

/**
 * Returns the label that says whether the machine's specification was given by the user or assumed.
 */
export const machineSourceLabel = (text: DecideMessages, decision: DecisionInput): string =>
  inputSourceLabel(text, isUserSupplied(decision, 'machine'));

type Hours = DecisionInput['hours'];

/**
 * Returns the label that says whether the yearly hours of a kind of failure were given by the user
 * or assumed.
 */
export const hoursSourceLabel = (text: DecideMessages, hours: Hours, kind: keyof Hours): string =>
  inputSourceLabel(text, hours[kind] !== DEFAULT_DECISION.hours[kind]);

/**
 * Formats the yearly hours of one kind of failure together with their source, as in "assumed: 3 h".
 */
export function failureHoursText(
  text: DecideMessages,
  decision: DecisionInput,
  kind: keyof Hours,
): string {
  const { hours, hoursFor } = decision;
  const isDerived = hoursFor && kind !== 'slow' && kind !== 'storm';
  const source = isDerived ? text.rupees.derived : hoursSourceLabel(text, hours, kind);
  return `${source}: ${hoursText(text, hours[kind])}`;
}

/** Lists the hours of each kind of failure, and marks those that equal their default. */
export const failureHoursListText = (text: DecideMessages, hours: Hours): string =>
  ACTUAL_FAILURE_KINDS.map((kind) => {
    const mark = hours[kind] === DEFAULT_DECISION.hours[kind] ? ` (${text.rupees.assumed})` : '';
    return `${text.troubles[kind]}: ${hoursText(text, hours[kind])}${mark}`;
  }).join('; ');

/**
 * Rates a cell of the results grid by its availability, and by whether writes were lost or applied
 * twice.
 */
export function cellTone({
  availability,
  lostWrites,
  doubledWrites,
}: CellSummary): 'good' | 'fair' | 'bad' {
  if (lostWrites + doubledWrites > 0) return 'bad';
  if (availability < MIN_SERVED_SHARE) return 'bad';
  return availability < 0.99 ? 'fair' : 'good';
}

/** Formats the p99 write latency. Infinity means no reply, and is shown as "> deadline". */
export const writeP99Text = (
  text: DecideMessages,
  { decision }: GridPlan,
  ms: number | null,
): string => (ms === Infinity ? `> ${shortDuration(decision.deadline)}` : latencyText(text, ms));

/**
 * Returns the indices of the failure cases that the grid shows. The cases in which a data centre is
 * destroyed are left out, because they are used only for the costs and the exports.
 */
export const shownColumnIndices = ({ columns }: GridPlan): number[] =>
  [...columns.keys()].filter((i) => columns[i]!.kind !== 'siteLost');

/**
 * Formats a cell's availability, p99 write latency, lost writes and, for data that merges, stale reads. If some cities
 * are not served, their count replaces the latency.
 */
export function formatCellMetrics(text: DecideMessages, plan: GridPlan, cell: CellSummary) {
  const { lostWrites, doubledWrites, staleReads } = cell;
  const doubled = doubledWrites > 0 ? text.grid.doubled({ doubled: count(doubledWrites) }) : '';
  const lost = lostWrites > 0 ? text.grid.lost({ lost: count(lostWrites) }) : doubled;
  const shares = cell.sites.flatMap(({ uptime }) => uptime ?? []);
  const cityCount = shares.filter((share) => share < MIN_SERVED_SHARE).length;
  const down = cityCount === shares.length ? text.grid.allDown : text.grid.down({ cityCount });
  return [
    formatFlooredPercent(cell.availability),
    cityCount > 0 ? down : writeP99Text(text, plan, cell.writeP99),
    lost,
    plan.decision.data === 'merges' && staleReads > 0
      ? text.grid.stale({ stale: count(staleReads) })
      : '',
  ] as const;
}

/** Returns a line with the local date, in the form 2026-01-31, and the engine revision. */
export function provenanceText(text: DecideMessages, now: Date): string {
  const date = new Date(now.getTime() - now.getTimezoneOffset() * 60_000)
    .toISOString()
    .slice(0, 10);
  return text.report.provenance({ date, revision: String(ENGINE_REVISION) });
}

/** Says how many runs the result is based on, and whether it is preliminary. */
export const runCountText = ({ verdict }: DecideMessages, runs: number): string =>
  (runs < FINAL_RUN_COUNT ? verdict.firstLook : verdict.result)({ runCount: runs });

export const gridLegendText = ({ grid }: DecideMessages, { decision }: GridPlan): string =>
  grid.key({ hasStale: decision.data === 'merges' });

/** Returns the footnotes of the results grid, joined into one paragraph. */
export function gridNotes(
  text: DecideMessages,
  { decision, leaderSite, columns }: GridPlan,
  cells: readonly (readonly (CellSummary | null | undefined)[])[],
): string {
  const losing = cells.flat().find((cell) => cell && cell.lostWrites > cell.destroyedWrites);
  return [
    losing && text.grid.whyLost({ runCount: losing.runs }),
    decision.levels.includes('RAFT') &&
      text.grid.leader({ name: siteName(text, decision.sites[leaderSite]!.id) }),
    !simulatesPairPartitions(decision) && text.grid.noPairs,
    columns.some(({ kind }) => kind === 'pairPartitioned') &&
      decision.sites.some(({ replicas }) => replicas === 0) &&
      text.grid.replicaPairs,
  ]
    .filter(Boolean)
    .join(' ');
}

export const decisionSubtitle = (
  text: DecideMessages,
  { sites, data, deadline }: Pick<DecisionInput, 'sites' | 'data' | 'deadline'>,
): string =>
  text.report.subtitle({
    sites: sites.map(({ id }) => siteName(text, id)).join(', '),
    data: text.answers.kinds[data],
    deadline:
      deadline % 100_000 === 0 ? formatExactDuration(deadline) : `${deadline / 1000}\u00a0ms`,
  });

/** Text and figures for the consistency-level comparison, shared by the UI, the report and the CLI. */
import type { Problem } from '../../engine/index.ts';
import { DECISION_RUNS, HOURS_A_YEAR, TROUBLES } from '../../engine/internal.ts';
import type {
  CellSummary,
  DecisionInput,
  DecisionLevel,
  GridCells,
} from '../../engine/internal.ts';
import type { GridColumn, GridPlan, Recommendation } from '../../engine/internal.ts';
import type { DecideMessages } from '../../i18n/decide/en.ts';
import { count, shortTime } from '../../i18n/format.ts';
import { exactTime, problemText } from '../../i18n/problems.ts';
import type { ProblemMessages } from '../../i18n/problems/en.ts';

/** The complete results of simulating each consistency level under each failure case. */
export interface MeasuredGrid {
  readonly plan: GridPlan;
  readonly cells: GridCells;
  readonly recommendation: Recommendation;
  readonly runs: number;
}

export interface WordedNote {
  readonly kind: keyof DecideMessages['notes'];
  readonly parameters: Problem['parameters'];
}

export const decisionNoteText = (text: DecideMessages, { kind, parameters }: WordedNote): string =>
  text.notes[kind](parameters as never);

export function decisionProblemText(
  text: DecideMessages,
  problems: ProblemMessages,
  problem: WordedNote | Problem,
): string {
  if (!('path' in problem)) return decisionNoteText(text, problem);
  const { line } = problem.parameters;
  const where = line === undefined ? '' : `${problems.line({ line: String(line) })}: `;
  return where + problemText(problems, { ...problem, field: problem.path });
}

export const siteName = ({ cities }: DecideMessages, id: string): string =>
  Object.hasOwn(cities, id) ? cities[id]! : id;

export const decisionLevelName = (text: DecideMessages, level: DecisionLevel): string =>
  text.levels[level] ?? level;

export function columnName(
  text: DecideMessages,
  { sites }: DecisionInput,
  column: GridColumn,
): string {
  const [a = '', b = ''] = column.sites.map((site) => siteName(text, sites[site]!.id));
  return text.failures[column.kind]({ a, b });
}

/** Formats a fraction as a percentage, rounding down so that only exactly 1 shows as 100%. */
export const flooredPercent = (share: number | null): string =>
  share === null ? '–' : `${Math.floor(share * 1000 + 1e-6) / 10}%`;

export function latencyText(text: DecideMessages, ms: number | null): string {
  if (ms === null) return '–';
  return Number.isFinite(ms) ? shortTime(ms * 1000) : text.noAnswer;
}

export const hoursText = (text: DecideMessages, hours: number): string =>
  text.hours({
    hours: hours < 100 ? String(Number(hours.toFixed(hours < 10 ? 2 : 1))) : count(hours),
  });

/** The minimum availability at which a city counts as served. */
const SERVED = 0.5;

export function toneOf({ availability }: CellSummary): 'good' | 'fair' | 'bad' {
  if (availability < SERVED) return 'bad';
  return availability < 0.99 ? 'fair' : 'good';
}

/** Formats the p99 write latency. Infinity means no reply, and is shown as "> deadline". */
const writeP99Text = (text: DecideMessages, { decision }: GridPlan, ms: number | null): string =>
  ms === Infinity ? `> ${shortTime(decision.deadline)}` : latencyText(text, ms);

/**
 * Formats a grid cell's availability, p99 write latency and lost writes. If some cities are not served, the number of
 * served cities replaces the latency.
 */
export function cellFigures(text: DecideMessages, plan: GridPlan, cell: CellSummary) {
  const shares = cell.sites.flatMap(({ availability }) => availability ?? []);
  const served = { n: shares.filter((share) => share >= SERVED).length, of: shares.length };
  return [
    flooredPercent(cell.availability),
    served.n < served.of ? text.grid.served(served) : writeP99Text(text, plan, cell.writeP99),
    cell.lostWrites > 0 ? text.grid.lost({ lost: count(cell.lostWrites) }) : '',
  ] as const;
}

export const basisOf = ({ verdict }: DecideMessages, runs: number): string =>
  (runs < DECISION_RUNS ? verdict.firstLook : verdict.result)({ n: runs });

export interface VerdictText {
  readonly headline: string;
  readonly why: string;
  readonly details: readonly (readonly [label: string, text: string])[];
}

export function recommendationText(
  text: DecideMessages,
  { plan, recommendation }: MeasuredGrid,
): VerdictText {
  const { verdict: says } = text;
  const { chosen, standings, byLatency, rival, forgone, nearest } = recommendation;
  const { data, hours } = plan.decision;
  if (!chosen) {
    const levels = nearest.map(({ level }) => decisionLevelName(text, level)).join(', ');
    return {
      headline: says.none,
      why: says.nearest({ levels }),
      details: [[says.changesLabel, says.tryOthers]],
    };
  }
  const figures = ({ level, downHours, writeP99 }: typeof chosen) => ({
    level: decisionLevelName(text, level),
    hours: hoursText(text, downHours),
    p99: writeP99Text(text, plan, writeP99),
  });
  const changes = [
    rival &&
      says.rival({
        level: decisionLevelName(text, rival.level),
        failure: text.troubles[rival.kind],
        more: rival.more,
        hours: hoursText(text, rival.hours),
        assumed: hoursText(text, hours[rival.kind]),
      }),
    data === 'merges' ? says.ifNotMerged : forgone && says.ifMerged(figures(forgone)),
  ].filter(Boolean);
  const isOnly = standings.filter(({ struck }) => !struck).length === 1;
  const costs = [says.costs(figures(chosen)), forgone && says.forgone(figures(forgone))];
  return {
    headline: says.choose(figures(chosen)),
    why: isOnly ? says.only : byLatency ? says.quickest : says.mostAvailable,
    details: [
      [says.costsLabel, costs.filter(Boolean).join(' ')],
      [says.changesLabel, changes.join(' ') || says.nothing],
    ],
  };
}

/** One table row per consistency level: whether it meets the requirements, its downtime and its write latency. */
export const stepRows = (
  text: DecideMessages,
  { plan, recommendation }: MeasuredGrid,
): string[][] =>
  recommendation.standings.map(
    ({ level, struck, runs, lostWrites, doubledWrites, downHours, writeP99 }) => {
      const found = { n: runs, lost: count(lostWrites), doubled: count(doubledWrites) };
      return [
        decisionLevelName(text, level),
        struck ? `✕ ${text.steps[struck](found)}` : `✓ ${text.steps.guaranteed(found)}`,
        hoursText(text, downHours),
        writeP99Text(text, plan, writeP99),
      ];
    },
  );

export function gridNotes(
  text: DecideMessages,
  { decision, columns, leaderSite }: GridPlan,
  cells: readonly (readonly (CellSummary | null | undefined)[])[],
): string {
  const losing = cells.flat().find((cell) => cell && cell.lostWrites > 0);
  return [
    losing && decision.data !== 'merges' && text.grid.whyLost({ n: losing.runs }),
    decision.levels.includes('RAFT') &&
      text.grid.leader({ name: siteName(text, decision.sites[leaderSite]!.id) }),
    !columns.some(({ kind }) => kind === 'apart') && text.grid.noPairs,
  ]
    .filter(Boolean)
    .join(' ');
}

/**
 * Builds the report's footnotes: the assumed hours per year of each kind of failure, and any requests that went
 * unanswered even without a failure.
 */
export function stepNotes(
  text: DecideMessages,
  { plan, cells, recommendation }: MeasuredGrid,
): string {
  const hours = TROUBLES.map(
    (kind) => `${text.troubles[kind]}: ${hoursText(text, plan.decision.hours[kind])}`,
  );
  const calm = recommendation.standings.flatMap(({ level, struck, unanswered: { none } }, row) => {
    const { sites, worstSite } = cells[row]![0]!;
    const { requests } = sites[worstSite]!;
    if (struck || none === 0) return [];
    const figures = {
      missed: count(none * requests),
      of: count(requests),
      hours: hoursText(text, none * HOURS_A_YEAR),
    };
    return text.steps.calm({ level: decisionLevelName(text, level), ...figures });
  });
  return [text.steps.hours({ hours: hours.join('; ') }), ...calm].join(' ');
}

export const subtitleOf = (
  text: DecideMessages,
  { sites, data, deadline }: Pick<DecisionInput, 'sites' | 'data' | 'deadline'>,
): string =>
  text.report.subtitle({
    sites: sites.map(({ id }) => siteName(text, id)).join(', '),
    data: text.answers.kinds[data],
    deadline: deadline % 100_000 === 0 ? exactTime(deadline) : `${deadline / 1000}\u00a0ms`,
  });

/** Builds the printable report that recommends a consistency level for the user's sites. */
import { serviceMicrosOf } from '../../model.ts';
import type { Language } from '../../../engine/internal.ts';
import type { GridPlan } from '../../model.ts';
import type { DecideMessages } from '../../test-layout/text/decide/en.ts';
import { formatExactDuration } from '../../../ui/text/problems.ts';
import { bullets, el, section, table } from '../report.ts';
import type { Report } from '../report.ts';
import {
  loadTestTable,
  priceLines,
  yearlyCostTable,
  recommendationStepsTable,
  trafficText,
} from './parts.ts';
import type { LoadTestPointsByLevel } from './parts.ts';
import {
  runCountText,
  formatCellMetrics,
  columnName,
  shownColumnIndices,
  gridLegendText,
  gridNotes,
  decisionLevelName,
  decisionNoteText,
} from './text.ts';
import {
  isResidencyNote,
  machineSourceLabel,
  provenanceText,
  siteName,
  decisionSubtitle,
  cellTone,
} from './text.ts';
import { layoutChangeText } from './layout-change.ts';
import { settingsElements } from './settings.ts';
import { summaryElements } from '../survival.ts';
import { decisionSummary } from './summary.ts';
import { safetyRequirementText, recommendationText, recommendationStepNotes } from './verdict.ts';
import type { DecisionNote, MeasuredGrid } from './text.ts';

/** What the report needs in addition to the simulation results. */
export interface ReportExtras {
  readonly language: Language;
  readonly date: Date;
  readonly warnings: readonly DecisionNote[];
  /** The inputs of the consistency level comparison, encoded for a URL query parameter. */
  readonly encodedDecision: string;
  readonly load: LoadTestPointsByLevel | null;
  readonly hasCosts: boolean;
}

/**
 * Builds the table of results. The consistency levels are its columns, and the failure cases, which
 * may be many, are its rows.
 */
function gridTable(text: DecideMessages, { plan, cells }: MeasuredGrid) {
  const rows = shownColumnIndices(plan).map((i) => [
    columnName(text, plan.decision, plan.columns[i]!),
    ...cells.map((row) => {
      const [availability, p99, lost, stale] = formatCellMetrics(text, plan, row[i]!);
      return el(
        `td.${cellTone(row[i]!)}`,
        el('b', availability),
        `\u00a0· ${p99.replaceAll(' ', '\u00a0')}`,
        lost && [' ', el('b.finding', `✕\u00a0${lost}`)],
        stale && ` · ${stale}`,
      );
    }),
  ]);
  return table(['', ...plan.rows.map(({ level }) => decisionLevelName(text, level))], rows);
}

function priceTables(text: DecideMessages, { decision }: GridPlan) {
  const prices = priceLines(text, decision).map(({ label, value, source }) => [
    [label, el('small', ` (${source})`)],
    value,
  ]);
  return [prices.slice(0, 5), prices.slice(5)].map((some) =>
    el('div', table([text.report.prices, ''], some)),
  );
}

function loadSection(
  text: DecideMessages,
  { decision }: GridPlan,
  load: ReturnType<typeof loadTestTable>,
) {
  const lead = text.load.lead({
    time: formatExactDuration(serviceMicrosOf(decision)),
    source: machineSourceLabel(text, decision),
  });
  return section(text.load.title, table(load.head, load.rows), el('p.note', lead));
}

function caveatsOf(text: DecideMessages, plan: GridPlan) {
  const { report: messages } = text;
  return el(
    'div.columns',
    section(
      messages.assumptions,
      bullets([messages.run, trafficText(text, plan), messages.failures]),
    ),
    section(messages.leftOut, bullets(messages.limits)),
  );
}

/** Returns the texts of the warnings about data residency, or of all the other warnings. */
const noteTexts = (text: DecideMessages, warnings: readonly DecisionNote[], isResidency: boolean) =>
  warnings
    .filter((warning) => isResidencyNote(warning) === isResidency)
    .map((warning) => decisionNoteText(text, warning));

/** Builds the recommendation, the steps that led to it, and the table of results. */
function findingsOf(
  text: DecideMessages,
  outcome: MeasuredGrid,
  warnings: readonly DecisionNote[],
) {
  const { plan, runs } = outcome;
  const { layout, reasoning, requirements, details } = recommendationText(text, outcome, warnings);
  return [
    el(
      'div.lead',
      el('div', runCountText(text, runs)),
      el('div', layout),
      el('p', `${safetyRequirementText(text, outcome)} ${reasoning}`),
      requirements.map((line) => el('div', line)),
      details.map(([label, detail]) => el('p', el('b', `${label}: `), detail)),
      noteTexts(text, warnings, true).map((note) => el('p', note)),
    ),
    section(
      text.steps.title,
      recommendationStepsTable(text, outcome),
      el('p.note', recommendationStepNotes(text, outcome)),
    ),
    section(
      text.grid.title,
      el('p', text.grid.worstCity),
      gridTable(text, outcome),
      el(
        'p.note',
        `${gridLegendText(text, plan)} ${text.grid.colours} ${gridNotes(text, plan, outcome.cells)}`,
      ),
    ),
  ];
}

export function decisionReport(
  text: DecideMessages,
  outcome: MeasuredGrid,
  extras: ReportExtras,
): Report {
  const { plan, runs } = outcome;
  const { decision } = plan;
  const { report: messages, answers } = text;
  const names = decision.sites.map(({ id }) => siteName(text, id));
  const year = yearlyCostTable(text, outcome);
  const load = extras.load && loadTestTable(text, decision, extras.load);
  const first = findingsOf(text, outcome, extras.warnings);
  const extra = extras.hasCosts && layoutChangeText(text, outcome);
  const second = [
    extra && section(text.extra.title, el('p', extra.result), el('p.note', extra.note)),
    section(
      answers.title,
      table(
        [answers.site, answers.replicas, answers.rate, ...names.map((name) => `${name}, ms`)],
        decision.sites.map(({ replicas, rate }, i) =>
          [names[i], [replicas, rate, ...decision.roundTripsMs[i]!].map(String)].flat(),
        ),
      ),
      el('p.note', [messages.roundTrips, ...noteTexts(text, extras.warnings, false)].join(' ')),
    ),
    extras.hasCosts &&
      section(
        text.rupees.title,
        table(year.head, year.rows),
        bullets(year.notes),
        el('div.columns', priceTables(text, plan)),
      ),
    load && loadSection(text, plan, load),
    caveatsOf(text, plan),
    section(
      messages.repeat,
      el(
        'p',
        el(
          'code',
          `cap-local decide decide=${extras.encodedDecision} --runs ${runs}${load ? ' --load' : ''}${extras.hasCosts ? ' --costs' : ''} --html`,
        ),
      ),
    ),
    section(text.settings.title, settingsElements(text, outcome)),
  ];
  return {
    language: extras.language,
    title: messages.title,
    subtitle: decisionSubtitle(text, decision),
    // Let the browser place the later page breaks, because the table's length varies with the number of data centres.
    pages: [
      [
        summaryElements(decisionSummary(text, outcome, extras.warnings)),
        [text.survival.method, provenanceText(text, extras.date)].map((note) => el('p.note', note)),
      ],
      [el('div.dense', first, second)],
    ],
    footer: messages.footer,
  };
}

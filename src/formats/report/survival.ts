/** The table of what a layout survives, in words and as JSON. Decide and the battery show it alike, in every medium. */
import {
  DEFAULT_GOAL,
  familyStatusOf,
  firstMissOf,
  goalStatusOf,
  losesWrites,
  stopsWrites,
  survivalStatusOf,
} from '../../engine/internal.ts';
import type { Failure, FailureFamily, FailureOutcome } from '../../engine/internal.ts';
import type { RequirementStatus, SurvivalRow, SurvivalTable } from '../../engine/internal.ts';
import { list, shortTime } from '../../i18n/format.ts';
import type { SurvivalMessages } from '../../i18n/survival/en.ts';
import { el, table } from './report.ts';
import type { ReportElement } from './report.ts';

export interface SurvivalWording {
  readonly text: SurvivalMessages;
  /** Names a site or a machine. */
  readonly name: (id: string) => string;
}

/** The first screen, and the report's first page. */
export interface SurvivalSummary {
  readonly wording: SurvivalWording;
  readonly headline: string;
  readonly reason: string;
  readonly change: string;
  readonly title: string;
  readonly goal: FailureFamily;
  readonly table: SurvivalTable;
}

export const STATUS_MARKS = { met: '✓', missed: '✕', 'not-tested': '?' };
const TONES = { met: 'good', missed: 'bad', 'not-tested': 'fair' };
const NAMED_SITES_MAX = 2;

const capitalised = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const sentenceOf = ({ text }: SurvivalWording, clause: string): string =>
  text.sentence({ text: capitalised(clause) });

function namesIn({ name }: SurvivalWording, { sites, machine }: Failure) {
  const [a = '', b = ''] = sites.map((id) => name(id));
  return { a, b, machine: machine === undefined ? '' : name(machine) };
}

const siteList = ({ text, name }: SurvivalWording, sites: readonly string[]): string =>
  sites.length > NAMED_SITES_MAX
    ? text.siteCount({ siteCount: sites.length })
    : list(
        sites.map((id) => name(id)),
        text.and,
      );

function whereOf(w: SurvivalWording, family: FailureFamily, one: FailureOutcome): string {
  const { where } = w.text;
  if (one.writingSites.length === 0) return where.all;
  const isOwn = family === 'machine' && one.stoppedSites.join() === one.failure.sites[0];
  return isOwn ? where.own : where.some({ names: siteList(w, one.stoppedSites) });
}

function harmOf(w: SurvivalWording, { family, outcomes }: SurvivalRow, isLoss = false): string {
  const worst = isLoss ? outcomes.find(losesWrites)! : outcomes[0]!;
  const harm =
    !isLoss && (worst.writing === 'stops' || worst.writing === 'stalls') ? worst.writing : 'loses';
  const losses = outcomes.filter(({ failure }) => failure.kind === 'lost');
  const isAlike = (one: FailureOutcome): boolean =>
    harm === 'loses' ? losesWrites(one) : one.writing === harm && one.writingSites.length === 0;
  const cause =
    losses.length > 1 && losses.every(isAlike)
      ? w.text.causes.anySite
      : w.text.causes[family](namesIn(w, worst.failure));
  return w.text.harms[harm]({ cause, where: whereOf(w, family, worst) });
}

/** "it survives …", for those of `families` that it does. Empty if there are none. */
export function survivesClause(
  { text }: SurvivalWording,
  rows: SurvivalTable,
  families: readonly FailureFamily[],
): string {
  const met = [...new Set(families)].filter((one) => familyStatusOf(rows, one) === 'met');
  const isImplied = (one: FailureFamily): boolean =>
    met.includes('site-and-machine') && (one === 'machine' || one === 'site');
  const named = met.filter((one) => !isImplied(one)).map((one) => text.survived[one]);
  return named.length > 0 ? text.survives({ what: list(named, text.or) }) : '';
}

/** What the table says in one clause: what is survived, and the miss that matters most. */
export function findingOf(w: SurvivalWording, rows: SurvivalTable, goal = DEFAULT_GOAL) {
  const { text } = w;
  const miss = firstMissOf(rows, goal);
  const losing = rows.find(({ outcomes }) => outcomes.some(losesWrites));
  const harms = [
    miss && harmOf(w, miss),
    losing && harmOf(w, losing, true),
    goalStatusOf(rows, goal) === 'not-tested' && text.untestedGoal({ what: text.survived[goal] }),
  ];
  const bad = [...new Set(harms.filter(Boolean))].join(`, ${text.and} `);
  const good =
    familyStatusOf(rows, 'machine') === 'met' &&
    survivesClause(w, rows, ['machine', 'site', 'site-and-machine', goal]);
  const quorum = miss?.outcomes[0]!.quorum;
  return {
    bad,
    whole: good && bad ? text.but({ good, bad }) : good || bad,
    why: quorum ? text.quorum(quorum) : '',
  };
}

export const machineCounts = (
  layout: readonly (readonly [name: string, machines: number])[],
): string => layout.map(([name, machines]) => `${name}\u00a0${machines}`).join(', ');

type Layout = Parameters<typeof machineCounts>[0];

/** Words a change of layout as an action where one says it all, and otherwise gives the new counts. */
export function layoutAction({ change }: SurvivalMessages, from: Layout, to: Layout): string {
  const before = new Map(from);
  const added = to
    .map(([name, n]) => [name, n - (before.get(name) ?? 0)] as const)
    .filter(([, n]) => n !== 0);
  const [name, machineCount] = added[0]!;
  if (added.length === 1)
    return change.add({ machineCount, where: before.has(name) ? name : change.newSite });
  const isEven =
    to.length === from.length &&
    added.length === to.length &&
    added.every(([, n]) => n === machineCount);
  return isEven ? change.add({ machineCount, where: change.eachSite }) : machineCounts(to);
}

export const remainingLossText = ({ change }: SurvivalMessages, rows: SurvivalTable): string =>
  rows.some(({ outcomes }) => outcomes.some(losesWrites)) ? change.stillLoses : '';

export function noChangeText(
  { text }: SurvivalWording,
  rows: SurvivalTable,
  goal = DEFAULT_GOAL,
): string {
  const met = capitalised(text.change.needless({ goal: text.survived[goal] }));
  return { met, missed: text.change.none, 'not-tested': '' }[goalStatusOf(rows, goal)];
}

/** The timeouts on which the table's times rest. Empty until a row is measured. */
export function timeoutsText(text: SurvivalMessages, [row]: SurvivalTable): string {
  const timeouts = (['client', 'election', 'detector'] as const).flatMap((name) =>
    row?.timeouts[name] ? `${text.timeouts[name]} ${shortTime(row.timeouts[name])}` : [],
  );
  return timeouts.length > 0 ? text.simulated({ timeouts: timeouts.join(', ') }) : '';
}

interface Cell {
  readonly text: string;
  readonly tone?: string;
}

const judged = (status: RequirementStatus, text: string): Cell => ({
  text: `${STATUS_MARKS[status]}\u00a0${capitalised(text)}`,
  tone: TONES[status],
});

const greatest = (
  { outcomes }: SurvivalRow,
  figure: 'resumesAfter' | 'lossWindow' | 'lostWrites',
) => Math.max(...outcomes.map((one) => one[figure]));

function writingCell(w: SurvivalWording, row: SurvivalRow): Cell {
  const { writing } = w.text;
  const { family, outcomes } = row;
  const worst = outcomes[0]!;
  const status = survivalStatusOf(row, stopsWrites);
  if (worst.writing === 'stops' || worst.writing === 'stalls')
    return judged(status, writing[worst.writing]({ where: whereOf(w, family, worst) }));
  if (family === 'restart') return { text: writing.restart };
  const minority = outcomes.find((one) => one.writing === 'minority');
  if (minority)
    return {
      ...judged(status, writing.minority({ names: siteList(w, minority.stoppedSites) })),
      tone: 'fair',
    };
  return judged(status, family === 'machine' || family === 'link' ? writing.all : writing.others);
}

function resumesText(w: SurvivalWording, row: SurvivalRow): string {
  const { resumes } = w.text;
  if (row.outcomes.some(({ recovers }) => recovers === false)) return resumes.never;
  if (row.outcomes.some(stopsWrites)) return resumes.repaired;
  const micros = greatest(row, 'resumesAfter');
  const time = shortTime(micros);
  if (row.family === 'restart') return resumes.afterStart({ time });
  const when = micros === 0 ? resumes.atOnce : resumes.after({ time });
  const minority = row.outcomes.find((one) => one.writing === 'minority');
  return minority
    ? `${when}; ${resumes.minority({ names: siteList(w, minority.stoppedSites) })}`
    : when;
}

function lostText({ lost }: SurvivalMessages, row: SurvivalRow): string {
  const window = greatest(row, 'lossWindow');
  if (window === Infinity) return lost.all;
  // Writes that were lost in another way, such as a split brain, are not bounded by the replication lag.
  const others = row.outcomes.filter((one) => one.lostWrites > one.destroyedWrites);
  if (others.length > 0) return lost.some({ writeCount: greatest(row, 'lostWrites') });
  if (window === 0 && row.outcomes.some((one) => one.holdsMajority)) return lost.possible;
  return window > 0 ? lost.last({ time: shortTime(Math.max(100, window)) }) : lost.none;
}

export function rowText(w: SurvivalWording, row: SurvivalRow) {
  const { text } = w;
  const { outcomes, total, coversAllData } = row;
  const failureCount = outcomes.filter((one) => stopsWrites(one) || losesWrites(one)).length;
  const tried = [
    failureCount > 0 && outcomes.length === total
      ? text.failing({ failureCount, totalCount: total })
      : total > 0 && text.tried({ triedCount: outcomes.length, totalCount: total }),
    !coversAllData && text.someData,
  ];
  const failure = outcomes[0]?.failure;
  const cells: Cell[] = failure
    ? [
        writingCell(w, row),
        { text: resumesText(w, row) },
        judged(survivalStatusOf(row, losesWrites), lostText(text, row)),
      ]
    : [{ text: total === 0 ? text.noFailure : text.noWrites }, { text: '–' }, { text: '–' }];
  return {
    tried: tried.filter(Boolean).join(', '),
    cells,
    worst: failure ? text.failures[failure.kind](namesIn(w, failure)) : '',
  };
}

export function summaryElements(summary: SurvivalSummary): ReportElement[] {
  const { wording, headline, reason, change, title } = summary;
  const { text } = wording;
  const rows = summary.table.map((row) => {
    const { tried, cells, worst } = rowText(wording, row);
    const [writing, ...others] = cells.map((cell) =>
      el(cell.tone ? `td.${cell.tone}` : 'td', el('div', cell.text)),
    );
    const named = worst && row.total > 1 ? [el('div.note', `${text.worst}: ${worst}`)] : [];
    return [
      [
        el(
          'div',
          text.families[row.family],
          row.family === summary.goal && el('b', ` (${text.goalMark})`),
        ),
        el('div.note', tried),
      ],
      { ...writing!, children: [...writing!.children, ...named] },
      ...others,
    ];
  });
  return [
    el(
      'div.lead',
      el('p', el('strong', headline)),
      el('p', reason),
      change && el('p', el('b', change)),
    ),
    el(
      'section.survives',
      table([title, ...text.heads], rows),
      el('p.note', timeoutsText(text, summary.table)),
    ),
  ];
}

export const survivalJson = (rows: SurvivalTable) =>
  rows.map((row) => ({
    family: row.family,
    status: survivalStatusOf(row),
    tried: row.outcomes.length,
    total: row.total,
    coversAllData: row.coversAllData,
    cases: row.outcomes.map(({ failure, resumesAfter, lossWindow, ...rest }) => ({
      ...failure,
      ...rest,
      resumesAfterMs: rest.writingSites.length > 0 ? resumesAfter / 1000 : null,
      losesWrites: rest.lostWrites + lossWindow > 0,
      lossWindowMs: lossWindow === Infinity ? null : lossWindow / 1000,
    })),
  }));

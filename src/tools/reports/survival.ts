/**
 * Presents the survival table as text, as report elements and as JSON. The table says which
 * failures a layout of machines survives.
 *
 * Each row covers one family of failures, such as the loss of a machine, a site or a link. The row
 * holds the outcome of each simulated failure, worst first. Its three cells say whether writes
 * continue, when they resume, and whether any are lost.
 */
import { majorityThreshold, SECOND } from '../../engine/internal.ts';
import {
  DEFAULT_SURVIVAL_GOAL,
  familyStatusOf,
  mostImportantUnsurvivedRow,
  goalStatusOf,
  losesWrites,
  isOutageLeaderDependent,
  stopsWrites,
  survivalStatusOf,
} from '../model.ts';
import type {
  LayoutFailure,
  FailureFamily,
  FailureOutcome,
  RequirementStatus,
  SurvivalRow,
  SurvivalTable,
} from '../model.ts';
import { list, formatSimTime, shortDuration, formatWholeSeconds } from '../../ui/text/format.ts';
import type { SurvivalMessages } from '../test-layout/text/survival/en.ts';
import { el, table } from './report.ts';
import type { ReportElement } from './report.ts';

/** The texts and display names for the table of the failures that a layout survives. */
export interface SurvivalWording {
  readonly text: SurvivalMessages;
  /** Returns the display name of a site or a machine. */
  readonly name: (id: string) => string;
}

/** A table with the outcome for each site. Each row starts with the site's name. */
export interface SiteTable {
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/**
 * The summary of what a layout survives. It is shown first on screen, and is the first page of the
 * printed report.
 */
export interface SurvivalSummary {
  readonly wording: SurvivalWording;
  readonly headline: string;
  readonly reason: string;
  readonly change: string;
  readonly title: string;
  readonly goal: FailureFamily;
  readonly table: SurvivalTable;
  /** The outcome for each site. Absent if the sites' traffic is not known. */
  readonly bySite?: SiteTable;
}

export const STATUS_MARKS = { met: '✓', missed: '✕', 'not-tested': '?' };
const TONES = { met: 'good', missed: 'bad', 'not-tested': 'fair' };
const NAMED_SITES_MAX = 2;

/** Joins sentences with spaces, and skips any that are missing. */
export const joinSentences = (...all: readonly (string | false | null | undefined)[]): string =>
  all.filter(Boolean).join(' ');

export const capitaliseFirstLetter = (text: string): string =>
  text.charAt(0).toUpperCase() + text.slice(1);

export const clauseToSentence = ({ text }: SurvivalWording, clause: string): string =>
  text.sentence({ text: capitaliseFirstLetter(clause) });

function namesIn({ name }: SurvivalWording, { sites, machine }: LayoutFailure) {
  const [a = '', b = ''] = sites.map((id) => name(id));
  return { a, b, machine: machine === undefined ? '' : name(machine) };
}

export const siteListText = (
  { text, name }: SurvivalWording,
  sites: readonly string[],
  joiner = text.and,
): string =>
  sites.length > NAMED_SITES_MAX
    ? text.siteCount({ siteCount: sites.length })
    : list(
        sites.map((id) => name(id)),
        joiner,
      );

/**
 * Formats a share as a percentage. The verdict depends on whether a share is exactly 0%, 50% or
 * 100%, so a nearby value is never rounded to one of those.
 */
export function trafficShareText(share: number): string {
  const rounded = Math.round(1000 * share) / 10;
  if (rounded % 50 !== 0 || rounded === 100 * share) return `${rounded}%`;
  return rounded === 0 ? '<0.1%' : rounded === 100 ? '>99.9%' : `${share > 0.5 ? '>' : '<'}50%`;
}

/**
 * Names the sites at which writes stop because they are in a minority, and gives their share of the
 * traffic. That share decides whether the failure counts as survived.
 */
function minorityOf(w: SurvivalWording, family: FailureFamily, outcome: FailureOutcome) {
  const names = siteListText(w, outcome.stoppedSites);
  if (outcome.stoppedShare === null) return { names, share: '' };
  const of = family.includes('site') ? w.text.ofOtherTraffic : w.text.ofTraffic;
  return { names, share: ` (${of({ share: trafficShareText(outcome.stoppedShare) })})` };
}

function whereOf(w: SurvivalWording, family: FailureFamily, outcome: FailureOutcome): string {
  const { where } = w.text;
  if (outcome.writing === 'minority') {
    const { names, share } = minorityOf(w, family, outcome);
    return where.some({ names }) + share;
  }
  if (outcome.writingSites.length === 0) return where.all;
  const isOwn = family === 'machine' && outcome.stoppedSites.join() === outcome.failure.sites[0];
  return isOwn ? where.own : where.some({ names: siteListText(w, outcome.stoppedSites) });
}

/**
 * Adds a condition such as "if Mumbai leads" to `harm`, the description of a row's worst outcome,
 * if that outcome depends on who the leader is. The condition names every leader under which some
 * failure has the same effect.
 */
function withLeader(
  { text, name }: SurvivalWording,
  outcomes: SurvivalRow['outcomes'],
  harm: string,
) {
  const effectOf = (outcome: FailureOutcome): string =>
    String([outcome.writing, outcome.stoppedSites]);
  const leaders = outcomes.flatMap((outcome) =>
    outcome.leader && effectOf(outcome) === effectOf(outcomes[0]!) ? name(outcome.leader) : [],
  );
  const names = list([...new Set(leaders)], text.or);
  return outcomes[0]!.leader ? text.ifLeads({ harm, name: names }) : harm;
}

const stopOf = ({ writing }: FailureOutcome) => (writing === 'stalls' ? writing : 'stops');

/**
 * Describes the worst harm in a row of the table, such as stopped writes. With `isLoss`, describes
 * the row's lost writes instead.
 */
export function worstHarmText(
  w: SurvivalWording,
  { family, outcomes, layout }: SurvivalRow,
  isLoss = false,
): string {
  const worst = isLoss ? outcomes.find(losesWrites)! : outcomes[0]!;
  const harm = !isLoss && stopsWrites(worst) ? stopOf(worst) : 'loses';
  const losses = outcomes.filter(({ failure }) => failure.kind === 'lost');
  const isAlike = (outcome: FailureOutcome): boolean =>
    harm === 'loses'
      ? losesWrites(outcome)
      : outcome.writing === harm && outcome.writingSites.length === 0;
  const cause =
    losses.length > 1 && losses.every(isAlike) && (harm === 'loses' || worst.writing === harm)
      ? w.text.causes.anySite
      : family === 'link' && !worst.failure.fibre && layout.length > 2
        ? w.text.causes.partial
        : w.text.causes[family](namesIn(w, worst.failure));
  const description = w.text.harms[harm]({ cause, where: whereOf(w, family, worst) });
  return isLoss
    ? description
    : withLeader(w, family.includes('site') ? [worst] : outcomes, description);
}

/**
 * Returns a clause such as "it survives …". The clause lists each of the given `families` of
 * failures that the layout survives. Returns '' if the layout survives none of them.
 */
export function survivesClause(
  { text }: SurvivalWording,
  rows: SurvivalTable,
  families: readonly FailureFamily[],
): string {
  const met = [...new Set(families)].filter((family) => familyStatusOf(rows, family) === 'met');
  const isImplied = (family: FailureFamily): boolean =>
    met.includes('site-and-machine') && (family === 'machine' || family === 'site');
  const named = met.filter((family) => !isImplied(family)).map((family) => text.survived[family]);
  return named.length > 0 ? text.survives({ what: list(named, text.or) }) : '';
}

/**
 * Summarizes the table in three texts. `bad` describes the most important failure that the layout
 * does not survive, and any lost writes. `whole` combines `bad` with what the layout does survive.
 * `why` explains the result.
 */
export function survivalSummaryTexts(
  w: SurvivalWording,
  rows: SurvivalTable,
  goal = DEFAULT_SURVIVAL_GOAL,
) {
  const { text } = w;
  const miss = mostImportantUnsurvivedRow(rows, goal);
  const losing = rows.find(({ outcomes }) => outcomes.some(losesWrites));
  const harms = [
    miss && worstHarmText(w, miss),
    losing && worstHarmText(w, losing, true),
    goalStatusOf(rows, goal) === 'not-tested' && text.untestedGoal({ what: text.survived[goal] }),
  ];
  const bad = [...new Set(harms.filter(Boolean))].join(`, ${text.and} `);
  const good =
    familyStatusOf(rows, 'machine') === 'met' &&
    survivesClause(w, rows, ['machine', 'site', 'site-and-machine', goal]);
  return {
    bad,
    whole: good && bad ? text.but({ good, bad }) : good || bad,
    why: whyOf(w, rows[0], miss),
  };
}

/**
 * Explains the result. The text says which quorum or leader was missing in the worst failure. If
 * only some sites had clients, it also names those sites.
 */
function whyOf({ text, name }: SurvivalWording, row?: SurvivalRow, miss?: SurvivalRow): string {
  const { layout = [], clientSites = [], levels = [] } = row ?? {};
  const { quorum } = miss?.outcomes[0] ?? {};
  const shares = new Set(layout.map(([, of]) => text.share({ need: majorityThreshold(of), of })));
  const isEverywhere =
    clientSites.length === layout.length && layout.every(([id]) => clientSites.includes(id));
  return joinSentences(
    !isEverywhere &&
      clientSites[0] &&
      text.clients({ names: clientSites.map((id) => name(id)).join(', ') }),
    isOutageLeaderDependent(miss)
      ? text.otherLeader
      : quorum &&
          (levels.join() === 'EACH_QUORUM'
            ? text.eachQuorum({ sizes: [...shares].join(', ') })
            : text.quorum(quorum)),
  );
}

export const JAVA_DRIVER_CONFIG_ROOT = 'datastax-java-driver';

/**
 * Returns the setting that lets Cassandra's Java driver fail over to every machine of another site,
 * as the simulated clients do.
 */
export const remoteNodesSetting = (machines: number): string =>
  `advanced.load-balancing-policy.dc-failover.max-nodes-per-remote-dc = ${machines}`;

/**
 * Returns the kind of failover that clients need for writes to continue: `site` for another site,
 * or `machine` for another machine. Returns undefined if no failover is needed, or if writes stop
 * anyway.
 */
export const requiredFailover = ({ outcomes }: SurvivalRow) =>
  (['site', 'machine'] as const).find(
    (to) => !outcomes.some(stopsWrites) && outcomes.some(({ failover }) => failover === to),
  );

/**
 * Describes the timeouts and the client settings that the table's results assume. Returns '' until
 * a row has been measured.
 */
export function timeoutsText(text: SurvivalMessages, rows: SurvivalTable): string {
  const [row] = rows;
  const timeouts = (['client', 'election', 'detector'] as const).flatMap((name) =>
    row?.timeouts[name] ? `${text.timeouts[name]} ${shortDuration(row.timeouts[name])}` : [],
  );
  return joinSentences(
    timeouts.length > 0 && text.simulated({ timeouts: timeouts.join(', ') }),
    rows.some(requiredFailover) && row!.timeouts.election > 0 && text.failover.etcd,
    rows.some(requiredFailover) && row!.timeouts.detector > 0 && text.failover.heartbeat,
    rows.map(requiredFailover).includes('site') &&
      row!.timeouts.detector > 0 &&
      `${text.failover.cassandra} ${JAVA_DRIVER_CONFIG_ROOT}.${remoteNodesSetting(Math.max(...row!.layout.map(([, machines]) => machines)))}`,
  );
}

interface Cell {
  readonly text: string;
  readonly tone?: string;
  /** The assumptions on which the cell's verdict depends. */
  readonly notes?: readonly string[];
  /** The simulated failure that demonstrates the verdict. */
  readonly shown?: FailureOutcome | undefined;
}

const judged = (status: RequirementStatus, text: string): Cell => ({
  text: `${STATUS_MARKS[status]}\u00a0${capitaliseFirstLetter(text)}`,
  tone: TONES[status],
});

const busiestMinorityOf = ({ outcomes }: SurvivalRow): FailureOutcome | undefined =>
  outcomes
    .filter(({ writing }) => writing === 'minority')
    .sort((a, b) => (b.stoppedShare ?? 0) - (a.stoppedShare ?? 0))[0];

function writingCell(w: SurvivalWording, row: SurvivalRow): Cell {
  const { writing } = w.text;
  const { family, outcomes } = row;
  const worst = outcomes[0]!;
  const status = survivalStatusOf(row, stopsWrites);
  if (stopsWrites(worst))
    return judged(
      status,
      withLeader(w, outcomes, writing[stopOf(worst)]({ where: whereOf(w, family, worst) })),
    );
  if (family === 'restart') return { text: writing.restart };
  const minority = busiestMinorityOf(row);
  if (minority) {
    const { names, share } = minorityOf(w, family, minority);
    return {
      ...judged(status, writing.minority({ names }) + share),
      tone: 'fair',
      shown: minority,
    };
  }
  return judged(status, family === 'machine' || family === 'link' ? writing.all : writing.others);
}

function resumesText(w: SurvivalWording, row: SurvivalRow): string {
  const { resumes } = w.text;
  if (isOutageLeaderDependent(row)) return resumes.newLeader;
  if (row.outcomes.some(({ recovers, leader }) => recovers === false && !leader))
    return resumes.never;
  if (row.outcomes.some(stopsWrites)) return resumes.repaired;
  const micros = Math.max(...row.outcomes.map((outcome) => outcome.resumesAfter));
  const time = shortDuration(micros);
  if (row.family === 'restart') return resumes.afterStart({ time });
  const when = micros === 0 ? resumes.atOnce : resumes.after({ time });
  const minority = busiestMinorityOf(row);
  return minority
    ? `${when}; ${resumes.minority({ names: siteListText(w, minority.stoppedSites) })}`
    : when;
}

function lostCell({ lost }: SurvivalMessages, row: SurvivalRow): Cell {
  const losing = row.outcomes.filter(losesWrites);
  const [atOnce] = losing
    .filter(({ failure }) => failure.kind !== 'cut-off-and-lost')
    .sort((a, b) => b.lossWindow - a.lossWindow);
  const cutFirst = losing.find(({ failure }) => failure.kind === 'cut-off-and-lost');
  // Writes can be lost in two ways: destroyed together with a site, or otherwise, such as in a
  // split brain. Find the worst case of the second kind. It is reported separately, because only
  // the first kind is limited by the replication lag.
  const [other] = losing
    .filter((outcome) => outcome.lostWrites > outcome.destroyedWrites)
    .sort((a, b) => b.lostWrites - a.lostWrites);
  const cell = (text: string, shown?: FailureOutcome) => ({
    ...judged(survivalStatusOf(row, losesWrites), text),
    shown,
  });
  if (atOnce?.lossWindow === Infinity) return cell(lost.all, atOnce);
  if (other) return cell(lost.some({ writeCount: other.lostWrites }), other);
  if (!atOnce) return cell(cutFirst ? lost.cutFirst : lost.none, cutFirst);
  const { lossWindow: micros } = atOnce;
  const time =
    micros > 10 * SECOND
      ? formatWholeSeconds(micros + SECOND - 1)
      : shortDuration(Math.max(100, micros));
  return { ...cell(lost.last({ time }), atOnce), notes: cutFirst ? [lost.cutFirst] : [] };
}

export const failureText = (w: SurvivalWording, { failure }: FailureOutcome): string =>
  w.text.failures[failure.fibre ? 'cable' : failure.kind](namesIn(w, failure));

/**
 * Describes a single simulated failure: when it happens, what fails, and how many writes are lost.
 */
export const failureCaseText = (w: SurvivalWording, outcome: FailureOutcome): string =>
  `${formatSimTime(outcome.replay.at)}: ${failureText(w, outcome)} · ${w.text.heads[2]}: ${outcome.lostWrites}`;

/**
 * Returns the texts of one row of the survival table: how many failures were tried, and the row's
 * three cells.
 */
export function survivalRowText(w: SurvivalWording, row: SurvivalRow) {
  const { text } = w;
  const { outcomes, total, coversAllData } = row;
  const failureCount = outcomes.filter(
    (outcome) => stopsWrites(outcome) || losesWrites(outcome),
  ).length;
  const tried = [
    failureCount > 0 && outcomes.length === total
      ? text.failing({ failureCount, totalCount: total })
      : total > 0 && text.tried({ triedCount: outcomes.length, totalCount: total }),
    !coversAllData && text.someData,
  ];
  const failover = requiredFailover(row);
  const stood = outcomes.find(
    ({ standIn }, nth) => standIn && (nth === 0 || !stopsWrites(outcomes[0]!)),
  );
  const isRemote = outcomes[0]?.stoppedSites.some((id) => !new Map(row.layout).has(id));
  const notes = [
    isRemote && row.levels.every((level) => level.startsWith('LOCAL_')) ? text.failover.local : [],
    stood ? text.standIn({ ...namesIn(w, stood.failure), b: w.name(stood.standIn!) }) : [],
    failover ? text.failover[failover] : [],
    row.family === 'link' && outcomes[0]?.leader && !isRemote ? text.failover.none : [],
  ].flat();
  const cells: Cell[] = outcomes[0]
    ? [
        { shown: outcomes[0], ...writingCell(w, row), notes },
        { text: resumesText(w, row) },
        lostCell(text, row),
      ]
    : [{ text: total === 0 ? text.noFailure : text.noWrites }, { text: '–' }, { text: '–' }];
  return { tried: tried.filter(Boolean).join(', '), cells };
}

/** Builds the report elements for the summary of what a layout survives. */
export function summaryElements(summary: SurvivalSummary): ReportElement[] {
  const { wording, headline, reason, change, title, bySite } = summary;
  const { text } = wording;
  const rows = summary.table.map((row) => {
    const { tried, cells } = survivalRowText(wording, row);
    const data = cells.map(({ tone, shown, notes = [], ...cell }) => {
      const worst = shown && row.total > 1 ? [`${text.worst}: ${failureText(wording, shown)}`] : [];
      const lines = [...worst, ...notes].map((note) => el('div.note', note));
      return el(tone ? `td.${tone}` : 'td', el('div', cell.text), lines);
    });
    return [
      [
        el(
          'div',
          text.families[row.family],
          row.family === summary.goal && el('b', ` (${text.goalMark})`),
        ),
        el('div.note', tried),
      ],
      ...data,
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
    ...(bySite ? [el('section.survives', table(bySite.head, bySite.rows))] : []),
  ];
}

export const survivalJson = (rows: SurvivalTable) =>
  rows.map((row) => ({
    family: row.family,
    status: survivalStatusOf(row),
    tried: row.outcomes.length,
    total: row.total,
    coversAllData: row.coversAllData,
    cases: row.outcomes.map(({ failure, resumesAfter, lossWindow, replay, ...rest }) => ({
      ...failure,
      atMs: replay.at / 1000,
      ...rest,
      resumesAfterMs: rest.writingSites.length > 0 ? resumesAfter / 1000 : null,
      losesWrites: rest.lostWrites + lossWindow > 0,
      lossWindowMs: lossWindow === Infinity ? null : lossWindow / 1000,
    })),
  }));

/** The incident report: what went wrong, why, which clients were affected, and when. */
import { ZERO_OUTCOME_COUNTS } from '../../../engine/internal.ts';
import { INCIDENT_CLASSES, KPI_UNITS, beginsFault, meetsTarget } from '../../model.ts';
import type {
  Advice,
  Alert,
  ImpactCause,
  IncidentReport,
  KpiName,
  KpiTargets,
} from '../../model.ts';
import { count, duration, formatSimTime } from '../../../ui/text/format.ts';
import {
  availabilityNotes,
  outcomeBreakdownText,
  windowLabelWithDuration,
} from '../../../ui/wording/outcome-parts.ts';
import { bullets, el, section, table } from '../report.ts';
import type { Report, ReportElement } from '../report.ts';
import {
  adviceText,
  describeIntervention,
  violationSentences,
  hasImpact,
  kpiText,
  abbreviatedNames,
  noAdviceText,
  abbreviatedList,
  splitBrainLines,
} from './wording.ts';
import type { OperateWording } from './wording.ts';

const unbroken = (text: string): string => text.replaceAll(' ', '\u00a0');

/**
 * Returns sentences about what happened, the most important first. The first sentence is the
 * headline.
 */
function findingsOf(w: OperateWording, incident: IncidentReport): string[] {
  const { report } = w.messages;
  const { requests, unansweredOrInconsistent, overdue, lateAnswers, stalls, kpis, recoveryPoint } =
    incident;
  if (!hasImpact(incident))
    return [requests > 0 ? report.fine({ requestCount: requests }) : report.noRequests];
  const stalled = [...new Set(stalls.map(({ site }) => site))];
  // Take the outage's length from the same data as the table of sites, so that the report never
  // gives two lengths for one outage.
  const longest = Math.max(
    0,
    ...incident.sites.flatMap(({ site, longestOutage }) =>
      stalled.includes(site) ? longestOutage : [],
    ),
  );
  const lines = [
    unansweredOrInconsistent > 0 &&
      report.wrong({ failedCount: unansweredOrInconsistent, requestCount: requests }),
    longest > 0 &&
      report.outage({
        placeNames: abbreviatedNames(w, 'place', stalled),
        durationText: duration(longest),
      }),
    ...splitBrainLines(w, incident),
    incident.splitBrains.length > 0 &&
      recoveryPoint > 0 &&
      report.recoveryPoint({ durationText: duration(recoveryPoint) }),
    overdue > 0 && report.overdue({ requestCount: overdue }),
    lateAnswers > 0 && report.late({ requestCount: lateAnswers }),
  ].filter((line) => line !== false);
  return lines.length > 0 ? lines : [report.slow({ durationText: duration(kpis.longestOutage!) })];
}

/**
 * Returns up to two lines of request counts, which match the dashboard's. The first covers the
 * whole run. The second covers the run's named time window if it has one, and otherwise the latest
 * fault.
 */
function windowLines(
  { messages }: OperateWording,
  { outcomes: { wholeRun, latestFault, namedWindow }, at }: IncidentReport,
) {
  const isRepeated = namedWindow?.window.since === 0 && namedWindow.window.until === null;
  return [wholeRun, isRepeated ? null : (namedWindow ?? latestFault)].map((outcomes) => {
    if (!outcomes || outcomes.requests + outcomes.overdue === 0) return null;
    const parts = [
      outcomeBreakdownText(messages, outcomes),
      messages.outcomes.answered(outcomes.availability),
      ...availabilityNotes(messages, outcomes),
    ];
    return el(
      'p',
      el('b', windowLabelWithDuration(messages, outcomes.window, at)),
      ` · ${parts.join(' · ')}`,
    );
  });
}

function promotionText(
  w: OperateWording,
  { at, host, ruleId, harm }: IncidentReport['harmfulPromotions'][number],
) {
  const { report } = w.messages;
  const promotion = { host: w.name('place', host), time: formatSimTime(at) };
  const cause =
    ruleId === null
      ? report.promotedByOperator(promotion)
      : report.promotedByRule({ ...promotion, ruleId });
  return `${cause} ${report.promotionHarm[harm]}`;
}

export function incidentSummary(w: OperateWording, incident: IncidentReport): ReportElement {
  const { report, classes } = w.messages;
  const { countsByClass: sizes, causes } = incident;
  const [largest] = INCIDENT_CLASSES.toSorted((a, b) => sizes[b] - sizes[a]);
  const { name, means: description } = classes[largest!];
  const [headline, ...findings] = findingsOf(w, incident);
  return el(
    'div.lead',
    el('p', el('strong', headline)),
    findings.map((line) => el('p', line)),
    incident.harmfulPromotions.map((promotion) => el('p', promotionText(w, promotion))),
    // Name the largest cause, unless it is `chosen-availability` (the system chose availability
    // over consistency) and the summary already describes a harmful promotion of a replica. That
    // promotion is the more specific explanation.
    causes.length > 0 &&
      (incident.harmfulPromotions.length === 0 || largest !== 'chosen-availability') &&
      el('p', report.mostly({ causeName: name, description })),
    windowLines(w, incident),
    violationSentences(w, incident).map((line) => el('p', line)),
  );
}

const counted = (
  operations: readonly number[],
  text = count(operations.length),
): ReportElement => ({
  ...el('span', text),
  countedOperations: operations,
});

export function causesSection(w: OperateWording, incident: IncidentReport): ReportElement {
  const { report, classes, reasons } = w.messages;
  const { causes, countsByClass: sizes, inconsistent } = incident;
  const { anomalies } = incident.outcomes.wholeRun;
  // Make a count link to its list of operations only if all the counted requests were sent. A
  // request that was never sent has no operation to list.
  const sumOf = (some: readonly ImpactCause[]) => {
    const sent = some.flatMap(({ operations }) => operations);
    const unsent = some.reduce((sum, { notSent }) => sum + notSent, 0);
    return unsent > 0 ? count(sent.length + unsent) : counted(sent);
  };
  const rows = INCIDENT_CLASSES.filter((kind) => sizes[kind] > 0).map((kind) => {
    const own = causes.filter((cause) => cause.class === kind);
    const evidence = own.map(({ reason, operations, notSent, firstAt, lastAt, sites }) => {
      const span = report.span({
        startTime: formatSimTime(firstAt),
        endTime: formatSimTime(lastAt),
      });
      const where = el('small', ` ${abbreviatedNames(w, 'place', sites)}; ${span}`);
      return el(
        'div',
        `${reasons[reason]} `,
        operations.length > 0 && counted(operations, `(${count(operations.length)})`),
        notSent > 0 &&
          `${operations.length > 0 ? ' + ' : ''}(${w.messages.outcomes.count.notSent({ count: notSent })})`,
        where,
      );
    });
    return [el('b', classes[kind].name), sumOf(own), evidence];
  });
  const total = [el('b', report.total), sumOf(causes), report.harm(incident)];
  return section(
    report.why,
    table(report.whyHeads, [...rows, total]),
    inconsistent > anomalies &&
      el('p.note', report.audited({ answerCount: inconsistent - anomalies })),
  );
}

/** Builds the section of the incident report that shows how each site's clients were affected. */
export function impactSection(w: OperateWording, { sites }: IncidentReport): ReportElement {
  const cell = (ids: readonly number[], count = 0) =>
    el(
      ids.length + count > 0 ? 'td.bad' : 'td',
      counted(ids),
      count > 0 && el('small', ` + ${w.messages.outcomes.count.notSent({ count })}`),
    );
  const rows = sites.map(({ site, requests, unanswered, notSent, inconsistent, longestOutage }) => [
    [
      w.name('place', site),
      el('small', ` ${unbroken(w.messages.report.requests({ requestCount: requests }))}`),
    ],
    cell(unanswered, notSent),
    cell(inconsistent),
    longestOutage > 0 ? duration(longestOutage) : '—',
  ]);
  return section(w.messages.report.who, table(w.messages.report.whoHeads, rows));
}

/**
 * The maximum number of rows in an incident's timeline. If there are more, rule changes and alerts
 * are dropped first, because there can be dozens of them.
 */
const ROWS_MAX = 30;
const urgencyOf = ({ name }: Alert): number => Number(name === 'outage' || name === 'splitBrain');

export function timelineSection(w: OperateWording, incident: IncidentReport): ReportElement {
  const { events, alerts, causes, ruleChanges } = incident;
  const { report, reasons, alerts: alertNames } = w.messages;
  // Group simultaneous interventions of the same kind into one row.
  const groups = new Map<string, { at: number; label: string; to: string[]; note: string }>();
  for (const { intervention, noticedAt } of events) {
    const [label, to] = describeIntervention(w, intervention);
    const noticed = noticedAt
      ? report.noticed({ detectionDelay: duration(noticedAt - intervention.at) })
      : report.unnoticed;
    const group = groups.get(`${intervention.at} ${label}`) ?? {
      at: intervention.at,
      label,
      to: [],
      note: '',
    };
    groups.set(`${intervention.at} ${label}`, {
      ...group,
      to: [...group.to, ...to],
      note: beginsFault(intervention) ? noticed : '',
    });
  }
  const row = (at: number, text: ReportElement | string, note: string) => ({ at, text, note });
  const all = [
    ...[...groups.values()].map(({ at, label, to, note }) =>
      row(at, el('b', to.length > 0 ? `${label}: ${abbreviatedList(w, to)}` : label), note),
    ),
    ...ruleChanges
      .filter(({ isPromotion }) => isPromotion)
      .map(({ at, host, ruleId }) =>
        row(
          at,
          el('b', `${report.promotion}: ${w.name('place', host)}`),
          report.byRule({ ruleId: ruleId! }),
        ),
      ),
    ...causes.map(({ firstAt, reason, client }) =>
      row(firstAt, reasons[reason], report.firstOf({ clientName: w.name('person', client) })),
    ),
    ...alerts
      .toSorted((a, b) => urgencyOf(b) - urgencyOf(a))
      .map(({ name, raisedAt, clearedAt, isTruePositive }) => {
        const end =
          clearedAt === null
            ? report.stillRaised
            : report.clearedAt({ clearedAt: formatSimTime(clearedAt) });
        const note = isTruePositive ? end : `${report.falseAlarm}; ${end}`;
        return row(raisedAt, report.alert({ name: alertNames[name] }), note);
      }),
    ...ruleChanges
      .filter(({ isPromotion }) => !isPromotion)
      .map(({ at, host, ruleId }) =>
        row(
          at,
          ruleId === null ? report.ruleEnded : report.ruleBegan({ ruleId }),
          w.name('place', host),
        ),
      ),
  ];
  const rows = all
    .slice(0, ROWS_MAX)
    .sort((a, b) => a.at - b.at)
    .map(({ at, text, note }) => [formatSimTime(at), [text, note && el('small', ` (${note})`)]]);
  return section(
    report.timeline,
    table(report.timelineHeads, rows),
    all.length > ROWS_MAX && el('p.note', w.messages.more({ moreCount: all.length - ROWS_MAX })),
  );
}

/**
 * Builds a table cell with a KPI's value, and with a symbol and a word that say whether the value
 * meets its target.
 */
export function kpiCell(
  { messages }: OperateWording,
  name: KpiName,
  incident: IncidentReport,
  targets: KpiTargets,
) {
  const value = incident.kpis[name];
  if (value === null) return el('td', el('small', messages.kpis.none));
  const { down, overdue } =
    name === 'availability' ? incident.outcomes.wholeRun : ZERO_OUTCOME_COUNTS;
  const isMet = meetsTarget(name, value, targets);
  const verdict = isMet ? `✓ ${messages.kpis.met}` : `✕ ${messages.kpis.missed}`;
  const notes = [
    down > 0 && messages.kpis.withDown({ requestCount: down }),
    name === 'availability' &&
      incident.stalled > 0 &&
      messages.kpis.withStalled({ requestCount: incident.stalled }),
    overdue > 0 && messages.outcomes.count.overdue({ count: overdue }),
  ].filter(Boolean);
  return el(
    isMet ? 'td.good' : 'td.bad',
    el('b', kpiText(name, value)),
    el('small', ` ${unbroken(verdict)}`),
    notes.length > 0 && el('small', ` (${notes.join(', ')})`),
  );
}

export const KPI_NAMES = Object.keys(KPI_UNITS) as KpiName[];

/** Maximum length of the share link in a printed report. A longer URL would take more paper than the report. */
const LINK_MAX = 600;

export interface IncidentReportInput {
  readonly language: string;
  readonly system: string;
  /** The name of the run's mode or strategy. */
  readonly setupName: string;
  readonly seed: number;
  readonly incident: IncidentReport;
  readonly targets: KpiTargets;
  /** The run's share link; null if the run is too large for one. */
  readonly link: string | null;
  /**
   * Suggested setting changes, or null. `rerunCount` is the number of simulations run to find them, and `before` is the
   * incident under the original settings.
   */
  readonly advice: { list: readonly Advice[]; rerunCount: number; before: IncidentReport } | null;
}

export function incidentReport(w: OperateWording, facts: IncidentReportInput): Report {
  const { report, kpis, advice: messages } = w.messages;
  const { incident, targets, advice } = facts;
  const kpiRows = KPI_NAMES.map((name) => [
    kpis.names[name],
    kpiCell(w, name, incident, targets),
    `${KPI_UNITS[name] === 'share' ? '≥' : '≤'}\u00a0${kpiText(name, targets[name])}`,
  ]);
  const advised = advice?.list
    .map((suggestion) => adviceText(w, advice.before, suggestion))
    .map(({ title, text }) => [el('b', title), `: ${text}`]);
  return {
    language: facts.language,
    title: report.title,
    subtitle: report.subtitle({ ...facts, simulatedUntil: formatSimTime(incident.at) }),
    pages: [
      [
        incidentSummary(w, incident),
        incident.unansweredOrInconsistent > 0 && causesSection(w, incident),
        advice &&
          section(
            messages.title,
            advice.rerunCount > 0 &&
              el(
                'p.note',
                `${messages.lead} ${messages.asOf({ simulatedUntil: formatSimTime(advice.before.at) })}`,
              ),
            advised?.length ? bullets(advised) : el('p', noAdviceText(w, advice.rerunCount)),
          ),
        el(
          'div.columns.dense',
          hasImpact(incident) && impactSection(w, incident),
          section(kpis.title, table(kpis.headers, kpiRows)),
        ),
        incident.events.length + incident.alerts.length + incident.unansweredOrInconsistent > 0 &&
          timelineSection(w, incident),
        facts.link !== null &&
          facts.link.length <= LINK_MAX &&
          section(report.repeat, el('p', el('code', facts.link))),
      ],
    ],
    footer: report.footer,
  };
}

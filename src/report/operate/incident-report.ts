/** The incident report: what went wrong, why, which clients were affected, and when. */
import {
  INCIDENT_CLASSES,
  KPIS,
  NO_COUNTS,
  beginsFault,
  meetsTarget,
} from '../../engine/internal.ts';
import type { Advice, Incident, KpiName, Targets } from '../../engine/internal.ts';
import { count, duration, moment } from '../../i18n/format.ts';
import { availabilityNotes, outcomeSum, windowName } from '../outcomes.ts';
import { bullets, el, section, table } from '../report.ts';
import type { Report, ReportElement } from '../report.ts';
import { adviceText, eventOf, guaranteeLines, kpiText, namesOf, someOf } from './wording.ts';
import type { Wording } from './wording.ts';

const unbroken = (text: string): string => text.replaceAll(' ', '\u00a0');

function headlineOf(
  { says: { report } }: Wording,
  { counted: { requests, wrong }, outcomes }: Incident,
): string {
  const { overdue } = outcomes.wholeRun;
  const waiting = overdue > 0 ? report.overdue({ n: overdue }) : '';
  if (wrong > 0) return `${report.wrong({ n: wrong, of: requests })} ${waiting}`.trim();
  return waiting || (requests > 0 ? report.fine({ n: requests }) : report.noRequests);
}

/** A line for each window, with the counts that the dashboard shows for it. */
function windowLines(
  { says }: Wording,
  { outcomes: { wholeRun, latestFault, named }, at }: Incident,
) {
  return [wholeRun, named ?? latestFault].map((one) => {
    if (!one || one.requests + one.overdue === 0) return null;
    const parts = [
      outcomeSum(says, one),
      says.outcomes.answered(one.availability),
      ...availabilityNotes(says, one),
    ];
    return el('p', el('b', windowName(says, one.window, at, true)), ` · ${parts.join(' · ')}`);
  });
}

export function summaryOf(w: Wording, incident: Incident): ReportElement {
  const { report, classes } = w.says;
  const { classes: sizes, causes } = incident.counted;
  const [largest] = INCIDENT_CLASSES.toSorted((a, b) => sizes[b] - sizes[a]);
  const { name, means } = classes[largest!];
  return el(
    'div.lead',
    el('p', el('strong', headlineOf(w, incident))),
    causes.length > 0 && el('p', report.mostly({ kind: name, means })),
    windowLines(w, incident),
    guaranteeLines(w, incident).map((line) => el('p', line)),
  );
}

const counted = (
  operations: readonly number[],
  text = count(operations.length),
): ReportElement => ({
  ...el('span', text),
  counts: operations,
});

export function causesOf(w: Wording, incident: Incident): ReportElement {
  const { report, classes, reasons } = w.says;
  const { causes, classes: sizes, wrong, inconsistent } = incident.counted;
  const { notSent, anomalies } = incident.outcomes.wholeRun;
  const sumOf = (some: typeof causes) => counted(some.flatMap(({ operations }) => operations));
  const rows = INCIDENT_CLASSES.filter((kind) => sizes[kind] > 0).map((kind) => {
    const own = causes.filter((cause) => cause.class === kind);
    const evidence = own.map(({ reason, operations, first, last, sites }) => {
      const span = report.span({ from: moment(first), to: moment(last) });
      const where = el('small', ` ${namesOf(w, 'place', sites)}; ${span}`);
      return el(
        'div',
        `${reasons[reason]} `,
        counted(operations, `(${count(operations.length)})`),
        where,
      );
    });
    return [el('b', classes[kind].name), sumOf(own), evidence];
  });
  const unsent =
    notSent > 0 ? [[el('b', report.notSent), count(notSent), report.notSentMeans]] : [];
  const total = [
    el('b', report.total),
    notSent > 0 ? count(wrong) : sumOf(causes),
    report.harm(incident.counted),
  ];
  return section(
    report.why,
    table(report.whyHeads, [...rows, ...unsent, total]),
    inconsistent > anomalies && el('p.note', report.audited({ n: inconsistent - anomalies })),
  );
}

export function impactOf(w: Wording, { counted: { sites } }: Incident): ReportElement {
  const cell = (ids: readonly number[], n = 0) =>
    el(
      ids.length + n > 0 ? 'td.bad' : 'td',
      counted(ids),
      n > 0 && el('small', ` + ${w.says.outcomes.count.notSent({ n })}`),
    );
  const rows = sites.map(({ site, requests, unanswered, notSent, inconsistent, longestOutage }) => [
    [w.name('place', site), el('small', ` ${unbroken(w.says.report.requests({ n: requests }))}`)],
    cell(unanswered, notSent),
    cell(inconsistent),
    longestOutage > 0 ? duration(longestOutage) : '—',
  ]);
  return section(w.says.report.who, table(w.says.report.whoHeads, rows));
}

/** The most rows in an incident's timeline. Alerts are dropped first, as a lossy network raises dozens. */
const ROWS_MAX = 30;

export function timelineOf(
  w: Wording,
  { events, alerts, counted: { causes } }: Incident,
): ReportElement {
  const { report, reasons, alerts: alertNames } = w.says;
  // Group simultaneous interventions of the same kind into one row.
  const groups = new Map<string, { at: number; label: string; to: string[]; note: string }>();
  for (const { what, noticedAt } of events) {
    const [label, to] = eventOf(w, what);
    const noticed = noticedAt
      ? report.noticed({ after: duration(noticedAt - what.at) })
      : report.unnoticed;
    const group = groups.get(`${what.at} ${label}`) ?? { at: what.at, label, to: [], note: '' };
    groups.set(`${what.at} ${label}`, {
      ...group,
      to: [...group.to, ...to],
      note: beginsFault(what) ? noticed : '',
    });
  }
  const row = (at: number, text: ReportElement | string, note: string) => ({ at, text, note });
  const all = [
    ...[...groups.values()].map(({ at, label, to, note }) =>
      row(at, el('b', to.length > 0 ? `${label}: ${someOf(w, to)}` : label), note),
    ),
    ...causes.map(({ first, reason, client }) =>
      row(first, reasons[reason], report.firstOf({ who: w.name('person', client) })),
    ),
    ...alerts.map(({ name, raised, cleared, isTrue }) => {
      const end = cleared === null ? report.stillRaised : report.clearedAt({ at: moment(cleared) });
      const note = isTrue ? end : `${report.falseAlarm}; ${end}`;
      return row(raised, report.alert({ name: alertNames[name] }), note);
    }),
  ];
  const rows = all
    .slice(0, ROWS_MAX)
    .sort((a, b) => a.at - b.at)
    .map(({ at, text, note }) => [moment(at), [text, note && el('small', ` (${note})`)]]);
  return section(
    report.timeline,
    table(report.timelineHeads, rows),
    all.length > ROWS_MAX && el('p.note', w.says.more({ n: all.length - ROWS_MAX })),
  );
}

/** A table cell with a KPI's value, plus a symbol and a word saying whether it meets its target. */
export function kpiCell({ says }: Wording, name: KpiName, incident: Incident, targets: Targets) {
  const value = incident.counted.kpis[name];
  if (value === null) return el('td', el('small', says.kpis.none));
  const { down, overdue } = name === 'availability' ? incident.outcomes.wholeRun : NO_COUNTS;
  const isMet = meetsTarget(name, value, targets) && overdue === 0;
  const verdict = isMet ? `✓ ${says.kpis.met}` : `✕ ${says.kpis.missed}`;
  const notes = [
    down > 0 && says.kpis.withDown({ n: down }),
    overdue > 0 && says.outcomes.count.overdue({ n: overdue }),
  ].filter(Boolean);
  return el(
    isMet ? 'td.good' : 'td.bad',
    el('b', kpiText(name, value)),
    el('small', ` ${unbroken(verdict)}`),
    notes.length > 0 && el('small', ` (${notes.join(', ')})`),
  );
}

export const KPI_NAMES = Object.keys(KPIS) as KpiName[];

/** Maximum length of the share link in a printed report. A longer URL would take more paper than the report. */
const LINK_MAX = 600;

export interface IncidentFacts {
  readonly language: string;
  readonly system: string;
  /** The name of the run's mode or settings preset. */
  readonly setup: string;
  readonly seed: number;
  readonly incident: Incident;
  readonly targets: Targets;
  /** The run's share link; null if the run is too large for one. */
  readonly link: string | null;
  /**
   * Suggested setting changes, or null. `reruns` is the number of simulations run to find them, and `before` is the
   * incident under the original settings.
   */
  readonly advice: { list: readonly Advice[]; reruns: number; before: Incident } | null;
}

export function incidentReport(w: Wording, facts: IncidentFacts): Report {
  const { report, kpis, advice: says } = w.says;
  const { incident, targets, advice } = facts;
  const kpiRows = KPI_NAMES.map((name) => [
    kpis.names[name],
    kpiCell(w, name, incident, targets),
    `${KPIS[name] === 'share' ? '≥' : '≤'}\u00a0${kpiText(name, targets[name])}`,
  ]);
  const advised = advice?.list
    .map((one) => adviceText(w, advice.before, one))
    .map(({ title, text }) => [el('b', title), `: ${text}`]);
  return {
    language: facts.language,
    title: report.title,
    subtitle: report.subtitle({ ...facts, at: moment(incident.at) }),
    pages: [
      [
        summaryOf(w, incident),
        incident.counted.wrong > 0 && causesOf(w, incident),
        advice &&
          section(
            says.title,
            el('p.note', `${says.lead} ${says.asOf({ at: moment(advice.before.at) })}`),
            advised?.length ? bullets(advised) : el('p', says.none({ n: advice.reruns })),
          ),
        el(
          'div.columns.dense',
          incident.counted.wrong > 0 && impactOf(w, incident),
          section(kpis.title, table(kpis.heads, kpiRows)),
        ),
        incident.events.length + incident.alerts.length + incident.counted.wrong > 0 &&
          timelineOf(w, incident),
        facts.link !== null &&
          facts.link.length <= LINK_MAX &&
          section(report.repeat, el('p', el('code', facts.link))),
      ],
    ],
    footer: report.footer,
  };
}

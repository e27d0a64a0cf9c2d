/** The incident report: what went wrong, why, which clients were affected, and when. */
import { INCIDENT_CLASSES, KPIS, beginsFault, meetsTarget } from '../../engine/internal.ts';
import type { Advice, Incident, KpiName, Targets } from '../../engine/internal.ts';
import { count, duration, moment } from '../../i18n/format.ts';
import { bullets, el, section, table } from '../report.ts';
import type { Report, ReportElement } from '../report.ts';
import { adviceText, eventOf, guaranteeLines, kpiText, namesOf, someOf } from './wording.ts';
import type { Wording } from './wording.ts';

const unbroken = (text: string): string => text.replaceAll(' ', '\u00a0');

export function summaryOf(w: Wording, incident: Incident): ReportElement {
  const { report, classes } = w.says;
  const { requests, wrong } = incident;
  const [largest] = INCIDENT_CLASSES.toSorted((a, b) => incident.classes[b] - incident.classes[a]);
  const headline =
    wrong > 0
      ? report.wrong({ n: wrong, of: requests })
      : requests > 0
        ? report.fine({ n: requests })
        : report.noRequests;
  const { name, means } = classes[largest!];
  return el(
    'div.lead',
    el('p', el('strong', headline)),
    wrong > 0 && el('p', report.mostly({ kind: name, means })),
    incident.waiting > 0 && el('p', el('strong', report.waiting({ n: incident.waiting }))),
    incident.skipped > 0 && el('p', report.skipped({ n: incident.skipped })),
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
  const { causes, violations, staleReads, kpis } = incident;
  const sumOf = (some: typeof causes) => counted(some.flatMap(({ operations }) => operations));
  const rows = INCIDENT_CLASSES.filter((kind) => incident.classes[kind] > 0).map((kind) => {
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
  const total = [el('b', report.total), sumOf(causes), report.harm(incident)];
  const overlapping = { violations, staleReads, lostWrites: kpis.lostWrites! };
  return section(
    report.why,
    table(report.whyHeads, [...rows, total]),
    Math.max(...Object.values(overlapping)) > 0 && el('p.note', report.overlap(overlapping)),
  );
}

export function impactOf(w: Wording, { sites }: Incident): ReportElement {
  const rows = sites.map(({ site, requests, unanswered, inconsistent, longestOutage }) => [
    [w.name('place', site), el('small', ` ${unbroken(w.says.report.requests({ n: requests }))}`)],
    ...[unanswered, inconsistent].map((ids) => el(ids.length > 0 ? 'td.bad' : 'td', counted(ids))),
    longestOutage > 0 ? duration(longestOutage) : '—',
  ]);
  return section(w.says.report.who, table(w.says.report.whoHeads, rows));
}

/** The most rows in an incident's timeline. Alerts are dropped first, as a lossy network raises dozens. */
const ROWS_MAX = 30;

export function timelineOf(w: Wording, { events, alerts, causes }: Incident): ReportElement {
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
export function kpiCell({ says }: Wording, name: KpiName, { kpis }: Incident, targets: Targets) {
  const value = kpis[name];
  if (value === null) return el('td', el('small', says.kpis.none));
  const isMet = meetsTarget(name, value, targets);
  const verdict = isMet ? `✓ ${says.kpis.met}` : `✕ ${says.kpis.missed}`;
  return el(
    isMet ? 'td.good' : 'td.bad',
    el('b', kpiText(name, value)),
    el('small', ` ${unbroken(verdict)}`),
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
        incident.wrong > 0 && causesOf(w, incident),
        advice &&
          section(
            says.title,
            el('p.note', `${says.lead} ${says.asOf({ at: moment(advice.before.at) })}`),
            advised?.length ? bullets(advised) : el('p', says.none({ n: advice.reruns })),
          ),
        el(
          'div.columns.dense',
          incident.wrong > 0 && impactOf(w, incident),
          section(kpis.title, table(kpis.heads, kpiRows)),
        ),
        incident.events.length + incident.alerts.length + incident.wrong > 0 &&
          timelineOf(w, incident),
        facts.link !== null &&
          facts.link.length <= LINK_MAX &&
          section(report.repeat, el('p', el('code', facts.link))),
      ],
    ],
    footer: report.footer,
  };
}

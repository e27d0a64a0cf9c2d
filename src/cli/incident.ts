/** `simulate --incident`, plus helpers shared with the other commands that report on failures. */
import { MODES, modeOf, strategyOf } from '../engine/internal.ts';
import { KPIS, TARGETS, adviceOf, alternativesTo, meetsTarget } from '../tools/model.ts';
import type { Language } from '../engine/internal.ts';
import type { Incident } from '../tools/model.ts';
import { en } from '../tools/test-layout/text/operate/en.ts';
import { hiLatn } from '../tools/test-layout/text/operate/hi-latn.ts';
import { hi } from '../tools/test-layout/text/operate/hi.ts';
import { modeLabelsIn } from '../ui/text/protocols/index.ts';
import { htmlOf } from '../tools/reports/html.ts';
import { KPI_NAMES, incidentReport } from '../tools/reports/operate/incident-report.ts';
import type { Wording } from '../tools/reports/operate/wording.ts';
import { plainTextOf } from '../tools/reports/plain-text.ts';
import { linkTo } from '../formats/link/link-to.ts';
import type { ChosenRun, SimulateOptions } from './chosen-run.ts';
import { TARGETS_OPTION } from './definitions/shared.ts';
import { inMs } from './milliseconds.ts';
import type { RunReport } from './report.ts';
import { runTasks } from './tasks.ts';
import { forTerminal } from './usage.ts';

/**
 * Returns the translated wording for CLI reports. Things are named by their ids instead of their
 * display names, so that users can paste the names into options.
 */
export const wordingIn = (language: Language): Wording => ({
  messages: { en, 'hi-Latn': hiLatn, hi }[language],
  name: (kind, id) => {
    const mode = kind === 'mode' && MODES.find((candidate) => candidate === id);
    return mode ? modeLabelsIn(language)[mode].technicalName : id;
  },
});

/**
 * Returns the name of the run's strategy, or the name of its consistency mode if it has no
 * strategy.
 */
export const setupOf = ({ name }: Wording, { run, scenario }: ChosenRun): string =>
  String(strategyOf(run) ?? name('mode', modeOf(scenario)));

const periodJson = <Period extends { since: number; until: number | null }>({
  since,
  until,
  ...rest
}: Period) => ({ ...rest, sinceMs: inMs(since), untilMs: inMs(until) });

export function incidentJson(incident: Incident) {
  const {
    requests,
    unansweredOrInconsistent,
    unanswered,
    inconsistent,
    countsByClass,
    violatedGuarantees,
    kpis,
  } = incident;
  return {
    requests,
    wrong: unansweredOrInconsistent,
    unanswered,
    inconsistent,
    waiting: incident.queuedRequests,
    skipped: incident.unsentRequests,
    late: incident.lateAnswers,
    stalled: incident.stalled,
    overdue: incident.overdue,
    stalls: incident.stalls.map(periodJson),
    splitBrains: incident.splitBrains.map(periodJson),
    recoveryPointMs: inMs(incident.recoveryPoint),
    classes: countsByClass,
    broken: violatedGuarantees,
    kpis: Object.fromEntries(
      KPI_NAMES.map((name) =>
        KPIS[name] === 'time' ? [`${name}Ms`, inMs(kpis[name])] : [name, kpis[name]],
      ),
    ),
  };
}

function detailsJson(incident: Incident) {
  const { causes, sites, events, suspicions, alerts, ruleChanges, harmfulPromotions } = incident;
  return {
    ruleChanges: ruleChanges.map(({ at, ...rest }) => ({ ...rest, atMs: inMs(at) })),
    harmfulPromotions: harmfulPromotions.map(({ at, ...rest }) => ({ ...rest, atMs: inMs(at) })),
    causes: causes.map(({ operations, firstAt, lastAt, ...rest }) => ({
      ...rest,
      count: operations.length + rest.notSent,
      firstMs: inMs(firstAt),
      lastMs: inMs(lastAt),
    })),
    sites: sites.map(({ unanswered, inconsistent, longestOutage, ...rest }) => ({
      ...rest,
      unanswered: unanswered.length + rest.notSent,
      inconsistent: inconsistent.length,
      longestOutageMs: inMs(longestOutage),
    })),
    events: events.map(({ intervention, noticedAt }) => ({
      kind: intervention.kind,
      atMs: inMs(intervention.at),
      noticedAtMs: inMs(noticedAt),
    })),
    suspicions: suspicions.map(({ observer, suspectedHosts, since, until, faultSince }) => ({
      by: observer,
      of: suspectedHosts,
      sinceMs: inMs(since),
      untilMs: inMs(until),
      faultSinceMs: inMs(faultSince),
    })),
    alerts: alerts.map(({ name, raisedAt, clearedAt, isTruePositive }) => ({
      name,
      raisedMs: inMs(raisedAt),
      clearedMs: inMs(clearedAt),
      isTrue: isTruePositive,
    })),
  };
}

export async function incidentOutput(
  chosen: ChosenRun,
  options: SimulateOptions,
  report: RunReport,
  language: Language,
) {
  const { run, scenario, endTime: until } = chosen;
  const w = wordingIn(language);
  const [[incident]] = (await runTasks('incident', [{ run, until }])) as [[Incident]];
  const { unansweredOrInconsistent } = incident;
  const others = unansweredOrInconsistent > 0 ? alternativesTo(run, scenario) : [];
  const reruns = await runTasks(
    'incident',
    others.map((other) => ({ run: other.run, until })),
    (finishedRuns) => w.messages.battery.progress({ finishedRuns, totalRuns: others.length }),
  );
  const list = adviceOf(incident, others, reruns.flat());
  const targets = TARGETS[options.targets ?? TARGETS_OPTION.default];
  if (options.json) {
    const missed = KPI_NAMES.filter(
      (name) => meetsTarget(name, incident.kpis[name], targets) === false,
    );
    const advice = list.map(({ run: other, ...rest }) => ({
      ...rest,
      link: linkTo({ run: other, until }),
    }));
    return {
      ...report,
      incident: { ...incidentJson(incident), missed, ...detailsJson(incident), advice },
    };
  }
  const printable = incidentReport(w, {
    language,
    system: scenario.name,
    setupName: setupOf(w, chosen),
    seed: run.seed,
    incident,
    targets,
    advice:
      unansweredOrInconsistent > 0
        ? { list, rerunCount: reruns.flat().filter(Boolean).length, before: incident }
        : null,
    link: report.link,
  });
  return options.html ? htmlOf(printable) : forTerminal(plainTextOf(printable));
}

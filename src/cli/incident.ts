/** `simulate --incident`, plus helpers shared with the other commands that report on failures. */
import { SWITCHABLE_MODES, modeOf, strategyOf } from '../engine/internal.ts';
import {
  KPI_UNITS,
  KPI_TARGET_PRESETS,
  adviceFromReruns,
  alternativeRunsFor,
  meetsTarget,
} from '../tools/model.ts';
import type { Language } from '../engine/internal.ts';
import type { IncidentReport } from '../tools/model.ts';
import { en } from '../tools/test-layout/text/operate/en.ts';
import { hiLatn } from '../tools/test-layout/text/operate/hi-latn.ts';
import { hi } from '../tools/test-layout/text/operate/hi.ts';
import { modeLabelsIn } from '../ui/text/protocols/index.ts';
import { reportToHtml } from '../tools/reports/html.ts';
import { KPI_NAMES, incidentReport } from '../tools/reports/operate/incident-report.ts';
import type { OperateWording } from '../tools/reports/operate/wording.ts';
import { reportToPlainText } from '../tools/reports/plain-text.ts';
import { linkFragmentForRun } from '../formats/link/link-to.ts';
import type { ChosenRun, SimulateOptions } from './chosen-run.ts';
import { TARGETS_OPTION } from './definitions/shared.ts';
import { microsToMs } from './milliseconds.ts';
import type { RunReport } from './report.ts';
import { runTasks } from './tasks.ts';
import { withPlainSpaces } from './usage.ts';

/**
 * Returns the wording of CLI reports in `language`. It calls sites and other scenario items by
 * their ids instead of their display names, so that users can paste the ids into options.
 */
export const cliWordingFor = (language: Language): OperateWording => ({
  messages: { en, 'hi-Latn': hiLatn, hi }[language],
  name: (kind, id) => {
    const mode = kind === 'mode' && SWITCHABLE_MODES.find((candidate) => candidate === id);
    return mode ? modeLabelsIn(language)[mode].technicalName : id;
  },
});

/**
 * Returns the name of the run's strategy (a preset of settings that the scenario defines). If the
 * run uses no strategy, returns the name of its consistency mode.
 */
export const strategyOrModeName = (
  { name }: OperateWording,
  { run, scenario }: ChosenRun,
): string => String(strategyOf(run) ?? name('mode', modeOf(scenario)));

const periodJson = <Period extends { since: number; until: number | null }>({
  since,
  until,
  ...rest
}: Period) => ({ ...rest, sinceMs: microsToMs(since), untilMs: microsToMs(until) });

export function incidentJson(incident: IncidentReport) {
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
    recoveryPointMs: microsToMs(incident.recoveryPoint),
    classes: countsByClass,
    broken: violatedGuarantees,
    kpis: Object.fromEntries(
      KPI_NAMES.map((name) =>
        KPI_UNITS[name] === 'time' ? [`${name}Ms`, microsToMs(kpis[name])] : [name, kpis[name]],
      ),
    ),
  };
}

function detailsJson(incident: IncidentReport) {
  const { causes, sites, events, suspicions, alerts, ruleChanges, harmfulPromotions } = incident;
  return {
    ruleChanges: ruleChanges.map(({ at, ...rest }) => ({ ...rest, atMs: microsToMs(at) })),
    harmfulPromotions: harmfulPromotions.map(({ at, ...rest }) => ({
      ...rest,
      atMs: microsToMs(at),
    })),
    causes: causes.map(({ operations, firstAt, lastAt, ...rest }) => ({
      ...rest,
      count: operations.length + rest.notSent,
      firstMs: microsToMs(firstAt),
      lastMs: microsToMs(lastAt),
    })),
    sites: sites.map(({ unanswered, inconsistent, longestOutage, ...rest }) => ({
      ...rest,
      unanswered: unanswered.length + rest.notSent,
      inconsistent: inconsistent.length,
      longestOutageMs: microsToMs(longestOutage),
    })),
    events: events.map(({ intervention, noticedAt }) => ({
      kind: intervention.kind,
      atMs: microsToMs(intervention.at),
      noticedAtMs: microsToMs(noticedAt),
    })),
    suspicions: suspicions.map(({ observer, suspectedHosts, since, until, faultSince }) => ({
      by: observer,
      of: suspectedHosts,
      sinceMs: microsToMs(since),
      untilMs: microsToMs(until),
      faultSinceMs: microsToMs(faultSince),
    })),
    alerts: alerts.map(({ name, raisedAt, clearedAt, isTruePositive }) => ({
      name,
      raisedMs: microsToMs(raisedAt),
      clearedMs: microsToMs(clearedAt),
      isTrue: isTruePositive,
    })),
  };
}

/**
 * Returns the output of `simulate --incident`: an object for `--json`, and otherwise the report as
 * HTML or plain text.
 */
export async function incidentOutput(
  chosen: ChosenRun,
  options: SimulateOptions,
  report: RunReport,
  language: Language,
) {
  const { run, scenario, endTime: until } = chosen;
  const w = cliWordingFor(language);
  const [[incident]] = (await runTasks('incident', [{ run, until }])) as [[IncidentReport]];
  const { unansweredOrInconsistent } = incident;
  const others = unansweredOrInconsistent > 0 ? alternativeRunsFor(run, scenario) : [];
  const reruns = await runTasks(
    'incident',
    others.map((other) => ({ run: other.run, until })),
    (finishedRuns) => w.messages.battery.progress({ finishedRuns, totalRuns: others.length }),
  );
  const list = adviceFromReruns(incident, others, reruns.flat());
  const targets = KPI_TARGET_PRESETS[options.targets ?? TARGETS_OPTION.default];
  if (options.json) {
    const missed = KPI_NAMES.filter(
      (name) => meetsTarget(name, incident.kpis[name], targets) === false,
    );
    const advice = list.map(({ run: other, ...rest }) => ({
      ...rest,
      link: linkFragmentForRun({ run: other, until }),
    }));
    return {
      ...report,
      incident: { ...incidentJson(incident), missed, ...detailsJson(incident), advice },
    };
  }
  const printable = incidentReport(w, {
    language,
    system: scenario.name,
    setupName: strategyOrModeName(w, chosen),
    seed: run.seed,
    incident,
    targets,
    advice:
      unansweredOrInconsistent > 0
        ? { list, rerunCount: reruns.flat().filter(Boolean).length, before: incident }
        : null,
    link: report.link,
  });
  return options.html ? reportToHtml(printable) : withPlainSpaces(reportToPlainText(printable));
}

/** Text about incidents, fault test suites and fault searches, shared by the UI and the CLI. */
import { parseSetInterventionPath } from '../../../engine/internal.ts';
import {
  KPI_UNITS,
  isAboutSafety,
  liveReplicaAvailability,
  overallStatusOf,
  repairsFault,
  untestedReasonOf,
  lowestAvailabilitySite,
} from '../../model.ts';
import type { Intervention } from '../../../engine/internal.ts';
import type {
  Advice,
  BatteryPlan,
  BatteryRun,
  FaultSearchProgress,
  ChecklistAnswer,
  FaultSearchGoal,
  HostSuspicion,
  IncidentReport,
  KpiName,
  KpiTargets,
} from '../../model.ts';
import { count, duration, list, formatSimTime } from '../../../ui/text/format.ts';
import { nameOrId } from '../../../ui/text/names.ts';
import type { OperateMessages } from '../../test-layout/text/operate/en.ts';
import { failureCaseText } from '../survival.ts';
import type { SurvivalWording } from '../survival.ts';

/** The texts and display names for the operator's tools: incident reports and failure tests. */
export interface OperateWording {
  readonly messages: OperateMessages;
  /** Returns the display name for an id. The kind `place` covers sites, hosts and regions. */
  readonly name: (kind: 'place' | 'link' | 'person' | 'mode' | 'strategy', id: string) => string;
}

/** Adapts the wording for the table of the failures that a layout survives. */
export const toSurvivalWording = ({ messages, name }: OperateWording): SurvivalWording => ({
  text: messages.survival,
  name: (id) => name('place', id),
});

/** Formats a fraction as a percentage, rounding down so that only exactly 1 shows as 100 %. */
const percent = (share: number): string => `${Math.floor(share * 10_000 + 1e-7) / 100}\u00a0%`;

const FORMATS = { share: percent, time: duration, count };
export const kpiText = (name: KpiName, value: number): string => FORMATS[KPI_UNITS[name]](value);

const MAX_LISTED = 4;

/**
 * Joins items into a list. A long list is cut short, and ends with the number of items left out.
 */
export function abbreviatedList({ messages }: OperateWording, items: readonly string[]): string {
  if (items.length <= MAX_LISTED + 1) return list(items, messages.and);
  return `${items.slice(0, MAX_LISTED).join(', ')} ${messages.more({ moreCount: items.length - MAX_LISTED })}`;
}

/** Lists the display names of `ids`. A long list is cut short, as in `abbreviatedList`. */
export const abbreviatedNames = (
  w: OperateWording,
  kind: Parameters<OperateWording['name']>[0],
  ids: readonly string[],
) =>
  abbreviatedList(
    w,
    ids.map((id) => w.name(kind, id)),
  );

/** Describes an intervention: its label, and the names of what it affected. */
export function describeIntervention(
  { messages, name }: OperateWording,
  intervention: Intervention,
): [string, string[]] {
  const set = intervention.kind === 'set' ? parseSetInterventionPath(intervention.path) : null;
  if (set) {
    const label = messages.events[repairsFault(intervention) ? 'normal' : set.what];
    return [label, set.id ? [name(set.what === 'disk' ? 'place' : 'link', set.id)] : []];
  }
  const label = nameOrId(messages.events, intervention.kind);
  if ('fibres' in intervention) return [label, intervention.fibres.map((id) => name('link', id))];
  if ('pairs' in intervention)
    return [
      label,
      intervention.pairs.map((pair) => pair.map((id) => name('place', id)).join(' → ')),
    ];
  if ('client' in intervention) return [label, [name('person', intervention.client)]];
  if ('host' in intervention) return [label, [name('place', intervention.host)]];
  if ('hosts' in intervention) return [label, intervention.hosts.map((id) => name('place', id))];
  return [label, 'mode' in intervention ? [name('mode', intervention.mode)] : []];
}

/**
 * Says which hosts an observing host suspects to have failed. If it suspects none, says that it
 * lacks a majority.
 */
export function suspicionText(
  w: OperateWording,
  { observer: host, suspectedHosts }: HostSuspicion,
): string {
  const { monitor } = w.messages;
  const observer = w.name('place', host);
  return suspectedHosts.length === 0
    ? monitor.noMajority({ observer })
    : monitor.suspects({ observer, suspect: abbreviatedNames(w, 'place', suspectedHosts) });
}

/**
 * Describes an incident's violations in up to two sentences. The first lists the guarantees that the system broke. The
 * second lists violated invariants that it never promised to keep.
 */
export function violationSentences(
  w: OperateWording,
  { violatedGuarantees, violatedInvariants }: IncidentReport,
): string[] {
  const { report, guarantees, and } = w.messages;
  const others = violatedInvariants
    .map(({ name }) => name)
    .filter((name) => !violatedGuarantees.includes(name));
  const named = (ids: readonly string[]) => ({
    guaranteeNames: list(
      ids.map((id) => nameOrId(guarantees, id)),
      and,
    ),
  });
  return [
    ...(violatedGuarantees.length > 0 ? [report.broken(named(violatedGuarantees))] : []),
    ...(others.length > 0 ? [report.notPromised(named(others))] : []),
  ];
}

/**
 * Describes the longest period of split brain. If there were several periods, adds a line with
 * their total duration.
 */
export function splitBrainLines(w: OperateWording, { splitBrains, at }: IncidentReport): string[] {
  const periods = splitBrains.map((brain) => ({
    ...brain,
    length: (brain.until ?? at) - brain.since,
  }));
  const [longest, ...others] = periods.sort((a, b) => b.length - a.length);
  if (!longest) return [];
  const { report } = w.messages;
  const { hosts, since, length } = longest;
  const total = periods.reduce((sum, period) => sum + period.length, 0);
  return [
    report.splitBrain({
      hosts: abbreviatedNames(w, 'place', hosts),
      startTime: formatSimTime(since),
      durationText: duration(length),
    }),
    ...(others.length > 0 ? [report.splitBrainTotal({ durationText: duration(total) })] : []),
  ];
}

/**
 * Returns true if a request failed or was late, a site stalled, or a service had several primaries.
 */
export const hasImpact = ({
  unansweredOrInconsistent,
  lateAnswers,
  overdue,
  kpis,
  splitBrains,
}: IncidentReport): boolean =>
  unansweredOrInconsistent + lateAnswers + overdue + kpis.longestOutage! + splitBrains.length > 0;

export const noAdviceText = ({ messages: { advice } }: OperateWording, reruns: number): string =>
  reruns > 0 ? advice.none({ runCount: reruns }) : advice.noAlternative;

export function adviceText(
  { messages, name }: OperateWording,
  before: IncidentReport,
  advice: Advice,
) {
  const { kind, id, helps, givesUp } = advice;
  const other = helps === 'unanswered' ? 'inconsistent' : 'unanswered';
  const change = (harm: typeof helps) =>
    messages.advice[harm]({ countBefore: before[harm], countAfter: advice[harm] });
  const joint = advice[other] > before[other] ? `, ${messages.advice.but} ` : ', ';
  const figures = `${change(helps)}${joint}${change(other)}`;
  const guaranteeNames = list(
    givesUp.map((guarantee) => nameOrId(messages.guarantees, guarantee)),
    messages.and,
  );
  return {
    title:
      kind === 'no-bug' || kind === 'no-takeover'
        ? messages.advice.without[kind]
        : kind === 'level' || kind === 'setting'
          ? id
          : name(kind, id),
    text: givesUp.length > 0 ? messages.advice.givesUp({ figures, guaranteeNames }) : figures,
  };
}

const waitingIn = (
  { messages }: OperateWording,
  { queuedRequests: requestCount }: IncidentReport,
): string[] => (requestCount > 0 ? [messages.battery.waiting({ requestCount })] : []);

/**
 * Returns the title and the description of one run from the battery (the standard set of fault
 * tests).
 */
export function batteryRunText(w: OperateWording, run: BatteryRun) {
  const { test, failureTargets, incident, verdict } = run;
  const { battery, report } = w.messages;
  const places = failureTargets.map((id) => w.name('place', id));
  const joint = { 'one-way': ' → ', 'partial-partition': ' ↔ ' }[test as string];
  const { requests: requestCount, stalled, longestLiveOutage, outcomes } = incident;
  const share = liveReplicaAvailability(incident);
  const { down } = outcomes.wholeRun;
  const cost = hasImpact(incident)
    ? [
        battery.cost({ requestCount, harmSummary: report.harm(incident) }),
        stalled > 0 && report.late({ requestCount: stalled }),
        share !== null &&
          (share < 1 || longestLiveOutage + down > 0) &&
          battery.served({
            availability: percent(share),
            longestOutage: duration(longestLiveOutage),
          }),
        share !== null && down > 0 && battery.withoutDown({ requestCount: down }),
      ]
    : [
        requestCount > 0 &&
          incident.violatedInvariants.length === 0 &&
          report.fine({ requestCount }),
      ];
  const untested = verdict === 'untested' && untestedReasonOf(run, incident);
  // Whether the text names the violation. A broken guarantee is always named. An invariant that was never guaranteed is
  // named only if there are no inconsistent replies to report instead.
  const isNamed = incident.violatedGuarantees.length > 0 || incident.inconsistent === 0;
  return {
    title: (joint ? places.join(joint) : abbreviatedList(w, places)) || battery.everywhere,
    text: [
      ...violationSentences(w, incident).slice(0, isNamed ? 1 : 0),
      ...splitBrainLines(w, incident),
      ...cost,
      ...waitingIn(w, incident),
      untested && battery.whyUntested[untested],
    ]
      .filter(Boolean)
      .join(' '),
  };
}

export const availabilityLegend = ({ messages }: OperateWording, targets: KpiTargets): string =>
  messages.battery.availabilityLegend({
    availability: percent(targets.availability),
    longestOutage: duration(targets.longestOutage),
  });

/** Names a run after its failure and the failure's targets. */
function runName(w: OperateWording, run: BatteryRun): string {
  const { tests, otherRuns } = w.messages.battery;
  const name = { ...tests, ...otherRuns }[run.test];
  return run.failureTargets.length > 0 && run.test !== 'load'
    ? `${name}, ${batteryRunText(w, run).title}`
    : name;
}

const FORMAT_BY_QUESTION: Readonly<Record<ChecklistAnswer['name'], (value: number) => string>> = {
  choice: percent,
  consensus: duration,
  quorum: duration,
  detection: duration,
  conflicts: count,
  capacity: percent,
  recovery: count,
  safety: count,
  'site-loss': duration,
};

/**
 * Returns the answer to a question of the readiness checklist: the measured value, or the reason
 * why there is none.
 */
export function checklistAnswerText(
  w: OperateWording,
  { name, run, value, limit }: ChecklistAnswer,
  plan: BatteryPlan,
  all: readonly BatteryRun[],
): string {
  const { checklist: messages, battery } = w.messages;
  if (!run && name === 'capacity') return plan.hasQueues ? messages.noLoad : messages.noQueues;
  if (!run && name === 'recovery') return battery.whyUntested['no-writes'];
  if (!run) return name === 'consensus' ? messages.noLeader : battery.untested;
  if (run.verdict === 'broken' && isAboutSafety(name))
    return violationSentences(w, run.incident)[0]!;
  const isOfSeveralTests =
    name === 'quorum' || name === 'detection' || name === 'conflicts' || name === 'site-loss';
  if (name === 'site-loss' && value === null)
    return messages.stops({ placeName: w.name('place', run.failureTargets[0]!) });
  const source =
    isOfSeveralTests && value !== 0 ? [messages.worstRun({ name: runName(w, run) })] : [];
  if (value === null)
    return [name === 'detection' ? messages.neverNoticed : messages.neverConverged, ...source].join(
      ' ',
    );
  const worst = name === 'choice' && lowestAvailabilitySite(run.incident)?.site;
  const site = worst ? `${w.name('place', worst)}, ` : '';
  const loads = all
    .filter(({ test }) => test === 'load' && name === 'capacity')
    .map(({ failureTargets, incident }) =>
      messages.load({
        loadFactor: failureTargets[0]!,
        availability: percent(incident.kpis.availability ?? 0),
        p99: incident.p99 === null ? '—' : duration(incident.p99),
      }),
    );
  const target = messages.target({ limit: FORMAT_BY_QUESTION[name](limit) });
  const waiting = name === 'choice' || name === 'capacity' ? waitingIn(w, run.incident) : [];
  const measured = `${messages.measured[name]}: ${site}${FORMAT_BY_QUESTION[name](value)} (${target})`;
  return [[measured, ...source].join(' · '), ...loads, ...waiting].join('; ');
}

const STATUSES = { yes: 'met', no: 'missed', unknown: 'not-tested' } as const;
const ANSWERS = { met: 'yes', missed: 'no', 'not-tested': 'unknown' } as const;

export const worstAnswerOf = (answers: readonly ChecklistAnswer[]): ChecklistAnswer['answer'] =>
  ANSWERS[overallStatusOf(answers.map(({ answer }) => ({ status: STATUSES[answer] })))];

/**
 * Describes the result so far of a search for harmful faults: a headline, the faults that were
 * found, and their effect.
 */
export function faultSearchLines(
  w: OperateWording,
  goal: FaultSearchGoal,
  progress: FaultSearchProgress,
) {
  const { runsTried, counterexample, isOver, isUntested } = progress;
  const { break: messages, events, report } = w.messages;
  if (!counterexample && isUntested) return [w.messages.battery.untested];
  if (!counterexample)
    return [(isOver ? messages.none : messages.searching)({ runCount: runsTried })];
  const { faults, incident, outcome } = counterexample;
  if (outcome) return [failureCaseText(toSurvivalWording(w), outcome)];
  const { firstViolation, causes, sites, kpis, violatedGuarantees } = incident;
  const loser = causes.find(({ reason }) => reason === 'lost-write');
  const silenced = sites.filter(({ longestOutage }) => longestOutage === kpis.longestOutage);
  const effects = {
    violation: firstViolation
      ? (firstViolation.isRace ? messages.race : messages.disagree)({
          clientNames: abbreviatedNames(w, 'person', firstViolation.clients),
        })
      : violationSentences(w, incident).at(-1),
    'lost-write': loser && messages.lost({ clientName: w.name('person', loser.client) }),
    outage: messages.silenced({
      durationText: duration(kpis.longestOutage!),
      placeNames: abbreviatedNames(
        w,
        'place',
        silenced.map(({ site }) => site),
      ),
    }),
  };
  const guarantee =
    violatedGuarantees.length > 0
      ? violationSentences(w, incident)[0]
      : goal !== 'outage' && messages.allowed;
  const lines = [
    faults.length === 0
      ? messages.noFault
      : messages.faults({ faultCount: faults.length, runCount: runsTried }),
    ...faults.map(({ kind, target, from, to }) => {
      const what = `${kind === 'block' ? messages.deaf : events[kind]}: ${w.name(kind === 'cut' ? 'link' : 'place', target)}`;
      return `${what}, ${report.span({ startTime: formatSimTime(from), endTime: formatSimTime(to) })}`;
    }),
    effects[goal],
    guarantee,
  ];
  return [...new Set(lines.filter((line) => typeof line === 'string'))];
}

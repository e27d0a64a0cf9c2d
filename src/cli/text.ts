/** Formats the results of `simulate` as plain text. */

import { overall } from '../engine/internal.ts';
import type { Scenario } from '../engine/internal.ts';
import type { CliWords } from './text/index.ts';
import {
  availabilityNotes,
  outcomeBreakdownText,
  windowLabelWithDuration,
} from '../ui/wording/outcome-parts.ts';
import {
  unsupportedDefaultRows,
  findingRows,
  truncatedList,
  failureReasonRows,
} from './findings-text.ts';
import type { BatchReport } from './batch.ts';
import type { RunReport } from './report.ts';
import type { OutcomesJson } from './outcomes.ts';

const whole = new Intl.NumberFormat('en-IN', { maximumFractionDigits: 0 });
const count = (value: number): string => whole.format(value);
const percent = (share: number | null): string | null =>
  share === null ? null : `${(share * 100).toFixed(1)} %`;
/**
 * Formats milliseconds as seconds, rounded to the millisecond to avoid floating-point noise such as
 * 12.674950999999998.
 */
const seconds = (millis: number): string => String(Math.round(millis) / 1000);
const ms = (value: number | null): string => (value === null ? '-' : `${value.toFixed(1)} ms`);

function lines(rows: readonly (readonly [string, string])[]): string {
  const width = Math.max(...rows.map(([name]) => name.length)) + 2;
  return rows.map(([name, text]) => `${name.padEnd(width)}${text}\n`).join('');
}

export function scenarioListText(scenarios: readonly Scenario[], words: CliWords): string {
  return lines(
    scenarios.map(({ name, duration, sites, clients }) => [
      name,
      words.list({
        simulatedSeconds: String(duration / 1_000_000),
        placeCount: count(sites.length),
        clientCount: count(clients.length),
      }),
    ]),
  );
}

export function reportText(report: RunReport, words: CliWords): string {
  const { operations, outcomes, consistency, messages } = report;
  const say = words.report;
  return lines([
    [say.run, say.runIs({ ...report, seed: String(report.seed) })],
    ...defaults(report, words),
    ...unsupportedDefaultRows(report, words),
    [
      say.time,
      say.timeIs({
        simulatedSeconds: seconds(report.simulatedMs),
        wallMs: report.wallMs.toFixed(0),
      }),
    ],
    [say.events, say.eventsAre({ eventCount: count(report.events), traceHash: report.traceHash })],
    [
      say.operations,
      say.operationsAre({
        totalCount: count(operations.invoked),
        ok: count(operations.ok),
        declined: count(operations.declined),
        failedCount: count(operations.failed),
        unknown: count(operations.unknown),
      }),
    ],
    ...failureReasonRows(report, words),
    [say.outcomes, outcomeBreakdownText(words, outcomes)],
    [say.answered, availabilityText(outcomes, outcomes.byPlace, words)],
    ...waitingRows(report, words),
    [say.story, linearizabilityText(report, words)],
    ...uncheckedRows(report, words),
    ...latestFaultRows(report, words),
    [say.agree, caughtUp(consistency, words)],
    ...findingRows(report, words),
    ...(['read', 'write'] as const).map((kind): [string, string] => {
      const { p50, p99 } = report.latencyMs[kind];
      return [say[kind], say.latency({ median: ms(p50), p99: ms(p99) })];
    }),
    [
      say.messages,
      say.messagesAre({
        sent: count(messages.sent),
        delivered: count(messages.delivered),
        lost: count(messages.lost),
      }),
    ],
    [say.link, report.link ?? say.noLink],
  ]);
}

const waitingRows = ({ waiting }: RunReport, words: CliWords): [string, string][] =>
  waiting ? [['', words.report.waiting({ requestCount: count(waiting) })]] : [];

function availabilityText(
  outcomes: NonNullable<OutcomesJson['latestFault']>,
  parts: OutcomesJson['bySide'],
  words: CliWords,
): string {
  const shares = Object.entries(parts).flatMap(([name, part]) =>
    part.closed > 0 ? `${name} ${percent(overall([part]))}` : [],
  );
  const all = percent(overall([outcomes.availability])) ?? words.report.nothingAsked;
  return [all, shares.join(', '), ...availabilityNotes(words, outcomes)].filter(Boolean).join('; ');
}

function latestFaultRows(
  { outcomes: { latestFault }, simulatedMs }: RunReport,
  words: CliWords,
): [string, string][] {
  if (!latestFault) return [];
  const { sinceMs, untilMs, faults, bySide } = latestFault;
  const since = Math.round(sinceMs * 1000);
  const until = untilMs && Math.round(untilMs * 1000);
  const name = windowLabelWithDuration(
    words,
    { kind: 'fault', since, until, faults },
    simulatedMs * 1000,
  );
  return [
    [words.report.latestFault, name.replaceAll('\u00a0', ' ')],
    ['', outcomeBreakdownText(words, latestFault)],
    ['', `${words.report.answered} ${availabilityText(latestFault, bySide, words)}`],
  ];
}

function defaults(
  { asShipped, asShippedExcept = [] }: RunReport,
  { report }: CliWords,
): [string, string][] {
  if (!asShipped) return [];
  const overriddenSettings = asShippedExcept.join(', ');
  return [
    [
      report.defaults,
      overriddenSettings === '' ? report.asShipped : report.asShippedExcept({ overriddenSettings }),
    ],
  ];
}

function caughtUp(
  { convergedAtMs, caughtUpMs, eventual }: RunReport['consistency'],
  words: CliWords,
): string {
  if (convergedAtMs === null) {
    return eventual === 'violated' ? words.report.agreeNot : words.report.agreeNotYet;
  }
  return caughtUpMs === null
    ? words.report.agreeSince({ agreedUntilSeconds: seconds(convergedAtMs) })
    : words.report.agreeAfter({ convergenceMs: String(Math.round(caughtUpMs)) });
}

const isAllUnchecked = ({ consistency, operations }: RunReport): boolean =>
  consistency.unchecked?.operations === operations.invoked;

function uncheckedRows(
  { consistency: { unchecked } }: RunReport,
  words: CliWords,
): [string, string][] {
  if (!unchecked) return [];
  const what = {
    operationCount: count(unchecked.operations),
    keys: truncatedList(unchecked.keys, words, 3),
  };
  return [[words.report.unchecked, words.report.uncheckedAre(what)]];
}

function linearizabilityText(report: RunReport, words: CliWords): string {
  const { consistency, operations, outcomes } = report;
  const { none, noRegisters, okInPart, violated, lostWrite } = words.report.verdicts;
  if (operations.invoked === 0) return none;
  if (isAllUnchecked(report)) return noRegisters;
  const { unchecked } = consistency;
  const ok = unchecked
    ? okInPart({ operationCount: count(operations.invoked - unchecked.operations) })
    : words.report.verdicts.ok;
  if (outcomes.anomalies === 0) return ok;
  if (outcomes.verdict === 'lostWrite') return lostWrite;
  const causes = Object.entries(consistency.violationsByCause)
    .filter(([, number]) => number > 0)
    .sort(([, a], [, b]) => b - a)
    .map(([kind]) => kind);
  return violated({
    anomalies: words.outcomes.count.anomalies({ count: outcomes.anomalies }),
    causes: causes.join(', '),
  });
}

const SHOWN = [
  'outcomes.requests',
  'outcomes.anomalies',
  'availability.overall',
  'availability.worstPlace',
  'consistency.violated',
  'consistency.violations',
  'consistency.unchecked.operations',
  'consistency.staleReads',
  'consistency.lostWrites',
  'consistency.converged',
  'money.made',
  'raft.leaderChanges',
  'raft.leaderlessMs',
  'latencyMs.read.p50',
  'latencyMs.write.p50',
  'events',
  'wallMs',
];

/**
 * Formats the summary of a batch of runs. If `readings` is given, only the measurements with those
 * names are listed.
 */
export function batchReportText(
  batch: BatchReport,
  words: CliWords,
  readings: readonly string[] | null = null,
): string {
  const rows = (readings?.map((name) => `readings.${name}`) ?? SHOWN).flatMap(
    (name): [string, string][] => {
      const summary = batch.metrics[name];
      if (summary === undefined) return readings ? [[name, '-'.padStart(12)]] : [];
      const { mean, min, p50, max } = summary;
      const text = [mean, min, p50, max].map((value) => value.toFixed(3).padStart(12)).join('');
      return [[name, text]];
    },
  );
  const head = ['mean', 'min', 'p50', 'max'].map((name) => name.padStart(12)).join('');
  const title = words.report.runs({ ...batch, runs: count(batch.runs) });
  return lines([[title, ''], ['', head], ...rows]);
}

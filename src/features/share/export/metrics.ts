/** Exports the metrics as tables. Each row has an id, a value, its denominator, a unit and a localised label. */
import { REQUEST_OUTCOMES } from '../../../engine/internal.ts';
import { windowName } from '../../../formats/report/outcomes.ts';
import { focusOf } from '../../../app/run/focus.ts';
import { currentMode } from '../../../app/run/main-service.ts';
import type { State } from '../../../app/state/state.ts';
import type { Messages } from '../../../i18n/en.ts';
import type { MeterMessages } from '../../../i18n/meters/en.ts';
import type { ShareMessages } from '../../../i18n/share/en.ts';
import { personName } from '../../../i18n/names.ts';
import { levelsInForce, modeWithLevelsText } from '../../../wording/caption-text.ts';
import { columnsOf } from '../../../views/charts/buckets.ts';
import {
  divergenceSeries,
  latencySeries,
  messagesOf,
  stripsOf,
} from '../../../views/charts/series.ts';
import { answeredRows, violatingOperationIds } from '../../../wording/counts.ts';
import { convergenceAfterRepair } from '../../../views/meters/convergence.ts';
import { amountAsked } from '../../../wording/phone-text.ts';
import { operationsWithReplies } from '../../../wording/evidence.ts';
import type { CsvCell, Table } from '../../../formats/report/csv.ts';
import { DISPLAYED_GUARANTEES, shownReplicaCount } from '../../../views/meters/displayed.ts';

export interface MetricsExportSource {
  readonly words: Messages;
  readonly meters: MeterMessages;
  readonly state: Pick<State, 'scenario' | 'run' | 'mode' | 'slice'>;
}

type Row = readonly [name: string, value: CsvCell, of: CsvCell, unit: string, means: string];

const MICROS_A_MS = 1000;
const inMs = (micros: number | null): number | null =>
  micros === null ? null : micros / MICROS_A_MS;

export function totals(source: MetricsExportSource): Table {
  return [
    ['name', 'value', 'of', 'unit', 'means'],
    ...runRows(source),
    ...meterRows(source),
    ...latencyRows(source),
    ...replicaRows(source),
    ...sessionRows(source),
    ...outcomeRows(source),
  ];
}

function runRows({ words, state }: MetricsExportSource): readonly Row[] {
  const { scenario, run, slice } = state;
  const mode = currentMode(state);
  const { writes, reads } = levelsInForce(scenario, mode);
  const text = modeWithLevelsText(words, scenario, mode);
  return [
    ['scenario', scenario.name, null, '', ''],
    ['rule', mode, null, '', text],
    ['rule.write', writes.need, writes.of, '', text],
    ['rule.read', reads.need, reads.of, '', text],
    ['seed', run.seed, null, '', ''],
    ['simulatedMs', inMs(slice.time), null, 'ms', ''],
    ['traceHash', slice.traceHash, null, '', ''],
  ];
}

/** The rows are named after the fields of `simulate --json`. */
function outcomeRows({ words, state: { slice } }: MetricsExportSource): readonly Row[] {
  const paths = { run: 'outcomes', fault: 'outcomes.latestFault', named: 'outcomes.named' };
  const windows = [
    slice.wholeRun,
    ...(slice.outcomes.window.kind === 'run' ? [] : [slice.outcomes]),
  ];
  return windows.flatMap(({ window, requests, ...counts }) =>
    REQUEST_OUTCOMES.map((outcome): Row => [
      `${paths[window.kind]}.${outcome}`,
      counts[outcome],
      requests,
      '',
      `${windowName(words, window, slice.time, true)}: ${words.outcomes.count[outcome]({ n: counts[outcome] })}`,
    ]),
  );
}

function meterRows({ words, meters, state }: MetricsExportSource): readonly Row[] {
  const { slice } = state;
  const { answered, sinceStart } = words.meters;
  const since = slice.cutSince === null ? sinceStart : meters.sinceCut;
  const { formal, freshness, epoch, violations } = slice;
  const answers = operationsWithReplies(slice.operations).length;
  return [
    ...answeredRows(words, state).map((row): Row => [
      `answered.${row.id}`,
      row.answered,
      row.closed,
      '',
      `${answered} ${since}: ${row.name}`,
    ]),
    ...(['total', 'sticky', 'majority'] as const).map((definition): Row => [
      `available.${definition}`,
      formal[definition].answered,
      formal[definition].closed,
      '',
      meters.definitions[definition],
    ]),
    ['contradicting', violatingOperationIds(state).length, answers, '', meters.inViolations],
    ['contradictions', violations.length, null, '', meters.charts.contradiction],
    [
      'contradictions.sinceAgreed',
      epoch.violations,
      null,
      '',
      meters.sinceAgreed({ ...epoch, contradictions: epoch.violations }),
    ],
    [
      'fresh',
      freshness.fresh,
      freshness.reads,
      '',
      meters.fresh({ ...freshness, of: freshness.reads }),
    ],
  ];
}

function latencyRows({ meters, state: { slice } }: MetricsExportSource): readonly Row[] {
  const kinds = { read: meters.check, write: meters.payment };
  return (['read', 'write'] as const).flatMap((kind): Row[] => {
    const { count, p50, p99, max } = slice.meters.latency[kind];
    const means = (what: string): string => `${meters.latencyTerm}: ${kinds[kind]}, ${what}`;
    return [
      [`latencyMs.${kind}.count`, count, null, '', means(meters.through)],
      [`latencyMs.${kind}.p50`, inMs(p50), null, 'ms', means(meters.half)],
      [`latencyMs.${kind}.p99`, inMs(p99), null, 'ms', means(meters.most)],
      [`latencyMs.${kind}.max`, inMs(max), null, 'ms', means(meters.slowest)],
    ];
  });
}

function replicaRows({
  words,
  meters,
  state: { scenario, run, slice },
}: MetricsExportSource): readonly Row[] {
  const { stale, divergence, hints, traffic } = slice.meters;
  const copies = shownReplicaCount(scenario);
  const unit = focusOf(scenario).kept === 'rupees' ? 'INR' : '';
  const healed = convergenceAfterRepair(scenario, run, slice);
  const lost = slice.lostWrites.flatMap(({ version }) =>
    slice.operations.filter(({ id }) => id === version),
  );
  const amount = lost.reduce((sum, one) => sum + amountAsked(one), 0);
  // Count declined payments separately: they are answered, but are neither reads nor successful writes.
  const declined = slice.operations.filter(({ outcome }) => outcome === 'declined').length;
  const { charts } = meters;
  return [
    ['stale', stale.reads, null, '', meters.staleTerm],
    ['stale.worstMs', inMs(stale.worstT), null, 'ms', `${meters.staleTerm}: ${meters.old}`],
    ['stale.worstVersions', stale.worstK, null, '', `${meters.staleTerm}: ${meters.versions}`],
    ['apart.copies', divergence.replicas, copies, '', `${meters.apartTerm}: ${charts.copies}`],
    ['apart.records', divergence.keys, null, '', `${meters.apartTerm}: ${charts.records}`],
    ['hints', hints.reduce((sum, { count }) => sum + count, 0), null, '', meters.hintsTerm],
    [
      'convergedAfterMs',
      healed.kind === 'converged' ? inMs(healed.took) : null,
      null,
      'ms',
      meters.healedTerm,
    ],
    ['lost', lost.length, null, '', meters.lostTerm],
    ['lost.amount', amount, null, unit, meters.lostTerm],
    ['declined', declined, null, '', words.outcome.declined],
    ['messages', traffic.sent, null, '', `${meters.messages}: ${charts.sent}`],
    ['messages.serving', traffic.serving, null, '', `${meters.messages}: ${charts.serving}`],
    ['messages.answers', traffic.answered, null, '', `${meters.messages}: ${meters.many}`],
  ];
}

function sessionRows({ words, meters, state: { slice } }: MetricsExportSource): readonly Row[] {
  return slice.phones.flatMap(({ client, session }) =>
    DISPLAYED_GUARANTEES.map((guarantee): Row => {
      const { checked, undecided, violations } = session[guarantee];
      return [
        `session.${client}.${guarantee}`,
        checked - undecided - violations,
        checked,
        '',
        `${personName(words, client)}: ${meters.guarantees[guarantee].term}`,
      ];
    }),
  );
}

/** The charts' data, one row per chart column: one second, or several in a long run. */
export function bySecond(
  { words, meters, state }: MetricsExportSource,
  text: ShareMessages,
): Table {
  const { scenario, slice } = state;
  const { operations } = slice;
  const { samples } = slice.meters;
  const { charts } = meters;
  const columns = columnsOf(slice.time);
  const seconds = columns.step / 1_000_000;
  const strips = stripsOf(
    columns,
    answeredRows(words, { scenario, slice: { ...slice, cutSince: null } }),
  );
  const { half, most } = latencySeries(columns, operations);
  const { behind, keys } = divergenceSeries(columns, samples);
  const { sent, serving, died } = messagesOf(columns, samples);
  const series = [
    ...strips.flatMap(({ name, answered, closed }) => [
      { head: text.keep.answeredAt({ place: name }), values: answered },
      { head: text.keep.askedAt({ place: name }), values: closed },
    ]),
    { head: `${charts.half} (ms)`, values: half.map(inMs) },
    { head: `${charts.most} (ms)`, values: most.map(inMs) },
    { head: charts.copies, values: behind },
    { head: charts.records, values: keys },
    { head: charts.sent, values: sent },
    { head: charts.serving, values: serving },
    { head: charts.died, values: died },
  ];
  return [
    [`${charts.when} (s)`, ...series.map(({ head }) => head)],
    ...Array.from({ length: columns.begun }, (_, column) => [
      column * seconds,
      ...series.map(({ values }) => values[column] ?? null),
    ]),
  ];
}

/**
 * The numbers that the meters and their drawers print, as tables. Each row has a name that no language
 * changes, the number, what it is a part of, its unit, and what the page calls it.
 */
import { lookedAt } from '../../../store/run/looked.ts';
import { ruleNow } from '../../../store/run/main-service.ts';
import type { State } from '../../../store/state/state.ts';
import type { Messages } from '../../../words/en.ts';
import type { MeterMessages } from '../../../words/load-meters.ts';
import type { ShareMessages } from '../../../words/load-share.ts';
import { personName } from '../../../words/names.ts';
import { levelsInForce, ruleText } from '../../told/caption-text.ts';
import { columnsOf } from '../charts/buckets.ts';
import { apartOf, latencyOf, messagesOf, stripsOf } from '../charts/series.ts';
import { answeredRows, contradicting } from '../../told/counts.ts';
import { healedOf } from '../meters/healed.ts';
import { copiesShown } from '../meters/copies.tsx';
import { GUARANTEES } from '../meters/sessions.tsx';
import { amountAsked } from '../../told/phone-text.ts';
import { answersOf } from '../../told/evidence.ts';
import type { Cell, Table } from './csv.ts';

export interface Told {
  readonly words: Messages;
  readonly meters: MeterMessages;
  readonly state: Pick<State, 'scenario' | 'run' | 'mode' | 'slice'>;
}

type Row = readonly [name: string, value: Cell, of: Cell, unit: string, means: string];

const MICROS_A_MS = 1000;
const inMs = (micros: number | null): number | null =>
  micros === null ? null : micros / MICROS_A_MS;

/** All of them at the moment on screen. */
export function totals(told: Told): Table {
  return [
    ['name', 'value', 'of', 'unit', 'means'],
    ...runRows(told),
    ...meterRows(told),
    ...latencyRows(told),
    ...copyRows(told),
    ...sessionRows(told),
  ];
}

function runRows({ words, state }: Told): readonly Row[] {
  const { scenario, run, slice } = state;
  const mode = ruleNow(state);
  const { writes, reads } = levelsInForce(scenario, mode);
  const says = ruleText(words, scenario, mode);
  return [
    ['scenario', scenario.name, null, '', ''],
    ['rule', mode, null, '', says],
    ['rule.write', writes.need, writes.of, '', says],
    ['rule.read', reads.need, reads.of, '', says],
    ['seed', run.seed, null, '', ''],
    ['simulatedMs', inMs(slice.time), null, 'ms', ''],
    ['traceHash', slice.traceHash, null, '', ''],
  ];
}

/** Availability and consistency, and what stands behind them. */
function meterRows({ words, meters, state }: Told): readonly Row[] {
  const { slice } = state;
  const { answered, sinceStart } = words.meters;
  const since = slice.cutSince === null ? sinceStart : meters.sinceCut;
  const { formal, freshness, epoch, violations } = slice;
  const answers = answersOf(slice.operations).length;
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
    ['contradicting', contradicting(state).length, answers, '', meters.inViolations],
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

function latencyRows({ meters, state: { slice } }: Told): readonly Row[] {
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

/** Old answers, copies that differ, lost payments, messages. */
function copyRows({ words, meters, state: { scenario, run, slice } }: Told): readonly Row[] {
  const { stale, divergence, hints, traffic } = slice.meters;
  const copies = copiesShown(scenario);
  const unit = lookedAt(scenario).kept === 'rupees' ? 'INR' : '';
  const healed = healedOf(scenario, run, slice);
  const lost = slice.lostWrites.flatMap(({ version }) =>
    slice.operations.filter(({ id }) => id === version),
  );
  const amount = lost.reduce((sum, one) => sum + amountAsked(one), 0);
  // An answer as well, which is neither a check nor a payment that went through.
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

function sessionRows({ words, meters, state: { slice } }: Told): readonly Row[] {
  return slice.phones.flatMap(({ client, session }) =>
    GUARANTEES.map((guarantee): Row => {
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

/** What the charts draw, a row a column: a second, or more of them where the run is long. */
export function bySecond({ words, meters, state }: Told, says: ShareMessages): Table {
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
  const { half, most } = latencyOf(columns, operations);
  const { behind, keys } = apartOf(columns, samples);
  const { sent, serving, died } = messagesOf(columns, samples);
  const series = [
    ...strips.flatMap(({ name, answered, closed }) => [
      { head: says.keep.answeredAt({ place: name }), values: answered },
      { head: says.keep.askedAt({ place: name }), values: closed },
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

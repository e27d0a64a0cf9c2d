/** What the customers of one run met with, in the window on screen. */
import type { Micros, OperationRecord } from '../../engine/index.ts';
import { focusOf } from '../../app/run/focus.ts';
import { userOperations } from '../../app/run/recounts.ts';
import type { State } from '../../app/state/state.ts';
import { UNANSWERED } from '../../i18n/scoreboard.ts';
import type { NamedResult } from '../../i18n/scoreboard.ts';
import { hasPlainWallets } from '../../wording/caption-facts.ts';
import { askedHost } from '../../wording/client-location.ts';
import { amountAsked, changeVerb } from '../../wording/phone-text.ts';
import { outcomesIn } from '../../worker/shared/metrics.ts';
import type { ShownOutcomes } from '../../worker/shared/metrics.ts';

export type MeasuredRun = Pick<State, 'scenario' | 'summary' | 'showWholeRun'>;

export type Unserved = (typeof UNANSWERED)[number] | 'waiting';

/** What became of the payments that the user made. `clients` are indices into the scenario's clients. */
export type PaymentsFate =
  | { readonly kind: Unserved | 'paid' | 'declined'; readonly clients: readonly number[] }
  /** `byOthers` is the sum of the traffic's payments that were lost too. */
  | {
      readonly kind: 'lost';
      readonly clients: readonly number[];
      readonly amount: number;
      readonly byOthers: number;
    }
  /** Two overlapping payments read the same `balance`, and one overwrote the other. */
  | { readonly kind: 'overwrote'; readonly balance: number }
  /** Two overlapping payments took effect one after the other. */
  | { readonly kind: 'inTurn' }
  /** Both were confirmed, on different sides of the partition that still stands. */
  | { readonly kind: 'apart' };

const RESULTS = { failed: 'refused', unknown: 'timedOut', declined: 'declined' } as const;

const clientsOf = (payments: readonly OperationRecord[]): number[] =>
  [...new Set(payments.map(({ client }) => client))].toSorted((a, b) => a - b);

const sumOf = (payments: readonly OperationRecord[]): number =>
  payments.reduce((sum, payment) => sum + amountAsked(payment), 0);

const overlap = (a: OperationRecord, b: OperationRecord): boolean =>
  a.invokedIndex < b.finishedIndex && b.invokedIndex < a.finishedIndex;

function areApart({ scenario, summary }: MeasuredRun, payments: readonly OperationRecord[]) {
  const since: Micros = summary.periods.at(-1)?.since ?? 0;
  const sides = payments.map((payment) =>
    summary.groups.find(({ hosts }) => hosts.includes(askedHost(scenario, payment))),
  );
  return new Set(sides).size > 1 && payments.every(({ invokedAt }) => invokedAt >= since);
}

/** The gravest fate among the user's payments in the window, or null if there is none. */
export function paymentsFate(run: MeasuredRun): PaymentsFate | null {
  const { scenario, summary } = run;
  if (!hasPlainWallets(scenario) || focusOf(scenario).valueKind !== 'rupees') return null;
  const { window, verdict } = outcomesIn(summary, run.showWholeRun);
  const isPayment = ({ op, invokedAt }: OperationRecord): boolean =>
    op.f === 'update' && changeVerb(op.change) === 'pay' && invokedAt >= window.since;
  const payments = userOperations(summary.operations).filter(isPayment);
  if (payments.length === 0) return null;
  const latest = clientsOf(payments).map((one) =>
    payments.findLast(({ client }) => client === one)!,
  );
  const [a, b] = latest;
  const haveRaced = latest.length === 2 && latest.every(isPaid) && overlap(a!, b!);
  // A live replica may still hold a write that was rolled back.
  const lostIds = new Set(
    summary.lostWrites.flatMap(({ version, cause }) => (cause === 'rollback' ? [] : version)),
  );
  const lost = payments.filter(({ id }) => lostIds.has(id));
  const isOfRace = haveRaced && lost.length === 1 && latest.includes(lost[0]!);
  const balance = a!.seen?.data;
  if (isOfRace && window.kind === 'run' && typeof balance === 'number' && balance === b!.seen?.data)
    return { kind: 'overwrote', balance };
  if (lost.length > 0) {
    const others = summary.operations.filter(
      (one) => !one.byHand && lostIds.has(one.id) && isPayment(one),
    );
    return { kind: 'lost', clients: clientsOf(lost), amount: sumOf(lost), byOthers: sumOf(others) };
  }
  // A payment made after the repair must not hide one that the fault turned away.
  const during = payments.filter(({ invokedAt }) => invokedAt < (window.until ?? Infinity));
  for (const [outcome, kind] of [...Object.entries(RESULTS), [null, 'waiting'] as const]) {
    const those = [...during, ...latest].filter((payment) => payment.outcome === outcome);
    if (those.length > 0) return { kind, clients: clientsOf(those) };
  }
  if (latest.length === 2 && areApart(run, latest)) return { kind: 'apart' };
  if (haveRaced && verdict === 'linearizable') return { kind: 'inTurn' };
  return { kind: 'paid', clients: clientsOf(latest) };
}

const isPaid = ({ outcome }: OperationRecord): boolean => outcome === 'ok';

/** What became of all requests. */
export interface RequestsFate {
  /** The ways in which requests went without an answer. */
  readonly unserved: readonly (Unserved & NamedResult)[];
  /** The one side of the partition on which they did, if there is one. */
  readonly side: ShownOutcomes['sides'][number] | undefined;
  readonly hasAnomalies: boolean;
  readonly p50: Micros | null;
}

/** Null until a request has ended or is overdue. */
export function requestsFate({ summary, showWholeRun }: MeasuredRun): RequestsFate | null {
  const outcomes = outcomesIn(summary, showWholeRun);
  const { requests, overdue, down, sides, anomalies, latency } = outcomes;
  if (requests + overdue === 0) return null;
  const short = sides.filter(({ answered, closed }) => answered < closed);
  return {
    unserved: [
      ...UNANSWERED.filter((result) => outcomes[result] > 0),
      ...(overdue > 0 ? (['waiting'] as const) : []),
    ],
    side: short.length === 1 && overdue + down === 0 ? short[0] : undefined,
    hasAnomalies: anomalies > 0,
    p50: latency.p50,
  };
}

/** What the customers of one run met with, in the window on screen. */
import type { Micros, OperationRecord } from '../../engine/internal.ts';
import { focusOf } from '../../app/run/focus.ts';
import { userOperations } from '../../app/run/recounts.ts';
import type { State } from '../../app/state/state.ts';
import { UNANSWERED } from '../../ui/text/scoreboard.ts';
import type { NamedResult } from '../../ui/text/scoreboard.ts';
import { LEAST_FOR_OUTAGE } from '../../ui/wording/caption-facts.ts';
import { hasPlainWallets } from '../../ui/wording/plain-wallets.ts';
import { sideOfSite } from '../../ui/wording/client-location.ts';
import { amountAsked, changeVerb } from '../../ui/wording/phone-text.ts';
import { outcomesIn } from '../../worker/shared/metrics.ts';
import type { ShownOutcomes } from '../../worker/shared/metrics.ts';

export type MeasuredRun = Pick<State, 'scenario' | 'summary' | 'showWholeRun'>;

type Unserved = (typeof UNANSWERED)[number] | 'waiting';

/** What became of the payments that the user made. `clients` are indices into the scenario's clients. */
export type PaymentsResult =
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

function areApart(run: MeasuredRun, payments: readonly OperationRecord[]) {
  const since: Micros = run.summary.periods.at(-1)?.since ?? 0;
  const sides = payments.map(({ place }) => sideOfSite(run, run.scenario.sites[place]!.id));
  return new Set(sides).size > 1 && payments.every(({ invokedAt }) => invokedAt >= since);
}

/** The gravest result among the user's payments since the latest fault, or since its repair if there are any. Null without one. */
export function paymentsResult(run: MeasuredRun): PaymentsResult | null {
  const { scenario, summary } = run;
  if (!hasPlainWallets(scenario) || focusOf(scenario).valueKind !== 'rupees') return null;
  const { window } = summary.outcomes;
  const own = userOperations(summary.operations).filter(isPayment);
  const isAfterRepair = own.some(({ invokedAt }) => invokedAt >= (window.until ?? Infinity));
  const since = isAfterRepair ? window.until! : window.since;
  // A fault may strike a payment that is on its way.
  const payments = own.filter(
    ({ invokedAt, outcome, finishedAt }) =>
      invokedAt >= since || (outcome === 'unknown' && !isAfterRepair && finishedAt > since),
  );
  if (payments.length === 0) return null;
  const latest = clientsOf(payments).map((one) =>
    payments.findLast(({ client }) => client === one)!,
  );
  const [a, b] = latest;
  const haveRaced = latest.length === 2 && latest.every(isPaid) && overlap(a!, b!);
  const losses = new Map(summary.lostWrites.map((write) => [write.version, write]));
  // A write that was rolled back is neither paid nor, while a live replica holds it, lost.
  if (payments.some(({ id }) => losses.get(id)?.cause === 'rollback')) return null;
  const lost = payments.filter(({ id }) => losses.has(id));
  const isOfRace =
    haveRaced &&
    lost.length === 1 &&
    latest.includes(lost[0]!) &&
    latest.some(({ id }) => id === losses.get(lost[0]!.id)!.replacedBy);
  const balance = a!.seen?.data;
  if (
    isOfRace &&
    (isAfterRepair || window.kind === 'run') &&
    typeof balance === 'number' &&
    balance === b!.seen?.data
  )
    return { kind: 'overwrote', balance };
  if (lost.length > 0) {
    const others = summary.operations.filter(
      (operation) =>
        !operation.byHand &&
        operation.invokedAt >= since &&
        losses.has(operation.id) &&
        isPayment(operation),
    );
    return { kind: 'lost', clients: clientsOf(lost), amount: sumOf(lost), byOthers: sumOf(others) };
  }
  for (const [outcome, kind] of [...Object.entries(RESULTS), [null, 'waiting'] as const]) {
    const those = latest.filter((payment) => payment.outcome === outcome);
    if (those.length > 0) return { kind, clients: clientsOf(those) };
  }
  if (latest.length === 2 && areApart(run, latest)) return { kind: 'apart' };
  if (haveRaced && summary.wholeRun.verdict === 'linearizable') return { kind: 'inTurn' };
  return { kind: 'paid', clients: clientsOf(latest) };
}

const isPayment = ({ op }: OperationRecord): boolean =>
  op.f === 'update' && changeVerb(op.change) === 'pay';

const isPaid = ({ outcome }: OperationRecord): boolean => outcome === 'ok';

/** What became of all requests. Like the dashboard's availability, it leaves out those sent to a replica that was down. */
export interface RequestsResult {
  /** The ways in which requests went without an answer. */
  readonly unserved: readonly (Unserved & NamedResult)[];
  /** The one side of the partition on which they did, if there is one. */
  readonly side: ShownOutcomes['sides'][number] | undefined;
  /** True if none was answered. */
  readonly isOutage: boolean;
  readonly hasDown: boolean;
  readonly hasAnomalies: boolean;
  readonly p50: Micros | null;
}

/** Null until a request has ended or is overdue. */
export function requestsResult(run: MeasuredRun): RequestsResult | null {
  const { scenario, summary, showWholeRun } = run;
  const outcomes = outcomesIn(summary, showWholeRun);
  const { requests, overdue, down, sides, anomalies, latency, availability } = outcomes;
  if (requests + overdue === 0) return null;
  // A request that was never sent had waited behind another.
  const isWaiting = overdue + outcomes.notSent > 0 || outcomes.hasWaitingSide === true;
  const short = sides.filter(({ answered, closed }) => answered < closed);
  const isOutage = availability.answered === 0;
  // Under traffic, the first requests to end are the quick refusals, or those of an election.
  const hasTraffic = scenario.clients.some(({ workload }) => workload);
  if (isOutage && hasTraffic && requests + overdue < LEAST_FOR_OUTAGE) return null;
  const side =
    short.length === 1 && !isOutage && !outcomes.hasWaitingSide && overdue + down === 0
      ? short[0]
      : undefined;
  // The counts of refusals and timeouts include the requests to a replica that was down.
  const hasUnanswered = availability.answered < availability.closed || isOutage;
  return {
    unserved: [
      ...UNANSWERED.filter((result) => hasUnanswered && outcomes[result] > 0),
      ...(isWaiting ? (['waiting'] as const) : []),
    ],
    side,
    isOutage,
    hasDown: down > 0,
    hasAnomalies: anomalies > 0,
    p50: latency.p50,
  };
}

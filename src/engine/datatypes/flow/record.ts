/**
 * Runs multi-step payments (flows) through their state machine, a `FlowTable`. Each stage of a
 * payment calls other services, and the results of those calls select the next stage. All of a
 * customer's payments are stored under one key, the address of the customer's account
 * (`service:name`).
 */
import { CALL_IDS_PER_OPERATION, ordinalOf, parentOperationId } from '../../model.ts';
import type { Change, Content, ChangeFields, Json, Key, OperationId } from '../../model.ts';
import { bankOf, actionFieldsOf, sizeLimitExceeded, paymentStepId } from '../record.ts';
import type { ServiceCall, DataKind } from '../record.ts';
import type { FlowCall, FlowTable } from './table.ts';
import {
  REFUND_ON_TIMEOUT_FLOW,
  ORDER_OUTBOX_FLOW,
  SAGA_FLOW,
  CARD_TERMINAL_FLOW,
  TWO_PHASE_COMMIT_FLOW,
  UPI_FLOW,
} from './tables.ts';

/**
 * A multi-step payment and its progress. Do not reorder these fields. Replies can contain a
 * payment, so a different order would change the trace hashes of existing runs.
 */
export interface Payment<Stage extends string = string> {
  readonly id: OperationId;
  readonly to?: Key;
  readonly amount: number;
  readonly stage: Stage;
  /** The indices of the current stage's calls that have succeeded. */
  readonly done?: readonly number[];
  /**
   * True if the flow's `failover` option is on and one of this payment's calls has timed out. The
   * payment's later calls then skip the nearest replica on their first attempt.
   */
  readonly late?: true;
  /**
   * True if a debit was declined. The client then gets the reply "insufficient funds" instead of
   * "money returned".
   */
  readonly short?: true;
}

/**
 * The maximum number of payments per key. Payments are never deleted, so that a retry is recognised
 * and not paid twice.
 */
const MAX_PAYMENTS = 1000;
const BACKOFF = [1_000_000, 2_000_000, 4_000_000, 8_000_000];

/** Reads the list of payments from a key's stored content. */
export const paymentsOf = <Stage extends string>({ is }: Content): readonly Payment<Stage>[] =>
  (is as unknown as readonly Payment<Stage>[] | undefined) ?? [];

const paymentIn = (content: Content, id: OperationId): Payment | undefined =>
  paymentsOf(content).find((payment) => payment.id === id);

/** Returns the service and the key that a call is sent to. */
export function calleeOf({ party, key: fixed, service }: FlowCall, payer: Key, payee = payer) {
  const key = fixed ?? (party === 'payee' ? payee : payer);
  return { service: service ?? bankOf(key), key };
}

const amountAtRisk = ({ stages }: FlowTable, payments: readonly Payment[]): number =>
  payments.reduce((sum, { stage, amount }) => sum + (stages[stage]!.atRisk ? amount : 0), 0);

/**
 * Returns the stage that a payment moves to. That is normally `next`. But if `next` is marked
 * `atRisk` and the payment would exceed `table.limit`, it is the limit's `onExceeded` stage.
 */
function stageWithinLimit(
  table: FlowTable,
  others: readonly Payment[],
  amount: number,
  next: string,
) {
  if (!table.limit || !table.stages[next]!.atRisk) return next;
  const { each: perPayment = Infinity, total = Infinity, onExceeded } = table.limit;
  return amount <= perPayment && amountAtRisk(table, others) + amount <= total ? next : onExceeded;
}

const contentOf = (table: FlowTable, payments: readonly Payment[]): Content => ({
  data: Object.values(table.stages).some((stage) => stage.atRisk)
    ? amountAtRisk(table, payments)
    : payments.length,
  is: payments as unknown as Json,
});

/** Returns the indices of the calls that a payment is still waiting for. */
function openSteps({ calls, stages }: FlowTable, { stage, done }: Payment): readonly number[] {
  const steps = stages[stage]!.call?.map((call) => Object.keys(calls).indexOf(call)) ?? [];
  return steps.filter((step) => !done?.includes(step));
}

function callOf(
  { calls, stages }: FlowTable,
  payment: Payment,
  payer: Key,
  step: number,
): ServiceCall {
  const names = Object.keys(calls);
  const call = calls[names[step]!]!;
  const { delay, timeout, backoff = BACKOFF } = stages[payment.stage]!;
  const { act, of, amount = payment.amount } = call;
  const fields =
    of === undefined ? { amount } : { of: paymentStepId(payment.id, names.indexOf(of)) };
  return {
    id: paymentStepId(payment.id, step),
    ...calleeOf(call, payer, payment.to),
    change: { kind: 'act', name: act, fields },
    stage: payment.stage,
    pauses: backoff,
    ...(delay !== undefined && { delay }),
    ...(timeout !== undefined && { patience: timeout }),
    ...(payment.late && { elsewhere: true }),
  };
}

/** Returns the payment as it is after the call with index `step` has ended with `result`. */
function advancePayment(
  table: FlowTable,
  payment: Payment,
  step: number,
  result: ChangeFields,
  others: readonly Payment[],
) {
  const { calls, stages } = table;
  const { answer, why } = result;
  const { onOk, onDeclined, onOverload = onDeclined, onTimeout } = stages[payment.stage]!;
  if (answer === 'yes' && openSteps(table, payment).length > 1)
    return { ...payment, done: [...(payment.done ?? []), step] };
  const onNo = why === 'overload' ? onOverload : onDeclined;
  const next = answer === 'yes' ? onOk : answer === 'no' ? onNo : onTimeout;
  if (next === undefined) return payment;
  const stage = stageWithinLimit(table, others, payment.amount, next);
  const { reply = 'returned' } = stages[stage]!;
  const isDebit = Object.values(calls)[step]!.act.endsWith('take');
  const isShort = answer === 'no' && why !== 'overload' && isDebit && reply === 'returned';
  return {
    ...payment,
    stage,
    ...(payment.done && { done: [] }),
    ...(answer === 'silent' && table.failover && { late: true as const }),
    ...(isShort && { short: true as const }),
  };
}

function applyCallResult(table: FlowTable, seen: Content, result: ChangeFields): Content {
  const payments = paymentsOf(seen);
  const call = Number(result['of']);
  const payment = paymentIn(seen, parentOperationId(call));
  const step = ordinalOf(call) % CALL_IDS_PER_OPERATION;
  // Ignore a result that no payment is waiting for. For a `pay-to` flow, return a rebuilt copy of
  // the content instead of `seen` itself. Returning `seen` would change the trace hashes of
  // existing runs.
  if (!payment || !openSteps(table, payment).includes(step))
    return table.request === 'pay-to' ? contentOf(table, payments) : seen;
  const at = payments.indexOf(payment);
  return contentOf(
    table,
    payments.with(at, advancePayment(table, payment, step, result, payments.toSpliced(at, 1))),
  );
}

function change(table: FlowTable, seen: Content, asked: Change, id: OperationId): Content | null {
  const { onCancel } = table;
  const payments = paymentsOf(seen);
  const result = actionFieldsOf(asked, 'returned');
  if (result) return applyCallResult(table, seen, result);
  const cancelled = actionFieldsOf(asked, 'call-off');
  if (cancelled && onCancel !== undefined) {
    // A cancellation may arrive before its payment. For that case, prepare a placeholder with the
    // payment's id. The payment then finds its id taken and never starts.
    const placeholder = {
      id: Number(cancelled['of']),
      to: '',
      amount: 0,
      stage: onCancel,
      done: [],
    };
    return paymentIn(seen, placeholder.id) ? seen : contentOf(table, [...payments, placeholder]);
  }
  const request =
    table.request === 'pay-to' ? actionFieldsOf(asked, 'pay-to') : asked.kind === 'pay' && asked;
  if (!request) return null;
  if (paymentIn(seen, id)) return seen;
  if (payments.length >= MAX_PAYMENTS) return null;
  const amount = Number(request.amount);
  const stage = stageWithinLimit(table, payments, amount, table.start);
  const payment =
    'to' in request
      ? { id, to: String(request['to']), amount, stage, done: [] }
      : { id, amount, stage };
  return contentOf(table, [...payments, payment]);
}

/**
 * Returns the properties that add the `pay-to` action, which starts a multi-step payment to a named
 * payee.
 */
const payToProperties = ({ calls }: FlowTable): Partial<DataKind> => ({
  acts: [
    {
      name: 'pay-to',
      fields: [
        { name: 'to', is: 'key' },
        { name: 'amount', is: 'count' },
      ],
    },
  ],
  needs: (content, payer, asked, id) => {
    const request = actionFieldsOf(asked, 'pay-to');
    if (!request || paymentIn(content, id)) return [];
    // List the services that the payment calls. Skip undo and commit calls, which go to the same services.
    return Object.values(calls).flatMap((call) =>
      call.of === undefined ? calleeOf(call, payer, String(request['to'])).service : [],
    );
  },
  show: (content) => ({
    as: 'list',
    items: paymentsOf(content).map(({ to, amount, stage }) => `${to} ${amount} ${stage}`),
  }),
});

function flowKind(name: string, table: FlowTable): DataKind {
  const { stages, onCancel } = table;
  return {
    name,
    flow: table,
    ...(table.request === 'pay-to' ? payToProperties(table) : { only: ['pay'] }),
    initial: () => contentOf(table, []),
    change: (seen, asked, { id = 0 }) => change(table, seen, asked, id),
    limited: () => sizeLimitExceeded(MAX_PAYMENTS),
    storedResult: (content, id, asked) => {
      if (asked.kind === 'act' && asked.name !== 'pay-to') return 'ok';
      const payment = paymentIn(content, id);
      const reply = (payment && stages[payment.stage]!.reply) ?? null;
      return payment?.short && reply === 'returned' ? 'insufficient' : reply;
    },
    callOff: (content, id) =>
      onCancel === undefined || paymentIn(content, id)
        ? null
        : { kind: 'act', name: 'call-off', fields: { of: id } },
    calls: (content, payer) =>
      paymentsOf(content).flatMap((payment) =>
        openSteps(table, payment).map((step) => callOf(table, payment, payer, step)),
      ),
  };
}

const switchKind = (name: string, table: FlowTable): DataKind => ({
  ...flowKind(name, table),
  mistakes: { 'gives-back-on-silence': flowKind(name, REFUND_ON_TIMEOUT_FLOW) },
});

export const upiPaymentsKind = switchKind('payments', UPI_FLOW);
export const sagaKind = switchKind('saga', SAGA_FLOW);
export const twoPhaseCommitKind = flowKind('two-phase', TWO_PHASE_COMMIT_FLOW);
/**
 * The data type of an outbox, which acknowledges a bank transfer at once and then retries it until
 * it is answered.
 */
export const orderOutboxKind = flowKind('orders', ORDER_OUTBOX_FLOW);

/** The data type of a card terminal that approves small sales offline. */
export const cardTerminalKind: DataKind = {
  ...flowKind('terminal', CARD_TERMINAL_FLOW),
  under: ({ limit: perPayment }) =>
    typeof perPayment === 'number'
      ? {
          change: flowKind('terminal', {
            ...CARD_TERMINAL_FLOW,
            limit: { ...CARD_TERMINAL_FLOW.limit, each: perPayment },
          }).change,
        }
      : {},
};

/** The data type for multi-step payments. It has no operations until the scenario supplies a state machine (`flow`). */
export const customFlowKind: DataKind = {
  name: 'flow',
  initial: (data) => ({ data }),
  change: () => null,
  under: ({ flow: table }) => (table ? flowKind('flow', table) : {}),
};

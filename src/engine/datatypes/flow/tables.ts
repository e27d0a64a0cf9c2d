/**
 * The state machines of the built-in multi-step payments. Do not reorder their calls, because saved
 * runs store the calls' indices.
 */
import type { FlowCall, FlowStage, FlowTable } from './table.ts';

const seconds = (...times: number[]): number[] => times.map((time) => time * 1_000_000);

/**
 * Settings for a call that is never retried: it times out after 6 s, and its first retry would come
 * only after 12 s. The timeout of 6 s per bank is our assumption. It is based on the rule that UPI
 * (India's instant payment system) must reply within 15 s (NPCI circular, April 2025).
 */
const ONCE = { timeout: 6_000_000, backoff: seconds(12) };
/**
 * Settings for a call that is retried until the bank answers. This models reconciliation, which at
 * real banks may take until the next day.
 */
const UNTIL_ANSWERED = { backoff: seconds(5, 10, 20, 40, 60) };

const debit: FlowCall = { act: 'take' };
const credit: FlowCall = { act: 'give', party: 'payee' };
const refund: FlowCall = { act: 'undo', of: 'debit' };
const cancel: FlowCall = { act: 'undo', of: 'credit', party: 'payee' };

const TRANSFER = { request: 'pay-to', onCancel: 'dropped', failover: true } as const;
const ENDS = {
  paid: { reply: 'ok' },
  returned: { reply: 'returned' },
  refused: { reply: 'insufficient' },
  // The payment ended before any debit, because the payer's bank was overloaded or the client cancelled it first.
  dropped: { reply: 'returned' },
} as const;

const crediting: FlowStage = { call: ['credit'], onOk: 'paid', onDeclined: 'returning' };

/**
 * The state machine of a UPI (Indian instant payment) transfer: debit the payer, then credit the payee. A debit that
 * times out is undone. A credit that times out is retried until it is answered.
 */
export const UPI_FLOW = {
  ...TRANSFER,
  calls: { debit, credit, refund },
  start: 'taking',
  stages: {
    taking: {
      call: ['debit'],
      ...ONCE,
      onOk: 'giving',
      onDeclined: 'refused',
      onOverload: 'dropped',
      onTimeout: 'returning',
    },
    giving: { ...crediting, ...ONCE, onTimeout: 'deemed' },
    deemed: { ...crediting, ...UNTIL_ANSWERED },
    returning: { call: ['refund'], ...UNTIL_ANSWERED, onOk: 'returned' },
    ...ENDS,
  },
} satisfies FlowTable;

/**
 * A payment as a saga (Garcia-Molina and Salem 1987). If the credit times out, it is cancelled and then the debit is
 * refunded.
 */
export const SAGA_FLOW = {
  ...UPI_FLOW,
  calls: { ...UPI_FLOW.calls, cancel },
  stages: {
    ...UPI_FLOW.stages,
    giving: { ...UPI_FLOW.stages.giving, onTimeout: 'cancelling' },
    cancelling: { call: ['cancel'], ...UNTIL_ANSWERED, onOk: 'returning' },
  },
} satisfies FlowTable;

/**
 * A deliberately buggy saga. On a timeout it refunds the payer without cancelling the payee's credit, so a lost reply
 * creates money.
 */
export const REFUND_ON_TIMEOUT_FLOW: FlowTable = {
  ...SAGA_FLOW,
  stages: { ...SAGA_FLOW.stages, giving: { ...UPI_FLOW.stages.giving, onTimeout: 'returning' } },
};

/** Two-phase commit (Gray 1978): both banks prepare before either commits, and then wait for the decision. */
export const TWO_PHASE_COMMIT_FLOW = {
  ...TRANSFER,
  calls: {
    debit: { act: 'hold-to-take' },
    credit: { act: 'hold-to-give', party: 'payee' },
    refund,
    cancel,
    'commit-debit': { act: 'settle', of: 'debit' },
    'commit-credit': { act: 'settle', of: 'credit', party: 'payee' },
  },
  start: 'preparing',
  stages: {
    preparing: {
      call: ['debit', 'credit'],
      ...ONCE,
      onOk: 'settling',
      onDeclined: 'freeing',
      onTimeout: 'freeing',
    },
    settling: { call: ['commit-debit', 'commit-credit'], ...UNTIL_ANSWERED, onOk: 'paid' },
    // This is the abort stage. An abort is final, so the client gets its reply at once, before the
    // banks confirm the rollback.
    freeing: { call: ['refund', 'cancel'], ...UNTIL_ANSWERED, reply: 'returned', onOk: 'returned' },
    ...ENDS,
  },
} satisfies FlowTable;

/**
 * A stage of a payment between two banks, whether it runs as a UPI transfer, a saga or a two-phase
 * commit.
 */
export type InterbankStage =
  | keyof typeof SAGA_FLOW.stages
  | keyof typeof TWO_PHASE_COMMIT_FLOW.stages;
export const isFinalInterbankStage = (stage: InterbankStage): boolean => stage in ENDS;

/**
 * The largest sale that a card terminal approves offline, in rupees. The Reserve Bank of India caps
 * offline sales at Rs 500 each and Rs 2,000 in total (August 2023).
 */
export const OFFLINE_SALE_LIMIT_RUPEES = 500;

/**
 * The state machine of a card terminal that approves small sales offline. The shop bears the loss
 * if the bank later declines such a sale.
 */
export const CARD_TERMINAL_FLOW = {
  request: 'pay',
  calls: { debit, refund },
  start: 'asking',
  stages: {
    asking: {
      call: ['debit'],
      timeout: 2_000_000,
      backoff: seconds(0.5),
      onOk: 'paid',
      onDeclined: 'refused',
      onTimeout: 'offline',
    },
    offline: {
      call: ['debit'],
      backoff: seconds(2),
      reply: 'ok',
      atRisk: true,
      onOk: 'paid',
      onDeclined: 'bounced',
    },
    reversing: {
      call: ['refund'],
      backoff: seconds(2),
      reply: 'partition-limit',
      onOk: 'reversed',
    },
    paid: ENDS.paid,
    refused: ENDS.refused,
    bounced: { reply: 'ok', atRisk: true },
    reversed: { reply: 'partition-limit' },
  },
  limit: { each: OFFLINE_SALE_LIMIT_RUPEES, total: 2000, onExceeded: 'reversing' },
} satisfies FlowTable;

/**
 * An outbox for batched bank transfers (India's NEFT). It acknowledges a transfer at once, then retries it until it
 * gets a reply.
 */
export const ORDER_OUTBOX_FLOW: FlowTable = {
  request: 'pay',
  calls: { order: { act: 'order' } },
  start: 'accepted',
  stages: {
    accepted: {
      call: ['order'],
      backoff: seconds(1, 2),
      reply: 'ok',
      atRisk: true,
      onOk: 'paid',
      onDeclined: 'refused',
    },
    paid: ENDS.paid,
    refused: { reply: 'ok' },
  },
};

/**
 * Builds a snapshot of a run's multi-step payments ("flows") for the UI: the progress of each
 * user's latest payment, the open calls between services, and the current load.
 */
import { accountOf } from '../datatypes/account/record.ts';
import { calleeOf, paymentsOf } from '../datatypes/flow/record.ts';
import { isFinalStage } from '../datatypes/flow/table.ts';
import type { FlowCall, FlowTable } from '../datatypes/flow/table.ts';
import { paymentStepId } from '../datatypes/record.ts';
import type { OperationRecord } from '../history/history.ts';
import type { ServiceCallHop } from '../measure/call-paths.ts';
import { parentOperationId, SECOND } from '../model.ts';
import type { ClientId, Key, Micros } from '../model.ts';
import type { PendingServiceCalls } from '../protocol/record.ts';
import { createFlowStateQueries, paymentStageIn } from './flow-state.ts';
import type { CallEffect, FlowStateQueries } from './flow-state.ts';
import type { ServiceCallQueries } from '../simulation/flows.ts';
import type { Simulation } from '../simulation/simulation.ts';

/**
 * One call that a multi-step payment has made to another service, with its attempts and its effect.
 */
export interface PaymentCall
  extends Omit<ServiceCallHop, 'act'>, Pick<FlowCall, 'act' | 'of'>, CallEffect {
  /** The call's name in the payment's state machine (`FlowTable`). */
  readonly name: string;
  readonly amount: number;
  /** True if the call's target key stores an amount of money. */
  readonly isMoney: boolean;
  /** The time of the next retry, or null if the payment is not waiting for this call's reply. */
  readonly retryAt: Micros | null;
}

/** The progress of one multi-step payment, both as its client knows it and as it really is. */
export interface PaymentSnapshot {
  readonly operation: OperationRecord;
  readonly table: FlowTable;
  readonly to: Key | undefined;
  readonly amount: number;
  /** The reply to the client's last status check. `stage` is null if the payment was unknown to the service. */
  readonly heard: { readonly stage: string | null; readonly at: Micros } | null;
  /**
   * The payment's outcome, if the original request timed out and the client later learned the
   * outcome from a status check.
   */
  readonly lateReply: string | null;
  readonly nextCheckAt: Micros | null;
  /** The number of the same client's earlier operations that are still pending. */
  readonly earlier: number;
  /**
   * The payment's actual stage, whatever the client knows. It is null if no running replica has the
   * payment.
   */
  readonly stage: string | null;
  readonly calls: readonly PaymentCall[];
}

/** The status of the calls that one service makes to another during multi-step payments. */
interface Link {
  readonly caller: string;
  readonly callee: string;
  /** The number of calls that have been unanswered for a second or more. */
  readonly overdue: number;
  /**
   * The state of the calling service's circuit breaker. It is null if that service has no breaker
   * or no leader.
   */
  readonly breaker: PendingServiceCalls['breaker'] | null;
}

/** The current state of a run's flows (multi-step payments), as the UI shows it. */
export interface FlowsSnapshot {
  /**
   * The progress of the latest operation of each user-controlled client, by client id. A client
   * that has sent no operation has no entry.
   */
  readonly trails: Readonly<Record<string, PaymentSnapshot>>;
  readonly links: readonly Link[];
  /**
   * For each replica, the number of unfinished multi-step payments. An item is null if the replica
   * is down or does not run such payments.
   */
  readonly unfinished: readonly (number | null)[];
  /**
   * This field and the next two are lists of client ids. `requests` has an entry for each request
   * in the last second. `checks` has an entry for each status poll in the last second. `pending`
   * has an entry for each operation that is still pending.
   */
  readonly requests: readonly ClientId[];
  readonly checks: readonly ClientId[];
  readonly pending: readonly ClientId[];
  /**
   * The number of payments that finished after their client had timed out: `ok` counts those that
   * succeeded, and `other` the rest.
   */
  readonly endedLate: { readonly ok: number; readonly other: number };
  /**
   * The amount of money that has been debited but not yet credited. It is null if the payments are
   * not bank transfers, or if a bank is down.
   */
  readonly inFlight: number | null;
  /**
   * The part of `inFlight` that two-phase commit has only reserved, and not yet debited for good.
   */
  readonly onHold: number;
}

function trailOf(
  flows: ServiceCallQueries,
  read: FlowStateQueries,
  operation: OperationRecord,
): Omit<PaymentSnapshot, 'earlier'> {
  const { id, op, service, reply, finishedAt } = operation;
  const table = read.tableOf(service, op.key)!;
  const change = op.f === 'update' ? op.change : null;
  const fields = change?.kind === 'act' ? change.fields : { amount: change?.amount };
  const to = 'to' in fields ? String(fields['to']) : undefined;
  const amount = Number(fields['amount']);
  const names = Object.keys(table.calls);
  const stage = read.stageOf(operation);
  const made = flows.way(id).map((hop) => ({
    hop,
    name: names.find((_, step) => paymentStepId(id, step) === hop.call)!,
  }));
  const calls = made.map(({ hop, name }): PaymentCall => {
    const call = table.calls[name]!;
    // Detect a declined call from its reply, because the callee's ledger does not record declines.
    const isRefused = hop.answer?.yes === false && call.of === undefined;
    const open = flows
      .awaited(service, hop.service)
      ?.calls.find((awaited) => awaited.call === hop.call);
    return {
      ...hop,
      name,
      act: call.act,
      ...(call.of !== undefined && { of: call.of }),
      amount: table.calls[call.of ?? name]!.amount ?? amount,
      ...read.effectOf(operation, call.of ?? name)!,
      ...(isRefused && { effect: 'refused' }),
      isMoney: read.isMoney(calleeOf(call, op.key, to)),
      retryAt: open?.nextAt ?? null,
    };
  });
  const inquiry = flows.inquiry(id);
  const is = reply?.is ?? operation.seen?.is;
  const answer = inquiry?.seen ?? (is && { content: { data: null, is }, at: finishedAt });
  return {
    operation,
    table,
    to,
    amount,
    heard: answer ? { stage: paymentStageIn(answer.content, id), at: answer.at } : null,
    lateReply: inquiry?.outcome ?? null,
    nextCheckAt: inquiry?.nextAt ?? null,
    stage,
    calls,
  };
}

function linksOf(
  simulation: Simulation,
  flows: ServiceCallQueries,
  read: FlowStateQueries,
  callers: readonly string[],
) {
  const { scenario, now } = simulation;
  return callers.flatMap((caller) => {
    const { initial, raft } = scenario.services[caller]!;
    const callees = Object.keys(initial).flatMap((key) =>
      Object.values(read.tableOf(caller, key)?.calls ?? {}).map(
        (call) => calleeOf(call, key).service,
      ),
    );
    const isOverdue = ({ call }: PendingServiceCalls['calls'][number]): boolean =>
      flows
        .way(parentOperationId(call))
        .some((hop) => hop.call === call && now - hop.askedAt >= SECOND);
    return read.ids.flatMap((callee): Link[] => {
      const awaited = flows.awaited(caller, callee);
      if (!callees.includes(callee) && !awaited?.calls.length) return [];
      const breaker = (raft?.breaker && awaited?.breaker) ?? null;
      return [{ caller, callee, overdue: awaited?.calls.filter(isOverdue).length ?? 0, breaker }];
    });
  });
}

const NO_MONEY = { inFlight: null, onHold: 0 };

function inFlightOf(
  { scenario }: Simulation,
  read: FlowStateQueries,
  links: readonly Link[],
): Pick<FlowsSnapshot, 'inFlight' | 'onHold'> {
  let sum = 0;
  let held = 0;
  for (const callee of new Set(links.map((link) => link.callee))) {
    for (const [key, first] of Object.entries(scenario.services[callee]!.initial)) {
      const content = read.newest(callee, key);
      if (!content) return NO_MONEY;
      sum += first - (content.data ?? 0);
      for (const { status, amount } of accountOf(content).postings)
        if (status === 'held' && amount < 0) held -= amount;
    }
  }
  // Cap `onHold` at the amount in flight. Once the payee's bank has committed a payment, the money
  // has arrived, even if the payer's bank still shows it as on hold.
  return { inFlight: sum, onHold: Math.min(held, Math.max(0, sum)) };
}

/** Builds a snapshot of the multi-step payments that involve `service`, as coordinator or as participant. */
export function flowsSnapshotOf(
  simulation: Simulation,
  flows: ServiceCallQueries,
  service: string,
): FlowsSnapshot {
  const { scenario, history, replicas, now } = simulation;
  const read = createFlowStateQueries(simulation);
  const tablesAt = (id: string): FlowTable[] =>
    Object.keys(scenario.services[id]!.initial).flatMap((key) => read.tableOf(id, key) ?? []);
  const all = linksOf(
    simulation,
    flows,
    read,
    read.ids.filter((id) => tablesAt(id)[0]),
  );
  const links = all.filter(({ caller, callee }) => caller === service || callee === service);
  const callers = new Set(links.map(({ caller }) => caller));
  const asked = history.filter(
    (record) =>
      callers.has(record.service) &&
      record.op.f === 'update' &&
      read.tableOf(record.service, record.op.key),
  );
  const late = asked.filter(({ outcome }) => outcome === 'unknown');
  const pending = late.filter(({ id }) => flows.inquiry(id)?.outcome === null);
  const latest = new Map(
    asked.filter(({ byHand: isManual }) => isManual).map((record) => [record.client, record]),
  );
  const ends = late.flatMap(({ id, service: caller, op }) => {
    const table = read.tableOf(caller, op.key)!;
    const stage = paymentStageIn(read.newest(caller, op.key), id);
    return stage !== null && isFinalStage(table, stage) ? [table.stages[stage]!.reply] : [];
  });
  const ok = ends.filter((reply) => reply === 'ok').length;
  const isTransfer = tablesAt(service).some(({ request }) => request === 'pay-to');
  return {
    trails: Object.fromEntries(
      [...latest].map(([client, record]) => {
        const earlier = pending.filter(
          (other) => other.client === client && other !== record,
        ).length;
        return [scenario.clients[client]!.id, { ...trailOf(flows, read, record), earlier }];
      }),
    ),
    links,
    unfinished: replicas.map(({ slot, state, service: index }) => {
      const id = read.ids[index]!;
      if (!state || !all.some(({ caller }) => caller === id)) return null;
      return [...read.heldAt(slot).values()].flatMap(({ key, value }) => {
        const table = read.tableOf(id, key);
        return table ? paymentsOf(value).filter(({ stage }) => !isFinalStage(table, stage)) : [];
      }).length;
    }),
    requests: asked.filter(({ invokedAt }) => now - invokedAt < SECOND).map(({ client }) => client),
    checks: flows.checking(),
    pending: pending.map(({ client }) => client),
    endedLate: { ok, other: ends.length - ok },
    ...(isTransfer ? inFlightOf(simulation, read, links) : NO_MONEY),
  };
}

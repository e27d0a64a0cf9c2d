/**
 * A plain-data snapshot of a run's multi-step payments (flows), for the UI: each user-driven client's latest
 * operation, the open calls, and the load.
 */
import { accountOf } from '../datatypes/account/record.ts';
import type { Cleared } from '../datatypes/clearing/record.ts';
import { calleeOf, paymentsOf } from '../datatypes/flow/record.ts';
import { hasEnded } from '../datatypes/flow/table.ts';
import type { FlowCall, FlowTable } from '../datatypes/flow/table.ts';
import { KINDS } from '../datatypes/index.ts';
import { stepId } from '../datatypes/record.ts';
import type { OperationRecord } from '../history/history.ts';
import type { ServiceCallHop } from '../measure/call-paths.ts';
import { parentOperation, SECOND } from '../model.ts';
import type { ClientId, Content, HeldVersion, Key, Micros, OperationId } from '../model.ts';
import type { AwaitedCalls } from '../protocol/record.ts';
import type { Flows } from './flows.ts';
import { kindsAmong } from './kinds.ts';
import type { Simulation } from './simulation.ts';

export interface TrailCall extends Omit<ServiceCallHop, 'act'>, Pick<FlowCall, 'act' | 'of'> {
  /** The call's name in the payment's state machine (`FlowTable`). */
  readonly name: string;
  readonly amount: number;
  /** The call's effect at the callee, even if the reply was lost. `unknown`: all the callee's replicas are down. */
  readonly effect: 'done' | 'held' | 'queued' | 'refused' | 'undone' | 'none' | 'unknown';
  /** Time of the next retry; null if the caller is not waiting for this call. */
  readonly retryAt: Micros | null;
}

/** One multi-step payment: what its client knows, and what really happened. */
export interface Trail {
  readonly operation: OperationRecord;
  readonly table: FlowTable;
  readonly to: Key | undefined;
  readonly amount: number;
  /**
   * The payment's stage according to the last reply that the client got, and that reply's time. Null if there was
   * no reply; `stage` is null if the service did not know the payment.
   */
  readonly heard: { readonly stage: string | null; readonly at: Micros } | null;
  /** The result that a status check returned after a timeout. */
  readonly lateReply: string | null;
  readonly nextCheckAt: Micros | null;
  /** Number of the same client's earlier operations that are still pending. */
  readonly earlier: number;
  /** The payment's actual stage, whatever the client knows; null if no running replica has the payment. */
  readonly stage: string | null;
  readonly calls: readonly TrailCall[];
}

/** A service that runs multi-step payments, and a service that it calls. */
export interface Link {
  readonly caller: string;
  readonly callee: string;
  /** Number of calls unanswered for a second or more. */
  readonly overdue: number;
  /** Null if the caller has no circuit breaker or no leader. */
  readonly breaker: AwaitedCalls['breaker'] | null;
}

export interface FlowsSeen {
  /** By client id: the latest operation of each user-driven client that has made one. */
  readonly trails: Readonly<Record<string, Trail>>;
  readonly links: readonly Link[];
  /**
   * By replica index: the number of payments not in a final stage. Null if the replica is down or runs no
   * multi-step payments.
   */
  readonly unfinished: readonly (number | null)[];
  /**
   * The current load, as lists of client ids: one entry per request in the last second, per status check in the
   * last second, and per pending operation.
   */
  readonly requests: readonly ClientId[];
  readonly checks: readonly ClientId[];
  readonly pending: readonly ClientId[];
  /** Counts of payments that timed out at the client but have since finished, by whether they succeeded. */
  readonly endedLate: { readonly ok: number; readonly other: number };
  /**
   * Money in transit: the initial minus the current total of the called banks' accounts. Null if the payments are
   * not transfers between accounts, or a bank is down.
   */
  readonly inFlight: number | null;
}

const kindsOf = kindsAmong(KINDS);

/** Creates helpers for looking up replicas' versions. Each replica is read lazily and at most once. */
function readerOf({ scenario, replicas }: Simulation) {
  const ids = Object.keys(scenario.services);
  const bySlot = new Map<number, ReadonlyMap<Key, HeldVersion>>();
  const heldAt = (slot: number): ReadonlyMap<Key, HeldVersion> => {
    const { state, protocol } = replicas[slot]!;
    if (!bySlot.has(slot))
      bySlot.set(slot, new Map(protocol.versions(state!).map((one) => [one.key, one])));
    return bySlot.get(slot)!;
  };
  /** The newest content among the running replicas; null if all are down. */
  const newest = (service: string, key: Key): Content | null => {
    const up = replicas.filter((one) => ids[one.service] === service && one.state);
    const versions = up.flatMap(({ slot }) => heldAt(slot).get(key) ?? []);
    versions.sort(({ stamp: a }, { stamp: b }) => a[0] - b[0] || a[1] - b[1]);
    if (up.length === 0) return null;
    return versions.at(-1)?.value ?? { data: scenario.services[service]!.initial[key] ?? null };
  };
  const kinds = new Map(ids.map((id) => [id, kindsOf(scenario.services[id]!)]));
  const tableOf = (service: string, key: Key) => kinds.get(service)!(key).flow;
  return { ids, heldAt, newest, tableOf };
}

type Reader = ReturnType<typeof readerOf>;

const stageIn = (content: Content | null, id: OperationId): string | null =>
  (content && paymentsOf(content).find((one) => one.id === id)?.stage) ?? null;

function effectOf(content: Content | null, posting: OperationId): TrailCall['effect'] {
  if (!content) return 'unknown';
  // A clearing centre keeps its postings in the same field as a bank.
  const postings: readonly { id: OperationId; fate: string }[] = accountOf(content).postings ?? [];
  const fate = postings.find(({ id }) => id === posting)?.fate ?? 'none';
  return fate === 'busy' ? 'refused' : (fate as Cleared['fate']);
}

function trailOf(flows: Flows, read: Reader, operation: OperationRecord): Omit<Trail, 'earlier'> {
  const { id, op, service, reply, finishedAt } = operation;
  const table = read.tableOf(service, op.key)!;
  const change = op.f === 'update' ? op.change : null;
  const fields = change?.kind === 'act' ? change.fields : { amount: change?.amount };
  const to = 'to' in fields ? String(fields['to']) : undefined;
  const amount = Number(fields['amount']);
  const names = Object.keys(table.calls);
  const calls = flows.way(id).map((hop): TrailCall => {
    const name = names.find((_, step) => stepId(id, step) === hop.call)!;
    const call = table.calls[name]!;
    const posting = stepId(id, names.indexOf(call.of ?? name));
    const open = flows.awaited(service, hop.service)?.calls.find((one) => one.call === hop.call);
    return {
      ...hop,
      name,
      act: call.act,
      ...(call.of !== undefined && { of: call.of }),
      amount: table.calls[call.of ?? name]!.amount ?? amount,
      effect: effectOf(read.newest(hop.service, calleeOf(call, op.key, to).key), posting),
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
    heard: answer ? { stage: stageIn(answer.content, id), at: answer.at } : null,
    lateReply: inquiry?.told ?? null,
    nextCheckAt: inquiry?.nextAt ?? null,
    stage: stageIn(read.newest(service, op.key), id),
    calls,
  };
}

function linksOf(simulation: Simulation, flows: Flows, read: Reader, callers: readonly string[]) {
  const { scenario, now } = simulation;
  return callers.flatMap((caller) => {
    const { initial, raft } = scenario.services[caller]!;
    const callees = Object.keys(initial).flatMap((key) =>
      Object.values(read.tableOf(caller, key)?.calls ?? {}).map(
        (call) => calleeOf(call, key).service,
      ),
    );
    const isOverdue = ({ call }: AwaitedCalls['calls'][number]): boolean =>
      flows
        .way(parentOperation(call))
        .some((hop) => hop.call === call && now - hop.askedAt >= SECOND);
    return read.ids.flatMap((callee): Link[] => {
      const awaited = flows.awaited(caller, callee);
      if (!callees.includes(callee) && !awaited?.calls.length) return [];
      const breaker = (raft?.breaker && awaited?.breaker) ?? null;
      return [{ caller, callee, overdue: awaited?.calls.filter(isOverdue).length ?? 0, breaker }];
    });
  });
}

function inFlightOf({ scenario }: Simulation, read: Reader, links: readonly Link[]): number | null {
  let sum = 0;
  for (const callee of new Set(links.map((link) => link.callee))) {
    for (const [key, first] of Object.entries(scenario.services[callee]!.initial)) {
      const content = read.newest(callee, key);
      if (!content) return null;
      sum += first - (content.data ?? 0);
    }
  }
  return sum;
}

/** Builds the snapshot of the multi-step payments that run at `service` or call it. */
export function flowsSeen(simulation: Simulation, flows: Flows, service: string): FlowsSeen {
  const { scenario, history, replicas, now } = simulation;
  const read = readerOf(simulation);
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
    (one) =>
      callers.has(one.service) && one.op.f === 'update' && read.tableOf(one.service, one.op.key),
  );
  const late = asked.filter(({ outcome }) => outcome === 'unknown');
  const pending = late.filter(({ id }) => flows.inquiry(id)?.told === null);
  const latest = new Map(asked.filter(({ byHand }) => byHand).map((one) => [one.client, one]));
  const ends = late.flatMap(({ id, service: caller, op }) => {
    const table = read.tableOf(caller, op.key)!;
    const stage = stageIn(read.newest(caller, op.key), id);
    return stage !== null && hasEnded(table, stage) ? [table.stages[stage]!.reply] : [];
  });
  const ok = ends.filter((reply) => reply === 'ok').length;
  const isTransfer = tablesAt(service).some(({ request }) => request === 'pay-to');
  return {
    trails: Object.fromEntries(
      [...latest].map(([client, one]) => {
        const earlier = pending.filter((other) => other.client === client && other !== one).length;
        return [scenario.clients[client]!.id, { ...trailOf(flows, read, one), earlier }];
      }),
    ),
    links,
    unfinished: replicas.map(({ slot, state, service: index }) => {
      const id = read.ids[index]!;
      if (!state || !all.some(({ caller }) => caller === id)) return null;
      return [...read.heldAt(slot).values()].flatMap(({ key, value }) => {
        const table = read.tableOf(id, key);
        return table ? paymentsOf(value).filter(({ stage }) => !hasEnded(table, stage)) : [];
      }).length;
    }),
    requests: asked.filter(({ invokedAt }) => now - invokedAt < SECOND).map(({ client }) => client),
    checks: flows.checking(),
    pending: pending.map(({ client }) => client),
    endedLate: { ok, other: ends.length - ok },
    inFlight: isTransfer ? inFlightOf(simulation, read, links) : null,
  };
}

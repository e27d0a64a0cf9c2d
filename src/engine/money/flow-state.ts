/**
 * Inspects the state of the replicas to find how far each multi-step payment has progressed, and
 * what effect its calls to other services had. A multi-step payment (a "flow") is a state machine,
 * described by a `FlowTable`, whose states are called stages.
 */
import { accountOf } from '../datatypes/account/record.ts';
import { calleeOf, paymentsOf } from '../datatypes/flow/record.ts';
import { isFinalStage } from '../datatypes/flow/table.ts';
import type { FlowTable } from '../datatypes/flow/table.ts';
import { DATA_KINDS } from '../datatypes/index.ts';
import { ledgerOf } from '../datatypes/ledger/record.ts';
import { actionFieldsOf, paymentStepId } from '../datatypes/record.ts';
import type { OperationRecord } from '../history/history.ts';
import { replicasOnSurvivingBranch } from '../measure/branches.ts';
import { CALL_IDS_PER_OPERATION, ordinalOf } from '../model.ts';
import type { Content, HeldVersion, Key, OperationId } from '../model.ts';
import { convergedContent } from './balances.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { dataKindLookupFor } from '../scenario/built-in-kinds.ts';

/** The effect that one call of a multi-step payment had on the called service. */
export interface CallEffect {
  /**
   * What the called service did, even if its reply was lost. It is `unknown` if all replicas of
   * that service are down.
   */
  readonly effect: 'done' | 'held' | 'queued' | 'refused' | 'undone' | 'none' | 'unknown';
  /**
   * The number of times that retries repeated the call's effect. That happens only if the called
   * service is not idempotent.
   */
  readonly repeats?: number;
}

export const payeeOf = ({ op }: OperationRecord): string | undefined =>
  op.f === 'update' ? actionFieldsOf(op.change, 'pay-to')?.['to']?.toString() : undefined;

export const paymentStageIn = (content: Content | null, id: OperationId): string | null =>
  (content && paymentsOf(content).find((payment) => payment.id === id)?.stage) ?? null;

/** Returns the name that a flow's table gives to the call with this id. */
export const nameOfCall = ({ calls }: FlowTable, call: OperationId): string | undefined =>
  Object.keys(calls)[ordinalOf(call) % CALL_IDS_PER_OPERATION];

function effectInLedger(content: Content, call: OperationId): CallEffect {
  const { entries } = ledgerOf(content);
  if (entries.some(({ undoes }) => undoes === call)) return { effect: 'undone' };
  return { effect: entries.some(({ id }) => id === call) ? 'done' : 'none' };
}

/**
 * Returns the effect that one call of a multi-step payment had on the account whose state is
 * `content`.
 */
function effectInAccount(content: Content, call: OperationId): CallEffect {
  const { status = 'none', repeats } =
    accountOf(content).postings?.find(({ id }) => id === call) ?? {};
  return { effect: status === 'busy' ? 'refused' : status, ...(repeats && { repeats }) };
}

/**
 * Returns functions that query the current state of the multi-step payments. Each replica and each
 * key is read lazily, and at most once.
 */
export function createFlowStateQueries({
  scenario,
  replicas,
}: Pick<Simulation, 'scenario' | 'replicas'>) {
  const ids = Object.keys(scenario.services);
  const kinds = new Map(ids.map((id) => [id, dataKindLookupFor(scenario.services[id]!)]));
  const bySlot = new Map<number, ReadonlyMap<Key, HeldVersion>>();
  const heldAt = (slot: number): ReadonlyMap<Key, HeldVersion> => {
    const { state, protocol } = replicas[slot]!;
    if (!bySlot.has(slot))
      bySlot.set(slot, new Map(protocol.versions(state!).map((version) => [version.key, version])));
    return bySlot.get(slot)!;
  };
  const byKey = new Map<string, Content>();
  /**
   * Returns the value of a key on which the running replicas will converge, or null if all replicas
   * are down.
   */
  const newest = (service: string, key: Key): Content | null => {
    const running = replicas.filter((replica) => ids[replica.service] === service && replica.state);
    const up = replicasOnSurvivingBranch(running);
    if (up.length === 0) return null;
    const name = `${service}/${key}`;
    if (!byKey.has(name)) {
      const versions = up.flatMap(({ slot }) => heldAt(slot).get(key) ?? []);
      const first = { data: scenario.services[service]!.initial[key] ?? null };
      byKey.set(name, convergedContent(versions, kinds.get(service)!(key), first));
    }
    return byKey.get(name)!;
  };
  const tableOf = (service: string, key: Key) => kinds.get(service)!(key).flow;
  const isMoney = ({ service, key }: { service: string; key: Key }): boolean =>
    kinds.get(service)!(key).unit === undefined;
  /**
   * Returns a payment's current stage. Returns null if it is not a multi-step payment, or if no
   * running replica has it.
   */
  const stageOf = ({ id, service, op }: OperationRecord): string | null =>
    tableOf(service, op.key) ? paymentStageIn(newest(service, op.key), id) : null;
  const isOpen = (payment: OperationRecord): boolean => {
    const stage = stageOf(payment);
    return stage !== null && !isFinalStage(tableOf(payment.service, payment.op.key)!, stage);
  };
  /**
   * Returns the effect that the payment's call `name` had on the called service. Returns null if
   * the payment has no call with that name.
   */
  const effectOf = (payment: OperationRecord, name: string): CallEffect | null => {
    const { calls = {} } =
      (payment.op.f === 'update' && tableOf(payment.service, payment.op.key)) || {};
    const step = Object.keys(calls).indexOf(name);
    if (step < 0) return null;
    const { service, key } = calleeOf(calls[name]!, payment.op.key, payeeOf(payment));
    const content = newest(service, key);
    if (!content) return { effect: 'unknown' };
    const isLedger = kinds.get(service)!(key).name === DATA_KINDS.ledger.name;
    return (isLedger ? effectInLedger : effectInAccount)(content, paymentStepId(payment.id, step));
  };
  /** Returns the service and the account that each of a payment's possible calls goes to. */
  const callsOf = (payment: OperationRecord) => {
    const { calls = {} } =
      (payment.op.f === 'update' && tableOf(payment.service, payment.op.key)) || {};
    return Object.values(calls).map((call) => calleeOf(call, payment.op.key, payeeOf(payment)));
  };
  return { callsOf, ids, heldAt, newest, tableOf, isMoney, stageOf, isOpen, effectOf };
}

export type FlowStateQueries = ReturnType<typeof createFlowStateQueries>;

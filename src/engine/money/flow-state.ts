/** Inspects replica state to find how far each multi-step payment has got, and what its service calls did. */
import { accountOf } from '../datatypes/account/record.ts';
import { calleeOf, paymentsOf } from '../datatypes/flow/record.ts';
import { hasEnded } from '../datatypes/flow/table.ts';
import type { FlowTable } from '../datatypes/flow/table.ts';
import { KINDS } from '../datatypes/index.ts';
import { ledgerOf } from '../datatypes/ledger/record.ts';
import { actionFieldsOf, stepId } from '../datatypes/record.ts';
import type { OperationRecord } from '../history/history.ts';
import { onSurvivingBranch } from '../measure/branches.ts';
import { STEPS, ordinalOf } from '../model.ts';
import type { Content, HeldVersion, Key, OperationId } from '../model.ts';
import { convergedContent } from './balances.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { kindsOf } from '../scenario/built-in-kinds.ts';

export interface CallEffect {
  /** What the called service did, even if its reply was lost. `unknown` if all its replicas are down. */
  readonly effect: 'done' | 'held' | 'queued' | 'refused' | 'undone' | 'none' | 'unknown';
  /** How many times retries repeated the call's effect, which happens only if the callee is not idempotent. */
  readonly repeats?: number;
}

export const payeeOf = ({ op }: OperationRecord): string | undefined =>
  op.f === 'update' ? actionFieldsOf(op.change, 'pay-to')?.['to']?.toString() : undefined;

export const stageIn = (content: Content | null, id: OperationId): string | null =>
  (content && paymentsOf(content).find((one) => one.id === id)?.stage) ?? null;

/** The name in `table` of the call with this id. */
export const nameOfCall = ({ calls }: FlowTable, call: OperationId): string | undefined =>
  Object.keys(calls)[ordinalOf(call) % STEPS];

function inLedger(content: Content, call: OperationId): CallEffect {
  const { entries } = ledgerOf(content);
  if (entries.some(({ undoes }) => undoes === call)) return { effect: 'undone' };
  return { effect: entries.some(({ id }) => id === call) ? 'done' : 'none' };
}

/** The effect that one call of a multi-step payment had on the account whose state is `content`. */
function inAccount(content: Content, call: OperationId): CallEffect {
  const { status = 'none', repeats } =
    accountOf(content).postings?.find(({ id }) => id === call) ?? {};
  return { effect: status === 'busy' ? 'refused' : status, ...(repeats && { repeats }) };
}

/** Queries the current state of multi-step payments. Each replica and key is read lazily, at most once. */
export function flowStateOf({ scenario, replicas }: Pick<Simulation, 'scenario' | 'replicas'>) {
  const ids = Object.keys(scenario.services);
  const kinds = new Map(ids.map((id) => [id, kindsOf(scenario.services[id]!)]));
  const bySlot = new Map<number, ReadonlyMap<Key, HeldVersion>>();
  const heldAt = (slot: number): ReadonlyMap<Key, HeldVersion> => {
    const { state, protocol } = replicas[slot]!;
    if (!bySlot.has(slot))
      bySlot.set(slot, new Map(protocol.versions(state!).map((one) => [one.key, one])));
    return bySlot.get(slot)!;
  };
  const byKey = new Map<string, Content>();
  /** The value that the running replicas will converge on for this key; null if all are down. */
  const newest = (service: string, key: Key): Content | null => {
    const running = replicas.filter((replica) => ids[replica.service] === service && replica.state);
    const up = onSurvivingBranch(running);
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
  /** The payment's stage; null if it is not a multi-step payment or no running replica has it. */
  const stageOf = ({ id, service, op }: OperationRecord): string | null =>
    tableOf(service, op.key) ? stageIn(newest(service, op.key), id) : null;
  const isOpen = (one: OperationRecord): boolean => {
    const stage = stageOf(one);
    return stage !== null && !hasEnded(tableOf(one.service, one.op.key)!, stage);
  };
  /** What the called service did with the payment's call named `name`. Null if there is no such call. */
  const effectOf = (one: OperationRecord, name: string): CallEffect | null => {
    const { calls = {} } = (one.op.f === 'update' && tableOf(one.service, one.op.key)) || {};
    const step = Object.keys(calls).indexOf(name);
    if (step < 0) return null;
    const { service, key } = calleeOf(calls[name]!, one.op.key, payeeOf(one));
    const content = newest(service, key);
    if (!content) return { effect: 'unknown' };
    const isLedger = kinds.get(service)!(key).name === KINDS.ledger.name;
    return (isLedger ? inLedger : inAccount)(content, stepId(one.id, step));
  };
  /** The service and account of each call that a payment may make. */
  const callsOf = (one: OperationRecord) => {
    const { calls = {} } = (one.op.f === 'update' && tableOf(one.service, one.op.key)) || {};
    return Object.values(calls).map((call) => calleeOf(call, one.op.key, payeeOf(one)));
  };
  return { callsOf, ids, heldAt, newest, tableOf, isMoney, stageOf, isOpen, effectOf };
}

export type FlowState = ReturnType<typeof flowStateOf>;

/**
 * Defines the format of a multi-step payment (a "flow"), which is a state machine whose stages call
 * other services. The fields are described in docs/scenario-fields.md.
 */
import type { Key, Micros } from '../../model.ts';

/** A call that a stage of a flow makes to another service. */
export interface FlowCall {
  act: 'take' | 'give' | 'hold-to-take' | 'hold-to-give' | 'settle' | 'undo' | 'order';
  of?: string;
  party?: 'payer' | 'payee';
  key?: Key;
  service?: string;
  amount?: number;
}

export interface FlowStage {
  call?: string[];
  onOk?: string;
  onDeclined?: string;
  onOverload?: string;
  onTimeout?: string;
  delay?: Micros;
  timeout?: Micros;
  backoff?: Micros[];
  reply?: 'ok' | 'insufficient' | 'returned' | 'partition-limit' | 'timed-out';
  atRisk?: boolean;
}

/** The state machine of a flow: its stages, and the calls that they make. */
export interface FlowTable {
  request: 'pay' | 'pay-to';
  calls: Record<string, FlowCall>;
  start: string;
  stages: Record<string, FlowStage>;
  limit?: { each?: number; total?: number; onExceeded: string };
  onCancel?: string;
  failover?: boolean;
}

/** Returns true if `stage` is final, which means that it makes no calls. */
export const isFinalStage = ({ stages }: FlowTable, stage: string): boolean => !stages[stage]!.call;

/** Returns true if this payment flow can undo a credit, as a saga does. */
export const undoesCredit = ({ calls }: FlowTable): boolean =>
  Object.values(calls).some(({ act, of }) => act === 'undo' && calls[of!]!.act === 'give');

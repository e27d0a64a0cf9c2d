/** The format of a multi-step payment ("flow"): a state machine whose stages call other services. See docs/scenario-fields.md. */
import type { Key, Micros } from '../../model.ts';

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

export interface FlowTable {
  request: 'pay' | 'pay-to';
  calls: Record<string, FlowCall>;
  start: string;
  stages: Record<string, FlowStage>;
  limit?: { each?: number; total?: number; onExceeded: string };
  onCancel?: string;
  failover?: boolean;
}

export const hasEnded = ({ stages }: FlowTable, stage: string): boolean => !stages[stage]!.call;

/** True if this payment flow can undo a credit, as a saga does. */
export const undoesCredit = ({ calls }: FlowTable): boolean =>
  Object.values(calls).some(({ act, of }) => act === 'undo' && calls[of!]!.act === 'give');

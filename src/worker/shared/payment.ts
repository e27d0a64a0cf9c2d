import type { Micros, OperationRecord, PaymentEffect, PaymentStop } from '../../engine/internal.ts';

/** How far one payment has come. */
export interface PaymentProgress {
  readonly operation: OperationRecord;
  /** The stops that it has reached, in order. Those that coincide are one. */
  readonly stops: readonly { readonly names: readonly PaymentStop[]; readonly at: Micros }[];
  /** Set once a replica has found that the balance does not cover it. */
  readonly isDeclined?: true;
  readonly replicas: readonly {
    readonly host: string;
    /** What this replica itself knows. Only one with a log learns of a commit. */
    readonly knows: 'nothing' | 'held' | 'committed';
  }[];
}

export interface UnansweredPayment {
  readonly operation: OperationRecord;
  readonly effect: PaymentEffect;
}

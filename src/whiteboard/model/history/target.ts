/**
 * Defines the target of the history search: a history that the user typed, translated to the
 * whiteboard's clients, keys and values. It specifies what a run must do to reproduce the history.
 * A target is plain data, so it can be sent to a worker.
 */
import type { ActionOf } from '../actions.ts';
import { BOARD_CLIENT_IDS } from '../settings.ts';

export interface TargetOperation {
  /** The operation's index in the typed history. */
  readonly index: number;
  readonly kind: 'read' | 'write';
  /** The whiteboard key that the operation reads or writes. */
  readonly key: string;
  /** The value that the operation writes, or that it must read. Every key starts at 0. */
  readonly value: number;
  /**
   * For each client, the number of its operations that must have ended before this operation
   * begins.
   */
  readonly after: readonly number[];
  /**
   * True for a write that gets no reply. Such a write is always the last operation of its client.
   */
  readonly isOpen: boolean;
}

/** The operations of a history, as one list per client in that client's order. */
export type TargetHistory = readonly (readonly TargetOperation[])[];

/**
 * Returns whether all operations that must precede this operation have ended. `ended` holds the
 * number of operations that each client has finished.
 */
export const mayBegin = ({ after }: TargetOperation, ended: readonly number[]): boolean =>
  after.every((count, client) => ended[client]! >= count);

export function toRequestAction(
  { kind, key, value }: TargetOperation,
  client: number,
  replica: string | undefined,
): ActionOf<'request'> {
  return {
    kind: 'request',
    client: BOARD_CLIENT_IDS[client]!,
    request:
      kind === 'read'
        ? { kind: 'check', key }
        : { kind: 'change', key, change: { kind: 'set', amount: value } },
    ...(replica && { replica }),
  };
}

/**
 * Returns the clients whose last operation is an awaited write: one that completed before some
 * other operation began. Leaving such a write unanswered relaxes the target's real-time order,
 * because no operation has to wait for an unanswered write.
 *
 * Only a client's last operation qualifies. An earlier unanswered write would block the client's
 * later operations.
 */
export const clientsWithAwaitedWrite = (target: TargetHistory): number[] =>
  [...target.keys()].filter((client) => {
    const own = target[client]!;
    const isAwaited = target.flat().some(({ after }) => after[client] === own.length);
    return isAwaited && own.at(-1)!.kind === 'write';
  });

/**
 * Returns a copy of the target in which the last operation of `client` is never answered, so that
 * no other operation has to wait for it.
 */
export function withLastWriteUnanswered(target: TargetHistory, client: number): TargetHistory {
  const last = target[client]!.at(-1)!;
  const answered = target[client]!.length - 1;
  return target.map((operations) =>
    operations.map((operation) => ({
      ...operation,
      after: operation.after.with(client, Math.min(operation.after[client]!, answered)),
      isOpen: operation.isOpen || operation === last,
    })),
  );
}

/** Finds a read of a value that is not the initial value and that no operation writes. */
export function findReadOfUnwrittenValue(target: TargetHistory): TargetOperation | undefined {
  const operations = target.flat();
  const isWritten = ({ key, value }: TargetOperation): boolean =>
    operations.some(
      (other) => other.kind === 'write' && other.key === key && other.value === value,
    );
  return operations.find((operation) => operation.value !== 0 && !isWritten(operation));
}

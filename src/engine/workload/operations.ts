import type { Change, Content, Key, Operation, OverwriteRequest, Reply } from '../model.ts';

/**
 * A request that an intervention makes. The type is structurally identical to the scenario's
 * `ClientRequest`.
 */
export type ManualRequest =
  | { readonly kind: 'check'; readonly key: Key }
  | { readonly kind: 'change'; readonly key: Key; readonly change: Change | OverwriteRequest };

export function operationOfManualRequest(manual: ManualRequest): Operation {
  const { key } = manual;
  if (manual.kind === 'check') return { f: 'read', key };
  const { change } = manual;
  return change.kind === 'set'
    ? { f: 'write', key, data: change.amount }
    : { f: 'update', key, change };
}

/**
 * Returns the operation to send. A write to a key in `mergedWrites` is turned into a CRDT `add`,
 * and any other operation is unchanged.
 */
export const toSentOperation = (asked: Operation, mergedWrites?: ReadonlySet<Key>): Operation =>
  asked.f === 'write' && mergedWrites?.has(asked.key)
    ? { f: 'update', key: asked.key, change: { kind: 'add', amount: asked.data! } }
    : asked;

/**
 * Returns the structured content in a reply (the value that was written or read), or null if the
 * value is a plain number.
 */
export const structuredContentInReply = ({ seen, data, is }: Reply): Content | null => {
  if (is !== undefined) return { data: data ?? null, is };
  return seen?.is === undefined ? null : { data: seen.data, is: seen.is };
};

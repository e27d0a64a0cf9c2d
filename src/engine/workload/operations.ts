import type { Change, Content, Key, Operation, Replacement, Reply } from '../model.ts';

/** A request made by an intervention. Structurally identical to the scenario's `ClientRequest`. */
export type ManualRequest =
  | { readonly kind: 'check'; readonly key: Key }
  | { readonly kind: 'change'; readonly key: Key; readonly change: Change | Replacement };

export function manualOperation(manual: ManualRequest): Operation {
  const { key } = manual;
  if (manual.kind === 'check') return { f: 'read', key };
  const { change } = manual;
  return change.kind === 'set'
    ? { f: 'write', key, data: change.amount }
    : { f: 'update', key, change };
}

/** A write to a key whose writes merge is sent as an `add`. */
export const sentAs = (asked: Operation, mergedWrites?: ReadonlySet<Key>): Operation =>
  asked.f === 'write' && mergedWrites?.has(asked.key)
    ? { f: 'update', key: asked.key, change: { kind: 'add', amount: asked.data! } }
    : asked;

/** The structured content in a reply (the value written or read), or null for a plain number. */
export const contentIn = ({ seen, data, is }: Reply): Content | null => {
  if (is !== undefined) return { data: data ?? null, is };
  return seen?.is === undefined ? null : { data: seen.data, is: seen.is };
};

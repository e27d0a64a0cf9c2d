/**
 * A wallet stored as a grow-only set of payments (Shapiro et al. 2011, section 3.3.1). Replicas merge by union, so no
 * payment is lost, but concurrent payments can overdraw the wallet.
 */
import type { Content, Json, OperationId, ReplicaId } from '../../model.ts';
import { actionFieldsOf, sizeLimit, takenBy } from '../record.ts';
import type { ChangeContext, Kind, Limited } from '../record.ts';

interface LedgerEntry {
  readonly id: OperationId;
  /** Change to the balance in rupees; negative for a payment. */
  readonly amount: number;
  readonly by: ReplicaId;
  /** The id of the entry that this one cancels. The two entries may reach a replica in either order. */
  readonly undoes?: OperationId;
}

export interface Ledger {
  /** The initial balance from the scenario, equal on all replicas. */
  readonly from: number;
  /** Sorted by id. */
  readonly entries: readonly LedgerEntry[];
  /** How much each replica may still spend on its own. Set only if the balance is split among replicas. */
  readonly rights?: Content;
}

/** Maximum number of ledger entries. None is ever deleted, so a full ledger refuses new ones. */
const MOST = 1000;

export const ledgerOf = ({ data, is }: Content): Ledger =>
  (is as unknown as Ledger | undefined) ?? { from: data ?? 0, entries: [] };

function balanceOf({ from, entries }: Ledger): number {
  const undone = new Set<OperationId>();
  for (const { undoes } of entries) if (undoes !== undefined) undone.add(undoes);
  return entries.reduce((sum, { id, amount }) => (undone.has(id) ? sum : sum + amount), from);
}

const contentOf = (ledger: Ledger): Content => ({
  data: balanceOf(ledger),
  is: ledger as unknown as Json,
});

/** Merges entries, deduplicating a payment that two replicas approved under the same id. */
const union = (a: readonly LedgerEntry[], b: readonly LedgerEntry[]): readonly LedgerEntry[] =>
  [...a, ...b]
    .sort((one, other) => one.id - other.id || one.by - other.by)
    .filter(({ id }, place, all) => all[place - 1]?.id !== id);

const has = (content: Content, id: OperationId | undefined): boolean =>
  ledgerOf(content).entries.some((entry) => entry.id === id);

const change: Kind['change'] = (seen, request, { id = 0, replica }) => {
  const ledger = ledgerOf(seen);
  const adding = (amount: number, more?: Pick<LedgerEntry, 'undoes'>): Content =>
    contentOf({
      ...ledger,
      entries: union(ledger.entries, [{ id, amount, by: replica, ...more }]),
    });
  if (ledger.entries.some(({ undoes }) => undoes === id)) return null;
  if (has(seen, id)) return seen;
  // An undo is never refused, even if the ledger is full.
  const undo = actionFieldsOf(request, 'undo');
  if (undo) return adding(0, { undoes: Number(undo['of']) });
  if (ledger.entries.length >= MOST) return null;
  if (request.kind === 'add') return adding(request.amount);
  const given = actionFieldsOf(request, 'give');
  if (given) return adding(Number(given['amount']));
  const taken =
    request.kind === 'pay' ? request.amount : actionFieldsOf(request, 'take')?.['amount'];
  return typeof taken === 'number' && taken <= balanceOf(ledger) ? adding(-taken) : null;
};

const limitedBy =
  (bound: Limited | null): NonNullable<Kind['limited']> =>
  (seen, request) => {
    const ledger = ledgerOf(seen);
    const taken = bound || request.kind === 'pay' ? takenBy(request) : 0;
    if (taken > Math.max(0, balanceOf(ledger))) return null;
    return ledger.entries.length >= MOST ? sizeLimit(MOST) : bound;
  };

function join(a: Content, b: Content): Content {
  const ours = ledgerOf(a);
  return contentOf({ ...ours, entries: union(ours.entries, ledgerOf(b).entries) });
}

/** Rupees paid out by this replica that at least one other replica has not confirmed. */
function unconfirmed(seen: Content, { replica, others = [] }: ChangeContext): number {
  const known = others.map(
    (other) => new Set(other && ledgerOf(other).entries.map(({ id }) => id)),
  );
  return ledgerOf(seen)
    .entries.filter(({ by, amount }) => by === replica && amount < 0)
    .filter(({ id }) => known.some((ids) => !ids.has(id)))
    .reduce((sum, { amount }) => sum - amount, 0);
}

/**
 * Limits overdrafts. A replica refuses a payment if it would then have paid out more than `limit` that other replicas
 * have not confirmed. Does not apply with a replicated log.
 */
const within = (limit: number): Partial<Kind> => ({
  needsOthers: true,
  change: (seen, request, at) => {
    const taken = takenBy(request);
    if (taken === 0 || has(seen, at.id)) return change(seen, request, at);
    const isBeyond = (at.others ?? []).length > 0 && unconfirmed(seen, at) + taken > limit;
    return isBeyond || taken > balanceOf(ledgerOf(seen)) ? null : change(seen, request, at);
  },
  limited: limitedBy({ why: 'partition-limit' }),
});

const having = (content: Content | null, left: Content | null): Content | null =>
  content && left && contentOf({ ...ledgerOf(content), rights: left });

/** Escrow: each replica pays only from its own share of the balance, so the balance never goes negative. */
function sharedOut(rights: Kind): Partial<Kind> {
  const rightsIn = (content: Content): Content => {
    const ledger = ledgerOf(content);
    return ledger.rights ?? rights.initial(ledger.from);
  };
  return {
    change: (seen, request, at) =>
      has(seen, at.id)
        ? seen
        : having(change(seen, request, at), rights.change(rightsIn(seen), request, at)),
    limited: limitedBy({ why: 'share-limit' }),
    shareOf: (content, at) => rights.shareOf!(rightsIn(content), at),
    join: (a, b) => having(join(a, b), rights.join!(rightsIn(a), rightsIn(b)))!,
    move: (content, moving) => having(content, rights.move!(rightsIn(content), moving))!,
    tend: (content, among) => having(content, rights.tend!(rightsIn(content), among)),
  };
}

/**
 * Creates the ledger data type. `rights` is a bounded counter that limits each replica to spending its own share of the
 * balance.
 */
export const ledgerWith = (rights: Kind): Kind => ({
  name: 'ledger',
  only: ['pay', 'add'],
  serves: ['take', 'give', 'undo'],
  initial: (written) => contentOf({ from: written, entries: [] }),
  change,
  limited: limitedBy(null),
  join,
  missing: (content, request) =>
    request.filter(({ id, outcome }) => outcome === 'ok' && !has(content, id)).length,
  // A key's spending `limit` applies only if the ledger is replicated as a CRDT (`join: 'merge'`).
  under: ({ join: joining, limit }) => {
    if (joining !== 'merge' || limit === undefined) return {};
    // Other services may not call this key (`serves: []`), as their debits would bypass the spending limit.
    return { ...(limit === 'share' ? sharedOut(rights) : within(limit)), serves: [] };
  },
});

/**
 * A wallet stored as a grow-only set of payments (Shapiro et al. 2011, section 3.3.1). Replicas merge by union, so no
 * payment is lost, but concurrent payments can overdraw the wallet.
 */
import type { Content, Json, OperationId, ReplicaId } from '../../model.ts';
import { actionFieldsOf, sizeLimitExceeded, amountSubtractedBy } from '../record.ts';
import type { ChangeContext, DataKind, ExceededLimit } from '../record.ts';

interface LedgerEntry {
  readonly id: OperationId;
  /** The change to the balance, in rupees. It is negative for a payment. */
  readonly amount: number;
  readonly by: ReplicaId;
  /**
   * The id of the entry that this entry cancels. The two entries may reach a replica in either
   * order.
   */
  readonly undoes?: OperationId;
}

export interface Ledger {
  /** The initial balance from the scenario, equal on all replicas. */
  readonly from: number;
  /** The entries, sorted by id. */
  readonly entries: readonly LedgerEntry[];
  /**
   * A bounded counter that tracks how much each replica may still spend without coordination. It is
   * present only if the balance is split among the replicas.
   */
  readonly rights?: Content;
}

/**
 * The maximum number of entries in a ledger. Entries are never deleted, so a full ledger refuses
 * new entries.
 */
const MAX_ENTRIES = 1000;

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
    .sort((entry, other) => entry.id - other.id || entry.by - other.by)
    .filter(({ id }, place, all) => all[place - 1]?.id !== id);

const has = (content: Content, id: OperationId | undefined): boolean =>
  ledgerOf(content).entries.some((entry) => entry.id === id);

const change: DataKind['change'] = (seen, request, { id = 0, replica }) => {
  const ledger = ledgerOf(seen);
  const withEntry = (amount: number, more?: Pick<LedgerEntry, 'undoes'>): Content =>
    contentOf({
      ...ledger,
      entries: union(ledger.entries, [{ id, amount, by: replica, ...more }]),
    });
  if (ledger.entries.some(({ undoes }) => undoes === id)) return null;
  if (has(seen, id)) return seen;
  // Handle an undo before checking `MAX_ENTRIES`, so that even a full ledger never refuses it.
  const undo = actionFieldsOf(request, 'undo');
  if (undo) return withEntry(0, { undoes: Number(undo['of']) });
  if (ledger.entries.length >= MAX_ENTRIES) return null;
  if (request.kind === 'add') return withEntry(request.amount);
  const given = actionFieldsOf(request, 'give');
  if (given) return withEntry(Number(given['amount']));
  const taken =
    request.kind === 'pay' ? request.amount : actionFieldsOf(request, 'take')?.['amount'];
  return typeof taken === 'number' && taken <= balanceOf(ledger) ? withEntry(-taken) : null;
};

/**
 * Creates a `DataKind.limited` function, which explains why the ledger refused a request. The
 * function returns:
 * - null if the balance was too low
 * - a size limit if the ledger was full
 * - otherwise `bound`, the extra limit that this variant of the ledger enforces
 */
const limitedBy =
  (bound: ExceededLimit | null): NonNullable<DataKind['limited']> =>
  (seen, request) => {
    const ledger = ledgerOf(seen);
    const taken = bound || request.kind === 'pay' ? amountSubtractedBy(request) : 0;
    if (taken > Math.max(0, balanceOf(ledger))) return null;
    return ledger.entries.length >= MAX_ENTRIES ? sizeLimitExceeded(MAX_ENTRIES) : bound;
  };

function join(a: Content, b: Content): Content {
  const ours = ledgerOf(a);
  return contentOf({ ...ours, entries: union(ours.entries, ledgerOf(b).entries) });
}

/**
 * Returns the rupees that this replica has paid out and that at least one other replica has not
 * confirmed.
 */
function unconfirmedSpending(seen: Content, { replica, others = [] }: ChangeContext): number {
  const known = others.map(
    (other) => new Set(other && ledgerOf(other).entries.map(({ id }) => id)),
  );
  return ledgerOf(seen)
    .entries.filter(({ by, amount }) => by === replica && amount < 0)
    .filter(({ id }) => known.some((ids) => !ids.has(id)))
    .reduce((sum, { amount }) => sum - amount, 0);
}

/**
 * Returns a variant of the ledger that limits overdrafts. Each replica adds up its payments that
 * other replicas have not confirmed yet. It refuses a payment that would take this sum above
 * `limit`. The limit does not apply with a replicated log.
 */
const withSpendingLimit = (limit: number): Partial<DataKind> => ({
  needsOthers: true,
  change: (seen, request, at) => {
    const taken = amountSubtractedBy(request);
    if (taken === 0 || has(seen, at.id)) return change(seen, request, at);
    const isBeyond = (at.others ?? []).length > 0 && unconfirmedSpending(seen, at) + taken > limit;
    return isBeyond || taken > balanceOf(ledgerOf(seen)) ? null : change(seen, request, at);
  },
  limited: limitedBy({ why: 'partition-limit' }),
});

const withRights = (content: Content | null, left: Content | null): Content | null =>
  content && left && contentOf({ ...ledgerOf(content), rights: left });

/**
 * Returns an escrow variant of the ledger. Each replica pays only from its own share of the
 * balance, so the balance never goes negative.
 */
function withEscrow(rights: DataKind): Partial<DataKind> {
  const rightsIn = (content: Content): Content => {
    const ledger = ledgerOf(content);
    return ledger.rights ?? rights.initial(ledger.from);
  };
  return {
    change: (seen, request, at) =>
      has(seen, at.id)
        ? seen
        : withRights(change(seen, request, at), rights.change(rightsIn(seen), request, at)),
    limited: limitedBy({ why: 'share-limit' }),
    shareOf: (content, at) => rights.shareOf!(rightsIn(content), at),
    join: (a, b) => withRights(join(a, b), rights.join!(rightsIn(a), rightsIn(b)))!,
    move: (content, moving) => withRights(content, rights.move!(rightsIn(content), moving))!,
    tend: (content, among) => withRights(content, rights.tend!(rightsIn(content), among)),
  };
}

/**
 * Creates the ledger data type. `rights` is a bounded counter that limits each replica to spending its own share of the
 * balance.
 */
export const createLedgerKind = (rights: DataKind): DataKind => ({
  name: 'ledger',
  only: ['pay', 'add'],
  serves: ['take', 'give', 'undo'],
  initial: (written) => contentOf({ from: written, entries: [] }),
  change,
  limited: limitedBy(null),
  join,
  paymentsIn: (content) => ledgerOf(content).entries.map(({ id }) => id),
  missing: (content, request) =>
    request.filter(({ id, outcome }) => outcome === 'ok' && !has(content, id)).length,
  // A key's spending `limit` applies only if the ledger is replicated as a CRDT (`join: 'merge'`).
  under: ({ join: joining, limit }) => {
    if (joining !== 'merge' || limit === undefined) return {};
    // Other services may not call this key (`serves: []`), as their debits would bypass the spending limit.
    return { ...(limit === 'share' ? withEscrow(rights) : withSpendingLimit(limit)), serves: [] };
  },
});

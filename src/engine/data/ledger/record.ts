/**
 * A wallet that is the set of its payments (a grow-only set, Shapiro et al. 2011, section 3.3.1). Two copies
 * are joined by union, so no payment is forgotten; the balance is what they leave, and may be below zero. How
 * far is a matter of its limit.
 */
import type { Content, Json, OperationId, ReplicaId } from '../../model.ts';
import { fieldsOf, sizeLimit, takenBy } from '../record.ts';
import type { At, Kind, Limited } from '../record.ts';

export interface Entry {
  readonly id: OperationId;
  /** Rupees that it adds to the balance; below 0: takes. */
  readonly amount: number;
  /** The copy that approved it. */
  readonly by: ReplicaId;
  /** The entry that no longer counts because of this one, whichever of the two arrives first. */
  readonly undoes?: OperationId;
}

export interface Ledger {
  /** What the scenario gives it: the same everywhere. */
  readonly from: number;
  /** In the order of their ids. */
  readonly entries: readonly Entry[];
  /** Where the balance is shared out: which copy may spend how much of it. */
  readonly rights?: Content;
}

/** Each is kept for good; one more is refused. */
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

/** A payment that two copies have approved under one id is one payment. */
const union = (a: readonly Entry[], b: readonly Entry[]): readonly Entry[] =>
  [...a, ...b]
    .sort((one, other) => one.id - other.id || one.by - other.by)
    .filter(({ id }, place, all) => all[place - 1]?.id !== id);

const has = (content: Content, id: OperationId | undefined): boolean =>
  ledgerOf(content).entries.some((entry) => entry.id === id);

const change: Kind['change'] = (seen, asked, { id = 0, replica }) => {
  const ledger = ledgerOf(seen);
  const adding = (amount: number, more?: Pick<Entry, 'undoes'>): Content =>
    contentOf({
      ...ledger,
      entries: union(ledger.entries, [{ id, amount, by: replica, ...more }]),
    });
  if (ledger.entries.some(({ undoes }) => undoes === id)) return null;
  if (has(seen, id)) return seen;
  // A compensation is never refused, not even by a full ledger.
  const undo = fieldsOf(asked, 'undo');
  if (undo) return adding(0, { undoes: Number(undo['of']) });
  if (ledger.entries.length >= MOST) return null;
  if (asked.kind === 'add') return adding(asked.amount);
  const taken = asked.kind === 'pay' ? asked.amount : fieldsOf(asked, 'take')?.['amount'];
  return typeof taken === 'number' && taken <= balanceOf(ledger) ? adding(-taken) : null;
};

/** Why a change was refused, under a ledger whose own bound is `bound`. */
const limitedBy =
  (bound: Limited | null): NonNullable<Kind['limited']> =>
  (seen, asked) => {
    const ledger = ledgerOf(seen);
    const taken = bound || asked.kind === 'pay' ? takenBy(asked) : 0;
    if (taken > Math.max(0, balanceOf(ledger))) return null;
    return ledger.entries.length >= MOST ? sizeLimit(MOST) : bound;
  };

function join(a: Content, b: Content): Content {
  const ours = ledgerOf(a);
  return contentOf({ ...ours, entries: union(ours.entries, ledgerOf(b).entries) });
}

/** Rupees that this copy has paid out, and that some other copy is not known to know of. */
function unconfirmed(seen: Content, { replica, others = [] }: At): number {
  const known = others.map(
    (other) => new Set(other && ledgerOf(other).entries.map(({ id }) => id)),
  );
  return ledgerOf(seen)
    .entries.filter(({ by, amount }) => by === replica && amount < 0)
    .filter(({ id }) => known.some((ids) => !ids.has(id)))
    .reduce((sum, { amount }) => sum - amount, 0);
}

/**
 * Whoever approves last knows all but what the others had not had confirmed: the balance falls below zero by
 * `limit` for each other copy that pays from it, at most. The price: while one copy is out of reach, all others
 * refuse once they have paid that much. A log knows of all payments, and has no limit.
 */
const within = (limit: number): Partial<Kind> => ({
  needsOthers: true,
  change: (seen, asked, at) => {
    const taken = takenBy(asked);
    if (taken === 0 || has(seen, at.id)) return change(seen, asked, at);
    const isBeyond = (at.others ?? []).length > 0 && unconfirmed(seen, at) + taken > limit;
    return isBeyond || taken > balanceOf(ledgerOf(seen)) ? null : change(seen, asked, at);
  },
  limited: limitedBy({ why: 'partition-limit' }),
});

const having = (content: Content | null, left: Content | null): Content | null =>
  content && left && contentOf({ ...ledgerOf(content), rights: left });

/** Each copy pays from rights of its own: never below zero, and more is refused. */
function sharedOut(rights: Kind): Partial<Kind> {
  const rightsIn = (content: Content): Content => {
    const ledger = ledgerOf(content);
    return ledger.rights ?? rights.initial(ledger.from);
  };
  return {
    change: (seen, asked, at) =>
      has(seen, at.id)
        ? seen
        : having(change(seen, asked, at), rights.change(rightsIn(seen), asked, at)),
    limited: limitedBy({ why: 'share-limit' }),
    join: (a, b) => having(join(a, b), rights.join!(rightsIn(a), rightsIn(b)))!,
    move: (content, moving) => having(content, rights.move!(rightsIn(content), moving))!,
    tend: (content, among) => having(content, rights.tend!(rightsIn(content), among)),
  };
}

/** `rights`: the bounded counter that keeps count where the balance is shared out. */
export const ledgerWith = (rights: Kind): Kind => ({
  name: 'ledger',
  only: ['pay', 'add'],
  serves: ['take', 'undo'],
  initial: (written) => contentOf({ from: written, entries: [] }),
  change,
  limited: limitedBy(null),
  join,
  missing: (content, asked) =>
    asked.filter(({ id, outcome }) => outcome === 'ok' && !has(content, id)).length,
  // What is overwritten has no bounds.
  under: ({ join: joining, limit }) => {
    if (joining !== 'merge' || limit === undefined) return {};
    // Neither bound counts what a flow takes.
    return { ...(limit === 'share' ? sharedOut(rights) : within(limit)), serves: [] };
  },
});

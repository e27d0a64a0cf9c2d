/**
 * The data type of a bank account. The account stores each debit and credit under its id, so a
 * repeated request takes effect only once. The ids also help when the undo of a debit or credit
 * arrives before the original. The account records the undo, and rejects the original when it
 * arrives (Helland 2007, "Life beyond Distributed Transactions").
 */
import type { Change, Content, Json, OperationId } from '../../model.ts';
import { actionFieldsOf } from '../record.ts';
import type { ChangeContext, DataKind, ChangeResult } from '../record.ts';

/**
 * The status of a debit or credit on an account. `held` means that the amount is reserved until the transaction's
 * coordinator commits or undoes it. `busy` means rejected because of overload.
 */
type PostingStatus = 'done' | 'held' | 'refused' | 'undone' | 'busy';

/** A debit or credit on an account. */
export interface Posting {
  readonly id: OperationId;
  /** The change to the balance, in rupees. It is negative for a debit. */
  readonly amount: number;
  readonly status: PostingStatus;
  /**
   * How many times a retry wrongly applied this debit or credit again. An undo does not reverse
   * these repeats.
   */
  readonly repeats?: number;
}

export interface Account {
  readonly balance: number;
  readonly postings: readonly Posting[];
}

/** Reads the account from a key's stored content. */
export const accountOf = ({ data, is }: Content): Account =>
  (is as unknown as Account | undefined) ?? { balance: data ?? 0, postings: [] };
const contentOf = (account: Account): Content => ({
  data: account.balance,
  is: account as unknown as Json,
});

const postingOf = ({ postings }: Account, id: OperationId): Posting | undefined =>
  postings.find((posting) => posting.id === id);

/**
 * Adds a posting, or replaces the posting with the same id, and adjusts the balance. A reserved
 * (`held`) debit lowers the balance at once, but a reserved credit does not raise it.
 */
function post(account: Account, posting: Posting): Account {
  const previous = postingOf(account, posting.id);
  const effectOnBalance = (entry: Posting | undefined): number =>
    entry && (entry.status === 'done' || (entry.status === 'held' && entry.amount < 0))
      ? entry.amount
      : 0;
  return {
    balance: account.balance + effectOnBalance(posting) - effectOnBalance(previous),
    postings: previous
      ? account.postings.with(account.postings.indexOf(previous), posting)
      : [...account.postings, posting],
  };
}

const ACTS: Readonly<Record<string, { readonly sign: 1 | -1; readonly status: 'done' | 'held' }>> =
  {
    take: { sign: -1, status: 'done' },
    give: { sign: 1, status: 'done' },
    'hold-to-take': { sign: -1, status: 'held' },
    'hold-to-give': { sign: 1, status: 'held' },
  };

const DECLINE = { kind: 'act', name: 'decline', fields: {} } as const;

function change(seen: Content, request: Change, { id = 0 }: ChangeContext): Content | null {
  const account = accountOf(seen);
  if (request.kind !== 'act') return null;
  const of = request.fields['of'];
  if (of !== undefined) {
    const posting = postingOf(account, Number(of));
    const isSettled = request.name === 'settle';
    // This request settles or undoes an earlier debit or credit (`posting`). Ignore a `settle`
    // unless the posting is reserved (`held`). Record an `undo` even if the posting is unknown,
    // because the original debit or credit may still be on its way.
    if (isSettled && posting?.status !== 'held') return seen;
    const known = posting ?? { id: Number(of), amount: 0 };
    return contentOf(post(account, { ...known, status: isSettled ? 'done' : 'undone' }));
  }
  if (request.name === DECLINE.name)
    return postingOf(account, id)
      ? seen
      : contentOf(post(account, { id, amount: 0, status: 'busy' }));
  const act = ACTS[request.name];
  if (!act || postingOf(account, id)) return act ? seen : null;
  const amount = act.sign * Number(request.fields['amount']);
  const status = amount < 0 && account.balance + amount < 0 ? 'refused' : act.status;
  return contentOf(post(account, { id, amount, status }));
}

function resultOf(content: Content, id: OperationId, request: Change): ChangeResult {
  const settles = actionFieldsOf(request, 'settle') ?? actionFieldsOf(request, 'undo');
  const status = postingOf(accountOf(content), settles ? Number(settles['of']) : id)?.status;
  if (actionFieldsOf(request, 'undo')) return 'ok';
  if (status === 'busy') return 'overload';
  return status === 'done' || (status === 'held' && !settles) ? 'ok' : 'insufficient';
}

/** Applies a change without deduplication: a retry takes effect again, unless it would overdraw the account. */
const changeWithoutDeduplication: DataKind['change'] = (seen, request, at) => {
  const account = accountOf(seen);
  const first = postingOf(account, at.id ?? 0);
  if (first?.status !== 'done' || account.balance + first.amount < 0)
    return change(seen, request, at);
  const { postings } = post(account, { ...first, repeats: (first.repeats ?? 0) + 1 });
  return contentOf({ balance: account.balance + first.amount, postings });
};

/** Injected bug: the account does not deduplicate retries, so each retry changes the balance again. */
const forgetsIds: Partial<DataKind> = {
  change: (seen, request, at) => {
    const { balance, postings } = accountOf(seen);
    const otherPostings = postings.filter(({ id }) => id !== at.id);
    return change(contentOf({ balance, postings: otherPostings }), request, at);
  },
};

/** Injected bug: an undo that arrives before the debit or credit it cancels is ignored. */
const forgetsUndos: Partial<DataKind> = {
  change: (seen, request, at) => {
    const undo = actionFieldsOf(request, 'undo');
    const isEarly = undo && !postingOf(accountOf(seen), Number(undo['of']));
    return isEarly ? seen : change(seen, request, at);
  },
};

export const accountKind: DataKind = {
  name: 'account',
  // Clients have no actions on an account. Only other services can call it.
  acts: [],
  serves: [...Object.keys(ACTS), 'settle', 'undo'],
  initial: (written) => contentOf({ balance: written, postings: [] }),
  change,
  storedResult: resultOf,
  under: ({ idempotent }) => (idempotent === false ? { change: changeWithoutDeduplication } : {}),
  // An overloaded bank may decline a new debit or credit, but never a request to settle or undo an earlier one.
  decline: (request) => (request.kind === 'act' && ACTS[request.name] ? DECLINE : null),
  mistakes: { 'forgets-ids': forgetsIds, 'forgets-undos': forgetsUndos },
};

/**
 * Returns how much the account holder overspent because of incoming payments that were later
 * cancelled. The result is the largest overdraft that the cancellations caused, in rupees.
 */
export function overdraftFromCancelledCredits({ postings }: Account, opening: number): number {
  let balance = opening;
  let cancelled = 0;
  let spent = 0;
  for (const posting of postings) {
    if (posting.status === 'undone' && posting.amount > 0) cancelled += posting.amount;
    if (posting.status !== 'done') continue;
    balance += posting.amount;
    if (posting.amount < 0) spent = Math.max(spent, Math.min(cancelled, -balance));
  }
  return spent;
}

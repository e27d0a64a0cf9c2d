/**
 * What a bank keeps of one customer: the balance, and each posting by its id with what was said to it. So a
 * posting is made once, however often it is asked for, and one that comes after its undoing is refused
 * ("Life beyond Distributed Transactions", Helland 2007: remember what you have done for whom).
 */
import type { Change, Content, Json, OperationId } from '../../model.ts';
import { fieldsOf } from '../record.ts';
import type { At, Kind, Told } from '../record.ts';

/** held: taken from the balance, and whether for good the bank may not decide alone. busy: it had no time. */
type Fate = 'done' | 'held' | 'refused' | 'undone' | 'busy';

export interface Posting {
  readonly id: OperationId;
  /** Rupees that it adds to the balance; below 0: takes. */
  readonly amount: number;
  readonly fate: Fate;
}

export interface Account {
  readonly balance: number;
  readonly postings: readonly Posting[];
}

export const accountOf = ({ data, is }: Content): Account =>
  (is as unknown as Account | undefined) ?? { balance: data ?? 0, postings: [] };
const contentOf = (account: Account): Content => ({
  data: account.balance,
  is: account as unknown as Json,
});

const postingOf = ({ postings }: Account, id: OperationId): Posting | undefined =>
  postings.find((posting) => posting.id === id);

/** Puts a posting in place of the one with its id, if there is one, and the balance right. */
function post(account: Account, posting: Posting): Account {
  const was = postingOf(account, posting.id);
  const counts = (one: Posting | undefined): number =>
    one && (one.fate === 'done' || (one.fate === 'held' && one.amount < 0)) ? one.amount : 0;
  return {
    balance: account.balance + counts(posting) - counts(was),
    postings: was
      ? account.postings.with(account.postings.indexOf(was), posting)
      : [...account.postings, posting],
  };
}

const ACTS: Readonly<Record<string, { readonly sign: 1 | -1; readonly fate: 'done' | 'held' }>> = {
  take: { sign: -1, fate: 'done' },
  give: { sign: 1, fate: 'done' },
  'hold-to-take': { sign: -1, fate: 'held' },
  'hold-to-give': { sign: 1, fate: 'held' },
};

const DECLINE = { kind: 'act', name: 'decline', fields: {} } as const;

function change(seen: Content, asked: Change, { id = 0 }: At): Content | null {
  const account = accountOf(seen);
  if (asked.kind !== 'act') return null;
  const of = asked.fields['of'];
  if (of !== undefined) {
    const posting = postingOf(account, Number(of));
    const isSettled = asked.name === 'settle';
    // Who settles what is not held is told no; an undoing that is early is remembered.
    if (isSettled && posting?.fate !== 'held') return seen;
    const { amount = 0 } = posting ?? {};
    return contentOf(
      post(account, { id: Number(of), amount, fate: isSettled ? 'done' : 'undone' }),
    );
  }
  if (asked.name === DECLINE.name)
    return postingOf(account, id)
      ? seen
      : contentOf(post(account, { id, amount: 0, fate: 'busy' }));
  const act = ACTS[asked.name];
  if (!act || postingOf(account, id)) return act ? seen : null;
  const amount = act.sign * Number(asked.fields['amount']);
  const fate = amount < 0 && account.balance + amount < 0 ? 'refused' : act.fate;
  return contentOf(post(account, { id, amount, fate }));
}

function told(content: Content, id: OperationId, asked: Change): Told {
  const settles = fieldsOf(asked, 'settle') ?? fieldsOf(asked, 'undo');
  const fate = postingOf(accountOf(content), settles ? Number(settles['of']) : id)?.fate;
  if (fieldsOf(asked, 'undo')) return 'ok';
  if (fate === 'busy') return 'overload';
  return fate === 'done' || (fate === 'held' && !settles) ? 'ok' : 'insufficient';
}

/** The same id asked again is another posting. */
const forgets: Partial<Kind> = {
  change: (seen, asked, at) => {
    const { balance, postings } = accountOf(seen);
    const kept = postings.filter(({ id }) => id !== at.id);
    return change(contentOf({ balance, postings: kept }), asked, at);
  },
};

/** An undoing that comes before what it undoes is taken for one of nothing. */
const forgetsUndos: Partial<Kind> = {
  change: (seen, asked, at) => {
    const undo = fieldsOf(asked, 'undo');
    const isEarly = undo && !postingOf(accountOf(seen), Number(undo['of']));
    return isEarly ? seen : change(seen, asked, at);
  },
};

export const account: Kind = {
  name: 'account',
  // Only services ask for them: a customer's phone offers none.
  acts: [],
  serves: [...Object.keys(ACTS), 'settle', 'undo'],
  initial: (written) => contentOf({ balance: written, postings: [] }),
  change,
  told,
  // What settles or undoes a posting has been promised.
  decline: (asked) => (asked.kind === 'act' && ACTS[asked.name] ? DECLINE : null),
  mistakes: { 'forgets-ids': forgets, 'forgets-undos': forgetsUndos },
};

/**
 * Rupees that were paid out of a credit which was cancelled afterwards, as a saga allows: by how much the postings
 * that stand would have overdrawn the account in their order.
 */
export function spentOfCancelled({ postings }: Account, opening: number): number {
  let [balance, cancelled, spent] = [opening, 0, 0];
  for (const posting of postings) {
    if (posting.fate === 'undone' && posting.amount > 0) cancelled += posting.amount;
    if (posting.fate !== 'done') continue;
    balance += posting.amount;
    if (posting.amount < 0) spent = Math.max(spent, Math.min(cancelled, -balance));
  }
  return spent;
}

/**
 * Checks the bank invariant: a read of all accounts must show every account, the right total and no
 * negative balance. To explain a wrong total, the checker searches for half-applied transfers. A
 * transfer is half-applied if only its debit or only its credit took effect.
 */
import type { RecordedOperation } from '../../history/recorded.ts';
import { successfulOperations, summariseBreaches } from './invariant.ts';
import type { InvariantBreach, InvariantJudgement } from './invariant.ts';

export type AccountBalances = Readonly<Record<string, number>>;
/**
 * How a read breaks the bank invariant: the total is wrong, an account is missing, or a balance is
 * negative.
 */
export type BankBreachKind = 'total' | 'missing' | 'negative';

export interface BankOptions {
  /** Expected total. Defaults to the sum of the initial balances. */
  readonly total?: number;
  /** If true, negative balances are allowed. */
  readonly mayOwe?: boolean;
}

interface Transfer {
  readonly from: string;
  readonly to: string;
  readonly amount: number;
}

/**
 * The maximum number of steps in the search for the half-applied transfers that explain a wrong
 * total. If the search reaches this limit, no transfer is blamed.
 */
const MAX_SEARCH_STEPS = 100_000;
/**
 * The maximum number of transfers that the search may choose from to explain a wrong total. With
 * more candidates, some combination would match the wrong total by chance, so no transfer is
 * blamed.
 */
const MAX_CANDIDATES = 500;

/** Checks that every read shows all accounts, the right total and no negative balance. */
export function judgeBank(
  init: AccountBalances,
  operations: readonly RecordedOperation[],
  { total = sum(init), mayOwe = false }: BankOptions = {},
): InvariantJudgement<BankBreachKind> {
  const breaches: InvariantBreach<BankBreachKind>[] = [];
  const blames = new Map<InvariantBreach<BankBreachKind> | null, () => readonly number[]>();
  let checked = 0;
  let lastCorrect = { accounts: init, call: -Infinity };
  for (const read of successfulOperations(operations)) {
    if (read.f !== 'read') continue;
    checked++;
    const accounts = read.answered as AccountBalances;
    const breach = { at: read.index, blame: [], of: null, found: null, expected: null };
    const missing = Object.keys(init).find((name) => typeof accounts[name] !== 'number');
    if (missing !== undefined) {
      breaches.push({ ...breach, kind: 'missing', of: missing });
      continue;
    }
    const found = sum(accounts);
    if (found !== total) {
      const off = { ...breach, kind: 'total', found, expected: total } as const;
      const before = lastCorrect;
      blames.set(off, () => halfAppliedTransfers(before, accounts, read, operations));
      breaches.push(off);
      continue;
    }
    const owing = mayOwe ? [] : Object.entries(accounts).filter(([, balance]) => balance < 0);
    for (const [of, balance] of owing) {
      breaches.push({ ...breach, kind: 'negative', of, found: balance, expected: 0 });
    }
    if (read.call > lastCorrect.call) lastCorrect = { accounts, call: read.call };
  }
  const judged = summariseBreaches(checked, breaches);
  // Finding the transfers to blame is slow, so do it only for the first and the worst violation.
  const explained = (
    shown: InvariantBreach<BankBreachKind> | null,
  ): InvariantBreach<BankBreachKind> | null =>
    shown && { ...shown, blame: blames.get(shown)?.() ?? [] };
  return { ...judged, first: explained(judged.first), worst: explained(judged.worst) };
}

const sum = (accounts: AccountBalances): number =>
  Object.values(accounts).reduce((all, balance) => all + balance, 0);

/** Finds the fewest half-applied transfers that would explain the balances. Returns [] if it finds none. */
function halfAppliedTransfers(
  lastCorrect: { readonly accounts: AccountBalances; readonly call: number },
  accounts: AccountBalances,
  read: RecordedOperation,
  operations: readonly RecordedOperation[],
): readonly number[] {
  const between = operations.filter(
    ({ f, type, call, end }) =>
      f === 'transfer' && type !== 'fail' && end > lastCorrect.call && call < read.end,
  );
  if (between.length > MAX_CANDIDATES) return [];
  const left = new Map(
    Object.keys({ ...lastCorrect.accounts, ...accounts }).map((name) => [
      name,
      (accounts[name] ?? 0) - (lastCorrect.accounts[name] ?? 0),
    ]),
  );
  let tries = 0;
  const add = (name: string, amount: number): unknown =>
    left.set(name, (left.get(name) ?? 0) + amount);
  const search = (
    at: number,
    halves: number,
    blame: readonly number[],
  ): readonly number[] | null => {
    if (++tries > MAX_SEARCH_STEPS) return null;
    const next = between[at];
    if (!next) return [...left.values()].every((amount) => amount === 0) ? blame : null;
    const { from, to, amount } = next.asked as Transfer;
    for (const [paid, got] of TRANSFER_STATES) {
      const half = paid === got ? 0 : 1;
      if (half > halves) continue;
      add(from, paid * amount);
      add(to, -got * amount);
      const found = search(at + 1, halves - half, half ? [...blame, next.index] : blame);
      add(from, -paid * amount);
      add(to, got * amount);
      if (found) return found;
    }
    return null;
  };
  for (const halves of between.keys()) {
    const found = search(0, halves + 1, []);
    if (found) return found;
  }
  return [];
}

/** The possible states of a transfer, as [debited, credited]. */
const TRANSFER_STATES = [
  [1, 1],
  [0, 0],
  [1, 0],
  [0, 1],
] as const;

/**
 * Searches for a serial order of register transactions, given the writer of each value that was
 * read (Biswas & Enea, OOPSLA 2019).
 *
 * The order is built from the front. A transaction must be placed after the transactions whose
 * writes it read. If it overwrites a value, it must also be placed after all other readers of that
 * value.
 *
 * Placing a transaction implies choices about the order of writes. At a dead end, the search works
 * out which choices caused the conflict, and learns a constraint that rules out their combination.
 * It then jumps back to the latest of those choices, as a SAT solver does.
 */
import type { AtomicStep } from './reads-from.ts';
import type { IncrementalSearch } from './incremental-search.ts';

const NOBODY = -1;
/** Examining this many nodes (transactions) counts as one step of the search budget. */
const NODES_PER_STEP = 10;

/** Returns the step budget for a search among the given number of transactions. */
export const searchStepBudgetFor = (transactions: number): number => 100_000 + 20 * transactions;

/** A sorted list of transactions that can quickly find the first one not yet placed in the serial order. */
class UnplacedTransactions {
  readonly transactions: number[] = [];
  private from = 0;

  firstUnplaced(placed: Uint8Array, except: number): number {
    while (placed[this.transactions[this.from]!] === 1) this.from++;
    for (let at = this.from; at < this.transactions.length; at++) {
      const member = this.transactions[at]!;
      if (member !== except && placed[member] === 0) return member;
    }
    return NOBODY;
  }

  backtrack(member: number): void {
    while (this.from > 0 && this.transactions[this.from - 1]! >= member) this.from--;
  }
}

interface Register {
  /**
   * The versions of this register that the serial order has produced so far, starting with the
   * initial version.
   */
  readonly versions: Version[];
  readonly writers: UnplacedTransactions;
}

interface Version {
  readonly register: Register;
  readonly writer: number;
  readonly readers: UnplacedTransactions;
  lastReadInvokeIndex: number;
}

/**
 * An assumption that the search has made about two transactions that write the same register:
 * `first` comes before `second`.
 */
type Choice = readonly [first: number, second: number];

/**
 * A constraint that a transaction must come after at least one of the transactions in `blockers`. It applies only while
 * the search's assumptions in `causingChoices` hold.
 */
interface OrderConstraint {
  readonly blockers: readonly number[];
  readonly causingChoices: readonly Choice[];
}

interface TransactionNode {
  readonly invokeIndex: number;
  readonly completeIndex: number;
  readonly sessionPredecessor: number;
  readonly reads: Version[];
  readonly writes: Version[];
  /** Ordering constraints learned from dead ends that the search hit after picking this transaction. */
  readonly learnedConstraints: OrderConstraint[];
}

const mustFollow = (on: number): OrderConstraint => ({ blockers: [on], causingChoices: [] });

export class SerialOrderSearch implements IncrementalSearch {
  furthestEventIndex = -1;
  readonly failureUpperBound = Infinity;
  /** The transactions, sorted by completion. */
  private readonly nodes: readonly TransactionNode[];
  private readonly respectsRealTime: boolean;
  private readonly isPlaced: Uint8Array;
  private readonly order: number[] = [];
  private firstUnplaced = 0;
  private nodesExamined = 0;

  /** If `respectsRealTime` is set, the order must also respect real time. */
  constructor(units: readonly AtomicStep[], respectsRealTime: boolean) {
    this.nodes = nodesOf(units);
    this.respectsRealTime = respectsRealTime;
    this.isPlaced = new Uint8Array(units.length);
  }

  get steps(): number {
    return Math.ceil(this.nodesExamined / NODES_PER_STEP);
  }

  get orderedInvokeIndexes(): readonly number[] {
    return this.order.map((at) => this.nodes[at]!.invokeIndex);
  }

  run(steps: number): boolean | null {
    const until = this.steps + steps;
    while (this.firstUnplaced < this.nodes.length) {
      if (this.steps >= until) return null;
      this.furthestEventIndex = Math.max(
        this.furthestEventIndex,
        this.nodes[this.firstUnplaced]!.completeIndex,
      );
      let found = this.findNextTransaction(this.firstUnplaced, true);
      // No transaction can be placed next without breaking the real-time order. If the search does
      // not have to respect real time, try again without that constraint.
      if (typeof found !== 'number' && !this.respectsRealTime)
        found = this.findNextTransaction(this.firstUnplaced, false);
      if (typeof found === 'number') this.appendToOrder(found);
      else if (!this.learnFromDeadEnd(found)) return false;
    }
    return true;
  }

  /**
   * Finds a transaction that can come next in the serial order. Tries `start` first. If `start` has
   * to wait for other transactions, tries those, and so on. If every one of them has to wait, the
   * search is at a dead end. The result is then a map from each transaction to the constraint that
   * blocks it.
   */
  private findNextTransaction(
    start: number,
    isTimed: boolean,
  ): number | ReadonlyMap<number, OrderConstraint> {
    const waits = new Map<number, OrderConstraint>();
    const open = [start];
    for (let at = open.pop(); at !== undefined; at = open.pop()) {
      if (waits.has(at)) continue;
      const wait = this.waitOf(at, isTimed);
      if (!wait) return at;
      waits.set(at, wait);
      open.push(...wait.blockers);
    }
    return waits;
  }

  private waitOf(at: number, isTimed: boolean): OrderConstraint | null {
    const { nodes, isPlaced } = this;
    const { invokeIndex, sessionPredecessor, reads, writes, learnedConstraints } = nodes[at]!;
    this.nodesExamined += 1 + learnedConstraints.length;
    if (sessionPredecessor !== NOBODY && isPlaced[sessionPredecessor] === 0)
      return mustFollow(sessionPredecessor);
    for (const { writer } of reads) if (isPlaced[writer] === 0) return mustFollow(writer);
    if (isTimed && nodes[this.firstUnplaced]!.completeIndex < invokeIndex)
      return mustFollow(this.firstUnplaced);
    for (const { register, lastReadInvokeIndex } of isTimed ? writes : []) {
      // A read that began at `lastReadInvokeIndex` returned this transaction's value. If another
      // `writer` of the register had completed by then, that writer must come before this
      // transaction. Otherwise it would have overwritten the value before the read.
      const writer = register.writers.firstUnplaced(isPlaced, at);
      if (writer !== NOBODY && nodes[writer]!.completeIndex < lastReadInvokeIndex)
        return mustFollow(writer);
    }
    for (const { register } of writes) {
      const { writer, readers } = register.versions.at(-1)!;
      const reader = readers.firstUnplaced(isPlaced, at);
      if (reader === NOBODY) continue;
      return writer === NOBODY
        ? mustFollow(reader)
        : { blockers: [reader], causingChoices: [[writer, at]] };
    }
    const holds = ({ blockers, causingChoices }: OrderConstraint): boolean =>
      blockers.every((other) => isPlaced[other] === 0) &&
      causingChoices.every(([first, second]) => isPlaced[first] === 1 && isPlaced[second] === 0);
    return learnedConstraints.find(holds) ?? null;
  }

  /**
   * Handles a dead end. It finds the choices about the order of writes that caused the dead end,
   * and learns a constraint that rules out their combination. Then it backtracks to the latest of
   * those choices. Returns false if the dead end depends on no choice, which means that no serial
   * order exists.
   */
  private learnFromDeadEnd(waits: ReadonlyMap<number, OrderConstraint>): boolean {
    // Collect the deadlocked transactions. Start from the last transaction in `waits`, and add
    // every transaction that it waits for, directly or indirectly.
    const stuck = new Set([...waits.keys()].slice(-1));
    const choices = new Map<number, Choice>();
    for (const at of stuck) {
      const { blockers, causingChoices } = waits.get(at)!;
      for (const other of blockers) stuck.add(other);
      for (const choice of causingChoices)
        choices.set(choice[0] * this.nodes.length + choice[1], choice);
      this.nodesExamined += causingChoices.length;
    }
    if (choices.size === 0) return false;
    const all = [...choices.values()];
    const firsts = new Set(all.map(([first]) => first));
    let latest = this.backtrack();
    while (!firsts.has(latest)) latest = this.backtrack();
    this.nodes[latest]!.learnedConstraints.push({
      blockers: all.filter(([first]) => first === latest).map(([, second]) => second),
      causingChoices: all.filter(([first]) => first !== latest),
    });
    return true;
  }

  private appendToOrder(at: number): void {
    this.nodesExamined += NODES_PER_STEP;
    this.isPlaced[at] = 1;
    this.order.push(at);
    for (const version of this.nodes[at]!.writes) version.register.versions.push(version);
    while (this.isPlaced[this.firstUnplaced] === 1) this.firstUnplaced++;
  }

  private backtrack(): number {
    const at = this.order.pop()!;
    const { reads, writes } = this.nodes[at]!;
    this.isPlaced[at] = 0;
    this.firstUnplaced = Math.min(this.firstUnplaced, at);
    for (const { readers } of reads) readers.backtrack(at);
    for (const { register } of writes) {
      register.versions.pop();
      register.writers.backtrack(at);
    }
    return at;
  }
}

function nodesOf(units: readonly AtomicStep[]): readonly TransactionNode[] {
  const sorted = units.toSorted((a, b) => a.completeIndex - b.completeIndex);
  const places = new Map(sorted.map((unit, at) => [unit, at]));
  const placeOf = (unit: AtomicStep | null): number => (unit ? places.get(unit)! : NOBODY);
  const registers = new Map<string, Register>();
  const version = (register: Register, writer: number): Version => {
    return {
      register,
      writer,
      readers: new UnplacedTransactions(),
      lastReadInvokeIndex: -Infinity,
    };
  };
  const registerOf = (key: string): Register => {
    let register = registers.get(key);
    if (!register) {
      registers.set(key, (register = { versions: [], writers: new UnplacedTransactions() }));
      register.versions.push(version(register, NOBODY));
    }
    return register;
  };
  const nodes = sorted.map(
    (
      { invokeIndex, completeIndex, sessionPredecessor, writtenKeys: keys },
      at,
    ): TransactionNode => {
      const writes = keys.map((key) => version(registerOf(key), at));
      for (const { register } of writes) register.writers.transactions.push(at);
      return {
        invokeIndex,
        completeIndex,
        sessionPredecessor: placeOf(sessionPredecessor),
        reads: [],
        writes,
        learnedConstraints: [],
      };
    },
  );
  sorted.forEach(({ invokeIndex, reads }, at) => {
    for (const { key, from } of reads) {
      const register = registerOf(key);
      const versions = from ? nodes[placeOf(from)]!.writes : register.versions;
      const read = versions.find((candidate) => candidate.register === register)!;
      read.readers.transactions.push(at);
      read.lastReadInvokeIndex = Math.max(read.lastReadInvokeIndex, invokeIndex);
      nodes[at]!.reads.push(read);
    }
  });
  return nodes;
}

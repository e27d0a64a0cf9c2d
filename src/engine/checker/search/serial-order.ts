/**
 * Searches for a serial order of register transactions, given the writer of each value read (Biswas & Enea, OOPSLA
 * 2019). A transaction must wait for the writers that it read from, and for all other readers of the values that it
 * overwrites. At a dead end, the search learns which write orders conflict and backjumps, like a SAT solver.
 */
import type { SerialUnit } from './reads-from.ts';
import type { IncrementalSearch } from './incremental-search.ts';

const NOBODY = -1;
/** Inspecting this many transactions is charged to the budget as one search step. */
const LOOKS_A_STEP = 10;

/** The budget of a search among this many transactions. */
export const stepsFor = (transactions: number): number => 100_000 + 20 * transactions;

/** A sorted list of transactions that can quickly find the first one not yet placed in the serial order. */
class Waiting {
  readonly members: number[] = [];
  private from = 0;

  first(placed: Uint8Array, except: number): number {
    while (placed[this.members[this.from]!] === 1) this.from++;
    for (let at = this.from; at < this.members.length; at++) {
      const member = this.members[at]!;
      if (member !== except && placed[member] === 0) return member;
    }
    return NOBODY;
  }

  backtrack(member: number): void {
    while (this.from > 0 && this.members[this.from - 1]! >= member) this.from--;
  }
}

interface Register {
  /** This register's versions whose writers are already in the serial order, starting with the initial version. */
  readonly versions: Version[];
  readonly writers: Waiting;
}

interface Version {
  readonly register: Register;
  readonly writer: number;
  readonly readers: Waiting;
  /** The latest invocation index among the transactions that read this version. */
  lastRead: number;
}

/** An assumption made by the search: of two transactions that write one register, `first` is earlier. */
type Choice = readonly [first: number, second: number];

/**
 * A constraint that a transaction must come after at least one of the transactions in `on`. It applies only while the
 * search's assumptions in `because` hold.
 */
interface Wait {
  readonly on: readonly number[];
  readonly because: readonly Choice[];
}

interface Node {
  readonly call: number;
  readonly end: number;
  readonly after: number;
  readonly reads: Version[];
  readonly writes: Version[];
  /** Ordering constraints learned from dead ends that the search hit after picking this transaction. */
  readonly learned: Wait[];
}

const always = (on: number): Wait => ({ on: [on], because: [] });

export class SerialOrder implements IncrementalSearch {
  reached = -1;
  readonly limit = Infinity;
  /** The transactions, sorted by completion. */
  private readonly nodes: readonly Node[];
  private readonly isTimed: boolean;
  private readonly placed: Uint8Array;
  private readonly order: number[] = [];
  private next = 0;
  private looks = 0;

  /** If `isTimed`, the order must also respect real time. */
  constructor(units: readonly SerialUnit[], isTimed: boolean) {
    this.nodes = nodesOf(units);
    this.isTimed = isTimed;
    this.placed = new Uint8Array(units.length);
  }

  get steps(): number {
    return Math.ceil(this.looks / LOOKS_A_STEP);
  }

  /** The order found, as each transaction's invocation index. */
  get calls(): readonly number[] {
    return this.order.map((at) => this.nodes[at]!.call);
  }

  run(steps: number): boolean | null {
    const until = this.steps + steps;
    while (this.next < this.nodes.length) {
      if (this.steps >= until) return null;
      this.reached = Math.max(this.reached, this.nodes[this.next]!.end);
      let found = this.readyFrom(this.next, true);
      // No transaction can go next in real-time order. If the model allows it, try again ignoring real time.
      if (typeof found !== 'number' && !this.isTimed) found = this.readyFrom(this.next, false);
      if (typeof found === 'number') this.place(found);
      else if (!this.learn(found)) return false;
    }
    return true;
  }

  /**
   * Finds a transaction that can come next in the serial order. Tries `start`, then the transactions that it waits for.
   * If all are blocked, returns the constraint that blocks each one.
   */
  private readyFrom(start: number, isTimed: boolean): number | ReadonlyMap<number, Wait> {
    const waits = new Map<number, Wait>();
    const open = [start];
    for (let at = open.pop(); at !== undefined; at = open.pop()) {
      if (waits.has(at)) continue;
      const wait = this.waitOf(at, isTimed);
      if (!wait) return at;
      waits.set(at, wait);
      open.push(...wait.on);
    }
    return waits;
  }

  private waitOf(at: number, isTimed: boolean): Wait | null {
    const { nodes, placed } = this;
    const { call, after, reads, writes, learned } = nodes[at]!;
    this.looks += 1 + learned.length;
    if (after !== NOBODY && placed[after] === 0) return always(after);
    for (const { writer } of reads) if (placed[writer] === 0) return always(writer);
    if (isTimed && nodes[this.next]!.end < call) return always(this.next);
    for (const { register, lastRead } of isTimed ? writes : []) {
      // A write that ended before a read of this transaction's value began must precede this transaction.
      const writer = register.writers.first(placed, at);
      if (writer !== NOBODY && nodes[writer]!.end < lastRead) return always(writer);
    }
    for (const { register } of writes) {
      const { writer, readers } = register.versions.at(-1)!;
      const reader = readers.first(placed, at);
      if (reader === NOBODY) continue;
      return writer === NOBODY ? always(reader) : { on: [reader], because: [[writer, at]] };
    }
    const holds = ({ on, because }: Wait): boolean =>
      on.every((other) => placed[other] === 0) &&
      because.every(([first, second]) => placed[first] === 1 && placed[second] === 0);
    return learned.find(holds) ?? null;
  }

  /**
   * Handles a dead end: learns a constraint from the ordering choices that caused it, and backtracks to the latest of
   * those choices. Returns false if no choice caused it.
   */
  private learn(waits: ReadonlyMap<number, Wait>): boolean {
    // Find the deadlock: the last transaction in `waits`, and all that it waits for, directly or indirectly.
    const stuck = new Set([...waits.keys()].slice(-1));
    const choices = new Map<number, Choice>();
    for (const at of stuck) {
      const { on, because } = waits.get(at)!;
      for (const other of on) stuck.add(other);
      for (const choice of because) choices.set(choice[0] * this.nodes.length + choice[1], choice);
      this.looks += because.length;
    }
    if (choices.size === 0) return false;
    const all = [...choices.values()];
    const firsts = new Set(all.map(([first]) => first));
    let latest = this.backtrack();
    while (!firsts.has(latest)) latest = this.backtrack();
    this.nodes[latest]!.learned.push({
      on: all.filter(([first]) => first === latest).map(([, second]) => second),
      because: all.filter(([first]) => first !== latest),
    });
    return true;
  }

  private place(at: number): void {
    this.looks += LOOKS_A_STEP;
    this.placed[at] = 1;
    this.order.push(at);
    for (const version of this.nodes[at]!.writes) version.register.versions.push(version);
    while (this.placed[this.next] === 1) this.next++;
  }

  private backtrack(): number {
    const at = this.order.pop()!;
    const { reads, writes } = this.nodes[at]!;
    this.placed[at] = 0;
    this.next = Math.min(this.next, at);
    for (const { readers } of reads) readers.backtrack(at);
    for (const { register } of writes) {
      register.versions.pop();
      register.writers.backtrack(at);
    }
    return at;
  }
}

function nodesOf(units: readonly SerialUnit[]): readonly Node[] {
  const sorted = units.toSorted((a, b) => a.end - b.end);
  const places = new Map(sorted.map((unit, at) => [unit, at]));
  const placeOf = (unit: SerialUnit | null): number => (unit ? places.get(unit)! : NOBODY);
  const registers = new Map<string, Register>();
  const version = (register: Register, writer: number): Version => {
    return { register, writer, readers: new Waiting(), lastRead: -Infinity };
  };
  const registerOf = (key: string): Register => {
    let register = registers.get(key);
    if (!register) {
      registers.set(key, (register = { versions: [], writers: new Waiting() }));
      register.versions.push(version(register, NOBODY));
    }
    return register;
  };
  const nodes = sorted.map(({ call, end, after, writes: keys }, at): Node => {
    const writes = keys.map((key) => version(registerOf(key), at));
    for (const { register } of writes) register.writers.members.push(at);
    return { call, end, after: placeOf(after), reads: [], writes, learned: [] };
  });
  sorted.forEach(({ call, reads }, at) => {
    for (const { key, from } of reads) {
      const register = registerOf(key);
      const versions = from ? nodes[placeOf(from)]!.writes : register.versions;
      const read = versions.find((each) => each.register === register)!;
      read.readers.members.push(at);
      read.lastRead = Math.max(read.lastRead, call);
      nodes[at]!.reads.push(read);
    }
  });
  return nodes;
}

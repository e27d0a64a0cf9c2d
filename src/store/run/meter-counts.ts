/** What the two meters want to know of every slice, however long its history is. */
import type { ClientId, Key, Micros, OperationRecord } from '../../engine/index.ts';
import type { Slice } from '../../worker/run/slice-types.ts';
import { isAnswered, outcomesOf, witnessesOf } from './recounts.ts';
import { RunningCount } from './running-count.ts';

/** Operations with an outcome that were asked from one place, of one copy. */
export interface Asked extends Pick<OperationRecord, 'place' | 'service' | 'replica'> {
  /** Position of the first. */
  first: number;
  /** Null: more than one. */
  client: ClientId | null;
  answered: number;
  closed: number;
}

class Askers {
  readonly since: Micros;
  readonly byPlace: (Asked[] | undefined)[] = [];

  constructor(since: Micros) {
    this.since = since;
  }

  closed(one: OperationRecord, position: number): void {
    if (one.invokedAt < this.since) return;
    const { place, service, replica, client } = one;
    const here = (this.byPlace[place] ??= []);
    let asked = here.find((each) => each.replica === replica && each.service === service);
    if (!asked)
      here.push(
        (asked = { place, service, replica, first: position, client, answered: 0, closed: 0 }),
      );
    asked.first = Math.min(asked.first, position);
    if (asked.client !== client) asked.client = null;
    if (isAnswered(one)) asked.answered++;
    asked.closed++;
  }
}

/** Apart, so that neither begins again when a cut ends or a panel asks for the other. */
const [always, lately] = [new RunningCount<Askers>(), new RunningCount<Askers>()];

/** Of those asked since the last open cut, or of all; in the order of their first. */
export function askedSinceCut({
  operations,
  cutSince,
}: Pick<Slice, 'operations' | 'cutSince'>): readonly Readonly<Asked>[] {
  const since = cutSince ?? 0;
  const { byPlace } = (since === 0 ? always : lately).of(
    operations,
    () => new Askers(since),
    (askers) => askers.since === since,
  );
  return byPlace
    .flatMap((here) => here?.map((asked) => ({ ...asked })) ?? [])
    .toSorted((a, b) => a.first - b.first);
}

/** Payments of one key that were told yes. */
interface Payments {
  readonly service: string;
  /** Of each its id, then the version it started from. */
  readonly numbers: number[];
  /** Versions from which more than one was made. */
  readonly forked: Set<number>;
}

class Contradicting {
  readonly answers = new Set<number>();
  private readonly payments = new Map<Key, Payments[]>();
  private violations: Slice['violations'] = [];

  closed({ id, outcome, op, seen, service }: OperationRecord): void {
    if (outcome !== 'ok' || op.f === 'read' || !seen) return;
    let all = this.payments.get(op.key);
    if (!all) this.payments.set(op.key, (all = []));
    let own = all.find((each) => each.service === service);
    if (!own) all.push((own = { service, numbers: [], forked: new Set() }));
    own.numbers.push(id, seen.id);
    if (own.forked.has(seen.id)) this.answers.add(id);
  }

  /** Whether these begin with those it was told. */
  goesOnWith(violations: Slice['violations']): boolean {
    if (violations === this.violations) return true;
    return this.violations.every((told, at) => {
      const now = violations[at];
      return told === now || (told.blame === now?.blame && told.kind === now.kind);
    });
  }

  /** After the operations that they are about. */
  found(violations: Slice['violations']): void {
    const blames = new Set<number>();
    const keys = new Set<Key>();
    for (const { kind, blame, key } of violations.slice(this.violations.length)) {
      (kind === 'fork' ? blames : this.answers).add(blame);
      if (kind === 'fork') keys.add(key);
    }
    this.violations = violations;
    for (const { numbers, forked } of [...keys].flatMap((key) => this.payments.get(key) ?? [])) {
      for (let i = 0; i < numbers.length; i += 2)
        if (blames.has(numbers[i]!)) forked.add(numbers[i + 1]!);
      for (let i = 0; i < numbers.length; i += 2)
        if (forked.has(numbers[i + 1]!)) this.answers.add(numbers[i]!);
    }
  }
}

const contradicting = new RunningCount<Contradicting>();

/** How many answers contradict others: every payment from a version that has forked, and who else was blamed. */
export function countContradicting({
  operations,
  violations,
}: Pick<Slice, 'operations' | 'violations'>): number {
  if (violations.length === 0) return 0;
  const counter = contradicting.of(
    operations,
    () => new Contradicting(),
    (known) => known.goesOnWith(violations),
  );
  counter.found(violations);
  return counter.answers.size;
}

/** For a slice that is not on screen yet: once it is, little is left to count. */
export function countAhead(slice: Slice): void {
  outcomesOf(slice.operations);
  askedSinceCut(slice);
  countContradicting(slice);
  if (slice.violations[0]) witnessesOf(slice.violations[0], slice.operations);
}

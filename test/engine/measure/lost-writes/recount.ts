/**
 * A slow, plain recount of lost writes. It shares no code with the meter, and imports only types.
 *
 * Payments are read off the balance: each takes a different power of four, so the digits of what is missing say which
 * ones a replica includes. A blind write leaves no such trace, so the recount notes what each was meant to overwrite.
 */
import type { OperationRecord } from '../../../../src/engine/history/history.ts';
import type { ReplicaView, RunObserver } from '../../../../src/engine/kernel/ports.ts';
import type { Simulation } from '../../../../src/library.ts';

export const PAID = 'x';
export const OVERWRITTEN = 'y';
export const PAYMENTS = 12;
/** Powers of four, so that a payment which is applied twice does not look like the next one. */
export const amountNumber = (nth: number): number => 4 ** nth;
export const BALANCE = amountNumber(PAYMENTS);

/** What the live replicas that store each key hold: their balances, and the ids of their last blind writes. */
interface Held {
  readonly balances: readonly number[];
  readonly lasts: readonly number[];
}

type Overwrite = readonly [write: number, replaced: number];

export class Recount implements RunObserver {
  private readonly replicas: () => readonly ReplicaView[];
  /** What the live replicas held, after each thing that one of them did. */
  private readonly moments: { at: number; held: Held; winning: Held }[] = [];
  private readonly onCoordinators: Overwrite[] = [];
  /**
   * What a blind write may have been meant to overwrite. The recount does not know which replicas a coordinator without
   * the key could reach, nor whether a retry only sent the first attempt again.
   */
  private readonly possible: Overwrite[] = [];
  private readonly logs: number[][] = [];
  /** The logs whenever a blind write was applied. One that a takeover cut off later had still overwritten another. */
  private readonly earlierLogs: number[][] = [];

  constructor(replicas: () => readonly ReplicaView[]) {
    this.replicas = replicas;
  }

  /** Without a log, a blind write is meant to overwrite what its coordinator holds. */
  invoked(_now: number, slot: number, { id, op }): void {
    const { protocol, state } = this.replicas()[slot]!;
    if (op.f !== 'write' || protocol.agreesBy !== 'versions') return;
    const isRetry = this.onCoordinators.some(([write]) => write === id);
    if (!protocol.responsible(state, op.key))
      for (const held of valuesOf(this.replicas(), op.key)) this.possible.push([id, held.id]);
    else
      (isRetry ? this.possible : this.onCoordinators).push([id, protocol.held(state, op.key).id]);
  }

  stepped(now: number): void {
    const all = this.replicas();
    const held = heldBy(all);
    if (String(held.lasts) !== String(this.moments.at(-1)?.held.lasts))
      this.readLogs(this.earlierLogs);
    const ranks = all.map((one) => (one.outdated ? 0 : (one.protocol.branches?.rank(one) ?? 0)));
    const winners = all.filter((_, slot) => ranks[slot] === Math.max(...ranks));
    this.moments.push({ at: now, held, winning: heldBy(winners) });
  }

  crashed(now: number): void {
    this.stepped(now);
  }

  restarted(now: number): void {
    this.stepped(now);
  }

  switching(): void {
    this.readLogs();
  }

  /** Compares the meter's list with the recount, at the end of a run. Returns what is wrong with it. */
  miscountsIn(simulation: Simulation, lostWrites = simulation.measures().lostWrites): string[] {
    this.readLogs();
    const { history } = simulation;
    const last = this.moments.at(-1)!.held;
    if (new Set(last.balances).size > 1 || new Set(last.lasts).size > 1)
      return ['the replicas disagree'];

    const onReplicas = [...this.onCoordinators, ...overwritesInLogs(this.logs, history)];
    const overwrites = [...onReplicas, ...overwritesByClients(history)];
    const confirmed = history.filter(({ op, outcome }) => op.f !== 'read' && outcome === 'ok');

    const atMost = [
      ...overwrites,
      ...this.possible,
      ...overwritesInLogs(this.earlierLogs, history),
    ];
    const missed = confirmed.filter(
      (write) =>
        !includes(last, write, atMost) && !lostWrites.some((one) => one.version === write.id),
    );
    const invented = lostWrites.filter(({ version, at, cause }) => {
      const write = confirmed.find(({ id }) => id === version);
      if (!write) return true;
      // A rollback is dated by its write, and is about the log alone, whatever a client meant.
      if (cause === 'rollback') return includes(last, write, onReplicas);
      // A payment that had read a lost one brings it back. A blind write cannot.
      if (write.op.key === PAID && includes(last, write, overwrites)) return true;
      return this.around(at).every((held) => includes(held, write, overwrites));
    });
    return [
      ...missed.map(({ id }) => `${id} is gone, but not counted`),
      ...invented.map(({ version }) => `${version} is counted, but was not lost then`),
    ];
  }

  /** What the replicas held just before the microsecond `at`, and during it. Of a forked log, the winning branch counts. */
  private around(at: number): Held[] {
    const before = this.moments.findLast((moment) => moment.at < at)!;
    return [before, ...this.moments.filter((moment) => moment.at === at)].map(
      ({ winning }) => winning,
    );
  }

  private readLogs(into = this.logs): void {
    for (const replica of this.replicas().filter(({ outdated }) => !outdated)) {
      const { protocol, state } = replica;
      const inherited = state && protocol.inherited?.(state, OVERWRITTEN);
      const log = protocol.branches?.operations(replica, 0) ?? [];
      into.push([...(inherited ? [inherited] : []), ...log]);
    }
  }
}

const valuesOf = (replicas: readonly ReplicaView[], key: string) =>
  replicas
    .filter(({ protocol, state }) => state && protocol.responsible(state, key))
    .map(({ protocol, state }) => protocol.held(state, key));

const heldBy = (replicas: readonly ReplicaView[]): Held => ({
  balances: valuesOf(replicas, PAID).map(({ data }) => data),
  lasts: valuesOf(replicas, OVERWRITTEN).map(({ id }) => id),
});

function includes(held: Held, { id, op }: OperationRecord, overwrites: Overwrite[]): boolean {
  if (op.key === PAID)
    return held.balances.some(
      (balance) => Math.floor((BALANCE - balance) / op.change.amount) % 4 > 0,
    );
  const builtOn = new Set(held.lasts);
  for (const one of builtOn)
    for (const [write, replaced] of overwrites) if (write === one) builtOn.add(replaced);
  return builtOn.has(id);
}

const isBlindWrite = ({ op, outcome }: OperationRecord) => op.f === 'write' && outcome !== 'failed';

/** In a log, each write overwrites the one before. */
function overwritesInLogs(logs: number[][], history: readonly OperationRecord[]): Overwrite[] {
  const writes = history.filter(isBlindWrite).map(({ id }) => id);
  return logs.flatMap((log) => {
    const inOrder = [...new Set(log)].filter((id) => writes.includes(id));
    return inOrder.slice(1).map((id, at) => [id, inOrder[at]] as const);
  });
}

/** A client means to overwrite whatever it has read or written. */
const overwritesByClients = (history: readonly OperationRecord[]): Overwrite[] =>
  history.filter(isBlindWrite).flatMap((write) =>
    history
      .filter(({ client, outcome }) => client === write.client && outcome !== null)
      .filter(({ finishedIndex }) => finishedIndex < write.invokedIndex)
      .flatMap((earlier) => (isBlindWrite(earlier) ? earlier.id : (earlier.seen?.id ?? [])))
      .map((replaced) => [write.id, replaced] as const),
  );

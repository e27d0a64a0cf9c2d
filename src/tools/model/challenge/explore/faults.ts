/**
 * Injects and tracks the faults of one execution of the search for bugs. Every change is recorded
 * as an ordinary intervention, one microsecond after the current time, so the run can be replayed
 * and shrunk without the search.
 */
import type { Flight } from '../../../../engine/kernel/ports.ts';
import type { Micros } from '../../../../engine/model.ts';
import type { CustomMessage } from '../../../../engine/protocol/custom/types.ts';
import type {
  ClientRequest,
  Intervention,
  MessageAction,
  Scenario,
} from '../../../../engine/scenario/types.ts';
import { toMessageSelector } from '../../../../engine/simulation/message-name.ts';
import type { Simulation } from '../../../../engine/simulation/simulation.ts';
import type { ScheduleStep } from '../schedules.ts';
import { comparisonSymbol } from './coverage.ts';
import type { SearchObserver } from './execution.ts';

/**
 * A fault on the messages from one replica to another: `block` drops them, and `hold` delays them
 * until they are released.
 */
export type PairFault = 'block' | 'hold';
/** Selects one-way connections, by the indexes of the sending and the receiving replica. */
export type ReplicaPairPredicate = (from: number, to: number) => boolean;

/**
 * What to do with one message. `double` duplicates it. `repeat` delivers it and holds a duplicate
 * for later. A number delays it by that many microseconds.
 */
export type MessageTreatment = 'drop' | 'hold' | 'double' | 'repeat' | Micros;

/**
 * Chooses what to do with a message between two replicas, or returns undefined to leave it alone.
 */
export type MessageFilter = (flight: Flight, kind: string) => MessageTreatment | undefined;

interface HeldMessage {
  readonly id: number;
  readonly to: number;
  readonly kind: string;
  readonly epoch: number | undefined;
}

/** For each fault, the kind of intervention that ends it. */
const ENDS = { block: 'unblock', hold: 'release', crash: 'restart', pause: 'resume' } as const;
/**
 * The maximum number of individual messages that can be held at once. If the search tries to hold
 * another, that message is dropped instead.
 */
const HELD_MAX = 6;

/**
 * Returns the selector by which an intervention identifies the message `flight`. The selector names
 * the message's sender, receiver, class and request. If older messages in `all` match it too, `nth`
 * says how many of them to skip.
 */
export function messageSelectorFor(scenario: Scenario, flight: Flight, all: readonly Flight[]) {
  const { id, from, to, messageClass, serves } = flight;
  const nth = all.filter(
    (other) =>
      other.id < id &&
      other.from === from &&
      other.to === to &&
      other.messageClass === messageClass &&
      other.serves === serves,
  ).length;
  const name = toMessageSelector(scenario, { ...flight, relayed: false });
  return nth > 0 ? { ...name, nth } : name;
}

export class FaultInjector {
  /**
   * Every intervention so far, in groups. When the run is minimised, each group is kept or removed
   * as a whole.
   */
  steps: readonly ScheduleStep[];
  filters: readonly MessageFilter[];
  held: readonly HeldMessage[];
  /** For each replica, the time at which its crash or pause ends. */
  readonly backAt: Micros[];
  private readonly simulation: Simulation;
  private readonly observer: SearchObserver;
  private readonly pairs: Record<PairFault, ReplicaPairPredicate>;
  private readonly planned: Map<number, MessageTreatment | 'release'>;
  private holdsDuplicates: boolean;

  constructor(simulation: Simulation, observer: SearchObserver, original?: FaultInjector) {
    this.simulation = simulation;
    this.observer = observer;
    this.steps = original?.steps ?? [];
    this.filters = original?.filters ?? [];
    this.held = original?.held ?? [];
    this.backAt = original?.backAt.slice() ?? simulation.replicas.map(() => 0);
    this.pairs = { block: () => false, hold: () => false, ...original?.pairs };
    this.planned = new Map(original?.planned);
    this.holdsDuplicates = original?.holdsDuplicates ?? false;
  }

  private add(...step: Intervention[]): void {
    for (const intervention of step) this.simulation.replay(intervention);
    this.steps = [...this.steps, step];
  }

  private get soon(): Micros {
    return this.simulation.now + 1;
  }

  /**
   * Applies the fault to exactly the pairs of replicas that `affects` accepts, and lifts it from
   * all other pairs.
   */
  setPairs(fault: PairFault, affects: ReplicaPairPredicate): void {
    const { hosts } = this.simulation.scenario;
    const before = this.pairs[fault];
    this.pairs[fault] = affects;
    for (const isOn of [true, false]) {
      const pairs = hosts.flatMap((a, from) =>
        hosts.flatMap((b, to): [string, string][] =>
          from !== to && affects(from, to) === isOn && before(from, to) !== isOn
            ? [[a.id, b.id]]
            : [],
        ),
      );
      if (pairs.length > 0) this.add({ kind: isOn ? fault : ENDS[fault], at: this.soon, pairs });
    }
  }

  stop(kind: 'crash' | 'pause', replica: number, until: Micros): void {
    const { id: host } = this.simulation.scenario.hosts[replica]!;
    this.backAt[replica] = Math.max(until, this.soon + 1);
    this.add({ kind, at: this.soon, host }, { kind: ENDS[kind], at: this.backAt[replica], host });
  }

  invoke(client: string, request: ClientRequest): void {
    this.add({ kind: 'invoke', at: this.soon, client, request });
  }

  /** Returns the messages in flight between replicas, oldest first, with their kinds. */
  inFlight(): { flight: Flight; kind: string }[] {
    return this.simulation
      .flights(0)
      .filter(({ from, to, status }) => from >= 0 && to >= 0 && from !== to && status === 'flying')
      .sort((a, b) => a.id - b.id)
      .map((flight) => ({ flight, kind: this.shapeOf(flight).kind }));
  }

  private shapeOf({ payload }: Flight) {
    return this.observer.shapeOf((payload as CustomMessage).json);
  }

  /**
   * Applies a filter to the messages in flight and, if `lasts` is true, to later messages too. Only
   * the two newest lasting filters stay active.
   */
  addFilter(filter: MessageFilter, lasts: boolean): void {
    for (const { flight, kind } of this.inFlight()) this.applyFilter(filter, flight, kind);
    if (lasts) this.filters = [filter, ...this.filters.slice(0, 1)];
  }

  onSent(flight: Flight, kind: string, isDuplicate: boolean): void {
    if (!isDuplicate) this.filters.some((filter) => this.applyFilter(filter, flight, kind));
    else if (this.holdsDuplicates) this.planned.set(flight.id, 'hold');
  }

  private applyFilter(filter: MessageFilter, flight: Flight, kind: string): boolean {
    // Skip the message if its sender is blocked from reaching its receiver, because it is lost
    // anyway.
    const treatment = this.pairs.block(flight.from, flight.to) ? undefined : filter(flight, kind);
    if (treatment !== undefined) this.planned.set(flight.id, treatment);
    return treatment !== undefined;
  }

  release(isWanted: (message: HeldMessage) => boolean): void {
    for (const { id } of this.held.filter(isWanted)) this.planned.set(id, 'release');
  }

  /**
   * Returns a string that describes the held messages that are addressed to `replica`. It lists
   * each kind of message, and how that message's term (`epoch`) compares with the replica's `term`.
   */
  heldFor(replica: number, term: number): string {
    if (this.held.length === 0) return this.pairs.hold((replica + 1) % 3, replica) ? 'held' : '';
    const own = this.held.filter(({ to }) => to === replica);
    return [...new Set(own.map(({ kind, epoch = term }) => kind + comparisonSymbol(epoch, term)))]
      .sort()
      .join();
  }

  /**
   * Carries out the `planned` treatments of single messages, by adding an intervention for each.
   * Call this before the simulation advances.
   */
  carryOut(): void {
    if (this.planned.size === 0) return;
    const flights = this.simulation.flights(0).filter(({ status }) => status !== 'died');
    // Handle the newest message first. An intervention identifies a message by its position among
    // similar messages, so dropping an older message first would shift the positions of the newer
    // ones.
    for (const [id, planned] of [...this.planned].sort(([a], [b]) => b - a)) {
      const flight = flights.find((candidate) => candidate.id === id);
      const isHeld = this.held.some((message) => message.id === id);
      if (planned === 'release') this.held = this.held.filter((message) => message.id !== id);
      if (flight && (!isHeld || planned === 'release')) this.treat(flight, planned, flights);
    }
    this.planned.clear();
  }

  private treat(
    flight: Flight,
    treatment: MessageTreatment | 'release',
    all: readonly Flight[],
  ): void {
    const isFull = this.held.length >= HELD_MAX;
    if (typeof treatment === 'number') return this.touch('hold', flight, all, treatment);
    if (treatment === 'double' || treatment === 'repeat') {
      this.holdsDuplicates = treatment === 'repeat' && !isFull;
      return this.touch('double', flight, all);
    }
    if (treatment !== 'hold') return this.touch(treatment, flight, all);
    if (!isFull)
      this.held = [...this.held, { id: flight.id, to: flight.to, ...this.shapeOf(flight) }];
    this.touch(isFull ? 'drop' : 'hold', flight, all);
  }

  private touch(
    action: MessageAction,
    flight: Flight,
    all: readonly Flight[],
    duration?: Micros,
  ): void {
    const message = messageSelectorFor(this.simulation.scenario, flight, all);
    this.add({
      kind: 'message',
      at: this.soon,
      action,
      message,
      ...(duration && { duration }),
    });
  }
}

/**
 * A `SearchExecution` is a simulation that the search for bugs advances event by event. It also
 * holds the faults injected so far, a summary of each replica, and the state of the safety checks.
 * It can be cloned at any point, so that many runs can continue from the same prefix.
 *
 * All clones share one `SearchObserver`, so only one execution may advance at a time.
 */
import type { ReplyMessage } from '../../../../engine/kernel/envelopes.ts';
import type { Flight, RunObserver } from '../../../../engine/kernel/ports.ts';
import type { ReplicaInput, Micros, ProtocolTypes } from '../../../../engine/model.ts';
import type {
  CustomMessage,
  CustomState,
  CustomTypes,
} from '../../../../engine/protocol/custom/types.ts';
import { createSimulation } from '../../../../engine/run/create.ts';
import type { Run } from '../../../../engine/scenario/types.ts';
import type { Simulation } from '../../../../engine/simulation/simulation.ts';
import { RaftSafetyChecker } from '../../../../engine/measure/raft-safety.ts';
import { comparisonSymbol } from './coverage.ts';
import type { ObservedStep } from './coverage.ts';
import { FaultInjector } from './faults.ts';
import { memoizeByString } from './memoized.ts';
import { shapeOfMessage } from './message-kind.ts';
import { hasRetractedVote, suspicionLevelOf } from './warnings.ts';
import type { VoteRetraction } from './warnings.ts';
import { VersionTracker } from './versions.ts';
import { ReplicaSummarizer } from './views.ts';
import type { ReplicaSummary } from './views.ts';

/**
 * Forwards a simulation's events to the execution that is currently advancing. A search has a
 * single observer, which all clones of its simulations share.
 */
export class SearchObserver implements RunObserver {
  readonly isShared = true;
  readonly summaries = new ReplicaSummarizer();
  readonly shapeOf = memoizeByString(shapeOfMessage);
  /** The kinds of message that the protocol has sent. */
  readonly kinds: string[] = [];
  /**
   * True once the protocol has sent a message that no client's request caused, such as a heartbeat.
   */
  sendsUnasked = false;
  advancing: SearchExecution | null = null;
  readonly checksSafety: boolean;
  private isDoubling = false;

  constructor(checksSafety: boolean) {
    this.checksSafety = checksSafety;
  }

  stepped(now: Micros, slot: number, input: ReplicaInput<ProtocolTypes>): void {
    this.advancing?.onStep(now, slot, input as ReplicaInput<CustomTypes>);
  }

  touched(_now: Micros, action: string): void {
    this.isDoubling = action === 'double';
  }

  sent(flight: Flight): void {
    const isDuplicate = this.isDoubling;
    this.isDoubling = false;
    if (flight.from < 0 || !this.advancing) return;
    if (flight.to < 0) return this.advancing.onAnswer(flight.payload as ReplyMessage);
    const { kind, variant } = this.shapeOf((flight.payload as CustomMessage).json);
    this.sendsUnasked ||= flight.serves === 0;
    if (!this.kinds.includes(kind)) this.kinds.push(kind);
    if (!isDuplicate) this.advancing.onSent(variant, flight.to);
    if (flight.from !== flight.to) this.advancing.faults.onSent(flight, kind, isDuplicate);
  }
}

type Writable<Type> = { -readonly [Field in keyof Type]: Type[Field] };

export class SearchExecution {
  readonly simulation: Simulation;
  readonly faults: FaultInjector;
  readonly safety: RaftSafetyChecker;
  /** The replica whose state changed last. */
  actor: number;
  /**
   * The presumed leader and its term. A newly elected leader reacts to a message by sending to all
   * other replicas, so the last replica that did this is taken for the leader.
   */
  coordinator: { readonly replica: number; readonly term: number } | null;
  /**
   * The number of times that a replica has reacted to a message by sending to all other replicas.
   */
  broadcasts = 0;
  /** How many steps have changed a replica's state. */
  changes: number;
  readonly versions: VersionTracker;
  private retraction: VoteRetraction | null;
  private readonly observer: SearchObserver;
  private readonly summaries: ReplicaSummary[];
  private readonly states: string[];
  private readonly restartedInTerm: number[];
  private steps: Writable<ObservedStep>[] = [];
  /**
   * The replicas that the last step has sent messages to, plus the replica that ran it. The set is
   * used to detect a broadcast. It is null unless a message triggered the step.
   */
  private recipients: Set<number> | null = null;

  constructor(observer: SearchObserver, from: Run | SearchExecution) {
    const original = from instanceof SearchExecution ? from : undefined;
    this.observer = observer;
    observer.advancing = original ? observer.advancing : null;
    this.simulation =
      original?.simulation.clone() ??
      createSimulation(from as Run, { chronicle: false, observers: () => [observer] });
    this.faults = new FaultInjector(this.simulation, observer, original?.faults);
    this.safety =
      original?.safety.clone() ?? new RaftSafetyChecker(this.simulation.replicas.length);
    this.actor = original?.actor ?? 0;
    this.coordinator = original?.coordinator ?? null;
    this.changes = original?.changes ?? 0;
    this.versions = new VersionTracker(original?.versions);
    this.retraction = original?.retraction ?? null;
    this.summaries =
      original?.summaries.slice() ??
      this.simulation.replicas.map(({ state }) =>
        observer.summaries.of(state as CustomState, undefined),
      );
    this.states = original?.states.slice() ?? [];
    this.restartedInTerm = original?.restartedInTerm.slice() ?? [];
  }

  /**
   * Returns the number of state changes and interventions so far, which measures how hard the run
   * is for a person to read.
   */
  get length(): number {
    return this.changes + this.faults.steps.length;
  }

  /**
   * Returns how close the run seems to a safety failure, from 0 to 3. Level 3 means that the key's
   * versions have forked into two branches, so the run fails as soon as clients see both.
   */
  get suspicion(): number {
    return this.versions.isForked
      ? 3
      : suspicionLevelOf(this.summaries, this.retraction, this.versions);
  }

  clone(): SearchExecution {
    return new SearchExecution(this.observer, this);
  }

  /**
   * Returns a copy of the simulation whose events the search ignores. The copy still shares the
   * observer, so finish using it before any execution advances again.
   */
  unobservedCopy(): Simulation {
    this.observer.advancing = null;
    return this.simulation.clone();
  }

  /**
   * Advances to the next instant at which something happens, but not beyond `limit`. Returns the
   * steps that replicas took.
   */
  advance(limit: Micros): readonly ObservedStep[] {
    this.observer.advancing = this;
    this.steps = [];
    this.simulation.runUntil(Math.min(limit, this.simulation.nextAt()));
    return this.steps;
  }

  onStep(now: Micros, replica: number, input: ReplicaInput<CustomTypes>): void {
    const state = this.simulation.replicas[replica]!.state as CustomState;
    const before = this.summaries[replica]!;
    this.recipients = input.kind === 'deliver' ? new Set([replica]) : null;
    const isRestart = input.kind === 'started';
    const text = state.memory + state.disk + state.listSize;
    const isSame = text === this.states[replica] && state.changed.length === 0;
    if (
      !isSame ||
      isRestart ||
      input.kind === 'invoke' ||
      (state.declared && state.declared.log !== before.log)
    ) {
      const summary = this.observer.summaries.of(state, isRestart ? undefined : before);
      this.states[replica] = text;
      this.summaries[replica] = summary;
      this.actor = replica;
      this.changes++;
      if (isRestart) this.restartedInTerm[replica] = summary.term;
      if (state.declared && this.observer.checksSafety)
        this.safety.observe(replica, now, state.declared, isRestart);
      for (const version of state.created)
        this.versions.onCreated(
          version,
          this.simulation.operation(version.value.id)?.op.f === 'write',
        );
      if (hasRetractedVote(before, summary)) this.retraction = { ...before, replica };
    }
    const { term } = this.summaries[replica]!;
    this.steps.push({
      replica,
      trigger: this.triggerOf(input, before),
      sent: '',
      takesOver: false,
      before,
      all: this.summaries,
      held: this.faults.heldFor(replica, term),
      hasRestarted: this.restartedInTerm[replica] === term,
      latestAnswered: this.versions.latestAnswered,
    });
  }

  onSent(variant: string, to?: number): void {
    const step = this.steps.at(-1);
    if (!step) return;
    if (!step.sent.endsWith(variant)) step.sent += variant;
    if (to === undefined || this.recipients?.add(to).size !== this.summaries.length) return;
    this.broadcasts++;
    const { replica } = step;
    const { term } = this.summaries[step.replica]!;
    if (this.coordinator?.replica === replica && this.coordinator.term === term) return;
    this.coordinator = { replica, term };
    step.takesOver = true;
  }

  onAnswer({ id, reply }: ReplyMessage): void {
    this.onSent(reply.outcome);
    if (reply.outcome !== 'ok' || this.simulation.operation(id)?.outcome !== null) return;
    this.versions.onAnswer(id, reply);
    this.changes++;
  }

  private triggerOf(input: ReplicaInput<CustomTypes>, { term }: ReplicaSummary): string {
    if (input.kind === 'invoke') return input.request.op.f;
    if (input.kind === 'timeout') return /^\D*/.exec(input.timer)![0];
    if (input.kind !== 'deliver') return input.kind;
    const { variant, epoch = term } = this.observer.shapeOf(input.message.json);
    return variant + comparisonSymbol(epoch, term);
  }
}

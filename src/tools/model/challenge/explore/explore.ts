/**
 * A coverage-guided search for a failing run. Each run continues an earlier one from the step at which it showed a rare
 * behaviour, with a few random faults and requests. As in PCT, few faults at well-chosen steps find most bugs.
 */
import { SECOND } from '../../../../engine/model.ts';
import type { Micros } from '../../../../engine/model.ts';
import type { EventCache } from '../../../../engine/protocol/custom/event-cache.ts';
import { loadedSandbox } from '../../../../engine/protocol/custom/load.ts';
import { ProtocolError } from '../../../../engine/protocol/custom/problem.ts';
import type { Run } from '../../../../engine/scenario/types.ts';
import { SeededRandom } from '../../../../engine/dice.ts';
import type { Goal } from '../goals.ts';
import { raftFailureOf } from '../play.ts';
import type { RaftProperty, RaftSafety } from '../../../../engine/measure/raft-safety.ts';
import type { Step } from '../schedules.ts';
import { Corpus } from './corpus.ts';
import { behavioursOf } from './coverage.ts';
import { Execution, SearchObserver } from './execution.ts';
import { TIMER_MAX, drawMoves, request } from './moves.ts';
import type { FaultModel, Turn } from './moves.ts';
import {
  askStaleLeader,
  bringLeaderBack,
  changeLeaders,
  interruptRequests,
  letClientsLook,
} from './sequences.ts';
import type { Sequence, TimedTurn } from './sequences.ts';

export interface SearchPlan {
  /** A run with no interventions. */
  readonly runOf: (replicas: 3 | 5, seed: number) => Run;
  readonly model: FaultModel;
  readonly goals: readonly Goal[];
  /** Checked if the code declares its state. A run that breaks any other is not continued. */
  readonly properties: readonly RaftProperty[];
  readonly cache: EventCache;
  readonly seed: number;
  readonly onRunEnd?: (safety: RaftSafety) => void;
}

export interface Finding {
  /** The run without interventions, those that it needs, and when the failure had shown. */
  readonly run: Run;
  readonly steps: readonly Step[];
  readonly until: number;
}

/** About how much longer the interpreter takes for an event than the cache does; likewise for starting a run. */
export const NEW_EVENT = 6;
export const NEW_RUN = 20;
/** After a move, the search waits for this many changes of state. It gives up after so many idle events for each replica. */
const WAITS = [0, 1, 1, 2, 2, 3, 4, 6, 10];
const IDLE_EVENTS = 8;
/** By suspicion: the percentage of runs that only ask. */
const PROBES = [4, 15, 50, 80];
/** The page plays ten minutes, and a link holds a few hundred interventions. */
export const RUN_TIME_MAX = 120 * SECOND;
const STEPS_MAX = 250;
const MOVES_MAX = 6;

export class Explorer {
  runs = 0;
  /** The run that `next` played last. */
  latest: Execution | undefined;
  private readonly plan: SearchPlan;
  private readonly dice: SeededRandom;
  private readonly observer: SearchObserver;
  /** By number of replicas. Runs that look as if safety were already lost are kept apart, and tried more often. */
  private readonly corpora = {
    3: { bySuspicion: PROBES.map(() => new Corpus()), spent: 0 },
    5: { bySuspicion: PROBES.map(() => new Corpus()), spent: 0 },
  };
  /** The cache's counts before the search. */
  private readonly before: { readonly events: number; readonly misses: number };

  constructor(plan: SearchPlan) {
    this.plan = plan;
    this.dice = new SeededRandom(plan.seed);
    this.observer = new SearchObserver(plan.properties.length > 0);
    this.before = { events: plan.cache.events, misses: plan.cache.misses };
  }

  get events(): number {
    return this.plan.cache.events - this.before.events;
  }

  /** A count of events, in which one that is new to the cache counts several times. It is the same on any machine. */
  get spent(): number {
    const misses = this.plan.cache.misses - this.before.misses;
    return this.events + NEW_EVENT * misses + NEW_RUN * this.runs;
  }

  get behaviours(): number {
    const all = Object.values(this.corpora).flatMap(({ bySuspicion }) => bySuspicion);
    return all.reduce((sum, { size }) => sum + size, 0);
  }

  /** Plays one more run. */
  next(): Finding | undefined {
    const { dice, corpora, spent } = this;
    // Three replicas show most bugs, in far fewer events.
    const replicas = corpora[5].spent * 3 < corpora[3].spent ? 5 : 3;
    const corpus = corpora[replicas].bySuspicion.findLast(
      (one, suspicion) =>
        one.size > 0 && dice.chance(suspicion > 0 ? 15 + 6000 / (100 + one.runs) : 92),
    );
    this.runs++;
    const finding = loadedSandbox().using({ cache: this.plan.cache }, () =>
      this.tryRun(
        corpus?.choose(dice) ??
          new Execution(this.observer, this.plan.runOf(replicas, dice.integerBelow(1_000_000))),
      ),
    );
    corpora[replicas].spent += this.spent - spent;
    return finding;
  }

  private tryRun(execution: Execution): Finding | undefined {
    const { simulation, faults, safety } = execution;
    const { plan, dice } = this;
    this.latest = execution;
    const finding = (): Finding => ({
      run: { ...simulation.run, interventions: [] },
      steps: faults.steps,
      until: simulation.now,
    });
    const turn: TimedTurn = {
      execution,
      dice,
      model: plan.model,
      kinds: this.observer.kinds,
      runFor: (time, isEnough = () => false) =>
        this.advance(execution, simulation.now + time, isEnough),
      isOver: () => this.isOver(execution),
    };
    try {
      const sequence = this.drawSequence(execution);
      if (sequence) sequence(turn);
      else this.disturb(turn);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      return safety.violations.length > 0 && !raftFailureOf(safety, plan.properties)
        ? undefined
        : finding();
    } finally {
      plan.onRunEnd?.(safety);
    }
    const fails =
      safety.violations.length > 0
        ? raftFailureOf(safety, plan.properties)
        : plan.goals.some((goal) => goal(simulation, safety));
    return fails ? finding() : undefined;
  }

  private drawSequence({ suspicion, simulation }: Execution): Sequence | undefined {
    const { dice } = this;
    const hasClients = this.plan.model.change !== null;
    if (dice.chance(PROBES[suspicion]!) && hasClients) return letClientsLook;
    if (!this.observer.sendsUnasked) return dice.chance(30) ? interruptRequests : undefined;
    if (dice.chance(30)) return changeLeaders;
    if (!hasClients || suspicion > 0) return undefined;
    // Of three replicas, a minority is the leader alone, which learns nothing that could go stale.
    if (simulation.replicas.length > 3) return dice.chance(20) ? bringLeaderBack : undefined;
    return dice.chance(4) ? askStaleLeader : undefined;
  }

  private isOver({ simulation, faults, safety }: Execution): boolean {
    const isLong = simulation.now > RUN_TIME_MAX || faults.steps.length > STEPS_MAX;
    return isLong || safety.violations.length > 0;
  }

  /** A few moves, each some changes of state after the last. */
  private disturb(turn: Turn): void {
    const { execution, dice } = turn;
    const { simulation, faults } = execution;
    const moves = drawMoves(dice);
    if (dice.chance(60)) faults.filters = [];
    for (let left = dice.between(2, MOVES_MAX); left > 0 && !this.isOver(execution); left--) {
      if (simulation.now > 0) dice.oneOf(moves)(turn);
      // Many protocols do nothing until they are asked.
      if (!this.observer.sendsUnasked && faults.inFlight().length === 0 && dice.chance(60))
        request(turn);
      const scale = simulation.replicas.length > 3 ? dice.between(1, 2) : 1;
      const wanted = execution.changes + scale * (left === 1 ? 6 : dice.oneOf(WAITS));
      this.advance(execution, simulation.now + 2 * TIMER_MAX, () => execution.changes >= wanted);
    }
  }

  /** Runs until `limit`, until `isEnough`, or until the replicas are idle. Stores the behaviours on the way. */
  private advance(execution: Execution, limit: Micros, isEnough: () => boolean): void {
    const { simulation, faults, safety } = execution;
    const { bySuspicion } = this.corpora[simulation.replicas.length as 3 | 5];
    if (this.isOver(execution)) return;
    let idle = 0;
    do {
      faults.carryOut();
      const before = execution.changes;
      const steps = execution.advance(limit);
      if (safety.violations.length > 0) return;
      idle = execution.changes > before ? 0 : idle + steps.length;
      if (execution.changes === before) continue;
      const corpus = bySuspicion[execution.suspicion]!;
      for (const step of steps) corpus.offer(behavioursOf(step), execution, this.runs);
    } while (
      !isEnough() &&
      idle < IDLE_EVENTS * simulation.replicas.length &&
      simulation.now < limit
    );
  }
}

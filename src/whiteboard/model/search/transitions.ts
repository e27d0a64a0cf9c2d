/**
 * Computes transitions for the whiteboard's search, by running the real simulator. A transition is
 * the effect of one event on the one replica that it reaches.
 *
 * That effect depends only on the replica's state, the event and the clock. So each such
 * combination is simulated once, and the search reuses the result in every other state that
 * contains it.
 */
import { NoopTrace } from '../../../engine/kernel/no-trace.ts';
import type { RunObserver } from '../../../engine/kernel/ports.ts';
import { clientOf } from '../../../engine/model.ts';
import type { Micros, OperationId, Outcome } from '../../../engine/model.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import { performStep } from '../actions.ts';
import { SUBSTEP_MICROS } from '../scenario.ts';
import type { BoardSimulation } from '../actions.ts';
import { startSimulation } from '../board.ts';
import type { Board } from '../board.ts';
import { isReplyTo, waitingFlights } from '../messages.ts';
import type { ClientEvent } from './histories.ts';
import { memoizeAlongPath } from './lineage.ts';
import type {
  InternedMessage,
  StatePartTable,
  InternedReplicaState,
  RankedTimes,
} from './parts.ts';
import { flightOfEvent, playSearchEvent } from './paths.ts';
import type { SearchPath, SearchEvent } from './paths.ts';

export interface Transition {
  readonly replica: InternedReplicaState;
  readonly sent: readonly InternedMessage[];
  /** The indexes in `sent` of the replies to the delivered message. */
  readonly replies: readonly number[];
  readonly events: readonly ClientEvent[];
  /** The simulated time after the event. */
  readonly now: Micros;
  /**
   * The number of distinct timestamps that have been recorded along the path, including this event.
   */
  readonly ticks: number;
}

interface Played extends BoardSimulation {
  readonly ticks: RankedTimes;
}

export class TransitionSimulator {
  /**
   * The number of events that have been simulated, including those that were replayed to restore a
   * state.
   */
  played = 0;
  /** The number of transitions that have been computed. */
  stored = 0;
  /**
   * The most recently simulated path. If the user's protocol throws an error, this path caused it.
   */
  latest: SearchPath = null;
  private readonly parts: StatePartTable;
  private readonly start: Played;
  private readonly playedTo: (path: SearchPath) => Played;
  private responses: (readonly [OperationId, Outcome])[] = [];

  constructor({ run, settings, steps }: Board, parts: StatePartTable) {
    const listener: RunObserver = {
      isShared: true,
      responded: (_now, _slot, id, { outcome }) => void this.responses.push([id, outcome]),
    };
    const options = { measured: false, trace: new NoopTrace(), observers: () => [listener] };
    this.parts = parts;
    this.start = { settings, simulation: startSimulation(run, options), ticks: [] };
    for (const { action } of steps) performStep(this.start, action);
    this.playedTo = memoizeAlongPath<SearchPath, Played>(
      [null, this.start],
      (path) => path!.before,
      (before, path) => {
        const { event, ticks } = path!;
        const stage = copyOf(before);
        this.played++;
        playSearchEvent(stage, event);
        if (ticks > stage.ticks.length)
          stage.ticks.push(Math.floor(stage.simulation.now / SUBSTEP_MICROS));
        return stage;
      },
    );
  }

  /** Returns the replicas, messages and time of the initial state. */
  initial() {
    const { simulation, ticks } = this.start;
    return {
      replicas: simulation.replicas.map(({ slot }) => this.parts.replica(simulation, slot, ticks)),
      messages: waitingFlights(simulation).map((flight) =>
        this.parts.message(simulation, flight, ticks),
      ),
      now: simulation.now,
    };
  }

  /**
   * Simulates `event` after `path`, and returns its effect on replica `slot`. Returns null if the
   * event is not possible.
   */
  play(path: SearchPath, event: SearchEvent, slot: number): Transition | null {
    const before = this.playedTo(path);
    const stage = copyOf(before);
    const { simulation, ticks } = stage;
    const delivered = event.kind === 'deliver' && flightOfEvent(stage, event);
    this.latest = { before: path, event, ticks: 0 };
    this.responses = [];
    this.stored++;
    this.played++;
    if (!playSearchEvent(stage, event)) return null;
    const sent = waitingFlights(simulation).filter(
      ({ id }) => id >= before.simulation.messages.sent,
    );
    return {
      replica: this.parts.replica(simulation, slot, ticks),
      sent: sent.map((flight) => this.parts.message(simulation, flight, ticks)),
      replies: sent.flatMap((flight, at) => (delivered && isReplyTo(delivered, flight) ? at : [])),
      events: this.clientEvents(before.simulation, simulation, event),
      now: simulation.now,
      ticks: ticks.length,
    };
  }

  private clientEvents(before: Simulation, after: Simulation, event: SearchEvent): ClientEvent[] {
    const events: ClientEvent[] = [];
    const action = event.kind === 'act' ? event.action : null;
    if (action && 'client' in action && action.kind !== 'give-up') {
      const client = after.scenario.clients.findIndex(({ id }) => id === action.client);
      events.push({
        client,
        kind: action.kind === 'request' ? 'began' : 'note',
        text: action.kind,
      });
    }
    for (const [id, outcome] of this.responses)
      if (!after.operation(id)!.outcome)
        events.push({ client: clientOf(id), kind: 'note', text: outcome });
    for (const { id, client, outcome, seen, data } of after.history) {
      if (!outcome || before.operation(id)?.outcome) continue;
      const text = JSON.stringify([outcome, seen, data]);
      const value = outcome === 'ok' ? (data ?? seen?.data ?? null) : null;
      events.push({ client, kind: 'ended', text, value });
    }
    return events;
  }
}

const copyOf = ({ settings, simulation, ticks }: Played): Played => ({
  settings,
  simulation: simulation.clone(),
  ticks: [...ticks],
});

/**
 * Records the upcoming times at which automatic playback should slow down: the user's operations
 * and their messages, leader changes and planned interventions.
 *
 * The worker simulates ahead of the playhead, and calls `observe` after each small step. The page
 * receives the next such time with every frame, so it can slow down before an event instead of
 * after it.
 */
import type { Intervention, Micros, OperationId, Simulation } from '../../engine/internal.ts';
import type { Lookahead } from '../shared/messages.ts';
import { userOperationMap, servesUserOperation } from './picture.ts';

class EventTimes {
  private times: Micros[] = [];

  add(time: Micros): void {
    let index = this.times.length;
    while (index > 0 && (this.times[index - 1] ?? 0) > time) index--;
    if (this.times[index - 1] !== time) this.times.splice(index, 0, time);
  }

  dropAfter(time: Micros): void {
    this.times = this.times.filter((moment) => moment <= time);
  }

  next(time: Micros): Micros | null {
    return this.times.find((moment) => moment > time) ?? null;
  }
}

/** How long after a user operation's reply its messages may still be in flight. */
const TRAILING_MESSAGES_TIME: Micros = 1_000_000;

/** How often to check for a leader change. Leaders change rarely, so there is no need to check more often. */
const LEADERS_EVERY: Micros = 20_000;

export class UpcomingEvents {
  private readonly userMoments = new EventTimes();
  private readonly otherMoments = new EventTimes();
  /**
   * The sorted times of the planned client requests. `nextRequest` is the index of the first
   * request that has not been reached.
   */
  private requestTimes: readonly Micros[] = [];
  private nextRequest = 0;
  private readonly leaders: number[] = [];
  private leadersSeenAt: Micros = 0;
  private seenOperations = 0;
  private readonly userOperationIds = new Set<OperationId>();
  private readonly pendingOperationIds = new Set<OperationId>();
  /**
   * The send time of each message, by id. A retransmitted message has a new send time and is
   * recorded again.
   */
  private readonly sentAtByMessage = new Map<number, Micros>();
  private watchUntil: Micros = 0;

  /** Forgets the events found beyond the simulation's current time, and resumes looking ahead from there. */
  restart(simulation: Simulation, planned: readonly Intervention[]): void {
    const { now } = simulation;
    this.userMoments.dropAfter(now);
    this.otherMoments.dropAfter(now);
    for (const intervention of planned) {
      if (intervention.at > now)
        (intervention.kind === 'invoke' ? this.userMoments : this.otherMoments).add(
          intervention.at,
        );
    }
    this.requestTimes = planned
      .filter((intervention) => intervention.kind === 'invoke')
      .map((intervention) => intervention.at)
      .sort((a, b) => a - b);
    this.nextRequest = 0;
    this.refreshLeaders(simulation);
    this.seenOperations = 0;
    this.userOperationIds.clear();
    this.pendingOperationIds.clear();
    this.sentAtByMessage.clear();
    this.watchUntil = 0;
    this.observe(simulation);
  }

  /**
   * Adds a moment (a time at which playback should slow down) for an event that `observe` cannot
   * detect.
   */
  addMoment(time: Micros): void {
    this.otherMoments.add(time);
  }

  /** Records what happened since the last call. */
  observe(simulation: Simulation): void {
    const { now } = simulation;
    if (now >= this.leadersSeenAt + LEADERS_EVERY && this.refreshLeaders(simulation)) {
      this.otherMoments.add(now);
    }
    const previousRequest = this.nextRequest;
    while ((this.requestTimes[this.nextRequest] ?? Infinity) <= now) this.nextRequest++;
    if (previousRequest !== this.nextRequest) this.trackNewOperations(simulation);
    this.closeOperations(simulation);
    if (this.pendingOperationIds.size > 0) this.watchUntil = now + TRAILING_MESSAGES_TIME;
    if (now <= this.watchUntil) this.watchFlights(simulation);
  }

  lookahead(shown: Simulation, until: Micros): Lookahead {
    const userOps = userOperationMap(shown);
    const flights = userOps.size > 0 ? shown.flights(0) : [];
    return {
      until,
      userOperationOpen: [...userOps.values()].some((record) => record.outcome === null),
      userMessageInFlight: flights.some(
        (f) => f.status === 'flying' && servesUserOperation(f, userOps),
      ),
      nextMoment: this.next(shown.now),
      nextUserMoment: this.nextUserMoment(shown.now),
    };
  }

  /** Returns the first time after `time` at which playback should slow down, or null if none is known. */
  next(time: Micros): Micros | null {
    const user = this.userMoments.next(time);
    const other = this.otherMoments.next(time);
    return user !== null && other !== null ? Math.min(user, other) : (user ?? other);
  }

  nextUserMoment(time: Micros): Micros | null {
    return this.userMoments.next(time);
  }

  /**
   * Updates `leaders` and returns true if the list changed. This is cheaper than scanning the event
   * log.
   */
  private refreshLeaders(simulation: Simulation): boolean {
    const { leaders } = this;
    this.leadersSeenAt = simulation.now;
    let count = 0;
    let changed = false;
    for (const { slot, up } of simulation.replicas) {
      if (!up || simulation.facts(slot)?.role !== 'leader') continue;
      changed ||= leaders[count] !== slot;
      leaders[count++] = slot;
    }
    if (leaders.length > count) changed = leaders.splice(count).length > 0;
    return changed;
  }

  /** Starts tracking any operations that the user has issued since the last call. */
  private trackNewOperations(simulation: Simulation): void {
    const { history } = simulation;
    for (; this.seenOperations < history.length; this.seenOperations++) {
      const record = history[this.seenOperations];
      if (!record?.byHand) continue;
      this.userOperationIds.add(record.id);
      this.pendingOperationIds.add(record.id);
      this.userMoments.add(record.invokedAt);
    }
  }

  private closeOperations(simulation: Simulation): void {
    for (const id of this.pendingOperationIds) {
      const record = simulation.operation(id);
      if (!record || record.outcome === null) continue;
      this.pendingOperationIds.delete(id);
      this.watchUntil = simulation.now + TRAILING_MESSAGES_TIME;
      this.userMoments.add(record.finishedAt);
    }
  }

  private watchFlights(simulation: Simulation): void {
    for (const flight of simulation.flights(0)) {
      const isSeen = this.sentAtByMessage.get(flight.id) === flight.sentAt;
      if (isSeen || !servesUserOperation(flight, this.userOperationIds)) continue;
      this.sentAtByMessage.set(flight.id, flight.sentAt);
      this.userMoments.add(flight.sentAt);
      this.userMoments.add(flight.death?.at ?? flight.dueAt);
    }
  }
}

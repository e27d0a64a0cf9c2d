/**
 * Tracks how much of a target history a run has reproduced so far. The target is the history that
 * the user typed.
 *
 * The tracker only counts the operations that each client has begun and ended. It need not store
 * their results or their order, because both always match the target. A run is rejected as soon as
 * one of its results differs, and an operation starts only when the target's real-time order allows
 * it.
 */
import type { ClientEvent, HistoryTracker, TrackedClientHistory } from '../search/histories.ts';
import type { TargetHistory } from './target.ts';

interface Progress extends TrackedClientHistory {
  readonly successors: Map<readonly ClientEvent[], Progress | null>;
}

export class TargetProgressTracker implements HistoryTracker {
  readonly empty: Progress;
  private readonly target: TargetHistory;
  private readonly known = new Map<string, Progress>();

  constructor(target: TargetHistory) {
    this.target = target;
    this.empty = this.progressOf(target.map(() => ({ began: 0, ended: 0 })));
  }

  after(progress: Progress, events: readonly ClientEvent[]): Progress | null {
    if (events.length === 0) return progress;
    let next = progress.successors.get(events);
    if (next === undefined) {
      next = this.withEvents(progress, events);
      progress.successors.set(events, next);
    }
    return next;
  }

  private withEvents(progress: Progress, events: readonly ClientEvent[]): Progress | null {
    const clients = progress.clients.map((counts) => ({ ...counts }));
    for (const { client, kind, value } of events) {
      const counts = clients[client]!;
      if (kind === 'ended' && value !== this.target[client]![counts.ended]!.value) return null;
      if (kind !== 'note') counts[kind]++;
    }
    return this.progressOf(clients);
  }

  private progressOf(clients: Progress['clients']): Progress {
    const key = JSON.stringify(clients);
    if (!this.known.has(key))
      this.known.set(key, { id: this.known.size, clients, successors: new Map() });
    return this.known.get(key)!;
  }
}

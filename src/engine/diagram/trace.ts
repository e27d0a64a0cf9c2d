/**
 * Replays and records each time span that a space-time diagram needs, and joins the recordings into
 * one trace.
 */
import type { Key, Micros } from '../model.ts';
import { createFlowStateQueries } from '../money/flow-state.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { SpanRecording } from './recording.ts';
import type { Replay, ReplicaChange, WatchedKeys } from './recording.ts';
import type { LoggedMessage, LoggedNote } from './run-log.ts';
import type { DiagramSubject } from './subject.ts';
import type { DiagramQuery } from './types.ts';
import { createAncestorWriteLookup } from './values.ts';

export interface DiagramSource {
  /**
   * The simulation at the current playback time. The diagram's verdicts are the verdicts at this
   * time.
   */
  readonly simulation: Simulation;
  readonly replay: Replay;
  /**
   * A cache for replayed parts of the run. An entry is dropped as soon as a new diagram does not
   * use it.
   */
  readonly cached?: <T>(name: string, compute: () => T) => T;
}

/** Everything that was recorded while replaying the time spans that a diagram covers. */
export interface DiagramTrace extends DiagramSubject {
  readonly simulation: Simulation;
  readonly query: DiagramQuery;
  readonly from: Micros;
  readonly until: Micros;
  /** The simulation at time `until`. It may have no metrics or checkers: use `simulation` for those. */
  readonly last: Simulation;
  readonly keys: WatchedKeys;
  /**
   * Returns the latest of the diagram's writes that a version was derived from. The result is that
   * write's position among the diagram's writes, counted from 1. See `createAncestorWriteLookup`.
   */
  readonly writeOf: ReturnType<typeof createAncestorWriteLookup>;
  /** The recorded messages by id, in the order in which they were sent. */
  readonly messages: ReadonlyMap<number, LoggedMessage>;
  readonly notes: readonly LoggedNote[];
  readonly changes: readonly ReplicaChange[];
}

/**
 * An upper bound on the number of events in one recording. Each recording numbers its events from
 * 0, so multiples of this bound are added to make the numbers unique.
 */
const MAX_EVENTS_PER_RECORDING = 2 ** 32;

export function recordTraceOfSubject(
  source: DiagramSource,
  query: DiagramQuery,
  subject: DiagramSubject,
): DiagramTrace {
  const { simulation, replay, cached = (_, compute) => compute() } = source;
  const { requests, stretches } = subject;
  const flows = simulation.flows && createFlowStateQueries(simulation);
  const calls = requests.flatMap((request) => flows?.callsOf(request) ?? []);
  const targets: readonly { readonly service: string; readonly key: Key }[] =
    requests.length > 0
      ? [...requests.map(({ service, op }) => ({ service, key: op.key })), ...calls]
      : [query];
  const keys = Object.keys(simulation.scenario.services).map((service) => {
    const own = targets.flatMap((target) => (target.service === service ? target.key : []));
    // Skip each key that stores multi-step payments. Such a key holds a list of payments instead of
    // a value that the diagram could show.
    return own.length > 0
      ? [...new Set(own)].filter((key) => !flows?.tableOf(service, key))
      : undefined;
  });
  const recordings = stretches.map(([from, until]) => {
    // The verdicts come from `simulation`, so the replay does not need its checkers and metrics.
    const begin = () => new SpanRecording(replay.simulationAt(from, { measured: false }), keys);
    const entry = cached(`recording ${from} ${JSON.stringify(keys)}`, () => ({ kept: begin() }));
    if (entry.kept.simulation.now > until) entry.kept = begin();
    replay.advance(entry.kept.simulation, until);
    return entry.kept;
  });
  const last = recordings.at(-1)!.simulation;
  const messages = new Map<number, LoggedMessage>();
  for (const [at, recording] of recordings.entries())
    for (const logged of recording.loggedMessages) {
      const sendOrder = logged.sendOrder + at * MAX_EVENTS_PER_RECORDING;
      const endOrder = logged.endOrder + at * MAX_EVENTS_PER_RECORDING;
      const message = { ...logged, sendOrder, endOrder };
      const { causedBy } = messages.get(message.flight.id) ?? message;
      // Drop a message that is still in flight at the end of a time span, unless that span is the
      // last. The time between spans is not recorded, so it is unknown what happened to the
      // message.
      if (message.endedAt === Infinity && recording.simulation !== last)
        messages.delete(message.flight.id);
      else messages.set(message.flight.id, { ...message, causedBy });
    }
  return {
    ...subject,
    simulation,
    query,
    from: stretches[0]![0],
    until: last.now,
    last,
    keys,
    writeOf: createAncestorWriteLookup(
      simulation,
      requests.filter(({ op }) => op.f !== 'read'),
    ),
    messages: new Map([...messages].sort(([, a], [, b]) => a.flight.sentAt - b.flight.sentAt)),
    notes: recordings.flatMap(({ notes }) => notes),
    changes: recordings.flatMap(({ changes }) => changes),
  };
}

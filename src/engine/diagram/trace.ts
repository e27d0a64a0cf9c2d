/** Records the stretches of a diagram's subject, and joins them. */
import type { Key, Micros } from '../model.ts';
import { flowStateOf } from '../money/flow-state.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { Recording } from './recording.ts';
import type { Replay, ReplicaChange, WatchedKeys } from './recording.ts';
import type { LoggedMessage, LoggedNote } from './run-log.ts';
import type { Subject } from './subject.ts';
import type { DiagramQuery } from './types.ts';
import { ancestryOf } from './values.ts';

export interface DiagramSource {
  /** The run at the playhead. Verdicts are those of this moment. */
  readonly simulation: Simulation;
  readonly replay: Replay;
  /** Keeps what was read from the past, for as long as each diagram asks for it. */
  readonly cached?: <T>(name: string, compute: () => T) => T;
}

export interface Trace extends Subject {
  readonly simulation: Simulation;
  readonly query: DiagramQuery;
  readonly from: Micros;
  readonly until: Micros;
  /** The run at `until`. */
  readonly last: Simulation;
  readonly keys: WatchedKeys;
  /** Which of the drawn writes a version rests on. */
  readonly writeOf: ReturnType<typeof ancestryOf>;
  /** By id, in the order of their sending. */
  readonly messages: ReadonlyMap<number, LoggedMessage>;
  readonly notes: readonly LoggedNote[];
  readonly changes: readonly ReplicaChange[];
}

/** Each recording numbers its events from 0, and has fewer than this. */
const ORDERS = 2 ** 32;

export function traceOf(source: DiagramSource, query: DiagramQuery, subject: Subject): Trace {
  const { simulation, replay, cached = (_, compute) => compute() } = source;
  const { requests, stretches } = subject;
  const flows = simulation.flows && flowStateOf(simulation);
  const calls = requests.flatMap((request) => flows?.callsOf(request) ?? []);
  const targets: readonly { readonly service: string; readonly key: Key }[] =
    requests.length > 0
      ? [...requests.map(({ service, op }) => ({ service, key: op.key })), ...calls]
      : [query];
  const keys = Object.keys(simulation.scenario.services).map((service) => {
    const own = targets.flatMap((target) => (target.service === service ? target.key : []));
    // A flow's key holds its payments, and no value to show.
    return own.length > 0
      ? [...new Set(own)].filter((key) => !flows?.tableOf(service, key))
      : undefined;
  });
  const recordings = stretches.map(([from, until]) => {
    const begin = () => new Recording(replay.simulationAt(from), keys);
    const entry = cached(`recording ${from} ${JSON.stringify(keys)}`, () => ({ kept: begin() }));
    if (entry.kept.simulation.now > until) entry.kept = begin();
    replay.advance(entry.kept.simulation, until);
    return entry.kept;
  });
  const last = recordings.at(-1)!.simulation;
  const messages = new Map<number, LoggedMessage>();
  for (const [at, recording] of recordings.entries())
    for (const logged of recording.loggedMessages) {
      const sendOrder = logged.sendOrder + at * ORDERS;
      const endOrder = logged.endOrder + at * ORDERS;
      const one = { ...logged, sendOrder, endOrder };
      const { causedBy } = messages.get(one.flight.id) ?? one;
      // What became of a message between two stretches is not known.
      if (one.endedAt === Infinity && recording.simulation !== last) messages.delete(one.flight.id);
      else messages.set(one.flight.id, { ...one, causedBy });
    }
  return {
    ...subject,
    simulation,
    query,
    from: stretches[0]![0],
    until: last.now,
    last,
    keys,
    writeOf: ancestryOf(
      simulation,
      requests.filter(({ op }) => op.f !== 'read'),
    ),
    messages: new Map([...messages].sort(([, a], [, b]) => a.flight.sentAt - b.flight.sentAt)),
    notes: recordings.flatMap(({ notes }) => notes),
    changes: recordings.flatMap(({ changes }) => changes),
  };
}

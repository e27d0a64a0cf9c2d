/**
 * Exports a run as a Chrome trace for ui.perfetto.dev, in simulated microseconds. Events on one thread must not partly
 * overlap, so messages are async events and each fault has its own thread.
 */
import { playedInterventions, runWithResolvedInterventions } from '../../engine/internal.ts';
import type {
  Flight,
  Intervention,
  Micros,
  NoteRecord,
  Simulation,
} from '../../engine/internal.ts';
import { RunLog } from '../../engine/internal.ts';
import type { LoggedMessage } from '../../engine/internal.ts';

export interface TraceEvent {
  readonly name: string;
  /**
   * The event's phase: `X` for a complete span, `i` for an instant, `M` for metadata, `b` and `e`
   * for the start and end of an async span, and `s` and `f` for the start and end of a flow arrow.
   */
  readonly ph: 'X' | 'i' | 'M' | 'b' | 'e' | 's' | 'f';
  readonly pid: number;
  readonly tid: number;
  readonly ts?: Micros;
  readonly dur?: Micros;
  /** The scope of an instant event in the Chrome trace format. `t` means that it belongs to one thread. */
  readonly s?: 't';
  readonly cat?: string;
  readonly id?: number;
  /** Chrome's "binding point": `e` attaches an arrow to the enclosing trace span instead of the next one. */
  readonly bp?: 'e';
  readonly args?: object;
}

const PROCESS = { clients: 1, messages: 2, replicas: 3, cables: 4, faults: 5 } as const;

/** Display names of clients and hosts by id. Unlisted ones are shown by id. */
export type TraceNames = Readonly<Record<string, string>>;

interface FaultSpan {
  readonly name: string;
  readonly from: Micros;
  readonly to: Micros;
}

export class ChromeTrace {
  private readonly names: TraceNames;
  /**
   * The observer that records messages and protocol events. Pass it to the simulation at creation,
   * so that it sees the first message.
   */
  readonly log = new RunLog();
  private readonly faultSpans: FaultSpan[] = [];
  private readonly activeFaultStarts = new Map<string, Micros>();

  constructor(names: TraceNames = {}) {
    this.names = names;
  }

  /** Runs to `end`, pausing at each fault change to record the active faults. Pausing does not affect the run. */
  record(simulation: Simulation, end: Micros): void {
    const turns = playedInterventions(
      simulation.scenario,
      runWithResolvedInterventions(simulation.run),
    ).flatMap(faultChangeTimes);
    for (const at of [...new Set(turns)].toSorted((a, b) => a - b)) {
      if (at > end) break;
      simulation.runUntil(at);
      this.sampleFaults(simulation);
    }
    simulation.runUntil(end);
    for (const [name, from] of this.activeFaultStarts)
      this.faultSpans.push({ name, from, to: end });
    this.activeFaultStarts.clear();
  }

  text(simulation: Simulation): string {
    return `${JSON.stringify({ displayTimeUnit: 'ms', traceEvents: this.events(simulation) })}\n`;
  }

  events(simulation: Simulation): readonly TraceEvent[] {
    const { names } = this;
    const { now } = simulation;
    const nameOf = namerOf(simulation, names);
    const loggedMessages = [...this.log.loggedMessages];
    return [
      ...titles(simulation, names),
      ...operations(simulation),
      ...loggedMessages.flatMap((loggedMessage) => message(now, nameOf, loggedMessage)),
      ...arrows(now, nameOf, loggedMessages),
      ...notes(this.log.notes),
      ...bandEvents(simulation, this.faultSpans),
    ];
  }

  private sampleFaults(simulation: Simulation): void {
    const { now } = simulation;
    const broken = new Set(activeFaults(simulation));
    for (const [name, from] of this.activeFaultStarts) {
      if (broken.has(name)) continue;
      this.faultSpans.push({ name, from, to: now });
      this.activeFaultStarts.delete(name);
    }
    for (const name of broken)
      if (!this.activeFaultStarts.has(name)) this.activeFaultStarts.set(name, now);
  }
}

const faultChangeTimes = (intervention: Intervention): readonly Micros[] =>
  intervention.kind === 'storm'
    ? [intervention.at, intervention.at + intervention.duration]
    : intervention.kind === 'invoke'
      ? []
      : [intervention.at];

function activeFaults({ scenario, cuts, faults, replicas }: Simulation): readonly string[] {
  const down = new Set(replicas.filter(({ up }) => !up).map(({ host }) => host));
  return [
    ...scenario.fibres.flatMap(({ id }, fibre) => ((cuts[fibre] ?? -1) >= 0 ? [`cut: ${id}`] : [])),
    ...scenario.hosts.flatMap(({ id }, host) => (down.has(host) ? [`down: ${id}`] : [])),
    ...faults.blocked.map((pair) => `blocked: ${pair.join(' to ')}`),
    ...faults.held.map((pair) => `held: ${pair.join(' to ')}`),
    ...Object.entries(faults.fibres).map(
      ([id, { stormUntil }]) => `${stormUntil === null ? 'changed' : 'storm'}: ${id}`,
    ),
    ...Object.entries(faults.hosts).map(
      ([id, { paused }]) => `${paused ? 'paused' : 'changed'}: ${id}`,
    ),
    ...Object.entries(faults.moved).map(([client, host]) => `moved: ${client} to ${host}`),
  ];
}

const title = (kind: 'process' | 'thread', pid: number, tid: number, name: string): TraceEvent => ({
  name: `${kind}_name`,
  ph: 'M',
  pid,
  tid,
  args: { name },
});

const hostOf = ({ scenario }: Simulation, host: number): string =>
  scenario.hosts[host]?.id ?? String(host);

const withId = (names: TraceNames, id: string): string =>
  Object.hasOwn(names, id) && names[id] !== id ? `${names[id]} (${id})` : id;

function titles(simulation: Simulation, names: TraceNames): TraceEvent[] {
  const { scenario, replicas } = simulation;
  return [
    ...Object.entries(PROCESS).map(([name, pid]) => title('process', pid, 0, name)),
    ...scenario.clients.map(({ id }, tid) =>
      title('thread', PROCESS.clients, tid, withId(names, id)),
    ),
    ...replicas.map(({ slot, host }) =>
      title('thread', PROCESS.replicas, slot, withId(names, hostOf(simulation, host))),
    ),
  ];
}

function operations({ history, now }: Simulation): TraceEvent[] {
  return history.map((record) => ({
    name: `${record.op.f} ${record.op.key}: ${record.outcome ?? 'open'}`,
    ph: 'X',
    pid: PROCESS.clients,
    tid: record.client,
    ts: record.invokedAt,
    dur: (record.outcome === null ? now : record.finishedAt) - record.invokedAt,
    args: { id: record.id, why: record.why, seen: record.seen, data: record.data },
  }));
}

type Namer = (flight: Flight) => string;

function namerOf(simulation: Simulation, names: TraceNames): Namer {
  const { scenario, replicas } = simulation;
  const nameOf = (end: Flight['from']): string => {
    const id =
      end < 0
        ? (scenario.clients[-1 - end]?.id ?? String(end))
        : hostOf(simulation, replicas[end]?.host ?? end);
    return Object.hasOwn(names, id) ? names[id]! : id;
  };
  return ({ kind, from, to }) => `${kind}: ${nameOf(from)} to ${nameOf(to)}`;
}

function message(
  now: Micros,
  nameOf: Namer,
  { flight, endedAt, causedBy }: LoggedMessage,
): TraceEvent[] {
  const { id, sentAt, serves, status, death } = flight;
  // Skip a lost message that is still waiting to be resent. Its `sentAt` is the time of that future resend.
  if (sentAt > now) return [];
  const same = { name: nameOf(flight), cat: 'message', id, pid: PROCESS.messages, tid: 0 };
  const args = { serves, after: causedBy ?? undefined, fate: status, death: death?.why };
  return [
    { ...same, ph: 'b', ts: sentAt, args },
    { ...same, ph: 'e', ts: Math.min(endedAt, now) },
  ];
}

/**
 * Returns the flow arrows that connect each message's send to its delivery. Heartbeats are left
 * out, because they would hide all other messages.
 */
function arrows(
  now: Micros,
  nameOf: Namer,
  loggedMessages: readonly LoggedMessage[],
): TraceEvent[] {
  const steps = new Map<string, TraceEvent>();
  const stepAt = (end: Flight['from'], ts: Micros): Pick<TraceEvent, 'pid' | 'tid' | 'ts'> => {
    const at =
      end < 0
        ? { pid: PROCESS.clients, tid: -1 - end, ts }
        : { pid: PROCESS.replicas, tid: end, ts };
    const key = Object.values(at).join();
    // An arrow in a Chrome trace must attach to a span, so add a span for this end of the arrow.
    // The format forbids partly overlapping spans, and a duration of 1 µs is too short to overlap
    // partly.
    if (!steps.has(key)) steps.set(key, { ...at, name: 'step', ph: 'X', dur: 1 });
    return at;
  };
  const drawn = loggedMessages.flatMap(({ flight, endedAt }): TraceEvent[] => {
    const { id, from, to, sentAt, status, messageClass } = flight;
    if (status !== 'delivered' || messageClass === 'beat' || endedAt > now) return [];
    const same = { name: nameOf(flight), cat: 'arrow', id };
    return [
      { ...same, ...stepAt(from, sentAt), ph: 's' },
      { ...same, ...stepAt(to, endedAt), ph: 'f', bp: 'e' },
    ];
  });
  return [...steps.values(), ...drawn];
}

function notes(noted: readonly NoteRecord[]): TraceEvent[] {
  return noted.map(({ time, slot, note }) => ({
    name: note.kind,
    ph: 'i',
    pid: PROCESS.replicas,
    tid: Math.max(0, slot),
    ts: time,
    s: 't',
    args: note,
  }));
}

function bandEvents({ scenario }: Simulation, bands: readonly FaultSpan[]): TraceEvent[] {
  const names = [...new Set(bands.map(({ name }) => name))];
  const fibres = new Set(scenario.fibres.map(({ id }) => `cut: ${id}`));
  const pidOf = (name: string): number => PROCESS[fibres.has(name) ? 'cables' : 'faults'];
  return [
    ...names.map((name, tid) => title('thread', pidOf(name), tid, name)),
    ...bands.map(({ name, from, to }): TraceEvent => {
      const tid = names.indexOf(name);
      return { name, ph: 'X', pid: pidOf(name), tid, ts: from, dur: to - from };
    }),
  ];
}

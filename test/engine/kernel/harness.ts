import type { DelayDistribution } from '../../../src/engine/kernel/delay.ts';
import { Kernel } from '../../../src/engine/kernel/kernel.ts';
import type {
  ClientActions,
  ClientPort,
  Flight,
  CloneableObserver,
} from '../../../src/engine/kernel/ports.ts';
import type { KernelSpec, ResolvedIntervention } from '../../../src/engine/kernel/spec.ts';
import { TcpStreams } from '../../../src/engine/kernel/streams.ts';
import type {
  ReplicaInput,
  MessageClass,
  StepEffects,
  Protocol,
  ProtocolTypes,
  Reply,
} from '../../../src/engine/model.ts';
import { FibreNetwork } from '../../../src/engine/network/fibre-network.ts';

interface ScriptedState {
  readonly self: number;
  readonly booted: readonly { readonly kind: string }[];
  steps: number;
}
export type ReplicaScript = (
  state: ScriptedState,
  input: ReplicaInput<ProtocolTypes>,
  out: StepEffects<ProtocolTypes>,
) => void;

/** A test message, identified by `kind`. `messageClass` defaults to 'copy', the class of replication messages. */
export interface ScriptedMessage {
  readonly kind: string;
  readonly messageClass?: MessageClass;
}

export const scriptedProtocol: Protocol<ProtocolTypes> = {
  name: 'puppets',
  agreesBy: 'log',
  boot: (self, _config, journal): ScriptedState => ({ self, booted: [...journal], steps: 0 }),
  step: (state, input, config, out) => {
    const puppet = state as ScriptedState;
    puppet.steps++;
    (config as { act: ReplicaScript }).act(puppet, input, out);
  },
  clone: (state) => ({ ...state }),
  bytes: () => 1,
  messageClass: (message) => (message as ScriptedMessage).messageClass ?? 'copy',
  carries: () => [],
  serves: () => 0,
  facts: () => ({
    role: 'member',
    term: 0,
    commitIndex: 0,
    lastApplied: 0,
    lastLogIndex: 0,
    hints: 0,
  }),
  held: () => ({ id: 0, data: null }),
  responsible: () => true,
  deciders: () => ({ groups: [[0, 1, 2]], since: 0 }),
  versions: () => [],
  hintsFor: () => [],
};

export class LoggingObserver implements CloneableObserver {
  readonly lines: string[];
  readonly flights: Flight[] = [];

  constructor(lines: readonly string[] = []) {
    this.lines = [...lines];
  }
  clone(): LoggingObserver {
    return new LoggingObserver(this.lines);
  }
  sent(flight: Flight): void {
    this.flights.push(flight);
    this.lines.push(`${flight.sentAt} ${flight.from} sends ${flight.kind} to ${flight.to}`);
  }
  delivered(flight: Flight): void {
    this.lines.push(`${flight.dueAt} ${flight.to} gets ${flight.kind} from ${flight.from}`);
  }
  died(flight: Flight): void {
    const { at, why, fibre, where } = flight.death!;
    this.lines.push(`${at} ${flight.kind} dies of ${why} on ${fibre} at ${where}`);
  }
  resent(packet: Flight, { sentAt }: Flight): void {
    this.lines.push(`${packet.death!.at} ${packet.kind} is lost, and leaves again at ${sentAt}`);
  }
  stepped(now: number, slot: number, input: ReplicaInput<ProtocolTypes>): void {
    const what = input.kind === 'timeout' ? ` ${input.timer}` : '';
    this.lines.push(`${now} ${slot} steps ${input.kind}${what}`);
  }
  noted(now: number, slot: number, note: { readonly kind: string }): void {
    this.lines.push(`${now} ${slot} notes ${note.kind}`);
  }
  responded(now: number, slot: number, id: number): void {
    this.lines.push(`${now} ${slot} answers ${id}`);
  }
  crashed(now: number, slot: number, lost: readonly unknown[]): void {
    this.lines.push(`${now} ${slot} crashes and loses ${lost.length}`);
  }
  restarted(now: number, slot: number): void {
    this.lines.push(`${now} ${slot} restarts`);
  }
  cutChanged(now: number, fibre: number, cut: boolean): void {
    this.lines.push(`${now} fibre ${fibre} ${cut ? 'cut' : 'healed'}`);
  }
}

/** Passive test clients. An `invoke` intervention with `request: { slot, id }` sends read request `id` to replica `slot`. */
export class ScriptedClients implements ClientPort {
  readonly lines: string[];

  constructor(lines: readonly string[] = []) {
    this.lines = [...lines];
  }
  clone(): ScriptedClients {
    return new ScriptedClients(this.lines);
  }
  start(): void {}
  alarm(now: number, client: number, token: number, out: ClientActions): void {
    this.lines.push(`${now} alarm ${token} of ${client}`);
    out.request(client, token, { id: token + 1, client, op: { f: 'read', key: 'k' } }, 0);
  }
  reply(now: number, client: number, id: number, reply: Reply): void {
    this.lines.push(`${now} ${client} hears ${reply.outcome} ${reply.why ?? ''} to ${id}`);
  }
  move(client: number, { slot }: { readonly slot: number }): void {
    this.lines.push(`${client} moves to ${slot}`);
  }
  switched(now: number): void {
    this.lines.push(`${now} another protocol answers`);
  }
  sentAgain(id: number): void {
    this.lines.push(`${id} is sent twice`);
  }
  setAdmissionRate(): void {}
  isOver(): boolean {
    return false;
  }
  act(now: number, client: number, act: unknown, out: ClientActions): void {
    this.lines.push(`${now} ${client} acts`);
    const { slot, id, at } = act as { slot: number; id: number; at?: number };
    if (at !== undefined) out.setAlarm(client, at, slot);
    else out.request(client, slot, { id, client, op: { f: 'read', key: 'k' } }, 0);
  }
}

export interface KernelSetup {
  readonly seed?: number;
  /** Number of sites. Default: one per host. */
  readonly sites?: number;
  /** Links as [a, b, latency in µs or a delay model, loss]. */
  readonly fibres?: readonly (readonly [number, number, number | DelayDistribution, number?])[];
  readonly detectionDelay?: number;
  /** If true, lost messages are retransmitted, as in TCP. */
  readonly inStreams?: boolean;
  /** One replica script per host. A host's site is its index unless `hostSites` is given. */
  readonly acts: readonly ReplicaScript[];
  readonly hostSites?: readonly number[];
  readonly disk?: DelayDistribution;
  readonly clockOffset?: number;
  /** Processing time per input. Default: none. */
  readonly serviceMicros?: number;
  /** Site of each client; the access latency is 10 µs. */
  readonly clientSites?: readonly number[];
  readonly interventions?: readonly ResolvedIntervention[];
  readonly recorder?: NonNullable<KernelSpec['onRandomDraw']>;
}

const constant = (micros: number): DelayDistribution => ({ kind: 'constant', micros });

export function startKernel(setup: KernelSetup): {
  kernel: Kernel;
  watcher: LoggingObserver;
  clients: ScriptedClients;
} {
  const watcher = new LoggingObserver();
  const clients = new ScriptedClients();
  const kernel = new Kernel({
    seed: setup.seed ?? 1,
    services: [
      {
        id: 'main',
        protocol: scriptedProtocol,
        replicas: setup.acts.map((act, host) => ({
          host,
          config: { act },
          ...(setup.serviceMicros !== undefined && { serviceMicros: setup.serviceMicros }),
        })),
      },
    ],
    hosts: setup.acts.map((_, host) => ({
      site: setup.hostSites?.[host] ?? host,
      disk: setup.disk ?? null,
      clockOffset: setup.clockOffset ?? 0,
    })),
    network: new FibreNetwork({
      sites: setup.sites ?? setup.acts.length,
      fibres: (setup.fibres ?? []).map(([a, b, latency, loss]) => ({
        a,
        b,
        loss: loss ?? 0,
        latency: typeof latency === 'number' ? constant(latency) : latency,
      })),
      detectionDelay: setup.detectionDelay ?? 200_000,
    }),
    ...(setup.inStreams && { streams: (core, port) => new TcpStreams(core, port) }),
    clients,
    accessLinks: (setup.clientSites ?? []).map((site) => ({ site, delay: constant(10) })),
    observers: [watcher],
    interventions: setup.interventions ?? [],
    ...(setup.recorder && { onRandomDraw: setup.recorder }),
  });
  kernel.start();
  return { kernel, watcher, clients };
}

export function runKernel(until: number, setup: KernelSetup): ReturnType<typeof startKernel> {
  const started = startKernel(setup);
  started.kernel.runUntil(until);
  return started;
}

export const idle: ReplicaScript = () => {};

/** Builds a replica script that runs each entry of `plan` at its simulated time. */
export function at(plan: Readonly<Record<number, ReplicaScript>>): ReplicaScript {
  return (state, input, out) => {
    if (input.kind === 'started') {
      for (const instant of Object.keys(plan).map(Number)) {
        if (instant > input.now)
          out.setTimer(`at/${instant}`, instant - input.now, instant - input.now);
      }
    } else if (input.kind === 'timeout') plan[Number(input.timer.slice(3))]!(state, input, out);
  };
}

/** Runs a kernel (by default two hosts 1 ms apart) until `t` and returns its log. */
export function lines(
  setup: Partial<KernelSetup> & { readonly acts: KernelSetup['acts'] },
  t = 100_000,
): string[] {
  return runKernel(t, { sites: 2, fibres: [[0, 1, 1000]], ...setup }).watcher.lines;
}
export const record = (kind: string): { kind: string } => ({ kind });

/** Builds a replica script that sends a message to replica `to` at each of `instants`, named `m<time>`. */
export function sender(to: number, ...instants: readonly number[]): ReplicaScript {
  return (_state, input, out) => {
    if (input.kind === 'started') {
      for (const at of instants) out.setTimer(`send/${at}`, at, at);
    } else if (input.kind === 'timeout') {
      out.send(to, { kind: `m${input.timer.slice('send/'.length)}` });
    }
  };
}

export const cut = (at: number, fibre: number, where?: number): ResolvedIntervention => ({
  kind: 'cut',
  at,
  fibres: [fibre],
  ...(where !== undefined && { where: [where] }),
});
export const loses = (at: number, fibre: number, all: boolean): ResolvedIntervention => ({
  kind: 'set',
  at,
  what: 'loss',
  index: fibre,
  value: all ? 1 : 0,
});
export const heal = (at: number, fibre: number): ResolvedIntervention => ({
  kind: 'heal',
  at,
  fibres: [fibre],
});
export const crash = (at: number, host: number): ResolvedIntervention => ({
  kind: 'crash',
  at,
  host,
});
export const restart = (at: number, host: number): ResolvedIntervention => ({
  kind: 'restart',
  at,
  host,
});

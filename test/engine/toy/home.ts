/**
 * A minimal test protocol in which replica 0 stores everything. It shows that a new protocol needs only a
 * `ProtocolRecord`.
 */
import * as v from 'valibot';
import type {
  HeldVersion,
  StepEffects,
  Protocol,
  ProtocolTypes,
  ReplicaId,
  Reply,
  Request,
} from '../../../src/engine/model.ts';
import type { ProtocolRecord, ModePreset } from '../../../src/engine/protocol/record.ts';
import { createRegisterMachine } from '../../../src/engine/protocol/state-machine/register.ts';
import type { RegisterMachineState } from '../../../src/engine/protocol/state-machine/register.ts';

type Message =
  | { readonly kind: 'ask'; readonly request: Request }
  | { readonly kind: 'told'; readonly id: number; readonly reply: Reply };
type Record =
  | { readonly kind: 'applied'; readonly request: Request }
  | { readonly kind: 'brought'; readonly versions: readonly HeldVersion[] };
interface Config {
  readonly initial: Readonly<{ [key: string]: number }>;
}
interface State {
  readonly self: ReplicaId;
  readonly registers: RegisterMachineState;
  applied: number;
}
interface Types extends ProtocolTypes {
  State: State;
  Config: Config;
  Record: Record;
  Message: Message;
}

const HOME = 0;
const NOTHING = { id: 0, data: null };

function apply(state: State, request: Request, { initial }: Config): Reply {
  const machine = createRegisterMachine(initial);
  if (request.op.f === 'read')
    return { ...machine.read(state.registers, request.op), answeredBy: [HOME] };
  return { ...machine.apply(state.registers, request, ++state.applied, 0), answeredBy: [HOME] };
}

function answered(state: State, request: Request, config: Config, out: StepEffects<Types>): Reply {
  const reply = apply(state, request, config);
  if (request.op.f !== 'read') out.persist({ kind: 'applied', request });
  return reply;
}

const protocol: Protocol<Types> = {
  name: 'home',
  agreesBy: 'log',
  boot: (self, config, journal) => {
    const state: State = {
      self,
      registers: createRegisterMachine(config.initial).initial(),
      applied: 0,
    };
    for (const record of journal) {
      if (record.kind === 'applied') apply(state, record.request, config);
      else
        for (const { key, value } of record.versions)
          state.registers.cells.set(key, { value, logIndex: ++state.applied });
    }
    return state;
  },
  step: (state, input, config, out) => {
    if (input.kind === 'invoke') {
      const { request } = input;
      if (state.self === HOME) out.respond(request.id, answered(state, request, config, out));
      else out.send(HOME, { kind: 'ask', request });
    } else if (input.kind === 'deliver') {
      const { from, message } = input;
      if (message.kind === 'told') out.respond(message.id, message.reply);
      else {
        const reply = answered(state, message.request, config, out);
        out.send(from, { kind: 'told', id: message.request.id, reply });
      }
    }
  },
  clone: (state) => ({ ...state, registers: { cells: new Map(state.registers.cells) } }),
  bytes: () => 100,
  messageClass: ({ kind }) => (kind === 'ask' ? 'copy' : 'answer'),
  once: () => true,
  carries: () => [],
  serves: (message) => (message.kind === 'ask' ? message.request.id : message.id),
  facts: ({ self, applied }) => ({
    role: self === HOME ? 'leader' : 'member',
    term: 1,
    commitIndex: applied,
    lastApplied: applied,
    lastLogIndex: applied,
    hints: 0,
  }),
  responsible: ({ self }) => self === HOME,
  deciders: () => ({ groups: [[HOME]], since: 0 }),
  held: ({ registers }, key) => registers.cells.get(key)?.value ?? NOTHING,
  versions: ({ registers }) =>
    [...registers.cells].map(([key, { value, logIndex }]) => ({
      key,
      value,
      stamp: [logIndex, 0],
    })),
  hintsFor: () => [],
};

/** The cast is safe: the kernel hands a protocol only the states that the same protocol created. */
const plain = protocol as unknown as Protocol<ProtocolTypes>;

export const HOME_MODES = {
  home: {
    protocol: 'home',
    agreesBy: 'log',
    numbers: 'none',
    read: 'ONE',
    write: 'ONE',
    quorum: 'strict',
    readRepair: 'off',
  },
} as const satisfies { [mode: string]: ModePreset };

export const home: ProtocolRecord = {
  name: 'home',
  agreesBy: 'log',
  modes: HOME_MODES,
  settings: v.strictObject({}),
  check: () => null,
  originals: [],
  build: ({ hosts, initial }) => ({
    protocol: plain,
    configs: hosts.map(() => ({ initial }) satisfies Config),
    syncInterval: 0,
  }),
  inside: () => ({ protocol: 'home', operations: [] }),
  owners: () => [HOME],
  deciders: () => [HOME],
  heartbeat: () => 1_000_000,
  settles: () => 0,
  leave: ({ state }) => protocol.versions(state as State).filter(({ value }) => value.id !== 0),
  enter: ({ initial }) => ({
    again: null,
    from: (_, versions) => ({
      protocol: plain,
      config: { initial },
      syncInterval: 0,
      journal: [{ kind: 'brought', versions } satisfies Record],
    }),
  }),
};

/**
 * Runs a protocol that the user wrote in JavaScript. Each step calls one of the user's handlers
 * (`onStart`, `onRequest`, `onMessage` or `onTimer`) in a sandbox.
 *
 * The sandbox keeps nothing between calls. The replica's whole state is stored here, as JSON text
 * and versions, and is passed in with every call. Cloning, crashing and replaying therefore work as
 * they do for the built-in protocols.
 */
import { INITIAL_VERSION_ID } from '../../model.ts';
import type { ReplicaInput, StepEffects, Protocol, ReplicaId } from '../../model.ts';
import { parseDeclaredRaftState, replicaLogOf } from './declaration.ts';
import { getLoadedSandbox } from './load.ts';
import { UserNodeApi } from './node.ts';
import { ProtocolError } from './problem.ts';
import type {
  CustomConfig,
  CustomJournalRecord,
  CustomState,
  CustomTypes,
  HandlerName,
} from './types.ts';
import { initialVersion, toUserRequest } from './values.ts';

const HEADER_BYTES = 40;

function boot(
  self: ReplicaId,
  config: CustomConfig,
  journal: readonly CustomJournalRecord[],
): CustomState {
  const store = new Map(
    Object.entries(config.initial).map(([key, data]) => [key, initialVersion(key, data)]),
  );
  const list: string[] = [];
  for (const { versions, listFrom, entries } of journal) {
    for (const version of versions) store.set(version.key, version);
    list.length = listFrom;
    for (const entry of entries) list.push(entry);
  }
  return {
    self,
    replicas: [...config.hosts.keys()],
    memory: '{}',
    disk: journal.at(-1)?.disk ?? '{}',
    list,
    listSize: list.reduce((sum, entry) => sum + entry.length, 0),
    store,
    timers: new Map(),
    printed: [],
    warnings: [],
    answered: [],
    declared: null,
    recordsSinceSnapshot: journal.length,
    randomDraws: 0,
    usage: { second: 0, effects: 0, sent: 0 },
    work: { windowIndex: 0, steps: 0 },
    changed: [],
    created: [],
  };
}

/**
 * Returns the name of the user's handler for an input, followed by its arguments as JSON. Returns
 * null if no handler should run for this input.
 */
function dispatch(
  state: CustomState,
  input: ReplicaInput<CustomTypes>,
  out: StepEffects<CustomTypes>,
): readonly [HandlerName, ...string[]] | null {
  if (input.kind === 'started') return ['onStart'];
  if (input.kind === 'deliver') return ['onMessage', String(input.from), input.message.json];
  if (input.kind === 'timeout') {
    const name = input.timer.slice(0, input.timer.lastIndexOf('/'));
    state.timers.delete(name);
    return ['onTimer', JSON.stringify(name)];
  }
  if (input.kind !== 'invoke') return null;
  // `state.answered` is used to warn the user about answering a request twice. A retried request
  // does need a second answer, so remove it from that list.
  state.answered = state.answered.filter((id) => id !== input.request.id);
  const request = toUserRequest(input.request, state.self);
  if (request) return ['onRequest', JSON.stringify(request)];
  out.respond(input.request.id, { outcome: 'failed', why: 'unsupported', answeredBy: [] });
  return null;
}

/**
 * The protocol that runs the user's own code. Each step calls one of the user's handlers in the
 * sandbox.
 */
export const customProtocol: Protocol<CustomTypes> = {
  name: 'custom',
  agreesBy: 'versions',
  boot,
  step(state, input, config, out) {
    const { self, replicas, list, memory, disk } = state;
    const node = new UserNodeApi(state, input, config, out);
    const [handler, ...args] = dispatch(state, input, out) ?? [];
    if (!handler) return node.commit(memory, disk);
    const header = `[${[self, replicas.length, list.length, ...args].join()}]`;
    const event = {
      handler,
      header,
      memory,
      disk,
      call: node.call.bind(node),
      countSteps: node.countSteps.bind(node),
    };
    try {
      if (handler === 'onStart')
        state.warnings = getLoadedSandbox().outline(config.source).warnings;
      const outcome = getLoadedSandbox().run(config.source, event);
      if (outcome.declaration)
        state.declared = parseDeclaredRaftState(outcome.declaration, state, config);
      node.commit(outcome.memory, outcome.disk);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      const host = handler !== 'onStart' && { host: config.hosts[self]! };
      throw new ProtocolError({ ...error.problem, ...host }, { replica: self, input });
    }
  },
  clone: (state) => ({
    ...state,
    list: state.list.slice(),
    store: new Map(state.store),
    timers: new Map(state.timers),
    usage: { ...state.usage },
  }),
  bytes: ({ json }) => HEADER_BYTES + json.length,
  messageClass: ({ messageClass }) => messageClass,
  carries: ({ carries }) => carries,
  serves: ({ serves }) => serves,
  facts: ({ declared }) => ({
    role: declared?.role ?? 'member',
    term: declared?.term ?? 0,
    commitIndex: declared?.commitIndex ?? 0,
    lastApplied: declared?.commitIndex ?? 0,
    lastLogIndex: declared?.log.length ?? 0,
    hints: 0,
  }),
  log: ({ declared }) => (declared ? replicaLogOf(declared) : undefined),
  electionTimer: ({ timers }) =>
    [...timers].find(([name]) => timers.size === 1 || /elect/i.test(name))?.[1],
  responsible: () => true,
  deciders: ({ replicas }) => ({ groups: [replicas], since: 0 }),
  held: ({ store }, key) => store.get(key)?.value ?? { id: INITIAL_VERSION_ID, data: null },
  changed: ({ changed }) => changed,
  created: ({ created }) => created,
  versions: ({ store }) => [...store.values()],
  versionOf: ({ store }, key) => store.get(key),
  hintsFor: () => [],
};

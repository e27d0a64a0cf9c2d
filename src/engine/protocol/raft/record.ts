import { INITIAL_VERSION_ID } from '../../model.ts';
import type { DataKindLookup } from '../../datatypes/record.ts';
import type { Micros, Protocol } from '../../model.ts';
import type { BuiltProtocol, ProtocolSetup, ProtocolRecord } from '../record.ts';
import { createRegisterMachine, crdtAuthorIdBase } from '../state-machine/register.ts';
import { createIdempotentMachine } from '../state-machine/idempotent.ts';
import { createBatchingRaft } from './batching.ts';
import { pendingCallsToService, createRaftWithServiceCalls } from './calling.ts';
import { createRateLimitedRaft } from './capacity.ts';
import { raftExtension } from './extension.ts';
import { exportVersions } from './handover.ts';
import { createRaftAfterSwitch, hasSwitchedToRaft } from './joining.ts';
import type { SwitchedRaftConfig } from './joining.ts';
import { stalenessBoundOf, createLocalReadsRaft, tracksReadStaleness } from './local-reads.ts';
import { createMergingStateMachine } from './merging.ts';
import { RAFT_MODES } from './modes.ts';
import { RAFT_UPSTREAM_DEFAULTS } from './upstream-defaults.ts';
import { resolveReplicaConfigs } from './initial-state.ts';
import { resolveRaftConfig, createBasicRaftRecord } from './plain.ts';
import { createQueueingRaft } from './queueing.ts';
import { createRaft } from './raft.ts';
import { createEagerCommitRaft } from './sole-voter.ts';
import type { RaftState, RaftTypes } from './state.ts';
import { validateRaftSettings, raftSettingsSchema } from './settings-schema.ts';
import type { RaftScenarioSettings } from './settings-schema.ts';

/**
 * The number of elections to allow for when estimating how long Raft needs to converge. The chance
 * that this many elections all fail is one in a million.
 */
const ELECTIONS = 8;

const registersFor = ({ initial, kindOf, hosts }: ProtocolSetup, since: Micros) =>
  createRegisterMachine(initial, kindOf, crdtAuthorIdBase(hosts.length, since));

function withInjectedBug({ kindOf, settings }: ProtocolSetup): DataKindLookup {
  const { bug } = settings as RaftScenarioSettings;
  if (bug === undefined) return kindOf;
  return (key) => {
    const kind = kindOf(key);
    const override = kind.storedResult && kind.mistakes?.[bug];
    return override ? { ...kind, ...override } : kind;
  };
}

const plain = createBasicRaftRecord(raftExtension, resolveReplicaConfigs);

function build(setup: ProtocolSetup): BuiltProtocol {
  const { initial } = setup;
  const kindOf = withInjectedBug(setup);
  const kinds = Object.keys(initial).map(kindOf);
  const built = plain.build(setup);
  if (!kinds.some(({ storedResult }) => storedResult)) return built;
  const machine = createIdempotentMachine(registersFor({ ...setup, kindOf }, 0), kindOf);
  const { capacity, limits } = setup.settings as RaftScenarioSettings;
  const remembering = createRaft(machine, raftExtension);
  const limited = capacity ? createRateLimitedRaft(remembering, kindOf, capacity) : remembering;
  const protocol = kinds.some(({ calls, batches }) => calls ?? batches)
    ? createRaftWithServiceCalls(limited, kindOf, limits)
    : limited;
  if (!kinds.some(({ batches }) => batches)) return { ...built, protocol };
  return { ...built, protocol: createBatchingRaft(protocol, Object.keys(initial), kindOf) };
}

const withQueue = (protocol: Protocol<RaftTypes>, setup: ProtocolSetup): Protocol<RaftTypes> =>
  resolveRaftConfig(setup).requestTimeout > 0
    ? createQueueingRaft(protocol, setup.deadlineOf)
    : protocol;

function withLocalReads(protocol: Protocol<RaftTypes>, setup: ProtocolSetup): Protocol<RaftTypes> {
  const settings = setup.settings as RaftScenarioSettings;
  const isNeeded =
    settings.reads === 'local' && (tracksReadStaleness(settings) || settings.session);
  const inner = settings.eagerCommit ? createEagerCommitRaft(protocol) : protocol;
  return isNeeded ? createLocalReadsRaft(inner, settings) : inner;
}

function statedAge(setup: ProtocolSetup, state: object, steady: Micros): Micros | null | undefined {
  const settings = setup.settings as RaftScenarioSettings;
  if (settings.reads !== 'local' || !tracksReadStaleness(settings)) return undefined;
  const age = stalenessBoundOf(state, steady);
  if (age <= (settings.maxAge ?? Infinity)) return age < Infinity ? age : undefined;
  return settings.whenStale === 'refuse' || (state as RaftState).leader === null ? null : undefined;
}

/**
 * Describes Raft to the rest of the engine: its modes and settings, and how to build, inspect and
 * switch its replicas.
 */
export const raftProtocolRecord = {
  ...plain,
  build: (setup) => {
    const built = build(setup);
    return {
      ...built,
      protocol: withQueue(withLocalReads(built.protocol as Protocol<RaftTypes>, setup), setup),
    };
  },
  awaited: pendingCallsToService,
  agreesBy: 'log',
  hasVoters: true,
  modes: RAFT_MODES,
  settings: raftSettingsSchema,
  check: validateRaftSettings,
  originals: RAFT_UPSTREAM_DEFAULTS,
  age: statedAge,
  readsAlone: (setup) => resolveRaftConfig(setup).reads === 'local',
  heartbeat: (setup) => resolveRaftConfig(setup).heartbeat,
  settles: (setup) => {
    const { electionTimeoutMax, heartbeat, shipEvery = [] } = resolveRaftConfig(setup);
    return ELECTIONS * electionTimeoutMax + heartbeat + Math.max(0, ...shipEvery);
  },
  leave: ({ state }, setup) => {
    const since = hasSwitchedToRaft(state!) ? state.switchedAt : 0;
    const registers = registersFor(setup, since);
    const machine = hasSwitchedToRaft(state!)
      ? createMergingStateMachine(registers, resolveRaftConfig(setup).voters, setup.kindOf)
      : registers;
    return exportVersions(state as RaftState, machine, setup.kindOf);
  },
  enter: (setup, at) => {
    const config = resolveRaftConfig(setup);
    const joiningRaft = createRaftAfterSwitch(
      registersFor(setup, at),
      config.voters,
      raftExtension,
      setup.kindOf,
    );
    const protocol = withQueue(withLocalReads(joiningRaft, setup), setup);
    return {
      again: null,
      from: (_, versions) => {
        const preSwitchVersions = versions.filter(
          ({ key, value }) => value.id !== INITIAL_VERSION_ID || setup.kindOf(key).move,
        );
        const joining: SwitchedRaftConfig = { ...config, preSwitchVersions, switchedAt: at };
        return { protocol, config: joining, syncInterval: 0, journal: [] };
      },
    };
  },
} satisfies ProtocolRecord<RaftScenarioSettings>;

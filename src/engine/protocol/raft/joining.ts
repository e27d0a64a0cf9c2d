/**
 * Starts Raft after a service has switched to it from another protocol. All logs begin empty. Each
 * replica sends its data from before the switch to the leader, and the leader appends that data to
 * the log. Before it serves clients, the leader waits briefly for all replicas' data. After that
 * wait, data from a majority is enough. merging.ts has the state machine that combines the data.
 */
import type { DataKindLookup } from '../../datatypes/record.ts';
import { walletKindForEveryKey } from '../../datatypes/wallet/record.ts';
import { packOperationId } from '../../model.ts';
import type { HeldVersion, Micros, Protocol, ReplicaId, VersionId } from '../../model.ts';
import type { StateMachine } from '../state-machine/types.ts';
import { createMergingStateMachine, isMergeRequest } from './merging.ts';
import type { MergeRequest, MergingMachineState } from './merging.ts';
import type { RaftMessage } from './messages.ts';
import { createRaft } from './raft.ts';
import { onForward } from './requests.ts';
import type { RaftConfig } from './settings.ts';
import { tallyVoters } from './state.ts';
import type { RaftContext, RaftExtension, RaftState, RaftTypes } from './state.ts';
import { carriedVersionIds, operationIdOfMessage } from './wire.ts';

/**
 * Configuration of a replica that switches to Raft from another mode. `preSwitchVersions` holds its data from before
 * the switch, kept here so that it survives crashes.
 */
export interface SwitchedRaftConfig extends RaftConfig {
  readonly preSwitchVersions: readonly HeldVersion[];
  readonly switchedAt: Micros;
}

export interface SwitchedRaftState extends RaftState {
  readonly preSwitchVersions: readonly HeldVersion[];
  readonly switchedAt: Micros;
  /** When this replica last sent the leader the data that it held before the switch to Raft. */
  lastSubmission: { readonly term: number; readonly at: Micros };
  /** When this replica became leader; null if it is not the leader. */
  leadsSince: Micros | null;
}

/**
 * The made-up client id of the `open` command, the log entry that lets the service start serving
 * clients after a switch to Raft. No client sends this command, but Raft needs a client id to
 * deduplicate it.
 */
const OPEN_COMMAND_CLIENT_ID = -2;
const mergeClientIdOf = (replica: ReplicaId): number => OPEN_COMMAND_CLIENT_ID - 1 - replica;

const NO_OPERATION = { f: 'write', key: '', data: null } as const;

const requestOf = (client: number, merge: MergeRequest['merge']): MergeRequest => ({
  id: packOperationId(client, 0),
  client,
  op: NO_OPERATION,
  merge,
});

export const hasSwitchedToRaft = (state: object): state is SwitchedRaftState =>
  'preSwitchVersions' in state;

/**
 * Returns true once the data that this replica held before the switch to Raft has been committed
 * and applied.
 */
export const isPreSwitchDataApplied = ({ sessions, self }: RaftState): boolean =>
  sessions.has(mergeClientIdOf(self));

function submitVersions(state: SwitchedRaftState, context: RaftContext): void {
  const { leader, term, lastSubmission, self } = state;
  if (leader === null || isPreSwitchDataApplied(state)) return;
  const { now, config, out } = context;
  if (lastSubmission.term === term && now - lastSubmission.at < config.electionTimeoutMax) return;
  state.lastSubmission = { term, at: now };
  const request = requestOf(mergeClientIdOf(self), {
    from: self,
    versions: state.preSwitchVersions,
  });
  if (leader === self) onForward(state, context, self, request);
  else out.send(leader, { kind: 'forward', request });
}

/**
 * After a switch to Raft, starts serving clients once the leader has every replica's old data. If that takes longer
 * than an election timeout, a majority's data is enough.
 */
function open(state: SwitchedRaftState, context: RaftContext): void {
  const { isOpen, submittedBy } = state.machine as MergingMachineState;
  if (isOpen) return;
  const { now, config } = context;
  if (state.role.kind !== 'leader') {
    state.leadsSince = null;
    return;
  }
  state.leadsSince ??= now;
  const { have, need } = tallyVoters(state, (id) => submittedBy.includes(id));
  const all = state.members.every((id) => submittedBy.includes(id));
  if (have < need || (!all && now - state.leadsSince < config.electionTimeoutMin)) return;
  onForward(state, context, state.self, requestOf(OPEN_COMMAND_CLIENT_ID, 'open'));
}

function versionsIn(message: RaftMessage): readonly VersionId[] {
  if (message.kind !== 'append-entries') return carriedVersionIds(message);
  return message.entries.flatMap((entry) => {
    if (entry.kind !== 'command') return [];
    const { request } = entry;
    if (!isMergeRequest(request)) return [request.id];
    return request.merge === 'open' ? [] : request.merge.versions.map(({ value }) => value.id);
  });
}

/**
 * Creates the Raft protocol for a service that has switched to it from another protocol. It merges
 * the replicas' earlier data into the log before it serves clients.
 */
export function createRaftAfterSwitch<S extends object>(
  machine: StateMachine<S>,
  voters: readonly ReplicaId[],
  extension: RaftExtension,
  kindOf: DataKindLookup = walletKindForEveryKey,
): Protocol<RaftTypes> {
  const raft = createRaft(createMergingStateMachine(machine, voters, kindOf), {
    ...extension,
    afterStep(state, context) {
      extension.afterStep(state, context);
      submitVersions(state as SwitchedRaftState, context);
      open(state as SwitchedRaftState, context);
    },
  });
  const inner = (state: RaftState): S => (state.machine as MergingMachineState).inner as S;
  return {
    ...raft,
    boot: (self, config, journal): SwitchedRaftState => ({
      ...raft.boot(self, config, journal),
      preSwitchVersions: (config as SwitchedRaftConfig).preSwitchVersions,
      switchedAt: (config as SwitchedRaftConfig).switchedAt,
      lastSubmission: { term: 0, at: 0 },
      leadsSince: null,
    }),
    serves: (message) => Math.max(0, operationIdOfMessage(message)),
    carries: versionsIn,
    held(state, key) {
      const own = isPreSwitchDataApplied(state)
        ? undefined
        : (state as SwitchedRaftState).preSwitchVersions.find((version) => version.key === key);
      return own?.value ?? machine.read(inner(state), { f: 'read', key }).seen!;
    },
    inherited: (state, key) => (state.machine as MergingMachineState).merged.get(key)?.value.id,
    versions: (state) =>
      isPreSwitchDataApplied(state)
        ? raft.versions(state)
        : (state as SwitchedRaftState).preSwitchVersions,
    // The metrics count hints (as in hinted handoff) as data that is still on its way. Report this
    // replica's data from before the switch to Raft as hints, until that data has been committed
    // and applied.
    hintsFor: (state) =>
      isPreSwitchDataApplied(state)
        ? []
        : (state as SwitchedRaftState).preSwitchVersions.map((version) => ({
            owner: state.self,
            version,
          })),
  };
}

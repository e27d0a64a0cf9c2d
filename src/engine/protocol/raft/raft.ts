/**
 * Implements Raft as a pure state machine. It follows the paper "In Search of an Understandable
 * Consensus Algorithm" (Ongaro and Ousterhout, 2014). In this folder, § refers to a section of that
 * paper. PreVote, CheckQuorum, ReadIndex and client sessions come from Ongaro's dissertation
 * (2014).
 *
 * This file restores a replica from its journal, and passes each input to election.ts,
 * append-entries.ts or requests.ts. Only the term, the vote, the log and the snapshot survive a
 * crash. They are on disk before a replica grants a vote or acknowledges entries. Log compaction
 * (§7), membership changes (§6) and follower reads are in extension.ts, so that the app can load
 * them later.
 */
import type { ReplicaInput, Protocol, ReplicaStatusFacts, ReplicaId } from '../../model.ts';
import type { StateMachine } from '../state-machine/types.ts';
import { onAppendEntries, onAppendEntriesReply, onLogSynced } from './append-entries.ts';
import { raftAssertions } from './assertions.ts';
import {
  onElectionTimeout,
  onHeartbeatTimeout,
  onPreVote,
  onPreVoteReply,
  onRequestVote,
  onRequestVoteReply,
} from './election.ts';
import { appendEntry, createLog, entryAt, lastIndex, truncateFrom } from './log.ts';
import type { RaftMessage, RaftJournalRecord, RaftSnapshot } from './messages.ts';
import {
  handleClientRequest,
  onForward,
  onForwardReply,
  onLeaderSearchTimeout,
  onNotLeader,
} from './requests.ts';
import { resetElectionTimer, resumeElectionTimer } from './roles.ts';
import type { RaftConfig } from './settings.ts';
import { FOLLOWER_ROLE, cloneRaftState, nextMembershipRequestNumber } from './state.ts';
import type { RaftContext, RaftExtension, RaftState, RaftTypes } from './state.ts';
import {
  messageSizeInBytes,
  carriedVersionIds,
  messageClassOf,
  numericFieldsOf,
  mustNotBeDuplicated,
  overloadReplyTo,
  operationIdOfMessage,
  processingTimeOf,
} from './wire.ts';
import { clientOf } from '../../model.ts';

function onDeliver(
  state: RaftState,
  context: RaftContext,
  from: ReplicaId,
  message: RaftMessage,
): void {
  switch (message.kind) {
    case 'request-vote':
      return onRequestVote(state, context, from, message);
    case 'request-vote-reply':
      return onRequestVoteReply(state, context, from, message);
    case 'pre-vote':
      return onPreVote(state, context, from, message);
    case 'pre-vote-reply':
      return onPreVoteReply(state, context, from, message);
    case 'append-entries':
      return onAppendEntries(state, context, from, message);
    case 'append-entries-reply':
      return onAppendEntriesReply(state, context, from, message);
    case 'forward':
      return onForward(state, context, from, message.request);
    case 'forward-reply':
      return onForwardReply(state, context, message.id, message.reply);
    case 'not-leader':
      return onNotLeader(state, context, from, message.id);
    case 'install-snapshot':
    case 'read-index':
    case 'timeout-now':
      return context.extension?.deliver(state, context, from, message);
  }
}

function onStarted(state: RaftState, context: RaftContext): void {
  if (state.fresh) {
    context.out.persist({ kind: 'entries', from: 0, entries: state.log.entries.slice() });
    if (context.config.past) return resumeElectionTimer(context, context.config.past.elapsed);
  } else {
    // After a restart, act as if a leader had just been heard from. The replica then does not vote
    // until any lease that a leader may hold has expired.
    state.heardAt = context.now;
  }
  resetElectionTimer(context);
}

function onInput(state: RaftState, input: ReplicaInput<RaftTypes>, context: RaftContext): void {
  switch (input.kind) {
    case 'started':
      return onStarted(state, context);
    case 'deliver':
      return onDeliver(state, context, input.from, input.message);
    case 'invoke':
      return handleClientRequest(state, context, input.request);
    case 'configure':
      if (!context.extension) throw new Error('members change with the whole engine only');
      state.wanted = {
        members: input.members,
        order: input.order ?? nextMembershipRequestNumber(state),
      };
      return;
    case 'synced':
      return onLogSynced(state, context, input.record);
    case 'takeover':
    case 'transfer':
      throw new Error('leaders are replaced with the whole engine only');
    case 'returned':
      // Ignore replies from other services here; the wrapper in calling.ts handles them.
      return;
    case 'timeout':
      if (input.timer === 'election') onElectionTimeout(state, context);
      else if (input.timer === 'heartbeat') onHeartbeatTimeout(state, context);
      else onLeaderSearchTimeout(state, context);
  }
}

/** Restores term, vote, snapshot and log from the journal. All other state is volatile (Figure 2). */
function boot(
  self: ReplicaId,
  config: RaftConfig,
  journal: readonly RaftJournalRecord[],
  machine: StateMachine,
  extension: RaftExtension | null,
): RaftState {
  let log = createLog();
  let term = config.past?.term ?? 0;
  let votedFor = config.past?.votedFor ?? null;
  let snapshot: RaftSnapshot | null = null;
  for (const record of journal) {
    switch (record.kind) {
      case 'snapshot':
        ({ term, votedFor, snapshot } = record);
        log = createLog(record.first);
        for (const entry of record.entries) appendEntry(log, entry);
        break;
      case 'vote':
        ({ term, votedFor } = record);
        break;
      case 'truncated':
        truncateFrom(log, record.from);
        break;
      case 'entries':
        for (const entry of record.entries) appendEntry(log, entry);
    }
  }
  if (log.length === 0) {
    appendEntry(log, { term: 0, kind: 'configuration', members: config.voters });
    for (const past of config.past?.log ?? []) appendEntry(log, { term: past, kind: 'no-op' });
  }
  const oldest = entryAt(log, log.first);
  const first = oldest?.kind === 'configuration' ? oldest.members : config.voters;
  const applied = snapshot?.index ?? 0;
  const configuration = snapshot?.configuration ?? { index: 0, groups: [first], order: 0 };
  const state: RaftState = {
    self,
    members: [...new Set([...config.members, ...first])],
    configuration,
    settled: configuration,
    wanted: null,
    epoch: snapshot?.epoch ?? 0,
    opening: false,
    invitedAt: {},
    compacted: snapshot?.operations ?? [],
    rejected: snapshot?.rejected,
    fresh: journal.length === 0,
    term,
    votedFor,
    log,
    commitIndex: applied,
    lastApplied: applied,
    role: FOLLOWER_ROLE,
    leader: null,
    heardAt: -Infinity,
    machine: snapshot ? machine.restore(snapshot.machine) : machine.initial(),
    sessions: new Map(snapshot?.sessions),
    held: new Map(),
    forwarded: new Map(),
    asking: { round: 0, at: 0, answers: new Set() },
  };
  extension?.onLogChanged(state, 1);
  return state;
}

function facts(state: RaftState): ReplicaStatusFacts {
  const { kind } = state.role;
  return {
    role: kind === 'pre-candidate' ? 'candidate' : kind,
    term: state.term,
    commitIndex: state.commitIndex,
    lastApplied: state.lastApplied,
    lastLogIndex: lastIndex(state.log),
    hints: 0,
  };
}

/** Creates Raft over a state machine. Without `extension`, there are no snapshots or membership changes. */
export function createRaft<S extends object>(
  replicated: StateMachine<S>,
  extension: RaftExtension | null = null,
): Protocol<RaftTypes> {
  // The type cast is safe: Raft only ever passes the state machine a state that the machine itself created.
  const machine = replicated as unknown as StateMachine;
  return {
    name: 'raft',
    agreesBy: 'log',
    boot: (self, config, journal) => boot(self, config, journal, machine, extension),
    step: (state, input, config, out) => {
      const now = input.steady ?? input.now;
      const context = {
        config,
        extension,
        machine,
        now,
        out: extension?.wrapEffects(state, input, out) ?? out,
      };
      const assertAfterStep = raftAssertions.active?.(state, config);
      extension?.beforeStep(state, context);
      if (!extension?.interceptInput(state, input, context)) onInput(state, input, context);
      extension?.afterStep(state, context);
      assertAfterStep?.();
    },
    clone: (state) => cloneRaftState(state, machine),
    bytes: messageSizeInBytes,
    messageClass: messageClassOf,
    serviceMicros: processingTimeOf,
    refusal: overloadReplyTo,
    once: mustNotBeDuplicated,
    carries: carriedVersionIds,
    serves: operationIdOfMessage,
    numbers: numericFieldsOf,
    facts,
    log: ({ log }) => log,
    replyTo: ({ sessions }, id) => {
      const session = sessions.get(clientOf(id));
      return session?.id === id ? session.reply : undefined;
    },
    responsible: () => true,
    deciders: ({ configuration }) => ({
      groups: configuration.groups,
      since: configuration.index,
    }),
    held: (state, key) => machine.read(state.machine, { f: 'read', key }).seen ?? NOTHING,
    versions: (state) => machine.versions(state.machine),
    ...(machine.versionOf && { versionOf: (state, key) => machine.versionOf!(state.machine, key) }),
    hintsFor: () => [],
    workInProgress: ({ held }) => ({ requests: [...held.keys()], versions: [] }),
    ...(extension && { branches: extension.branches }),
    wanted: ({ wanted, configuration }) => wanted?.members ?? configuration.groups.at(-1) ?? [],
  };
}

const NOTHING = { id: 0, data: null };

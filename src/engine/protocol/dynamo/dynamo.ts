/**
 * Implements Dynamo (DeCandia et al., SOSP 2007), with Cassandra's consistency levels, as a pure
 * state machine. This file holds a replica's state and passes each input to the module that handles
 * it.
 *
 * There is no leader. The replica that receives a request coordinates it: it finds the key's owners
 * on a hash ring, and waits for a strict or sloppy quorum of them. Conflicts are resolved by
 * last-write-wins, or by merging if the key is a CRDT. Hinted handoff, read repair and Merkle-tree
 * anti-entropy make the replicas converge after a fault. Conditional writes at a serial level use
 * Paxos (see paxos/).
 *
 * Siblings, gossip and membership changes are not modelled.
 */
import { INITIAL_VERSION_ID } from '../../model.ts';
import type { Key, Protocol, ReplicaId, Value } from '../../model.ts';
import {
  BEFORE_ALL_WRITES,
  localStalenessBound,
  advanceReceivedWatermark,
} from './staleness-bounds.ts';
import {
  scheduleAntiEntropy,
  onAntiEntropyTimer,
  onMerkleNodes,
  onMerkleVersions,
} from './anti-entropy.ts';
import { onReadReply, onReadRepairAck } from './coordinate-read.ts';
import { onReplicaWrite, onReplicaWriteAck } from './coordinate-write.ts';
import { onClientRequest, onOperationTimeout } from './coordinate.ts';
import {
  markAlive,
  isAlive,
  onHeartbeatTimer,
  startFailureDetector,
  isSuspectTimer,
  peerOfSuspectTimer,
  markSuspected,
} from './failure-detector.ts';
import {
  sendHints,
  resendAllAfterRestart,
  onHandoff,
  onHandoffAck,
  onHintsTimer,
} from './hinted-handoff.ts';
import { onHedgeTimer } from './hedging.ts';
import { cloneHints, emptyHintStore } from './hints.ts';
import { withRepliesToForwarder, acceptForwardedRequest, tryForwardToOwner } from './forwarding.ts';
import {
  clonePaxos,
  emptyPaxosState,
  isPaxosTimer,
  onPaxosMessage,
  onPaxosTimer,
} from './paxos/paxos.ts';
import { groupPeersByRegion, ringForConfig } from './placement.ts';
import { onReadRepair } from './read-repair.ts';
import { RecentWrites } from './dedupe.ts';
import { preferenceListOf } from './ring.ts';
import { UNMEASURED_ROUND_TRIP, measureRoundTrip } from './round-trips.ts';
import { initialReadLatencyStats, onSpeculationTimer } from './speculation.ts';
import { initialVersion, isOwner, readableVersion, replayJournalRecord } from './store.ts';
import { scheduleRebalance, onRebalanceTimer } from './rebalance.ts';
import type { DynamoMessage, DynamoState, DynamoTypes, DynamoStep } from './types.ts';
import {
  messageSizeInBytes,
  carriedVersionIds,
  messageClassOf,
  numericFieldsOf,
  mustNotBeDuplicated,
  overloadReplyTo,
  operationIdOfMessage,
  processingTimeOf,
  versionsIn,
} from './wire.ts';
import { workInProgressOf } from './work-in-progress.ts';

const NO_KEYS: readonly Key[] = [];
const ABSENT: Value = { id: INITIAL_VERSION_ID, data: null };

export const dynamoProtocol: Protocol<DynamoTypes> = {
  name: 'dynamo',
  agreesBy: 'versions',

  boot(self, config, journal) {
    const state: DynamoState = {
      self,
      peers: config.members.filter((member) => member !== self),
      ring: ringForConfig(config),
      store: new Map(),
      contexts: new Map(),
      hints: emptyHintStore(),
      undelivered: [],
      knownPeerVersions: new Map(),
      receivedUpTo: config.members.map(() => BEFORE_ALL_WRITES),
      recentWrites: new RecentWrites(),
      lastDeclined: new Map(),
      coordinations: new Map(),
      paxos: emptyPaxosState(),
      passedOnBy: new Map(),
      lastStamp: 0,
      raisedStamp: 0,
      heardAt: [],
      suspected: new Set(),
      peerRoutes: config.members.map(() => UNMEASURED_ROUND_TRIP),
      peersByDistance: groupPeersByRegion(self, config),
      placements: new Map(),
      placementConfig: config,
      readTimes: initialReadLatencyStats(config),
      antiEntropyRounds: 0,
      changedKeys: NO_KEYS,
    };
    for (const key of Object.keys(config.initial)) {
      if (isOwner(state, key, self)) state.store.set(key, initialVersion(config, key));
    }
    for (const record of journal) replayJournalRecord(state, record);
    return state;
  },

  step(state, input, config, kernel) {
    state.changedKeys = NO_KEYS;
    const monotonicNow = input.steady ?? input.now;
    if (input.kind === 'deliver' && input.message.kind === 'heartbeat') {
      measureRoundTrip(state, config, monotonicNow, input.from, input.message);
      if (input.message.upTo !== undefined)
        advanceReceivedWatermark(state, input.from, input.message.upTo);
      // Take a shortcut for a heartbeat from a peer that is already considered alive: note the time
      // and return. Such heartbeats need no reply, and they are half of all inputs.
      if (isAlive(state, input.from) && !config.suspectByTimer) {
        state.heardAt[input.from] = monotonicNow;
        return;
      }
    }
    const out = withRepliesToForwarder(state, kernel);
    const step: DynamoStep = { state, config, now: input.now, monotonicNow, out };
    switch (input.kind) {
      case 'started':
        startFailureDetector(step);
        resendAllAfterRestart(step);
        onHeartbeatTimer(step);
        out.setTimer('hints', config.hintInterval, config.hintInterval);
        scheduleAntiEntropy(step);
        scheduleRebalance(step);
        return;
      case 'deliver':
        if (markAlive(step, input.from) && config.handOffAt === 'return')
          sendHints(step, input.from);
        onMessage(step, input.from, input.message);
        return;
      case 'timeout':
        if (input.timer === 'heartbeat') onHeartbeatTimer(step);
        else if (input.timer === 'hints') onHintsTimer(step);
        else if (input.timer === 'anti-entropy') onAntiEntropyTimer(step);
        else if (input.timer === 'tend') onRebalanceTimer(step);
        else if (isSuspectTimer(input.timer)) markSuspected(step, peerOfSuspectTimer(input.timer));
        else if (isPaxosTimer(input.timer)) onPaxosTimer(step, input.timer);
        else onOperationTimer(step, input.timer);
        return;
      case 'invoke':
        if (!tryForwardToOwner(step, input.request)) onClientRequest(step, input.request);
        return;
      case 'configure':
      case 'takeover':
      case 'transfer':
        // Ignore membership and leadership changes: the Dynamo ring is fixed and has no leader.
        return;
      case 'synced':
      case 'returned':
        return;
      default:
        input satisfies never;
    }
  },

  clone(state) {
    return {
      ...state,
      store: new Map(state.store),
      contexts: new Map(state.contexts),
      knownPeerVersions: new Map(state.knownPeerVersions),
      hints: cloneHints(state.hints),
      recentWrites: state.recentWrites.clone(),
      lastDeclined: new Map(state.lastDeclined),
      coordinations: new Map(state.coordinations),
      paxos: clonePaxos(state.paxos),
      passedOnBy: new Map(state.passedOnBy),
      heardAt: state.heardAt.slice(),
      suspected: new Set(state.suspected),
      peerRoutes: state.peerRoutes.slice(),
      receivedUpTo: state.receivedUpTo.slice(),
      readTimes: { ...state.readTimes, recentLatencies: state.readTimes.recentLatencies.slice() },
    };
  },

  bytes: messageSizeInBytes,
  messageClass: messageClassOf,
  serviceMicros: processingTimeOf,
  refusal: overloadReplyTo,
  once: mustNotBeDuplicated,
  carries: carriedVersionIds,
  serves: operationIdOfMessage,
  numbers: numericFieldsOf,

  responsible: (state, key) => isOwner(state, key, state.self),
  // The replicas that count towards a majority for `key` are its owners. `since` is the log index
  // from which that set applies, for protocols whose membership can change. Dynamo's owners never
  // change, so it is 0.
  deciders: (state, key) => ({ groups: [preferenceListOf(state.ring, key).owners], since: 0 }),

  facts(state) {
    return {
      role: 'member',
      term: 0,
      commitIndex: 0,
      lastApplied: 0,
      lastLogIndex: 0,
      hints: state.hints.list.length,
    };
  },
  held: (state, key) => state.store.get(key)?.value ?? ABSENT,
  changed: (state) => state.changedKeys,
  versions: (state) => [...state.store.values()],
  versionOf: (state, key) => state.store.get(key),
  hintsFor: (state) => state.hints.list,
  workInProgress: workInProgressOf,
  versionsIn,
};

function onOperationTimer(step: DynamoStep, timer: `operation/${string}`): void {
  const [, operation, more, round] = timer.split('/');
  if (more === undefined) onOperationTimeout(step, Number(operation));
  else if (more === 'hedge') onHedgeTimer(step, Number(operation), Number(round));
  else onSpeculationTimer(step, Number(operation));
}

function onMessage(step: DynamoStep, from: ReplicaId, message: DynamoMessage): void {
  const { state, config, out } = step;
  // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- the rest are Paxos messages
  switch (message.kind) {
    case 'heartbeat':
      return;
    case 'pass-on':
      return onClientRequest(acceptForwardedRequest(step, from, message.request), message.request);
    case 'pass-back':
      return out.respond(message.id, message.reply);
    case 'read-request': {
      const { operation, key } = message;
      const answer = {
        kind: 'read-reply',
        operation,
        version: readableVersion(state, config, key),
      } as const;
      const age = localStalenessBound(step);
      out.send(from, age < Infinity ? { ...answer, age } : answer);
      return;
    }
    case 'read-reply':
      return onReadReply(step, from, message);
    case 'copy':
      return onReplicaWrite(step, from, message.owner, message.version);
    case 'copy-ack':
      return onReplicaWriteAck(step, from, message.operation);
    case 'read-repair':
      return onReadRepair(step, from, message.operation, message.version);
    case 'read-repair-ack':
      return onReadRepairAck(step, from, message.operation);
    case 'handoff':
      return onHandoff(step, from, message.versions);
    case 'handoff-ack':
      return onHandoffAck(step, from, message.ids);
    case 'merkle':
      return onMerkleNodes(step, from, message.depth, message.nodes);
    case 'merkle-versions':
      return onMerkleVersions(step, from, message);
    default:
      return onPaxosMessage(step, from, message);
  }
}

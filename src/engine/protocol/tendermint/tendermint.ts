/**
 * Connects the Tendermint algorithm (consensus.ts) to clients, restarts and gossip. The paper assumes that a message
 * received by one correct replica eventually reaches all. Here messages can be lost, so each replica sends its message
 * log to all others at every heartbeat.
 */
import type { ReplicaInput, MessageClass, Protocol, ReplicaId, Request } from '../../model.ts';
import {
  GENESIS,
  HEADER_BYTES,
  MEMPOOL_FULL_REPLY,
  REQUEST_BYTES,
  addToMempool,
  bytesOfBlocks,
  requestIdsIn,
  blockchainProtocolMethods,
} from '../state-machine/blocks.ts';
import type { LedgerBlock } from '../state-machine/blocks.ts';
import { replyWithForgedVotes } from './byzantine.ts';
import {
  INITIAL_CONSENSUS_STATE,
  applyDecision,
  applyConsensusRules,
  catchUpFromCommits,
  storeSignedMessage,
  onTimeout,
  scheduleTimeout,
} from './consensus.ts';
import type { SignedMessage, TendermintMessage } from './messages.ts';
import { currentHeightOf, isByzantine } from './state.ts';
import type { TendermintEffects, TendermintState, TendermintTypes } from './state.ts';

function sendToOthers(
  state: TendermintState,
  message: TendermintMessage,
  out: TendermintEffects,
): void {
  for (const peer of state.config.replicas) if (peer !== state.self) out.send(peer, message);
}

function addIfUndecided(state: TendermintState, request: Request): void {
  if (!state.replies.has(request.id)) addToMempool(state.mempool, request);
}

/**
 * Handles a client request. Reads go into a block just as writes do, which makes them linearizable.
 */
function invoke(state: TendermintState, request: Request, out: TendermintEffects): void {
  const reply = state.replies.get(request.id);
  if (reply) return out.respond(request.id, reply);
  if (!addToMempool(state.mempool, request)) return out.respond(request.id, MEMPOOL_FULL_REPLY);
  state.awaitingReply.add(request.id);
  sendToOthers(state, { kind: 'transaction', request }, out);
}

function gossip(state: TendermintState, out: TendermintEffects): void {
  const log = isByzantine(state) ? [] : state.log;
  const requests = [...state.awaitingReply].map((id) => state.mempool.get(id)!);
  sendToOthers(state, { kind: 'gossip', height: currentHeightOf(state), log, requests }, out);
  // A replica receives its own votes and proposals as ordinary messages, so a full queue may have
  // dropped them. Resend those that have not arrived yet.
  for (const message of state.messagesToSelf) out.send(state.self, message);
  state.recentlyHeardFrom = [[], state.recentlyHeardFrom[0]];
}

const signedIn = (message: TendermintMessage): readonly SignedMessage[] =>
  message.kind === 'transaction' ? [] : 'log' in message ? message.log : [message];

function deliver(
  state: TendermintState,
  from: ReplicaId,
  message: TendermintMessage,
  out: TendermintEffects,
): void {
  const [now, before] = state.recentlyHeardFrom;
  if (!now.includes(from)) state.recentlyHeardFrom = [[...now, from], before];
  if (message.kind === 'transaction') return addIfUndecided(state, message.request);
  if (message.kind === 'commit') return catchUpFromCommits(state, message.log, out);
  for (const signed of signedIn(message)) storeSignedMessage(state, signed);
  if (isByzantine(state)) replyWithForgedVotes(state, from, signedIn(message), out);
  if (message.kind !== 'gossip') return;
  for (const request of message.requests) addIfUndecided(state, request);
  const log = state.decisions.slice(message.height).flatMap(({ proof }) => proof);
  if (log.length > 0 && !isByzantine(state)) out.send(from, { kind: 'commit', log });
}

function step(
  state: TendermintState,
  input: ReplicaInput<TendermintTypes>,
  out: TendermintEffects,
): void {
  const { heartbeat } = state.config;
  const { log, round } = state;
  const isBeat = input.kind === 'timeout' && input.timer === 'gossip';
  if (input.kind === 'invoke') invoke(state, input.request, out);
  else if (input.kind === 'deliver') deliver(state, input.from, input.message, out);
  else if (isBeat) gossip(state, out);
  else if (input.kind === 'timeout') onTimeout(state, input.timer, out);
  else if (input.kind === 'started' && state.round >= 0) scheduleTimeout(state, 'propose', out);
  if (isBeat || input.kind === 'started') out.setTimer('gossip', heartbeat, heartbeat);
  // Skip the consensus rules if a message brought no new proposal or vote, as with most gossip.
  if (input.kind !== 'deliver' || state.log !== log || round < 0) applyConsensusRules(state, out);
}

const CLASSES: Readonly<Record<TendermintMessage['kind'], MessageClass>> = {
  transaction: 'request',
  proposal: 'copy',
  prevote: 'vote',
  precommit: 'vote',
  gossip: 'beat',
  commit: 'repair',
};

const blocksIn = (message: TendermintMessage): LedgerBlock[] =>
  signedIn(message).flatMap((signed) => (signed.kind === 'proposal' ? [signed.block] : []));

export const tendermintProtocol: Protocol<TendermintTypes> = {
  name: 'tendermint',
  ...blockchainProtocolMethods<TendermintTypes>(
    (state) => state,
    ({ config }) => config.replicas,
  ),
  boot(self, config, journal) {
    const state: TendermintState = {
      self,
      config,
      ...INITIAL_CONSENSUS_STATE,
      decisions: [{ block: GENESIS, proof: [] }],
      block: GENESIS,
      wallets: config.wallets.initial(),
      replies: new Map(),
      mempool: new Map(),
      awaitingReply: new Set(),
      messagesToSelf: [],
      nextHeightMessages: [],
      scheduledTimeouts: [],
      recentlyHeardFrom: [config.replicas, []],
    };
    for (const record of journal) {
      if (record.kind === 'decided') applyDecision(state, record.decision);
      else Object.assign(state, record.consensus);
    }
    return state;
  },
  step: (state, input, _config, out) => step(state, input, out),
  clone: (state) => ({
    ...state,
    decisions: state.decisions.slice(),
    wallets: state.config.wallets.clone(state.wallets),
    replies: new Map(state.replies),
    mempool: new Map(state.mempool),
    awaitingReply: new Set(state.awaitingReply),
  }),
  bytes: (message) =>
    HEADER_BYTES * Math.max(1, signedIn(message).length) +
    bytesOfBlocks(blocksIn(message)) +
    REQUEST_BYTES *
      ('requests' in message ? message.requests.length : Number('request' in message)),
  messageClass: ({ kind }) => CLASSES[kind],
  carries: (message) => (message.kind === 'proposal' ? requestIdsIn([message.block]) : []),
  serves: (message) => {
    if (message.kind === 'transaction') return message.request.id;
    if (message.kind === 'proposal') return message.block.requests[0]?.id ?? 0;
    return 'serves' in message ? message.serves : 0;
  },
};

/**
 * The Paxos acceptor and learner ("Paxos Made Simple", §2.2 and §2.3). Each handler persists its state and returns a
 * reply, which the caller sends only after the disk has synced.
 */
import type { Key } from '../../../model.ts';
import { dynamoAssertions } from '../assertions.ts';
import { applyVersion, storedVersion } from '../store.ts';
import type { DynamoState, DynamoStep } from '../types.ts';
import { NO_BALLOT, higherBallot, isHigherBallot } from './ballot.ts';
import type { Acceptor, PaxosMessageOfKind, PaxosMessage, ProposalWithVersion } from './types.ts';

const UNUSED: Acceptor = { promised: NO_BALLOT, accepted: null, committed: false };

/**
 * Returns this replica's Paxos acceptor state for `key`, or a blank state if the key has not been
 * used.
 */
export const acceptorOf = ({ paxos }: DynamoState, key: Key): Acceptor =>
  paxos.acceptors.get(key) ?? UNUSED;

function save(step: DynamoStep, key: Key, acceptor: Acceptor): void {
  const { state, out } = step;
  dynamoAssertions.active?.saving(step, key, acceptorOf(state, key), acceptor);
  state.paxos.acceptors.set(key, acceptor);
  out.persist({ kind: 'paxos-acceptor', key, acceptor });
}

/**
 * Handles a prepare message (phase 1b). The acceptor promises to accept nothing below the ballot,
 * and reports the highest proposal that it has accepted.
 */
function onPrepare(
  step: DynamoStep,
  { operation, key, ballot }: PaxosMessageOfKind<'paxos-prepare'>,
): PaxosMessage {
  const { promised, accepted, committed } = acceptorOf(step.state, key);
  if (isHigherBallot(promised, ballot))
    return { kind: 'paxos-reject', operation, key, ballot, promised };
  const acceptor = { promised: ballot, accepted, committed };
  if (step.config.bug === 'promise-not-synced') step.state.paxos.acceptors.set(key, acceptor);
  else save(step, key, acceptor);
  return { kind: 'paxos-promise', operation, key, ballot, accepted, committed };
}

function onRead(
  step: DynamoStep,
  { operation, key, ballot, missed }: PaxosMessageOfKind<'paxos-read'>,
): PaxosMessage {
  if (missed) learn(step, key, missed);
  const version = storedVersion(step.state, step.config, key);
  return { kind: 'paxos-read-reply', operation, key, ballot, version };
}

/**
 * Handles a propose message (phase 2b). The acceptor accepts the proposal, unless it has promised a
 * higher ballot.
 */
function onPropose(
  step: DynamoStep,
  { operation, key, ballot, proposal }: PaxosMessageOfKind<'paxos-propose'>,
): PaxosMessage {
  const { promised, accepted, committed } = acceptorOf(step.state, key);
  if (isHigherBallot(promised, ballot))
    return { kind: 'paxos-reject', operation, key, ballot, promised };
  // Keep `committed` set if this ballot has already been committed here. A delayed Propose may
  // arrive after the Commit of the same ballot.
  const isKnown = committed && !isHigherBallot(ballot, accepted!.ballot);
  save(step, key, { promised: ballot, accepted: proposal, committed: isKnown });
  return { kind: 'paxos-accepted', operation, key, ballot };
}

function onCommit(
  step: DynamoStep,
  { operation, key, ballot, proposal, acceptor }: PaxosMessageOfKind<'paxos-commit'>,
): PaxosMessage {
  if (acceptor) learn(step, key, proposal);
  else applyVersion(step, proposal.version);
  return { kind: 'paxos-commit-ack', operation, key, ballot, versionId: proposal.version.value.id };
}

/**
 * Stores a version that Paxos has chosen. It also saves the acceptor's state, which forces a disk
 * sync. The version is therefore durable even if the commit log syncs only periodically.
 */
function learn(step: DynamoStep, key: Key, chosen: ProposalWithVersion): void {
  applyVersion(step, chosen.version);
  const before = acceptorOf(step.state, key);
  const isOld = before.accepted !== null && isHigherBallot(before.accepted.ballot, chosen.ballot);
  const promised = higherBallot(before.promised, chosen.ballot);
  save(step, key, isOld ? before : { promised, accepted: chosen, committed: true });
}

/** A Paxos message that a proposer sends to an acceptor. */
export type AcceptorRequest = PaxosMessageOfKind<
  'paxos-prepare' | 'paxos-read' | 'paxos-propose' | 'paxos-commit'
>;

export function handleAcceptorRequest(step: DynamoStep, request: AcceptorRequest): PaxosMessage {
  switch (request.kind) {
    case 'paxos-prepare':
      return onPrepare(step, request);
    case 'paxos-read':
      return onRead(step, request);
    case 'paxos-propose':
      return onPropose(step, request);
    case 'paxos-commit':
      return onCommit(step, request);
  }
}

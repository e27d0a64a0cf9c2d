/**
 * The Paxos proposer ("Paxos Made Simple", §2.2), with the four rounds of Cassandra's lightweight
 * transactions. Each round is sent to all live acceptors, and waits for a majority of all
 * acceptors.
 * - Prepare: the acceptors promise a new ballot, and report any proposal that they have accepted.
 *   If such a proposal may be unfinished, the proposer completes it first, and then starts again.
 * - Read: the proposer fetches the key's current version, and evaluates the request against it.
 * - Propose: the acceptors accept the result. Once a majority has accepted it, the proposal is
 *   chosen.
 * - Commit: the replicas store the chosen version.
 *
 * A proposer that loses to a higher ballot backs off and retries. A ballot is never used twice,
 * even after a crash. Each proposal also carries every client's latest result, so that a retried
 * request is not applied twice.
 */
import { withItemAppended } from '../../../model.ts';
import type { OperationId, ReplicaId, Request } from '../../../model.ts';
import { isAlive } from '../failure-detector.ts';
import { findQuorumShortfall } from '../levels.ts';
import { keyPlacementOf, regionLookupFor } from '../placement.ts';
import { preferenceListOf } from '../ring.ts';
import { newestVersionOf } from '../store.ts';
import type { DynamoStep } from '../types.ts';
import { acceptorOf, handleAcceptorRequest } from './acceptor.ts';
import type { AcceptorRequest } from './acceptor.ts';
import { backOffRange } from './back-off.ts';
import { NO_BALLOT, ballotAbove, compareBallots, higherBallot, isHigherBallot } from './ballot.ts';
import { trackCommitDelivery } from './delivery.ts';
import { isAbandoned, proposalFor, decidedReply } from './evaluate.ts';
import type {
  PaxosMessageOfKind,
  PaxosMessage,
  Proposal,
  Proposer,
  DecidedWriteResult,
  PaxosRound,
  ProposalWithVersion,
} from './types.ts';

const hasNewVersion = (proposal: Proposal): proposal is ProposalWithVersion =>
  proposal.version !== null;

const isQuorum = (step: DynamoStep, { quorum }: Proposer, replicas: readonly ReplicaId[]) =>
  findQuorumShortfall(quorum, replicas, regionLookupFor(step.config)) === null;

const liveOf = ({ state }: DynamoStep, replicas: readonly ReplicaId[]): readonly ReplicaId[] =>
  replicas.filter((replica) => isAlive(state, replica));

const headerOf = ({ request, ballot }: Proposer) => ({
  operation: request.id,
  key: request.op.key,
  ballot,
});

/** Starts Paxos for a client request, or refuses the request before sending anything. */
export function startPaxosOperation(step: DynamoStep, request: Request): void {
  const { state, config, out } = step;
  const { id, op } = request;
  const { key } = op;
  const regionOfReplica = regionLookupFor(config);
  const quorum = keyPlacementOf(step, key).required.write;
  const { region } = quorum[0]!;
  const acceptors = preferenceListOf(state.ring, key).owners.filter(
    (owner) => region === null || regionOfReplica(owner) === region,
  );
  const short = findQuorumShortfall(quorum, liveOf(step, acceptors), regionOfReplica);
  if (short !== null) {
    const phase = op.f === 'read' ? 'read' : 'write';
    out.note({ kind: 'unavailable', operation: id, key, phase, ...short });
    return out.respond(id, {
      outcome: 'failed',
      why: 'no-quorum',
      answeredBy: [],
      gathered: short,
    });
  }
  out.setTimer(`paxos/deadline/${id}`, config.writeTimeout, config.writeTimeout);
  const round = { name: 'back-off' } as const;
  prepare(step, {
    request,
    acceptors,
    quorum,
    ballot: NO_BALLOT,
    ballotsLost: 0,
    startedAt: step.monotonicNow,
    round,
    acceptedBy: [],
  });
}

/**
 * Returns a copy of the proposer with the given round and acknowledgements. This runs for every
 * reply, so it lists the fields instead of using a spread. V8 is slow to spread an object that was
 * itself made by a spread.
 */
function withRound(
  { request, acceptors, quorum, ballot, ballotsLost, startedAt }: Proposer,
  round: PaxosRound,
  acceptedBy: Proposer['acceptedBy'],
): Proposer {
  return { request, acceptors, quorum, ballot, ballotsLost, startedAt, round, acceptedBy };
}

/**
 * Starts a Paxos round by sending `request` to the live acceptors. This replica's own acceptor is
 * called last, so that its disk sync does not delay the messages to the others.
 */
function ask(
  step: DynamoStep,
  proposer: Proposer,
  round: PaxosRound,
  request: AcceptorRequest,
): void {
  const { state, out } = step;
  state.paxos.proposers.set(request.operation, withRound(proposer, round, []));
  const asked = liveOf(step, proposer.acceptors);
  for (const acceptor of asked) if (acceptor !== state.self) out.send(acceptor, request);
  if (asked.includes(state.self))
    onAcceptorReply(step, state.self, handleAcceptorRequest(step, request));
}

/** Starts the prepare round (phase 1a): picks a new ballot and asks the acceptors to promise it. */
function prepare(step: DynamoStep, before: Proposer): void {
  const { state, config, now, out } = step;
  const { key } = before.request.op;
  if (step.monotonicNow - before.startedAt >= (config.contentionTimeout ?? Infinity))
    return abandonPaxosOperation(step, before.request.id);
  const known = higherBallot(
    state.paxos.highestBallots.get(key) ?? NO_BALLOT,
    acceptorOf(state, key).promised,
  );
  // The injected bug `ballot-used-twice` leaves out the proposer's id, so two proposers can pick
  // the same ballot.
  const ballot = ballotAbove(known, now, config.bug === 'ballot-used-twice' ? -1 : state.self);
  // Persist the ballot before using it, so that it is never reused after a crash, even if the clock goes back.
  state.paxos.highestBallots.set(key, ballot);
  out.persist({ kind: 'paxos-ballot', key, ballot });
  const proposer = { ...before, ballot };
  const header = headerOf(proposer);
  out.note({ kind: 'paxos-prepared', ...header, again: before.ballot !== NO_BALLOT });
  ask(step, proposer, { name: 'prepare', promises: [] }, { kind: 'paxos-prepare', ...header });
}

/**
 * Called once a majority of acceptors has promised. The highest proposal that they report may
 * already have been chosen, so the proposer completes it before its own request.
 */
function onPromised(
  step: DynamoStep,
  proposer: Proposer,
  promises: readonly PaxosMessageOfKind<'paxos-promise'>[],
): void {
  const header = headerOf(proposer);
  step.out.note({ kind: 'paxos-promised', ...header, by: proposer.acceptedBy });
  const heeded =
    step.config.bug === 'accepted-value-ignored'
      ? promises.filter(({ accepted, committed }) => committed || !accepted?.version)
      : promises;
  const [latest] = heeded
    .flatMap(({ accepted }) => accepted ?? [])
    .toSorted((a, b) => compareBallots(b.ballot, a.ballot));
  if (latest && isAbandoned(latest.results, header.operation))
    return abandonPaxosOperation(step, header.operation);
  // `latest` is the highest proposal that the acceptors reported. If it writes a version, Paxos
  // must complete that write first. If there is no such proposal, or it writes nothing, go straight
  // to the read round.
  if (latest === undefined || !hasNewVersion(latest)) return read(step, proposer, latest, null);
  const commits = promises.filter(
    ({ accepted, committed }) => committed && !isHigherBallot(latest.ballot, accepted!.ballot),
  );
  if (commits.length === 0) {
    step.out.note({ kind: 'paxos-finishing', ...header, version: latest.version.value.id });
    return propose(step, proposer, { ...latest, ballot: proposer.ballot }, null);
  }
  if (decidedReply(latest.results, header.operation)) {
    step.out.note({ kind: 'paxos-recognised', ...header });
    return commit(step, proposer, latest);
  }
  // Start the read round. If some acceptors missed the latest commit, resend it to them (the last
  // argument). A majority must store the committed version before a new proposal replaces it.
  read(step, proposer, latest, commits.length < promises.length ? latest : null);
}

function read(
  step: DynamoStep,
  proposer: Proposer,
  latest: Proposal | undefined,
  missed: ProposalWithVersion | null,
): void {
  const round = { name: 'read', results: latest?.results ?? [], versions: [] } as const;
  ask(step, proposer, round, { kind: 'paxos-read', ...headerOf(proposer), missed });
}

/**
 * Called once a majority has answered the read round.
 *
 * Even an operation that writes nothing makes a proposal, a no-op (CASSANDRA-12126). Suppose that
 * an earlier write was accepted only by a minority, which this operation did not hear from. A later
 * proposer could complete that write, and so contradict this operation's reply. The no-op prevents
 * this, because its higher ballot supersedes that write.
 */
function onRead(
  step: DynamoStep,
  proposer: Proposer,
  { results, versions }: Extract<PaxosRound, { name: 'read' }>,
): void {
  const { request, ballot } = proposer;
  const header = headerOf(proposer);
  const current = newestVersionOf(versions, step.config);
  const isRead = request.op.f === 'read';
  const proposal = proposalFor(step, request, ballot, current, results);
  if (decidedReply(results, request.id)) step.out.note({ kind: 'paxos-recognised', ...header });
  const empty = !hasNewVersion(proposal);
  step.out.note({ kind: 'paxos-proposed', ...header, read: current.value.id, empty });
  propose(step, proposer, proposal, isRead ? { outcome: 'ok', seen: current.value } : null);
}

/**
 * Starts the propose round (phase 2a): asks the acceptors to accept a proposal. Each ballot is used
 * for only one proposal.
 */
function propose(
  step: DynamoStep,
  proposer: Proposer,
  proposal: Proposal,
  reply: DecidedWriteResult['reply'] | null,
): void {
  const possibleAcceptors = liveOf(step, proposer.acceptors);
  // A proposal that comes straight after the prepare round must be completing an earlier ballot.
  // The client's own request is proposed only after a read round.
  const finishesEarlierBallot = proposer.round.name === 'prepare';
  const round = {
    name: 'propose',
    proposal,
    reply,
    possibleAcceptors,
    finishesEarlierBallot,
  } as const;
  ask(step, proposer, round, { kind: 'paxos-propose', ...headerOf(proposer), proposal });
}

/** Called once a majority has accepted, so the proposal is chosen. A no-op proposal needs no commit round. */
function onChosen(
  step: DynamoStep,
  proposer: Proposer,
  { proposal, reply }: Extract<PaxosRound, { name: 'propose' }>,
): void {
  if (!hasNewVersion(proposal))
    return respond(step, proposer, reply ?? decidedReply(proposal.results, proposer.request.id)!);
  const version = proposal.version.value.id;
  step.out.note({ kind: 'paxos-chosen', ...headerOf(proposer), version, by: proposer.acceptedBy });
  commit(step, proposer, proposal);
}

/** Sends the chosen version to all live replicas of the key, but waits only for acceptors to acknowledge. */
function commit(step: DynamoStep, proposer: Proposer, proposal: ProposalWithVersion): void {
  const request = { kind: 'paxos-commit', ...headerOf(proposer), proposal } as const;
  const { owners } = preferenceListOf(step.state.ring, request.key);
  for (const owner of liveOf(step, owners)) {
    if (!proposer.acceptors.includes(owner)) step.out.send(owner, { ...request, acceptor: false });
  }
  ask(step, proposer, { name: 'commit', proposal }, { ...request, acceptor: true });
  trackCommitDelivery(step, proposal.version, owners);
}

/**
 * Called once a majority has stored a commit. If the commit decided this proposer's request,
 * replies to the client. Otherwise tries the request again with a new ballot.
 */
function onCommitted(step: DynamoStep, proposer: Proposer, { results }: Proposal): void {
  const reply = decidedReply(results, proposer.request.id);
  if (reply) respond(step, proposer, reply);
  else prepare(step, proposer);
}

function respond(step: DynamoStep, proposer: Proposer, reply: DecidedWriteResult['reply']): void {
  const { state, out } = step;
  const { operation, key } = headerOf(proposer);
  state.paxos.proposers.delete(operation);
  out.cancelTimer(`paxos/deadline/${operation}`);
  out.note({ kind: 'acknowledged', operation, key, by: proposer.acceptedBy });
  out.respond(operation, { ...reply, answeredBy: proposer.acceptedBy });
}

/**
 * Handles an acceptor's rejection. A prepare round aborts at once. A propose round aborts only when
 * it can no longer reach a majority. After an abort, the proposer backs off and tries again.
 *
 * With the setting `partialAccept: 'unknown'`, the proposer tries again only if every acceptor
 * rejected its proposal. If even one accepted it, the request may still take effect, so its outcome
 * is reported as unknown.
 */
function onReject(
  step: DynamoStep,
  proposer: Proposer,
  from: ReplicaId,
  { key, operation, promised }: PaxosMessageOfKind<'paxos-reject'>,
): void {
  const { state, out } = step;
  const { highestBallots, proposers } = state.paxos;
  const { round, ballotsLost } = proposer;
  highestBallots.set(key, higherBallot(highestBallots.get(key)!, promised));
  if (round.name === 'propose') {
    const possibleAcceptors = round.possibleAcceptors.filter((acceptor) => acceptor !== from);
    proposers.set(operation, { ...proposer, round: { ...round, possibleAcceptors } });
    if (isQuorum(step, proposer, possibleAcceptors)) return;
    if (possibleAcceptors.length > 0 && !mayRetry(step, round))
      return endIfPartlyAccepted(step, proposers.get(operation)!);
  } else if (round.name !== 'prepare') return;
  out.note({ kind: 'paxos-lost', ...headerOf(proposer), round: round.name, higher: promised });
  const waiting = { name: 'back-off' } as const;
  proposers.set(operation, {
    ...proposer,
    ballotsLost: ballotsLost + 1,
    round: waiting,
    acceptedBy: [],
  });
  out.setTimer(`paxos/back-off/${operation}`, ...backOffRange(step, proposer));
}

const mayRetry = (
  { config }: DynamoStep,
  { finishesEarlierBallot }: Extract<PaxosRound, { name: 'propose' }>,
): boolean => finishesEarlierBallot || config.partialAccept !== 'unknown';

/**
 * Gives up if the proposal was only partly accepted: every acceptor has answered, and at least one
 * but fewer than a majority accepted. This applies only with `partialAccept: 'unknown'`.
 */
function endIfPartlyAccepted(step: DynamoStep, proposer: Proposer): void {
  const { round, acceptedBy } = proposer;
  if (round.name !== 'propose' || mayRetry(step, round)) return;
  if (!round.possibleAcceptors.every((acceptor) => acceptedBy.includes(acceptor))) return;
  const header = headerOf(proposer);
  const higher = step.state.paxos.highestBallots.get(header.key)!;
  if (isHigherBallot(higher, header.ballot))
    step.out.note({ kind: 'paxos-lost', ...header, round: 'propose', higher, isPartial: true });
  abandonPaxosOperation(step, header.operation);
}

/**
 * Returns `round` updated with an acceptor's reply, or null if the reply belongs to another round.
 */
function withAnswer(round: PaxosRound, answer: PaxosMessage): PaxosRound | null {
  if (round.name === 'prepare' && answer.kind === 'paxos-promise')
    return { ...round, promises: withItemAppended(round.promises, answer) };
  if (round.name === 'read' && answer.kind === 'paxos-read-reply')
    return { ...round, versions: withItemAppended(round.versions, answer.version) };
  if (round.name === 'propose' && answer.kind === 'paxos-accepted') return round;
  return round.name === 'commit' && answer.kind === 'paxos-commit-ack' ? round : null;
}

/** Counts each acceptor's reply once, if it is for the current ballot and round. A majority completes the round. */
export function onAcceptorReply(step: DynamoStep, from: ReplicaId, answer: PaxosMessage): void {
  const { proposers } = step.state.paxos;
  const before = proposers.get(answer.operation);
  if (before === undefined || compareBallots(before.ballot, answer.ballot) !== 0) return;
  if (!before.acceptors.includes(from) || before.acceptedBy.includes(from)) return;
  if (answer.kind === 'paxos-reject') return onReject(step, before, from, answer);
  const round = withAnswer(before.round, answer);
  if (round === null) return;
  const proposer = withRound(before, round, withItemAppended(before.acceptedBy, from));
  proposers.set(answer.operation, proposer);
  if (!isQuorum(step, proposer, proposer.acceptedBy)) return endIfPartlyAccepted(step, proposer);
  if (round.name === 'prepare') onPromised(step, proposer, round.promises);
  else if (round.name === 'read') onRead(step, proposer, round);
  else if (round.name === 'propose') onChosen(step, proposer, round);
  else if (round.name === 'commit') onCommitted(step, proposer, round.proposal);
}

export function onBackOffEnd(step: DynamoStep, operation: OperationId): void {
  const proposer = step.state.paxos.proposers.get(operation);
  if (proposer?.round.name === 'back-off') prepare(step, proposer);
}

/**
 * Gives up on an operation, and reports its outcome as unknown. The operation may still take
 * effect, because an acceptor may hold its proposal and a later proposer may complete it.
 */
export function abandonPaxosOperation({ state, out }: DynamoStep, operation: OperationId): void {
  const proposer = state.paxos.proposers.get(operation);
  if (proposer === undefined) return;
  const { request, acceptedBy } = proposer;
  const { f, key } = request.op;
  state.paxos.proposers.delete(operation);
  out.cancelTimer(`paxos/back-off/${operation}`);
  out.cancelTimer(`paxos/deadline/${operation}`);
  out.note({
    kind: 'timed-out',
    operation,
    key,
    phase: f === 'read' ? 'read' : 'write',
    answered: acceptedBy,
  });
  out.respond(operation, { outcome: 'unknown', why: 'timed-out', answeredBy: acceptedBy });
}

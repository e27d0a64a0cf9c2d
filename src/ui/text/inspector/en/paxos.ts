interface PaxosAttemptParams {
  readonly proposerName: string;
  /** The name of the operation. */
  readonly operationName: string;
  readonly ballot: string;
}
interface PaxosMessageParams {
  readonly sender: string;
  readonly receiver: string;
  readonly operationName: string;
  readonly ballot: string;
}

export const paxosText = {
  log: {
    prepared: (p: PaxosAttemptParams) =>
      `Prepare: ${p.proposerName} starts Paxos for ${p.operationName}, and asks the replicas to promise ballot ${p.ballot}.`,
    preparedAgain: (p: PaxosAttemptParams) =>
      `Prepare: ${p.proposerName} tries ${p.operationName} again, with the higher ballot ${p.ballot}.`,
    promised: (p: PaxosAttemptParams & { promiserNames: string }) =>
      `Promise: a majority (${p.promiserNames}) promises ${p.proposerName} to accept no ballot below ${p.ballot}.`,
    finishing: (p: PaxosAttemptParams & { version: string }) =>
      `${p.proposerName} finds ${p.version} accepted, but not committed. It may have been chosen, so ${p.proposerName} finishes it first.`,
    recognised: (p: PaxosAttemptParams) =>
      `${p.proposerName} finds that ${p.operationName} is already decided, and does not apply it twice.`,
    proposed: (p: PaxosAttemptParams & { latestVersion: string }) =>
      `Read: the latest version is ${p.latestVersion}. Propose: ${p.proposerName} builds ${p.operationName} on it, with ballot ${p.ballot}.`,
    proposedEmpty: (p: PaxosAttemptParams & { latestVersion: string }) =>
      `Read: the latest version is ${p.latestVersion}. Propose: ${p.proposerName} has nothing to write for ${p.operationName}, as it only reads or is declined. Its empty proposal shuts out any unfinished one with a lower ballot.`,
    chosen: (p: PaxosAttemptParams & { acceptorNames: string; version: string }) =>
      `Accepted by a majority (${p.acceptorNames}): ${p.version} is chosen. ${p.proposerName} sends Commit.`,
    partlyAccepted: (p: PaxosAttemptParams & { higherBallot: string }) =>
      `Reject: only a minority accepts ${p.proposerName}’s ballot ${p.ballot}; the others have promised ${p.higherBallot}. Another proposer may still finish it, so the outcome of ${p.operationName} is unknown.`,
    lost: (p: PaxosAttemptParams & { higherBallot: string }) =>
      `Reject: ${p.proposerName} loses with ballot ${p.ballot}, because the higher ballot ${p.higherBallot} has been promised. The winner may change the value, so ${p.proposerName} waits a random time and starts ${p.operationName} again.`,
  },
  messages: {
    'paxos-prepare': (p: PaxosMessageParams) =>
      `Prepare: ${p.sender} asks ${p.receiver} to promise ballot ${p.ballot}, for ${p.operationName}.`,
    'paxos-promise': (p: PaxosMessageParams) =>
      `Promise: ${p.sender} tells ${p.receiver} that it will accept no ballot below ${p.ballot}, and what it accepted last.`,
    'paxos-reject': (p: PaxosMessageParams & { higherBallot: string }) =>
      `Reject: ${p.sender} refuses ballot ${p.ballot} of ${p.receiver}, because it has promised the higher ballot ${p.higherBallot}.`,
    'paxos-read': (p: PaxosMessageParams) =>
      `Read: ${p.sender} asks ${p.receiver} for its version, for ${p.operationName}.`,
    'paxos-read-reply': (p: PaxosMessageParams & { version: string }) =>
      `${p.sender} tells ${p.receiver} its version: ${p.version}.`,
    'paxos-propose': (p: PaxosMessageParams & { version: string }) =>
      `Propose: ${p.sender} asks ${p.receiver} to accept ${p.version}, with ballot ${p.ballot}.`,
    'paxos-accepted': (p: PaxosMessageParams) =>
      `Accepted: ${p.sender} tells ${p.receiver} that the proposal with ballot ${p.ballot} is on its disk.`,
    'paxos-commit': (p: PaxosMessageParams & { version: string }) =>
      `Commit: ${p.sender} tells ${p.receiver} that ${p.version} is chosen, and to store it.`,
    'paxos-commit-ack': (p: PaxosMessageParams) =>
      `${p.sender} acknowledges the Commit to ${p.receiver}.`,
  },
  emptyProposal: 'an empty proposal',
  inspector: {
    acceptor: 'Paxos: ballots promised and accepted',
    acceptorMeans:
      'A ballot numbers one attempt: its proposer’s clock in ms, a dot, and the proposer’s number. The higher one wins. This replica rejects any ballot below the one it has promised, and that proposer must start again.',
    promised: 'Promised',
    accepted: 'Accepted',
    proposal: 'Proposal',
    none: 'none',
    empty: 'empty',
    proposer: 'Paxos: requests that it proposes',
    request: 'Request',
    ballot: 'Ballot',
    round: 'Round',
    waiting: (p: { phaseName: string; replyCount: number; quorumSize: number }) =>
      `${p.phaseName}: ${p.replyCount} of ${p.quorumSize} answers`,
    backOff: 'Lost to a higher ballot; tries again after a random wait',
  },
  modelCard: {
    rounds:
      'Paxos for each key (Lamport, “Paxos Made Simple”), in the four rounds of Cassandra’s lightweight transactions: Prepare, Read, Propose, Commit. Each waits for a majority',
    local:
      'LOCAL_SERIAL: each region runs a Paxos of its own; between regions, the last write wins',
    empty:
      'A SERIAL read or a declined payment first finishes any accepted proposal, then proposes an empty one (CASSANDRA-12126)',
    durable: 'Ballots, promises and accepted proposals are synced to disk before they are sent',
    backOff: 'A proposer that loses waits a random time, and tries again until it times out',
    partialAccept:
      'If only a minority accepts a proposal, the coordinator gives up, and the outcome is unknown',
    retries:
      'A proposal carries each client’s latest result, so that a retry is idempotent; Cassandra’s does not',
    leftOut: 'Cassandra’s Paxos v2, which needs fewer rounds, and plain writes to the same keys',
  },
};

export type PaxosWords = typeof paxosText;

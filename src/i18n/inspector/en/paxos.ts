interface Attempt {
  readonly place: string;
  /** The name of the operation. */
  readonly what: string;
  readonly ballot: string;
}
interface Sent {
  readonly from: string;
  readonly to: string;
  readonly what: string;
  readonly ballot: string;
}

export const paxos = {
  log: {
    prepared: (p: Attempt) =>
      `Prepare: ${p.place} starts Paxos for ${p.what}, and asks the replicas to promise ballot ${p.ballot}.`,
    preparedAgain: (p: Attempt) =>
      `Prepare: ${p.place} tries ${p.what} again, with the higher ballot ${p.ballot}.`,
    promised: (p: Attempt & { majority: string }) =>
      `Promise: a majority (${p.majority}) promises ${p.place} to accept no ballot below ${p.ballot}.`,
    finishing: (p: Attempt & { version: string }) =>
      `${p.place} finds ${p.version} accepted, but not committed. It may have been chosen, so ${p.place} finishes it first.`,
    recognised: (p: Attempt) =>
      `${p.place} finds that ${p.what} is already decided, and does not apply it twice.`,
    proposed: (p: Attempt & { read: string }) =>
      `Read: the latest version is ${p.read}. Propose: ${p.place} builds ${p.what} on it, with ballot ${p.ballot}.`,
    proposedEmpty: (p: Attempt & { read: string }) =>
      `Read: the latest version is ${p.read}. Propose: ${p.place} has nothing to write for ${p.what}, as it only reads or is declined. Its empty proposal shuts out any unfinished one with a lower ballot.`,
    chosen: (p: Attempt & { majority: string; version: string }) =>
      `Accepted by a majority (${p.majority}): ${p.version} is chosen. ${p.place} sends Commit.`,
    partlyAccepted: (p: Attempt & { higher: string }) =>
      `Reject: only a minority accepts ${p.place}’s ballot ${p.ballot}; the others have promised ${p.higher}. Another proposer may still finish it, so the outcome of ${p.what} is unknown.`,
    lost: (p: Attempt & { higher: string }) =>
      `Reject: ${p.place} loses with ballot ${p.ballot}, because the higher ballot ${p.higher} has been promised. The winner may change the value, so ${p.place} waits a random time and starts ${p.what} again.`,
  },
  messages: {
    'paxos-prepare': (p: Sent) =>
      `Prepare: ${p.from} asks ${p.to} to promise ballot ${p.ballot}, for ${p.what}.`,
    'paxos-promise': (p: Sent) =>
      `Promise: ${p.from} tells ${p.to} that it will accept no ballot below ${p.ballot}, and what it accepted last.`,
    'paxos-reject': (p: Sent & { higher: string }) =>
      `Reject: ${p.from} refuses ballot ${p.ballot} of ${p.to}, because it has promised the higher ballot ${p.higher}.`,
    'paxos-read': (p: Sent) => `Read: ${p.from} asks ${p.to} for its version, for ${p.what}.`,
    'paxos-read-reply': (p: Sent & { version: string }) =>
      `${p.from} tells ${p.to} its version: ${p.version}.`,
    'paxos-propose': (p: Sent & { version: string }) =>
      `Propose: ${p.from} asks ${p.to} to accept ${p.version}, with ballot ${p.ballot}.`,
    'paxos-accepted': (p: Sent) =>
      `Accepted: ${p.from} tells ${p.to} that the proposal with ballot ${p.ballot} is on its disk.`,
    'paxos-commit': (p: Sent & { version: string }) =>
      `Commit: ${p.from} tells ${p.to} that ${p.version} is chosen, and to store it.`,
    'paxos-commit-ack': (p: Sent) => `${p.from} acknowledges the Commit to ${p.to}.`,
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
    waiting: (p: { round: string; have: number; need: number }) =>
      `${p.round}: ${p.have} of ${p.need} answers`,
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

export type PaxosWords = typeof paxos;

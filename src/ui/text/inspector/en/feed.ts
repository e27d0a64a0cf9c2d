import { count, simTimeToMillis } from '../../format.ts';
import { lostWriteCauseText } from '../lost-cause/en.ts';
import { valueNounsFor, MONEY_NOUNS } from '../../datatypes/en.ts';
import type { ValueSubject } from '../../datatypes/record.ts';
import type { ValueNounsEn } from '../../datatypes/en.ts';

interface ReplicaParams {
  readonly place: string;
}
interface OperationParams extends ReplicaParams {
  /** The operation's display name, including its client. */
  readonly operationName: string;
}
interface ServiceCallParams extends OperationParams {
  readonly calleeName: string;
}
/** Parameters of an event that several replicas logged. */
interface SeveralReplicas {
  readonly places: string;
  readonly isPlural: boolean;
}
interface PeerParams extends ReplicaParams {
  /** The display names of one or more other sites or hosts. */
  readonly peerNames: string;
}

const eventLogMessages = (nouns: ValueNounsEn) => ({
  lostCause: lostWriteCauseText,
  means:
    'Newest first, up to the moment on screen. Press a line to go there. Looking changes nothing.',
  onScreen: 'On screen',
  backTo: (p: { time: number }) => `Back to ${simTimeToMillis(p.time)}`,
  newer: (p: { eventCount: number }) => `${count(p.eventCount)} newer: show`,
  none: 'Nothing yet.',
  noneOf: 'Nothing of this kind so far.',
  letGo: (p: { retainedCount: number }) =>
    `Older events were dropped; the newest ${count(p.retainedCount)} are kept.`,
  times: (p: { repeatCount: number }) => `${count(p.repeatCount)} times`,
  until: (p: { endTime: number }) => `until ${simTimeToMillis(p.endTime)}`,
  place: 'Place',
  everywhere: 'Everywhere',
  show: 'Show',
  kinds: {
    votes: 'Elections',
    copies: 'Replication',
    answers: 'Answers',
    repairs: 'Repairs',
    faults: 'Faults',
    verdicts: 'Verdicts',
  },
  whose: {
    pay: (p: { clientName: string; amount: number }) =>
      `${p.clientName}’s ${nouns.changeName('pay', p.amount)}`,
    check: (p: { clientName: string }) => `${p.clientName}’s read`,
    add: (p: { clientName: string; amount: number }) =>
      `${p.clientName}’s ${nouns.changeName('add', p.amount)}`,
    write: (p: { clientName: string; amount: number }) =>
      `${p.clientName}’s ${nouns.changeName('write', p.amount)}`,
    crowd: 'background clients’ requests',
    noOp: 'the no-op of its term',
    brought: 'a replica’s value from the previous mode',
    initial: nouns === MONEY_NOUNS ? 'the opening balance' : 'the initial value',
    unnamed: 'a request',
  },
  events: {
    'became-pre-candidate': (p: SeveralReplicas) =>
      `${p.places} ${p.isPlural ? 'hear no leader and start' : 'hears no leader and starts'} a PreVote.`,
    'became-candidate': (p: ReplicaParams & { term: number }) =>
      `${p.place} becomes a candidate and requests votes (term ${p.term}).`,
    promoted: (p: ReplicaParams & { term: number }) =>
      `${p.place} is promoted to leader, without a vote (term ${p.term}).`,
    'became-leader': (p: ReplicaParams & { term: number; votes: number; totalReplicas: number }) =>
      `${p.place} is elected leader with ${p.votes} of ${p.totalReplicas} votes (term ${p.term}).`,
    'stepped-down': {
      'higher-term': (p: ReplicaParams) =>
        `${p.place} steps down as leader: a higher term has begun.`,
      'lost-majority': (p: ReplicaParams) =>
        `${p.place} steps down as leader: it no longer hears a majority.`,
      transfer: (p: ReplicaParams) => `${p.place} steps down as leader: it has handed over.`,
      takeover: (p: ReplicaParams) => `${p.place} steps down as leader because of a takeover.`,
      removed: (p: ReplicaParams) =>
        `${p.place} steps down as leader: it is no longer a voting member.`,
    },
    'lost-leader': (p: SeveralReplicas & { peerName: string }) =>
      `Election timeout: ${p.places} ${p.isPlural ? 'have' : 'has'} not heard from the leader, ${p.peerName}.`,
    'granted-vote': (p: SeveralReplicas & { peerName: string; term: number }) =>
      `${p.places} ${p.isPlural ? 'vote' : 'votes'} for ${p.peerName} (term ${p.term}).`,
    'refused-vote': {
      'old-term': (p: SeveralReplicas & { peerName: string }) =>
        `${p.places} ${p.isPlural ? 'deny' : 'denies'} ${p.peerName} a vote: the candidate’s term is over.`,
      'already-voted': (p: SeveralReplicas & { peerName: string }) =>
        `${p.places} ${p.isPlural ? 'deny' : 'denies'} ${p.peerName} a vote: ${p.isPlural ? 'they have' : 'it has'} already voted in this term.`,
      'log-behind': (p: SeveralReplicas & { peerName: string }) =>
        `${p.places} ${p.isPlural ? 'deny' : 'denies'} ${p.peerName} a vote: the candidate’s log is behind.`,
      'hears-leader': (p: SeveralReplicas & { peerName: string }) =>
        `${p.places} ${p.isPlural ? 'deny' : 'denies'} ${p.peerName} a vote: ${p.isPlural ? 'they still hear' : 'it still hears'} a leader.`,
    },
    appended: (p: OperationParams & { logIndex: number }) =>
      `${p.place} appends ${p.operationName} as log entry ${p.logIndex}.`,
    transfer: {
      began: (p: ReplicaParams & { peerName: string }) =>
        `${p.place} starts to transfer leadership to ${p.peerName}.`,
      aborted: (p: ReplicaParams & { peerName: string }) =>
        `${p.place} gives up the transfer to ${p.peerName}.`,
    },
    'took-over': (p: PeerParams & { logIndex: number }) =>
      `Takeover: ${p.place} declares its log committed up to entry ${p.logIndex}. The voters are now ${p.peerNames}.`,
    rejoined: (p: ReplicaParams & { peerName: string; logIndex: number }) =>
      `${p.place} learns of the takeover and installs a snapshot from ${p.peerName} (log entry ${p.logIndex}). Any writes that it does not contain are rolled back.`,
    'changed-members': (p: PeerParams & { logIndex: number; joint: boolean }) =>
      p.joint
        ? `${p.place} starts a membership change to ${p.peerNames}, by joint consensus (log entry ${p.logIndex}).`
        : `${p.place} appends the new membership: ${p.peerNames} (log entry ${p.logIndex}).`,
    committed: (p: ReplicaParams & { logIndex: number }) =>
      `A majority holds log entry ${p.logIndex}, so ${p.place} commits it.`,
    'refused-entries': {
      'old-term': (p: ReplicaParams & { logIndex: number }) =>
        `${p.place} rejects log entries from a leader whose term is over.`,
      gap: (p: ReplicaParams & { logIndex: number }) =>
        `${p.place} lacks log entries up to ${p.logIndex} and asks for them.`,
      conflict: (p: ReplicaParams & { logIndex: number }) =>
        `${p.place} reports that its log entry ${p.logIndex} conflicts with the leader’s.`,
    },
    truncated: (p: ReplicaParams & { firstIndex: number; lastIndex: number }) =>
      p.firstIndex === p.lastIndex
        ? `${p.place} truncates log entry ${p.firstIndex}: it conflicts with the leader’s log.`
        : `${p.place} truncates log entries ${p.firstIndex} to ${p.lastIndex}: they conflict with the leader’s log.`,
    compacted: (p: ReplicaParams & { logIndex: number }) =>
      `${p.place} compacts its log: a snapshot replaces the entries before ${p.logIndex}.`,
    'sent-snapshot': (p: ReplicaParams & { peerName: string; logIndex: number }) =>
      `${p.peerName} lacks entries that ${p.place} no longer has, and gets a snapshot up to entry ${p.logIndex}.`,
    'installed-snapshot': (p: ReplicaParams & { logIndex: number }) =>
      `${p.place} installs the leader’s snapshot, up to log entry ${p.logIndex}.`,
    'read-index': (p: OperationParams & { logIndex: number }) =>
      `ReadIndex: ${p.place} confirms it still leads before it answers ${p.operationName} (log entry ${p.logIndex}).`,
    'leased-read': (p: OperationParams & { logIndex: number }) =>
      `Lease read: ${p.place} answers ${p.operationName} alone, as no other leader can have been elected yet (as of log entry ${p.logIndex}).`,
    'follower-read': (p: OperationParams & { logIndex: number }) =>
      `Follower read: ${p.place} answers ${p.operationName} itself, as the leader confirmed log entry ${p.logIndex}.`,
    'local-read': (p: OperationParams & { logIndex: number }) =>
      `Local read: ${p.place} answers ${p.operationName} from log entry ${p.logIndex} and asks nobody, so it may be stale.`,
    forwarded: (p: OperationParams & { peerName: string }) =>
      `${p.place} forwards ${p.operationName} to the leader, ${p.peerName}.`,
    gathering: (
      p: ReplicaParams & { reachableCount: number; totalReplicas: number; quorumSize: number },
    ) =>
      `${p.place} knows no leader and probes the replicas: it reaches ${p.reachableCount} of ${p.totalReplicas}, and a majority is ${p.quorumSize}.`,
    refused: {
      noLeader: (p: OperationParams) =>
        `${p.place} refuses ${p.operationName}: it found no leader.`,
      other: (p: OperationParams) => `${p.place} refuses ${p.operationName}.`,
    },
    'duplicate-answered': (p: OperationParams) =>
      `${p.place} has already applied ${p.operationName}, and gives the retry the same answer.`,
    calls: {
      unnamed: 'request',
      asks: (p: ServiceCallParams & { action: string }) =>
        `${p.place} calls ${p.calleeName}: “${p.action}”, for ${p.operationName}.`,
      again: (p: ServiceCallParams & { action: string }) =>
        `${p.place} calls ${p.calleeName} again, with the same idempotency key: “${p.action}”, for ${p.operationName}.`,
      cannot: (p: ServiceCallParams) =>
        `${p.calleeName} can give ${p.place} neither a yes nor a no about ${p.operationName}.`,
      yes: (p: ServiceCallParams) =>
        `${p.calleeName} says yes to ${p.place}, about ${p.operationName}.`,
      no: (p: ServiceCallParams) =>
        `${p.calleeName} says no to ${p.place}, about ${p.operationName}.`,
      silent: (p: ServiceCallParams) =>
        `${p.place} hears nothing from ${p.calleeName} about ${p.operationName}: the outcome is unknown.`,
      breaker: {
        open: (p: ReplicaParams & { calleeName: string }) =>
          `Circuit breaker open: ${p.place} turns away whatever needs ${p.calleeName}.`,
        'half-open': (p: ReplicaParams & { calleeName: string }) =>
          `Circuit breaker half-open: ${p.place} lets one request try ${p.calleeName}.`,
        closed: (p: ReplicaParams & { calleeName: string }) =>
          `Circuit breaker closed: ${p.calleeName} has answered, and ${p.place} lets everything in again.`,
      },
    },
    coordinated: {
      read: (p: OperationParams & { peerNames: string }) =>
        `Coordinator ${p.place} asks ${p.peerNames} for their versions, for ${p.operationName}.`,
      readAlone: (p: OperationParams) =>
        `Coordinator ${p.place} uses only its local version, for ${p.operationName}.`,
      write: (p: OperationParams & { peerNames: string }) =>
        `Coordinator ${p.place} replicates ${p.operationName} to ${p.peerNames}.`,
      writeAlone: (p: OperationParams) =>
        `Coordinator ${p.place} stores ${p.operationName}, and knows no live replica to send it to.`,
    },
    unavailable: (p: OperationParams & { reachableCount: number; quorumSize: number }) =>
      `No quorum: ${p.place} needs ${p.quorumSize} live replicas and sees ${p.reachableCount}, so it refuses ${p.operationName}.`,
    acknowledged: {
      others: (p: OperationParams & { peerNames: string }) =>
        `${p.place} has its quorum for ${p.operationName}: ${p.peerNames}.`,
      alone: (p: OperationParams) => `${p.place} needs no other replica for ${p.operationName}.`,
    },
    'timed-out': (p: OperationParams & { replyCount: number }) =>
      `${p.place} times out waiting for a quorum for ${p.operationName}: ${p.replyCount} answered.`,
    'hint-stored': (p: OperationParams & { peerNames: string }) =>
      `${p.place} stores a hint of ${p.operationName} for ${p.peerNames}.`,
    'hint-handed-off': (p: ReplicaParams & { peerName: string; hintCount: number }) =>
      `Hinted handoff: ${p.place} delivers ${p.hintCount === 1 ? 'a hint' : `${count(p.hintCount)} hints`} to ${p.peerName}.`,
    'no-hint': (p: OperationParams & { peerNames: string }) =>
      `${p.place} stores no hint of ${p.operationName} for ${p.peerNames}: the hint window has passed.`,
    'read-repaired': (p: OperationParams & { peerNames: string }) =>
      `Read repair: ${p.place} found a stale version and sends ${p.operationName} to ${p.peerNames}.`,
    superseded: (p: SeveralReplicas & { winningVersion: string; discardedVersion: string }) =>
      `Last write wins: ${p.places} ${p.isPlural ? 'keep' : 'keeps'} ${p.winningVersion} and ${p.isPlural ? 'discard' : 'discards'} ${p.discardedVersion}.`,
    'anti-entropy-round': (p: SeveralReplicas) =>
      `Anti-entropy: ${p.places} ${p.isPlural ? 'compare' : 'compares'} Merkle trees with other replicas.`,
    'anti-entropy-found-difference': (
      p: ReplicaParams & { peerName: string; differingKeyCount: number },
    ) =>
      `Anti-entropy: ${p.place} and ${p.peerName} differ in ${p.differingKeyCount === 1 ? 'one key' : `${count(p.differingKeyCount)} keys`}, and exchange their versions.`,
    suspected: (p: PeerParams) =>
      `${p.place} gets no heartbeat from ${p.peerNames}, and marks them down.`,
    'alive-again': (p: PeerParams) => `${p.place} hears ${p.peerNames} again.`,
    policy: {
      changed: (p: ReplicaParams & { observedCondition: string; action: string }) =>
        p.observedCondition === ''
          ? `Policy: ${p.place} ${p.action}.`
          : `Policy: ${p.place} sees ${p.observedCondition}, and ${p.action}.`,
      load: (p: { requestsPerSecond: number }) => `${count(p.requestsPerSecond)} requests a second`,
      late: (p: { percent: number }) => `${p.percent}% of replies late`,
      silent: (p: { peerNames: string }) => `no message from ${p.peerNames}`,
      noneSilent: 'no silent replica',
      level: (p: { level: string }) => `switches to ${p.level}`,
      refuses: 'refuses its clients',
      members: (p: { peerNames: string }) => `asks for the voters ${p.peerNames}`,
      takesOver: 'takes over',
      returns: 'returns to the service’s own settings',
    },
    cut: (p: { cables: string }) => `Cut: ${p.cables}.`,
    healed: (p: { cables: string }) => `Repaired: ${p.cables}.`,
    switched: (p: { mode: string }) => `The mode changes to ${p.mode}.`,
    died: {
      cut: (p: { messageName: string; cables: string }) =>
        `${p.messageName} was lost at a cut cable: ${p.cables}.`,
      loss: (p: { messageName: string }) => `${p.messageName} was lost on the way.`,
      resent: (p: { messageName: string }) =>
        `${p.messageName} was lost on the way, and is retransmitted.`,
      down: (p: { messageName: string; receiver: string }) =>
        `${p.messageName} reached ${p.receiver} while it was down.`,
      overload: (p: { messageName: string; receiver: string }) =>
        `${p.messageName} was rejected by ${p.receiver}: its queue was full.`,
      block: (p: { messageName: string }) => `${p.messageName} was lost in a one-way partition.`,
      switch: (p: { messageName: string }) =>
        `${p.messageName} came too late: the mode had changed.`,
    },
    touched: {
      drop: (p: { messageName: string }) => `${p.messageName} was dropped by an intervention.`,
      double: (p: { messageName: string }) => `${p.messageName} is duplicated by an intervention.`,
      hold: (p: { messageName: string }) => `${p.messageName} is held back by an intervention.`,
      release: (p: { messageName: string }) => `${p.messageName} is released.`,
    },
    messages: {
      request: (p: { operationName: string }) => `The request for ${p.operationName}`,
      copy: (p: { operationName: string }) => `Replication of ${p.operationName}`,
      vote: (p: { operationName: string }) => `A probe for ${p.operationName}`,
      answer: (p: { operationName: string }) => `A reply about ${p.operationName}`,
      beat: (p: { operationName: string }) => `A heartbeat for ${p.operationName}`,
      repair: (p: { operationName: string }) => `A repair with ${p.operationName}`,
    },
    background: {
      request: 'A request',
      copy: 'A replication message',
      vote: 'A vote request',
      answer: 'A reply',
      beat: 'A heartbeat',
      repair: 'A repair message',
    },
    crashed: (p: ReplicaParams & { lostWriteCount: number }) =>
      p.lostWriteCount === 0
        ? `${p.place} crashed. Its memory is gone, its disk is not.`
        : `${p.place} crashed before fsync, and lost ${count(p.lostWriteCount)} of its latest records.`,
    restarted: (p: ReplicaParams) => `${p.place} restarts and recovers from its disk.`,
    invoked: {
      check: (p: ReplicaParams & { clientName: string }) =>
        `${p.clientName} asks ${p.place} for ${nouns.valueNoun}.`,
      write: (p: ReplicaParams & { clientName: string; request: string }) =>
        `${p.clientName} asks ${p.place} to ${p.request}.`,
      crowdPays: (p: ReplicaParams) => `Clients ask ${p.place} to ${nouns.writeVerb}.`,
      crowdChecks: (p: ReplicaParams) =>
        `Clients ask ${p.place} for ${nouns === MONEY_NOUNS ? 'balances' : nouns.valueNoun}.`,
    },
    answered: {
      namedClient: (p: { clientName: string; reply: string }) =>
        `${p.clientName} is told: ${p.reply}.`,
      nothing: (p: { clientName: string }) =>
        `${p.clientName}’s request times out: it may or may not have happened.`,
      crowd: (p: ReplicaParams & { reply: string }) =>
        `Clients at ${p.place} are told: ${p.reply}.`,
      crowdNothing: (p: ReplicaParams) => `Clients’ requests at ${p.place} time out.`,
    },
    'write-lost': (p: { clientName: string; amount: number; cause: string }) =>
      `Lost write: ${nouns.changeByAuthor({ clientName: p.clientName, amount: p.amount })} was confirmed, and no replica has a record of it. ${p.cause}`,
    reunited: 'All replicas have converged.',
  },
});

export type EventLogMessages = ReturnType<typeof eventLogMessages>;
/**
 * Returns the event log's messages, worded for the kind of value that the run stores, such as
 * money.
 */
export const forValueKind = (subject: ValueSubject): EventLogMessages =>
  eventLogMessages(valueNounsFor(subject));

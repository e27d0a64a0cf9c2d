import type { QuestionId } from '../../questions.ts';

interface QuestionText {
  readonly question: string;
  /** The short answer to the question, in two sentences. */
  readonly answer: string;
}

export type QuestionMessages = Readonly<Record<QuestionId, QuestionText>>;

export const en: QuestionMessages = {
  'partition-or-shard': {
    question: 'Is a network partition the same as partitioning data?',
    answer:
      'No: nobody chooses a network partition, it is a fault that keeps running replicas from reaching each other. Sharding splits the data on purpose, and is not CAP’s P.',
  },
  'during-partition': {
    question: 'What happens in a network partition?',
    answer:
      'Under CP the side with a majority goes on, and the other refuses. Under AP both sides answer, and may contradict each other.',
  },
  'available-or-tolerant': {
    question: 'How does availability differ from partition tolerance?',
    answer:
      'Partition tolerance is keeping a guarantee while messages are lost; availability is one such guarantee, that every running replica answers. CP keeps the other, so its minority side refuses.',
  },
  'all-three': {
    question: 'Can a system be CA, or beat the CAP theorem?',
    answer:
      'Only while its network is whole. A replica that is cut off cannot know of writes elsewhere, so it either risks a stale answer or gives none.',
  },
  relational: {
    question: 'Is a relational database CA?',
    answer:
      'Only on one server, where there is nothing to partition. With replicas it must choose: wait for them and stop in a partition, or go on alone, and risk losing writes.',
  },
  'no-partition': {
    question: 'What does strong consistency cost when there is no partition?',
    answer:
      'Latency: every write waits for a round trip to a majority. A replica that answers alone is many times faster, but may be stale.',
  },
  'why-majority': {
    question: 'Why does consensus need a majority of all replicas?',
    answer:
      'Only one side of a partition can have it. If a leader counts just the replicas that it can reach, as with this bug, both sides spend the same money.',
  },
  'majority-enough': {
    question: 'Why is it enough to wait for a majority, not for all replicas?',
    answer:
      'Any two majorities share a replica, so every later election includes one that has the write. A leader that waited for all would be stopped by one crash.',
  },
  'odd-count': {
    question: 'Why an odd number of nodes, not two or four?',
    answer:
      'Four survive one failure, just as three do, and two survive none. An even number can also split in halves, so that neither side has a majority.',
  },
  'two-sites': {
    question: 'Can a cluster in two data centres survive the loss of either?',
    answer:
      'No: at most one of them has a majority, and with equal halves, as here, neither has. A third site breaks the tie, as in 2+2+1.',
  },
  'more-replicas': {
    question: 'Do more replicas make writes slower?',
    answer:
      'Until the leader is overloaded, a write waits only for the nearest majority, so placement sets its latency. Here five replicas are faster than three.',
  },
  'lost-quorum': {
    question: 'Can a cluster that has lost its quorum still serve reads?',
    answer:
      'Only local reads, which may be stale. Writes and linearizable reads need a majority, so they are refused.',
  },
  'force-new-leader': {
    question: 'Can I recover from a lost quorum by forcing a new leader?',
    answer:
      'Yes, but writes that it lacks are lost. If the old leader is only cut off, both take writes: split brain.',
  },
  'failover-loss': {
    question: 'Can a failover lose confirmed writes?',
    answer:
      'Yes, with asynchronous replication: the primary confirms before any replica has the write. It is rolled back when that primary rejoins.',
  },
  'lock-holders': {
    question: 'Can two clients hold the same lock after a failover?',
    answer:
      'Yes, with asynchronous replication: the new primary may not know of the lock. A majority prevents that, but a holder that pauses past its lease still needs a fencing token.',
  },
  'split-brain': {
    question: 'How is split brain prevented when there are two leaders?',
    answer:
      'A write commits only on a majority, and only one leader has one. The other, of an older term, takes writes but can confirm none.',
  },
  'minority-leader': {
    question: 'What happens to a leader that cannot reach a majority?',
    answer:
      'It may still think that it leads, but it can commit nothing, so its clients wait. The majority elects a new leader, and goes on.',
  },
  'step-down': {
    question: 'How does an old leader learn that it must step down?',
    answer:
      'Every message carries its sender’s term. On seeing a higher one, the old leader becomes a follower, and takes the new leader’s log.',
  },
  'old-leader': {
    question: 'What happens to each side’s writes when a partition heals?',
    answer:
      'In Raft, the majority’s committed writes stay, and reach everyone. The old leader steps down, and its uncommitted entries are overwritten.',
  },
  'partial-partition': {
    question: 'What is a majority in a partial partition?',
    answer:
      'More than half of all voters, counted from the leader: those that it still reaches, itself included. They need not reach each other, and the rest do not matter.',
  },
  'committed-entry': {
    question: 'What if the leader commits, and crashes before telling its followers?',
    answer:
      'The write survives. A majority holds it, and refuses to vote for a candidate that lacks it.',
  },
  'election-restriction': {
    question: 'Can a replica that lacks committed entries be elected leader?',
    answer:
      'No: a replica refuses its vote to a candidate whose last entry is older than its own. A majority holds every committed entry, so the winner has them all.',
  },
  'one-per-term': {
    question: 'Can two leaders be elected in the same term?',
    answer:
      'No: each replica votes once in a term, and a leader needs a majority. Two majorities would share a voter.',
  },
  election: {
    question: 'How is a leader elected?',
    answer:
      'A follower that hears no heartbeat for its timeout starts a new term, and asks for votes. With a majority of them it leads.',
  },
  'uncommitted-entry': {
    question: 'What if the leader crashes before an entry reaches a majority?',
    answer:
      'The election decides. If a follower that holds the entry wins, it commits, although its client got no answer; if another wins, it is dropped.',
  },
  'older-term': {
    question: 'How does Raft commit entries from a previous term?',
    answer:
      'Only together with an entry of the leader’s own term. Until then an older entry is not committed, even on a majority, and can be overwritten.',
  },
  'during-election': {
    question: 'What happens to writes during a leader election?',
    answer:
      'None is confirmed until there is a new leader: they wait, are refused or time out. The client has to retry.',
  },
  'failover-time': {
    question: 'How long do writes stop when the leader crashes?',
    answer:
      'For about one election timeout, until a follower misses the heartbeats, and then for the vote. Here that is less than a second.',
  },
  'election-timeout': {
    question: 'How long should the election timeout be?',
    answer:
      'Several round trips and heartbeats long, or elections are started needlessly and do not finish. But after a crash, writes stop for about that long.',
  },
  'follower-write': {
    question: 'What if a client sends its write to a follower?',
    answer:
      'Only the leader may add to the log. The follower forwards the write to it, as here, or tells the client who leads.',
  },
  'leader-transfer': {
    question: 'Should I kill the leader, or transfer leadership?',
    answer:
      'Transfer it: the successor catches up and stands at once, so no write is lost and they barely pause. After a crash, writes fail until an election timeout has passed.',
  },
  'persisted-vote': {
    question: 'Why must Raft persist its vote?',
    answer:
      'A replica that forgets it in a crash can vote again in the same term. With this bug, two candidates each get a majority, and both lead.',
  },
  'persisted-log': {
    question: 'Must a log entry be on disk before it is acknowledged?',
    answer:
      'Yes: the leader counts acknowledgements as copies that survive a crash. With this bug they come before fsync, and a confirmed payment is lost.',
  },
  'slow-disk': {
    question: 'Can a slow disk cause a leader election?',
    answer:
      'Yes, if the leader sends no heartbeats while it waits for fsync. Its followers cannot tell that from a crash, and elect another.',
  },
  'crashed-or-slow': {
    question: 'How does a replica tell a crashed one from a slow or cut-off one?',
    answer:
      'It cannot: it sees only that no message came before a timeout. Here a cut-off leader is replaced, just as a crashed one would be.',
  },
  'pre-vote': {
    question: 'Can an isolated follower’s higher term disrupt the leader?',
    answer:
      'Without PreVote, yes: it keeps raising its term, and the leader that sees this steps down. With PreVote it first asks whether it could win.',
  },
  'check-quorum': {
    question: 'What if the leader can send but not receive?',
    answer:
      'Its heartbeats prevent an election, yet it can commit nothing. With CheckQuorum it steps down, and the others go on.',
  },
  'random-timeouts': {
    question: 'Why are election timeouts random?',
    answer:
      'With equal timeouts, replicas stand together and split the vote, again and again. With random ones, one soon stands first and wins.',
  },
  'joint-consensus': {
    question: 'Why can’t I add several nodes in one step?',
    answer:
      'The old and the new members could each form a majority, and both take writes. Joint consensus needs both majorities.',
  },
  'leader-read': {
    question: 'Is a read from the leader always linearizable?',
    answer:
      'Only if the leader first confirms its majority, as ReadIndex does. Otherwise it may have been replaced, and give a stale answer.',
  },
  'reads-in-log': {
    question: 'Do reads go into the Raft log?',
    answer:
      'They need not, and here they do not. The leader confirms its majority with a round of heartbeats, and answers from what is committed.',
  },
  'lease-read': {
    question: 'Are lease reads safe when clocks drift?',
    answer:
      'Only if the lease is shortened to allow for the drift. Otherwise it outlasts the next election, and reads are stale.',
  },
  'follower-read': {
    question: 'Can a read from a follower be stale?',
    answer:
      'Yes, if it answers without asking the leader. That needs no partition: replication lag is enough.',
  },
  'how-eventual': {
    question: 'How long does eventual consistency take?',
    answer:
      'It promises no time. A replica is stale until the write reaches it, so for as long as its lag or a partition lasts.',
  },
  'knows-stale': {
    question: 'How can a replica know that it is stale?',
    answer:
      'By itself it cannot, since a missed write leaves no trace. It can know when it last heard from the leader, and refuse once that is too long ago.',
  },
  'own-write': {
    question: 'Why can’t I read my own write from a replica?',
    answer:
      'The write is confirmed before every replica has applied it. To read your writes, ask the leader, or use a session that remembers what you wrote.',
  },
  'back-in-time': {
    question: 'Can reads go back in time when a client switches replicas?',
    answer:
      'Yes, with local reads: the second replica may lag behind the first. A session that remembers what the client saw gives monotonic reads.',
  },
  'quorum-overlap': {
    question: 'What does R + W > N guarantee?',
    answer:
      'Every read asks at least one replica that has the last confirmed write. It does not put concurrent writes in order.',
  },
  'replicas-down': {
    question: 'Do writes succeed while some replicas are down?',
    answer:
      'Yes, if as many answer as the consistency level asks for: QUORUM needs two of three, or three of five. ALL fails as soon as one is down.',
  },
  'quorum-levels': {
    question: 'How do LOCAL_QUORUM, QUORUM and EACH_QUORUM differ?',
    answer:
      'They need a majority in one’s own data centre, of all replicas, and in every data centre. So a partition between two stops neither side, at least one, and both.',
  },
  'write-at-one': {
    question: 'Why can a write at ONE be lost?',
    answer:
      'It is confirmed when a single replica has it. If that replica loses it before passing it on, no other has a copy.',
  },
  'quorum-linearizable': {
    question: 'Are quorum reads and writes linearizable?',
    answer:
      'Not by overlap alone. While a write is under way, one read can return the new value, and a later read the old.',
  },
  'strong-consistency': {
    question: 'Is “strong consistency” the same as linearizability?',
    answer:
      'Not always: “strong” has no single definition, and often means just R + W > N. Linearizability also forbids reading an old value after anyone has read the new.',
  },
  'double-spend': {
    question: 'Do quorums prevent a lost update or a double spend?',
    answer:
      'No: two clients can both read the balance before either writes. That takes a leader, or a conditional write.',
  },
  paxos: {
    question: 'What problem does Paxos solve?',
    answer:
      'Consensus: replicas agree on one of several competing proposals, as long as a majority answers. Here it decides which of two payments gets the money.',
  },
  'failed-write': {
    question: 'Is a failed quorum write rolled back?',
    answer:
      'Not in Dynamo: it stays where it arrived, and can be read later. Raft may drop such a write, or commit it.',
  },
  'returning-replica': {
    question: 'Does a node that was down serve stale data when it returns?',
    answer:
      'At consistency level ONE, yes, until it has caught up. A QUORUM read also asks replicas that have the write.',
  },
  'catch-up': {
    question: 'How does a replica get the writes that it missed?',
    answer:
      'By hinted handoff: the coordinator keeps them, and delivers them on its return. Without hints it stays stale until it is repaired.',
  },
  'sloppy-quorum': {
    question: 'Does R + W > N still hold if hints count towards W?',
    answer:
      'No: a hint is not on the replica that a read asks. As in a sloppy quorum, the write succeeds, and a read can miss it.',
  },
  'power-loss': {
    question: 'Is a replicated write durable without fsync?',
    answer:
      'Not if all replicas lose power together. Only a write that was synced before its acknowledgement is sure to survive that.',
  },
  conflict: {
    question: 'When two concurrent writes conflict, which one wins?',
    answer:
      'Under last write wins, the one with the later timestamp. The other was confirmed too, and is lost without any error.',
  },
  'offline-edits': {
    question: 'Which version is kept when data was also edited offline?',
    answer:
      'An offline device is a cut-off replica, so the two edits conflict. Last write wins keeps the later and loses the other; keeping both takes a merge, as in a CRDT.',
  },
  'clock-skew': {
    question: 'Can clock skew make a newer write lose to an older one?',
    answer:
      'Yes, if timestamps come from the clock alone. Stamping a write later than the version that it replaces prevents that.',
  },
  'logical-clocks': {
    question: 'Why use a logical clock instead of the time of day?',
    answer:
      'Machines’ clocks differ, so a later write can get an earlier timestamp. A logical clock stamps each write above every write that it has seen.',
  },
  'crdt-result': {
    question: 'What do CRDTs converge to?',
    answer:
      'To the merge of every replica’s updates, in any order: for a counter, their sum. Nothing is lost, but no limit is kept.',
  },
  timeout: {
    question: 'My write timed out: was it applied?',
    answer: 'You cannot know. The request may have been lost, or only its answer.',
  },
  retry: {
    question: 'Is it safe to retry a write after a timeout?',
    answer:
      'Yes, with the same idempotency key, which the server remembers. With a new one, it may be applied twice.',
  },
};

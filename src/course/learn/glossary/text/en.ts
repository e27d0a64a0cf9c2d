import type { GlossaryTerm } from '../../../../ui/text/glossary-terms.ts';

type Entry = readonly [gloss: string, definition: string, whatToWatch?: string];

const entries: Readonly<Record<GlossaryTerm, Entry>> = {
  cap: [
    'in a partition: consistency or availability',
    'Where the network may lose messages, no replicated read/write store can guarantee both consistency (linearizability) and availability. So during a network partition it must give up one of them. It is not “pick two of three”.',
    'Two replicas, one cable: try to answer so that both C and A hold.',
  ],
  consistency: [
    'as if there were one copy',
    'The C of CAP is linearizability: every operation appears to take effect at one instant between its request and its response, all in one order. Once anyone has been told a value, nobody is told an older one. It is not the C of ACID.',
    'The network splits, and the Consistency meter stays linearizable.',
  ],
  availability: [
    'requests answered',
    'Every request that reaches a non-failing replica gets a response that is not an error. “Not enough balance” is such a response; a refusal or a timeout is not. CAP asks this of every replica, not just of a majority, and sets no time limit.',
    'When the cables are cut, the south’s availability falls to zero.',
  ],
  partitionTolerance: [
    'the guarantee holds while messages are lost',
    'The system keeps its guarantee even if the network loses any number of messages between replicas. It describes the faults you must survive; it is not a feature to trade for consistency or availability.',
    'After the cables are cut, CP keeps its guarantee, C, and loses A.',
  ],
  partition: [
    'cables cut',
    'The replicas are split into groups, and messages between the groups are lost. Each group keeps running, and cannot tell whether the others have crashed or are only unreachable. It happens to you; you do not choose it.',
    'Three cables are cut: two replicas on one side, three on the other.',
  ],
  cp: [
    'refuse rather than be wrong',
    'During a network partition the system stays linearizable and gives up availability: a replica that cannot reach a majority refuses or waits. The label fits an operation under given settings, not a whole product.',
    'Asha, on the smaller side, is refused; Ravi’s payment goes through.',
  ],
  ap: [
    'always answer',
    'During a network partition every running replica keeps answering, and the system gives up linearizability. Stale reads are possible, and conflicting writes must be reconciled later. The label fits an operation under given settings, not a whole product.',
    'Both sides say yes: ₹700 is paid from a wallet of ₹600.',
  ],
  ca: [
    'not a choice you have',
    '“Consistent and available, but not partition tolerant” assumes that the network never fails. Replicas on a real network cannot opt out: when a partition comes, the system loses consistency, availability or both.',
    'Every request waits for all five replicas: fine until the partition, then nobody is answered.',
  ],
  pacelc: [
    'consistency has a price even without a partition',
    'If there is a Partition (P), choose Availability (A) or Consistency (C); Else (E), choose Latency (L) or Consistency (C). Replicas that agree before they answer must wait for each other, even on a healthy network.',
    'No cable is cut: compare how long a payment takes under AP and under CP.',
  ],
  replica: [
    'a copy of the data',
    'One of several machines that each hold the same data, so that it survives a failure and is near its users. A write takes time to reach every replica, and in a network partition it cannot.',
    'Asha pays once, and the balance changes on all five replicas.',
  ],
  mode: [
    'CP, AP or Tunable',
    'On this page, the protocol that the replicas follow, which decides what they give up in a network partition. CP runs Raft; AP and Tunable run Dynamo-style replication. Real databases often let each operation choose.',
    'CP refuses Asha; after a switch to AP the same payment goes through.',
  ],
  violation: [
    'answers that no single order explains',
    'Evidence that a history breaks a consistency model. For linearizability: no order of the operations both respects real time and explains every answer. It is a property of several operations together, not of one.',
    'Two payments were both confirmed, and neither order explains that.',
  ],
  staleRead: [
    'an old value',
    'A read that returns an older value although a newer write was acknowledged before the read began. Linearizability forbids it; eventual consistency allows it.',
    'Asha has paid ₹400, and Ravi still reads ₹600.',
  ],
  latency: [
    'how long an answer takes',
    'The time from sending a request to receiving its response. p50 is the median: half of the requests take no longer. p99 is the time within which 99 of 100 finish, and shows the slow tail that an average hides.',
    'Compare the latency of CP and AP. Inspect has p50 and p99.',
  ],
  models: [
    'what a read may return',
    'A contract that says which histories a store may produce. From strong to weak: linearizable, sequential, causal, eventual. The first two cannot stay available in a network partition; causal can, if each client stays with its replica.',
    'One stale read breaks linearizability, while weaker models still hold.',
  ],
  eventual: [
    'the replicas agree in the end',
    'If writes stop and messages get through, all replicas converge to the same value. It does not say when, what a read returns meanwhile, or that every acknowledged write survives.',
    'The balances differ during the partition, and agree after the repair.',
  ],
  tunable: [
    'you choose R and W',
    'Each key is stored on N replicas. A write waits for W of them to acknowledge, and a read for R to answer. Small numbers give lower latency and higher availability; with R + W > N every read meets a replica that has the last acknowledged write.',
    'With N = 5 and R = W = 3, only the side with three replicas can pay.',
  ],
  quorum: [
    'enough replicas to go ahead',
    'The replicas that must respond before an operation succeeds, often a majority, such as 3 of 5. With R + W > N, read and write quorums overlap. That does not protect a balance: two payments can both read ₹600, both pass the check and both write, even without a partition. A quorum is not a lock; that takes a conditional write (only if the value is unchanged), consensus (one agreed order, as in Raft), or one owner per account.',
    'R + W > N, no cable is cut, and two payments start at the same instant.',
  ],
  paxos: [
    'a majority agrees on each write',
    'A consensus protocol. Cassandra runs it for each key to make a conditional write (a lightweight transaction), at the level SERIAL. A coordinator gets a majority’s promise (Prepare), reads the value (Read), gets its new value accepted (Propose) and has it stored (Commit). Two payments cannot start from the same balance. The price is four round trips, and no answer without a majority. LOCAL_SERIAL protects only within one region.',
    'Asha and Ravi pay at the same moment. One loses, tries again, reads the new balance and is declined.',
  ],
  ballot: [
    'the number of one attempt in Paxos',
    'Every attempt in Paxos has a ballot that no other attempt has. A replica that has promised a ballot rejects all lower ones. The loser may have read a value that the winner is about to change, so it waits a random time and starts again with a higher ballot.',
    'Two payments compete. Watch which ballot this replica promises, and which it accepts.',
  ],
  lww: [
    'the newest timestamp wins',
    'Of two conflicting writes, replicas keep the one with the higher timestamp and silently drop the other. They converge, but an acknowledged write can be lost; with skewed clocks, even the later one.',
    'After the repair Ravi’s write wins, and Asha’s debit of ₹400 is gone.',
  ],
  crdt: [
    'data that merges',
    'Conflict-free replicated data type: each replica accepts updates without coordination, and replicas that have received the same updates, in any order, have the same state. Counters and sets work so. Merging alone cannot keep a balance above zero.',
    'Three cities count likes apart; after the repair none is lost.',
  ],
  hintedHandoff: [
    'a write kept for an absent replica',
    'When a replica is unreachable, another node stores the write with a hint that names it, and delivers the write once it is back. If hints count towards W, that is a sloppy quorum, and R + W > N no longer guarantees an overlap.',
    'The south stores hints for the north, and hands them off after the repair.',
  ],
  readRepair: [
    'a read updates a stale replica',
    'When a read finds that the replicas it asked disagree, the coordinator writes the newest version back to the stale ones. It repairs only data that somebody reads.',
    'The south misses Ravi’s payment, and stays stale until Asha reads.',
  ],
  antiEntropy: [
    'replicas compare in the background',
    'Replicas regularly compare their data in pairs, often by Merkle trees, and exchange what differs. Unlike read repair, it also reaches data that nobody reads.',
    'No hints and no reads: a background round brings Asha’s payment north.',
  ],
  leader: [
    'the replica that orders the writes',
    'In Raft, the replica that a majority has elected for a term. It appends every write to its log and sends it to the followers. When they stop hearing it, they elect another, which again takes a majority.',
    'The leader, BKC, crashes, and the other four elect a new one.',
  ],
  term: [
    'the number of an election',
    'Raft divides time into numbered terms. Each begins with an election and has at most one leader. Messages carry the number, so a leader that sees a higher one knows that it was replaced, and steps down.',
    'BKC crashes, and the next leader is elected in a higher term.',
  ],
  log: [
    'the writes, in their agreed order',
    'The sequence of commands that every replica applies in the same order, and so reaches the same state. In Raft an entry is committed once the leader has stored it on a majority in its own term; that also commits all entries before it.',
    'Each payment becomes an entry, at the same position on every replica.',
  ],
  splitBrain: [
    'both sides accept writes',
    'Both sides of a network partition accept writes, each unaware of the other, so their data diverges. Where there are leaders, each side has its own. Requiring a majority of all replicas prevents it, because two majorities always overlap.',
    'An injected bug counts only reachable replicas: two leaders, and both accept a payment.',
  ],
  twoPhase: [
    'all commit, or none',
    'An atomic commit protocol. A coordinator asks every participant to prepare, and decides to commit only if all vote yes; otherwise all abort. A participant that voted yes is blocked, holding its locks, until it learns the decision.',
    'One bank never votes, so the payment aborts and no money moves.',
  ],
  saga: [
    'steps that can each be undone',
    'A long transaction split into local transactions that commit one by one. If one fails, compensating transactions, such as a refund, undo the earlier ones. Unlike 2PC it holds no locks between steps, so others can see it half done.',
    'Divya’s bank is silent, so the switch undoes both steps: the credit and the debit.',
  ],
  idempotency: [
    'twice has the effect of once',
    'An operation is idempotent if repeating it changes nothing more. A payment is made so by a unique key, which the receiver remembers with the result. That makes it safe to retry after a timeout, when the outcome is unknown.',
    'The switch asks Divya’s bank again and again; she gets ₹300 once.',
  ],
  breaker: [
    'stop calling what keeps failing',
    'A guard around calls to another service. After repeated failures it opens, and new calls fail at once instead of waiting for a timeout. After a pause it is half open: a trial call goes through, and success closes it.',
    'A bank is cut off. The breaker opens, and refuses its payments at once.',
  ],
  rpo: [
    'how much data you may lose',
    'Recovery point objective: the longest span of recent writes that may be lost in a disaster. An RPO of zero requires every write to reach another site before it is acknowledged, which costs latency.',
  ],
  rto: [
    'how long you may be down',
    'Recovery time objective: the longest time that a service may stay unavailable after a failure. Detection, failover and recovery must all fit within it. RPO limits lost data; RTO limits lost time.',
  ],
  branch: [
    'another way the run could go',
    'On this page, a run that shares its past with another and differs from some moment on. Acting in the past starts one and keeps the old one. Both have the same seed, so every difference comes from what you changed.',
    'Compare this run with its other branch, where a partition stops Asha’s payment.',
  ],
  bug: [
    'broken on purpose',
    'A known implementation error, switched on deliberately. It shows why the protocol needs the step that was left out, and tests whether the checker notices the violation. Mutation testing rests on the same idea.',
    'Raft counts a majority of the reachable replicas only, and the checker finds a violation.',
  ],
};

export const en = {
  source: 'Source:',
  watch: 'In the run:',
  show: 'Show it',
  all: 'The whole glossary',
  entries,
};

export type GlossaryMessages = typeof en;

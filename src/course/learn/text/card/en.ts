export const en = {
  card: {
    theorem: 'The theorem',
    letters: {
      C: [
        'Consistency',
        'Linearizability: as if there were one copy. Once a write is confirmed, no later read returns an older value.',
      ],
      A: [
        'Availability',
        'Every working replica answers every request it gets, and not with an error.',
      ],
      P: [
        'Partition tolerance',
        'The guarantee holds in a network partition: when messages between replicas get lost.',
      ],
    },
    choice: 'During a partition you can keep C or A, not both.',
    /** The line that a lecture's summary shows for each segment that the lecture included. */
    seen: {
      pay: ['CP', 'In the partition it refused Asha, and no answer was wrong.'],
      repair: ['AP', 'In the same partition it answered everybody, and lost a payment.'],
      election: ['Raft', 'The leader crashed, and a majority chose a new one in an election.'],
      likes: ['CRDT', 'Likes merged, so AP lost none.'],
      pending: ['Timeout', 'Pending meant unknown, and a second tap paid twice.'],
      retry: ['Idempotency', 'A retry with the same key paid only once.'],
      sunny: ['PACELC', 'Even with no partition: wait for others, or risk stale reads.'],
      levels: ['Quorums', 'No R and W let Asha pay in the partition without a violation.'],
      overlap: ['R + W > N', 'Reads meet finished writes, but a quorum is not a lock.'],
      beat: ['The proof', 'Gilbert and Lynch (2002) proved the choice for every design.'],
      databases: ['Real databases', 'Each fell silent or went wrong, as its setting chose.'],
    },
    terms: [
      [
        'CP',
        'Refuse rather than be wrong. A replica that cannot reach a quorum gives up availability.',
      ],
      ['AP', 'Always answer. Reads can be stale, and conflicting writes are merged or lost.'],
      [
        'Why there is no CA',
        'It is not “pick two of three”. Partitions happen whether you choose them or not, and then a “CA” system loses C or A like any other.',
      ],
      [
        'PACELC',
        'If there is a Partition: Availability or Consistency. Else: Latency or Consistency. Waiting for other replicas takes time even on a healthy network.',
      ],
      ['Not the C of ACID', 'That C means that a transaction preserves the data’s invariants.'],
    ],
  },
  interview: {
    title: 'For an interview',
    means: 'Twelve questions, 30 seconds an answer',
    yourself: 'Say it yourself',
    left: (p: { secondsLeft: number }) => `Speak now. Seconds left: ${p.secondsLeft}`,
    covered: 'My answer had these points',
    rehearsed: 'Rehearsed',
    progress: (p: { done: number; total: number }) =>
      `You have rehearsed ${p.done} of ${p.total} answers`,
    inEnglish: 'In English',
    ours: 'Our answer',
    show: 'Show it',
    inSystems: 'See it in a system:',
    questions: {
      example: [
        'Explain CAP with an example.',
        'Five station boards are replicas of one timetable. A network partition cuts two off, and the other three record a delay. That majority can still answer correctly. The other two must choose: say “please wait” and stay linearizable, which is CP, or show the old time, a stale read, which is AP. CAP’s availability means that every working replica answers without an error, so the system cannot guarantee both C and A.',
      ],
      shop: [
        'CP or AP for a shop?',
        'I choose per operation, not per shop. Payments and the last item in stock have invariants, so they need an atomic check-and-write, for example through consensus; in a partition the minority side refuses. Cart, search and reviews are AP: stale reads are cheap, and carts can be merged, although a deleted item may come back. I decide by comparing the cost of a refusal with the cost of a wrong yes.',
      ],
      eventual: [
        'What is hard about eventual consistency?',
        'It only guarantees that replicas converge once writes stop: not when, nor on which value. Reads can be stale, even of my own write. Last write wins silently drops concurrent writes, and with clock skew even later ones. So I use sticky sessions for read-your-writes, vector clocks to detect conflicts, CRDTs to merge them, and anti-entropy to converge. An invariant like “no overdraft” still needs coordination.',
      ],
      both: [
        'Can I have C and A?',
        'While nothing fails, yes. As a guarantee, no: you cannot opt out of partitions, so “CA” is not a choice. Crashes cost availability too: with three of five replicas down, the other two have no quorum and, to stay consistent, must refuse, because a crash and a partition look the same to them. In practice a single node avoids replication, but serves nobody when it is down or unreachable.',
      ],
      acid: [
        'Is it the C of ACID?',
        'No. CAP’s C is linearizability: operations on an object fit one order that respects real time, as if there were one copy. ACID’s C means that each transaction preserves the application’s invariants. The closer relative is ACID’s I: serializability orders whole transactions, but need not respect real time. Add real-time order, and it is strict serializability. A stale read can satisfy every invariant and still violate linearizability.',
      ],
      cassandra: [
        'Is Cassandra AP?',
        'Its default is, but the consistency level is set per request. At ONE, any side with a replica answers, perhaps with a stale read. At QUORUM the minority side gets errors, yet it is still not linearizable: last write wins trusts clocks. Also, two read-then-write payments can both succeed. A lightweight transaction (LWT), which runs Paxos, prevents that if every write uses one; at LOCAL_SERIAL, only within one data centre.',
      ],
      overlap: [
        'Does R + W > N make it strongly consistent?',
        'Not by itself. It makes read and write quorums overlap, so a read reaches a replica with the latest completed write. But during an unfinished write, one read can return the new value and a later read the old, unless readers write back first. Sloppy quorums can break the overlap, and clock skew can break last write wins. And a quorum is not a lock: compare-and-set needs consensus.',
      ],
      pacelc: [
        'What does PACELC add?',
        'The trade-off on a healthy network. If there is a Partition: Availability or Consistency; Else: Latency or Consistency. A linearizable write typically waits for a round trip to a quorum; asking only the nearest replica is faster, but allows stale reads. Partitions are rare, while that latency is paid on every write. Abadi classes Dynamo and Cassandra, by default, as PA/EL, and HBase and VoltDB as PC/EC.',
      ],
      timeout: [
        'A payment timed out. What now?',
        'The outcome is unknown, not failed: the request may be lost, or only its response, or it may still commit later. I query its status, or retry with the same idempotency key, using exponential backoff with jitter. The server stores the key atomically with the debit, so a retry gets the first result and never charges twice. The customer sees Pending until that, or reconciliation, settles it.',
      ],
      failures: [
        'How many failures do five replicas survive?',
        'Two crashes, under Raft or Paxos: 2f + 1 replicas tolerate f. A commit or an election needs a majority, three of five, and any two majorities overlap, so no committed write is lost. Count the configured cluster, not the reachable replicas; otherwise both sides of a partition can elect a leader: split brain. Four replicas tolerate only one crash. Byzantine faults need 3f + 1.',
      ],
      spanner: [
        'Does Spanner, or a perfect network, beat CAP?',
        'No. A perfect network would only remove CAP’s premise; none exists. In a partition Spanner chooses consistency: a write needs a Paxos majority, so the minority side cannot commit. Google’s private network makes partitions rare, not impossible, and high uptime is not CAP’s availability, where every working replica must answer. TrueTime bounds clock uncertainty so that transactions are ordered in real time; it gets no message across a partition. Quorum round trips still cost latency.',
      ],
      proof: [
        'Prove it at the whiteboard.',
        'Assume both C and A. Two replicas hold ₹500, and every message between them is lost. A client sets it to ₹100 on the first, which must acknowledge, by availability. Then a client reads the second, which must answer too. It cannot tell this run from one without the write, so it returns ₹500. That history is not linearizable. The only ways out, refusing or forever stalling the write or the read, give up availability.',
      ],
    },
  },
  hall: {
    present: 'Present',
    presentHint: 'Full screen, light and large. A clicker leads through it.',
    subject: 'What to present',
    subjects: {
      current: ['What you have open'],
      playground: ['The playground', 'The clicker suggests each action'],
      opening: ['The introduction', 'One wallet, one partition'],
      talk: ['A talk', '10, 20 or 45 minutes, with bets'],
      lesson: ['A lesson', 'One idea, a bet and a task'],
      scene: ['A classic scene', 'Two leaders, the proof, figure 8'],
      system: ['A system', 'One question, several strategies'],
    },
    which: { scene: 'Scene', talk: 'Length', lesson: 'Lesson', system: 'System' },
    talk: 'A talk with bets',
    plan: 'The plan of the talk, with its answers',
    notes: 'Handout and notes',
    own: 'Your own lesson',
    intro: 'CAP: three terms first',
    replicas: 'A database runs on several machines. Each keeps a replica: a copy of the data.',
    begin: 'Can a database guarantee all three?',
    minutes: (p: { minutes: number }) => `${p.minutes} min`,
    how: 'Each bet appears with numbered options. Ask for a show of hands, and press the winning number if you like. The clicker alone shows the result and leads on.',
    before:
      'Over HTTPS or on localhost, one visit before class lets the page work without a network; over plain HTTP it does not. Print your notes; they never appear on the projector.',
    start: 'Start on the projector',
    print: 'Print the handout',
    printOwn: 'Print the teacher’s copy',
    columns: {
      minutes: 'Minutes',
      wall: 'On screen',
      ask: 'Ask before you press',
      expect: 'The class will guess',
      after: 'Then',
    },
    /** Rows of the teacher's notes: what is on screen, the question to ask, the likely answer, and the follow-up. */
    rows: {
      intro: [
        'C, A and P',
        'Can a database guarantee all three?',
        'Any two',
        'Keep that guess. We will test it.',
      ],
      cut: [
        'The partition',
        'I cut the south off. Who can still pay?',
        'Nobody',
        'Three of five are a majority.',
      ],
      pay: ['CP: Asha pays', 'What will her phone say?', 'Pending', 'CP gives up availability.'],
      repair: [
        'AP, then the repair',
        '₹700 from ₹500. What is left?',
        'Minus ₹200',
        'Last write wins: her debit is gone. The shop or the bank lost ₹400.',
      ],
      election: [
        'A Raft election',
        'The leader has crashed. Can four replicas choose another?',
        'No, they need every vote',
        'Three of five votes are enough.',
      ],
      likes: [
        'Likes',
        'How many likes are lost?',
        'Those of two cities',
        'None: a CRDT merges them.',
      ],
      pending: [
        'Pending',
        'Same word on her phone. What will Ravi see?',
        '₹600, as before',
        'A timeout means unknown, not failed.',
      ],
      retry: [
        'The retry',
        'How can the leader tell a retry from a new payment?',
        'By its amount',
        'By its id: the idempotency key.',
      ],
      sunny: [
        'PACELC',
        'No partition. How long does a CP payment take?',
        'As before',
        'Read the latency aloud, and wait.',
      ],
      levels: [
        'A task, in pairs',
        'Which W and R serve the south?',
        '',
        'Another pair shows its link.',
      ],
      overlap: [
        'R + W > N',
        'The quorums overlap. Can both spend the same money?',
        'No',
        'Yes: a quorum is not a lock.',
      ],
      beat: [
        'The proof: two volunteers, back to back',
        'Delhi, what do you say?',
        '₹500',
        'And if she had paid?',
      ],
      databases: [
        'Real databases, recorded',
        'Is MongoDB CP or AP?',
        'CP',
        'It depends on the setting. With w: 1 it loses confirmed writes.',
      ],
      card: [
        'The card',
        'In your app, which data needs CP, and which AP?',
        '',
        'Come back to “any two”: there is no CA.',
      ],
    },
  },
  handout: {
    title: 'CAP: bet, then see',
    print: 'Print a handout',
    map: 'The replicas and their cables; cut ones are dashed.',
    question: 'Question',
    guess: 'My guess',
    run: 'The run',
    why: 'Why',
    tasks: 'Try it yourself',
    notes: 'Teacher’s notes',
    working: 'Preparing the pages …',
    answers: 'Answers, as the runs gave them',
    proof: (p: { seed: number; traceHash: string }) => `seed ${p.seed} · hash ${p.traceHash}`,
    failed: 'The answers could not be worked out on this device.',
    back: 'CAP: what to remember',
    theorem: [
      'The theorem (Gilbert and Lynch, 2002)',
      'In an asynchronous network that may lose messages, no read/write data object can guarantee both availability and atomic (linearizable) consistency in all executions.',
    ],
    sketch: [
      'Proof',
      'Partition two replicas. The first must acknowledge a write, and the second must answer a later read. It has not heard of the write, so it returns the old value. Refusing either request gives up availability.',
    ],
    terms: [
      ['Replica', 'One of several nodes that each keep a copy of the same data.'],
      [
        'Linearizability',
        'Every operation appears to take effect at one instant between its request and its response.',
      ],
      [
        'Quorum',
        'The replicas that must respond to an operation: R of N for a read, W for a write. If R + W > N they overlap; that alone is not linearizability.',
      ],
      ['Stale read', 'A read that misses a write which had completed before it began.'],
      ['Eventual consistency', 'If writes stop, all replicas converge on the same value.'],
      [
        'Last write wins (LWW)',
        'Of conflicting writes, the newest timestamp stays. The others are lost.',
      ],
      [
        'CRDT',
        'A conflict-free replicated data type: replicas with the same updates have the same state, in whatever order they got them.',
      ],
      ['Split brain', 'Both sides of a partition accept writes, each unaware of the other.'],
    ],
    reading: 'Further reading',
  },
};

export type CardMessages = typeof en;

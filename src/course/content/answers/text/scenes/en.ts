import { en as purposes } from '../../../../../ui/text/safeguard-purposes/en.ts';

export const en = {
  purposes,
  with: (p: { name: string }) => `With ${p.name}`,
  without: (p: { name: string }) => `Without ${p.name}`,
  oneRun: 'What happened at each replica',
  model: {
    run: (p: { how: string }) => `Our model: ${p.how}`,
    how: {
      majority: 'a majority confirms writes and reads',
      lease: 'the leader answers reads under a lease',
      localReads: 'a majority confirms writes; any replica reads',
      boundedReads: 'any replica reads, for a while',
      standby: 'the primary confirms without waiting',
      twoPrimaries: 'the primary confirms without waiting',
      primaryStops: 'a cut-off primary stops after a while',
      lastWriteWins: 'one replica confirms; the last write wins',
      quorum: 'a majority confirms, without a lock',
      paxos: 'Paxos orders the payments',
    },
    cut: 'A partition leaves Asha with two of the five replicas, and Ravi with three.',
    race: 'Nothing has failed. Asha and Ravi pay at the same instant.',
  },
  /** The labels of the simulation runs that each scene plays, keyed by scene id. */
  runs: {
    'slow-disk': ['The leader sends no heartbeats during fsync'],
    'uncommitted-entry': ['Worli wins: it has the entry', 'Andheri wins: it lacks the entry'],
    'odd-count': ['Four replicas', 'Three replicas'],
    'two-sites': ['Two sites: 2 + 2', 'Three sites: 2 + 1 + 2'],
    'more-replicas': ['Three replicas, far apart', 'Five, two of them near the leader'],
    'lost-quorum': ['Linearizable reads', 'Local reads'],
    'failover-loss': ['Asynchronous replication'],
    'lock-holders': ['The primary grants the lock alone', 'A majority grants the lock'],
    relational: ['The primary waits for its replicas', 'The primary goes on alone'],
    'election-timeout': ['Timeout: 200 ms', 'Timeout: 2 s', 'Timeout: 10 ms'],
    'leader-transfer': ['Killing the leader', 'Transferring leadership'],
    'crashed-or-slow': ['The leader has crashed', 'The leader runs, but is cut off'],
    'lagging-follower': ['Local reads', 'Local reads, with a session'],
    'knows-stale': ['Local reads, with bounded staleness'],
    'returning-replica': ['Reading at ONE', 'Reading at QUORUM'],
    'quorum-levels': [
      'LOCAL_QUORUM: a majority of one’s own centre',
      'QUORUM: a majority of all five',
      'EACH_QUORUM: a majority in each centre',
    ],
    preVote: ['With PreVote: the leader stays', 'Without: a healthy leader is deposed'],
    'write-at-one': ['Writing at ONE, without fsync'],
    raisedTimestamps: ['Raised timestamps: a logical clock', 'Timestamps from the clock alone'],
    'vote-not-persisted': ['The vote is on disk', 'Bug: a crash erases the vote'],
    'log-not-persisted-before-reply': ['Ack after fsync', 'Bug: ack before fsync'],
    'commit-old-term-by-counting': [
      'An old term’s entry waits for a new one',
      'Bug: it is committed by counting copies',
    ],
    'majority-of-reachable': ['A majority of all five', 'Bug: a majority of those in reach'],
    'lease-with-drifting-clock': [
      'Slow clock, lease shortened for it',
      'Bug: slow clock, full lease',
    ],
    'direct-switch': [
      'From 3 voters to 5, by joint consensus',
      'Bug: from 3 voters to 5 in one step',
    ],
    'hints-count-towards-quorum': ['W = 5, R = 1: only copies count', 'Bug: hints count too'],
    'first-answer-wins': ['The newest answer wins', 'Bug: the first answer wins'],
  },
  /**
   * Each scene's captions, one per step. If a step is taken from a lesson, null keeps the lesson's
   * own caption.
   */
  captions: {
    'majority-enough': [
      'Andheri and Vashi are down. Asha’s payment reaches three of five, a majority, and is confirmed.',
      'Now a different three are running. BKC is in both majorities, so it leads, and Ravi finds the payment.',
    ],
    'election-restriction': [
      'Cut off, Nariman Point logs three payments that are never committed, and crashes. BKC leads term 2, and commits Ravi’s payment.',
      'BKC crashes. Nariman Point returns with the longest log, and stands. It is refused: its last entry is of an older term.',
      'A later term beats a longer log. Andheri, which has the committed payment, is elected.',
    ],
    latency: [
      'Asha’s payment goes to the leader, on to a majority, and back again. These hops add up to her wait.',
      'Under AP her own replica confirms at once. The copies travel afterwards, and until they arrive a read may be stale.',
    ],
    'committed-entry': [
      'The leader confirms Asha’s payment, and crashes. Its followers have the entry, but have not applied it.',
      'Andheri is elected, and applies the entry from its own log. Ravi reads ₹500: the payment has survived.',
    ],
    'uncommitted-entry': [
      'Asha’s payment has reached only Worli when the leader crashes.',
      'Worli wins the election, and commits it, although Asha got no answer.',
      'Once more, but Andheri wins. It lacks the entry, so the payment is dropped.',
    ],
    'odd-count': [
      'One of four replicas crashes. Three are a majority, so Ravi can pay.',
      'A second one crashes. Two of four are no majority, and he is refused.',
      'Three replicas do exactly as well: they survive one crash, and not two. The fourth added nothing.',
    ],
    'two-sites': [
      'North and south have two replicas each. The south fails, and the north alone is no majority.',
      'With Vashi as a third site, three of five are left, and Ravi can pay.',
    ],
    'more-replicas': [
      'Three replicas, far apart. Asha pays at the leader, and waits {asha.waitedMs} for one distant follower.',
      'Add two replicas near the leader. They complete its majority sooner: {asha.waitedMs}.',
    ],
    'lost-quorum': [
      'Three of five crash. Asha’s payment and Ravi’s read both need a majority, and are refused.',
      'With local reads, Andheri answers Ravi from its own copy. Payments are still refused.',
    ],
    'force-new-leader': [
      'While Andheri and Vashi are down, the other three confirm Asha’s payment.',
      'Those three fail, and the two return. The quorum is lost, so Ravi is refused.',
      'Andheri is forced to lead. It answers again, but without Asha’s confirmed payment.',
    ],
    'failover-loss': [
      'The primary is cut off. It waits for no replica, so it confirms Asha’s payment alone.',
      'The failover promotes BKC, which has never seen that payment.',
      'The old primary rejoins, and copies BKC. Asha was told Paid, yet her payment is gone.',
    ],
    'lock-holders': [
      'The whole ₹600 stands for a lock: only one client may take it. A cut-off primary grants it to Asha.',
      'The failover promotes Andheri, which knows nothing of that, and grants it to Ravi. Both were told that it is theirs.',
      'If a majority must confirm, the cut-off leader can grant nothing. Only Ravi holds the lock.',
      'After the repair, the old leader is refused for its lower term. Storage refuses an old holder’s lower fencing token in the same way (not simulated).',
    ],
    relational: [
      'The primary is cut off. It waits for its replicas, so Asha cannot pay: availability is lost.',
      'If it goes on alone, Asha can pay, but Ravi reads the old balance: consistency is lost.',
    ],
    'during-election': [
      'BKC, the leader, crashes. Asha pays, but there is nobody to confirm it.',
      'Her payment is not confirmed. After {electedAfterMs} there is a new leader, and Ravi can pay.',
    ],
    'election-timeout': [
      'The timeout is several round trips long. After the leader’s crash, writes stop for {electedAfterMs}.',
      'With ten times that timeout, the same crash stops them for {electedAfterMs}.',
      'With less than one round trip, no election finishes, although nothing has failed.',
    ],
    'follower-write': [
      'Asha’s phone asks Nariman Point, a follower. It forwards her payment to BKC, the leader.',
      'The leader gets it onto a majority. The answer returns through the follower.',
    ],
    'leader-transfer': [
      'Vashi, the leader, is killed. There is none for {electedAfterMs}, and Asha’s payment is not confirmed.',
      'Vashi hands over instead. BKC leads after {electedAfterMs}, and the same payment goes through.',
    ],
    'slow-disk': [
      'BKC leads, and its disk turns slow. Asha pays, and BKC sends no heartbeats while it waits for fsync.',
      'The followers time out, and elect Andheri. Nothing has crashed, and no cable is cut.',
    ],
    'crashed-or-slow': [
      'BKC, the leader, crashes. Its heartbeats stop, so Andheri times out and is elected.',
      'Now BKC runs, but is cut off. The others hear the same silence, and do the same.',
    ],
    'partial-partition': [
      'Only the south has lost BKC, the leader. It asks for votes, but Andheri and Vashi still hear BKC, and refuse.',
      'BKC still reaches three of five, itself included. That is its majority, so Ravi can pay.',
    ],
    'reads-in-log': [
      'Ravi reads, then Asha pays. Her payment adds an entry to every log.',
      'The leader answers two more reads, and the logs still end at the same entry.',
    ],
    'lagging-follower': [
      'Andheri is cut off for a moment. Asha pays, and reads her new balance from the leader.',
      'Then she asks Andheri, which never got her payment. The old balance is back.',
      'With a session, Andheri knows that it is behind what she has seen, and asks the leader.',
    ],
    'knows-stale': [
      'Andheri is cut off, and misses Asha’s payment. Nothing tells it so, and it answers Ravi with the old balance.',
      'It does know how long the leader has been silent. Past its bound, it refuses.',
    ],
    'replicas-down': [
      'Two of five are down. QUORUM needs three, so Asha can pay.',
      'ALL needs five, so the same payment is refused.',
    ],
    'failed-write': [
      'A cut leaves Ravi’s payment at Andheri alone. It gets no quorum, and is not confirmed.',
      'Nothing undoes it. After the repair it spreads, and Ravi reads ₹500.',
    ],
    'returning-replica': [
      'Andheri is down, and misses Asha’s payment.',
      'It restarts, and at once answers Ravi from its own old copy.',
      'A QUORUM read asks two more replicas, and returns the newest of the three.',
    ],
    'write-at-one': [
      'Andheri is cut off. At ONE its own copy is enough, so Ravi is told Paid.',
      'It crashes before that only copy is on disk. Now no replica has the payment.',
    ],
    'quorum-levels': [
      'Two data centres are cut apart. LOCAL_QUORUM needs a majority of one’s own, so both sides pay.',
      'QUORUM needs a majority of all five. Only the north has it.',
      'EACH_QUORUM needs a majority in each, so nobody can pay.',
    ],
    preVote: [
      'Vashi hears nobody, and times out. It first asks whether it could win; all refuse, and BKC goes on leading.',
      'Without PreVote it raises its term at once. BKC, a healthy leader, sees that term and steps down.',
    ],
    checkQuorum: [
      'BKC leads, but hears nobody. It steps down, the others elect a leader, and Asha can pay.',
      'Without CheckQuorum it stays. Its heartbeats prevent an election, and Asha’s payment never reaches it.',
    ],
    readIndex: [
      'Andheri is cut off, and replaced as leader. It cannot confirm a majority, so it does not answer Ravi.',
      'Without ReadIndex the old leader answers at once, and misses Asha’s payment.',
    ],
    randomTimeouts: [
      'BKC, the leader, crashes. The timeouts differ, so one replica soon gets a majority.',
      'With equal timeouts several stand at once and split the votes, term after term.',
    ],
    raisedTimestamps: [
      'Ravi pays at Andheri, whose clock is ahead. Asha pays later. Her write is stamped above his, as by a logical clock.',
      'By the clock alone, her later write looks older. The replicas confirm it, and ignore it.',
    ],
    readRepair: [
      'Ravi’s payment is only at Andheri. His read copies it to the stale replicas that it asked, so Asha finds it too.',
      'Without read repair, Asha reads the old balance after Ravi has read the new.',
    ],
    hintedHandoff: [
      'Andheri misses Asha’s payment. Her replica keeps it as a hint, and delivers it after the repair.',
      'Without hints, or any other repair, Andheri stays stale.',
    ],
    antiEntropy: [
      'Andheri misses Asha’s payment, and hints are off. After the repair it compares its data with another replica’s, and catches up.',
      'Without anti-entropy nothing brings it the payment, and Ravi reads the old balance.',
    ],
    hedgedRequests: [
      'Asha’s read asks Worli, which has just crashed. It then asks the remaining replicas, and gets its quorum.',
      'Without hedging it waits for Worli and times out, although four replicas are running.',
    ],
    syncBeforeAck: [
      'Asha pays, then all five lose power. Her payment was on disk, so Ravi finds it after the restart.',
      'Without fsync all five copies were only in memory. The confirmed payment is gone.',
    ],
    'vote-not-persisted': [
      'BKC votes for Nariman Point, which wins term 1. Then BKC crashes.',
      'After its restart Vashi asks it, in the same term. BKC finds its vote on disk, and refuses.',
      'With the bug, BKC has forgotten, and votes again. Term 1 has two leaders.',
    ],
    'log-not-persisted-before-reply': [
      'The followers’ disks are slow, and the power fails before Asha’s payment is on them. She was never told Paid.',
      'With the bug they acknowledge from memory. Asha is told Paid, yet Ravi finds no payment.',
    ],
    'commit-old-term-by-counting': [
      'Asha’s payment of term 1 reaches a majority only in term 3. Andheri, which led term 2, has another entry there.',
      'Andheri returns, wins, and overwrites it. It was never committed, so no promise is broken.',
      'With the bug, the leader counts the copies and confirms it. It is overwritten all the same.',
    ],
    'majority-of-reachable': [
      'A partition leaves the leader in the south, with one follower. The north’s three elect their own.',
      'Both sides pay from ₹600. Only Ravi’s payment reaches three of five, so only his is confirmed.',
      'If a leader counts only the replicas that it reaches, two are enough. Both sides spend the same money.',
    ],
    'lease-with-drifting-clock': [
      'Andheri leads, with a slow clock, and is cut off. The others elect BKC.',
      'Asha pays at BKC. Andheri’s lease allowed for the drift, and has ended, so it does not answer Ravi.',
      'Without that margin, its slow clock says that the lease still runs. Ravi reads the old balance.',
    ],
    'direct-switch': [
      'Three voters are to become five, but only the north hears of it. The south has two of the old three.',
      'In joint consensus the north also needs a majority of the old three. Only Asha can pay.',
      'In one step, two of the old three and three of the new five are each a majority. Both confirm.',
    ],
    'hints-count-towards-quorum': [
      'W is 5 and R is 1. In the partition Asha’s payment is refused, so Ravi’s ₹600 is right.',
      'If hints count, two copies and three hints make five. The hints are in the south, so Ravi’s read misses the payment.',
    ],
    'first-answer-wins': [
      'Andheri has missed Asha’s payment. Ravi’s read asks three replicas, and returns the newest answer.',
      'With the bug it returns the first answer, which is Andheri’s own.',
    ],
    choice: [
      'A partition cuts the south’s two replicas off from the north’s three.',
      'Under CP, Asha’s side has no majority, and refuses her. Ravi’s side has one, and goes on.',
    ],
    backInTime: [
      null,
      null,
      null,
      'With W = 2, the usual quorum, the same happens: the write is still under way, and Bob reads 0 after Alice read 1.',
    ],
    overlap: [
      null,
      'Three wrote and three were read, out of five. So at least one did both, and Ravi finds the payment.',
    ],
    laterWins: [
      null,
      'After the repair every replica keeps the write with the later timestamp, Ravi’s. Asha’s is lost.',
    ],
    merged: ['Three cities are cut apart. Each counts only its own likes of one post.'],
    timedOut: [
      null,
      'The cut comes a little later. Asha sees the same timeout, but this time the money was taken.',
    ],
    retried: [
      'Asha’s answer is lost, and her phone retries with a new id. That looks like a new payment: {asha.debited} is taken.',
      'With the same id, the leader only repeats its answer: {asha.debited} is taken.',
    ],
  },
};

export type SceneMessages = typeof en;

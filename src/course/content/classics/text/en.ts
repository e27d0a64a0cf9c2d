/**
 * Texts of the classic scenes, which are short lessons that reproduce well-known figures. `credit`
 * names the paper or book of the figure.
 */

const RAFT =
  'After Ongaro and Ousterhout, “In Search of an Understandable Consensus Algorithm” (2014)';

export const en = {
  proof: {
    title: 'The proof of CAP',
    aim: 'Two runs that one replica cannot tell apart',
    credit:
      'After Gilbert and Lynch, “Brewer’s Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant Web Services” (2002), theorem 1',
    cut: 'Replicas G1 and G2 both hold 0, and a partition loses every message between them. Compare two runs.',
    write:
      'In the first run only, a client writes 1. To be available, G1 must confirm it, although G2 never hears of it.',
    read: 'In both runs G2 gets the same read and nothing else, so it gives the same answer. In the first run 0 is stale; in the second, correct.',
    theorem:
      'A cut-off replica cannot tell whether a write happened elsewhere, so it guesses or stays silent. No algorithm guarantees both linearizability and availability in a partition.',
  },
  'match-result': {
    title: 'The match result',
    aim: 'Alice has the score, and Bob, who asks later, does not',
    credit:
      'After Kleppmann, “Please stop calling databases CP or AP” (2015). Unlike in the source, the leader waits for one follower before it confirms',
    whistle:
      'The final ends 1–0, and the referee writes that to the leader. The other replicas, its followers, copy it. One of them lags.',
    alice:
      'Alice reloads the page, and her follower has the result. Suppose she calls it out to Bob: that happens outside the system, so no arrow shows it.',
    bob: 'Only then does Bob reload. For his follower the match is still on, at 0–0. A later read returned an older value: that is not linearizable.',
    tooLate:
      'The follower catches up, so the replicas are eventually consistent. No cable was cut: reading from a lagging follower was enough.',
    afterwards:
      'Reads from a lagging follower are not linearizable, even without a partition: after one client has seen a new value, another can get the old.',
  },
  'strict-quorum': {
    title: 'A quorum read that goes back in time',
    aim: 'A strict quorum that is not linearizable, and write-back',
    credit:
      'After Kleppmann, “Designing Data-Intensive Applications” (2017), figure 9-6. Write-back: Attiya, Bar-Noy and Dolev (1995)',
    write:
      'N = 3, W = 3, R = 2: quorums overlap. A write replaces the old value, 0, with 1. It reaches the first replica; two messages are slow.',
    alice:
      'While the write is under way, Alice asks the first two replicas. One has the new value and one the old. She takes the new.',
    bob: 'Both of Bob’s replicas have the old value. He gets it after Alice got the new one: not linearizable, although the quorums overlap.',
    writeBack:
      'Now the same with write-back, or blocking read repair: Alice’s read returns only once the second replica has the new value too.',
    bobAgain:
      'Alice left the new value on two replicas, so Bob cannot miss it. This history is linearizable; each read paid a second round trip.',
    afterwards:
      'R + W > N alone does not give linearizability. Before it answers, a read must also leave its value on enough replicas that no later read can miss it.',
  },
  election: {
    title: 'A Raft election',
    aim: 'Timeout, candidate, and the majority’s last vote',
    credit: `${RAFT}, section 5.2`,
    heartbeats:
      'BKC leads term 1: a term is the numbered period from one election to the next. Its heartbeats restart each follower’s random election timer.',
    crash: 'BKC crashes. The heartbeats stop, and the four timers run down.',
    candidate:
      'The first follower to time out becomes a candidate. It starts term 2, votes for itself, and asks the others for their votes.',
    majority:
      'Each replica has one vote in a term. The third vote of five arrives: that is a majority, and the candidate is the leader.',
    afterwards:
      'A Raft leader needs a majority’s votes, and each replica votes once in a term. Any two majorities overlap, so a term has at most one leader.',
  },
  'split-vote': {
    title: 'A split vote',
    aim: 'Two candidates, and no majority for either',
    credit: `${RAFT}, section 5.2`,
    two: 'BKC is down. Andheri and Worli time out together, and both ask for votes, as candidates. Every election starts a new term; this is term 1.',
    split:
      'Vashi and Nariman Point each vote for whoever asks first. Two votes each, and three are needed: term 1 has no leader.',
    again:
      'Timeouts are random, so a second tie is unlikely. One replica times out well before the others, and wins term 2.',
    afterwards:
      'In Raft a split vote costs time, never safety: the term has no leader, and another begins. Random timeouts make repeated splits unlikely.',
  },
  'two-leaders': {
    title: 'Two leaders',
    aim: 'Both take writes, and only one can commit',
    credit: `${RAFT}, extended version, sections 5.1, 5.3 and 8. As there, a leader does not step down by itself`,
    cut: 'Worli leads term 1: every election starts a new term. A partition leaves it with one follower, and nothing tells it to step down.',
    oneLeader: 'The leader is on the smaller side',
    elected:
      'The other three no longer hear Worli, so they elect BKC for term 2. Worli does not know. Now there are two leaders.',
    twoAtOnce: 'Each side has a leader',
    writes:
      'Both leaders store a payment. Ravi’s reaches three of five, so it is committed: final. Asha’s reaches two, so she keeps waiting.',
    oneCommits: 'Two leaders at once, but only one can commit',
    replaced:
      'After the repair Worli sees a higher term, steps down, and copies BKC. Asha’s payment is dropped. She was never told Paid, so no promise is broken.',
    repaired: 'After the repair, the higher term wins',
    afterwards:
      'Raft, the protocol shown here, can have two leaders in different terms. The old one commits nothing new, and steps down at the higher term.',
  },
  'figure-8': {
    title: 'Raft’s figure 8',
    aim: 'An entry on a majority is overwritten',
    credit: `${RAFT}, figure 8. Here each entry is a new leader’s no-op`,
    a: '(a) Every election starts a new term, and S1 leads term 2. It adds an entry to its log, at position (index) 2. That reaches only S2.',
    b: '(b) S1 crashes. S5 wins term 3 with the votes of S3 and S4, and puts a different entry at index 2.',
    c: '(c) S5 crashes. S1 returns, wins term 4, and copies its old entry to S3. That entry is on a majority, yet not committed.',
    d: '(d) S1 crashes. S5 wins term 5, since its log ends in a later term than its voters’. It overwrites index 2 on S2, S3 and the restarted S1, which loses index 3 too.',
    rule: 'So a leader commits by counting replicas only for entries of its own term. Had term 4’s entry reached a majority, S5 could not have won.',
    afterwards:
      'In Raft an entry on a majority is not always committed. A leader commits older terms’ entries only by getting one of its own term onto a majority.',
  },
};

const judgedRead = (old: string, newest: string) => ({
  ask: 'What will Bob see, and is the run then still linearizable?',
  fresh: `${newest}, yes`,
  allowed: `${old}, yes`,
  violation: `${old}, no`,
});

const BOB_READS = {
  ask: 'What will Bob see?',
  zero: 'The old 0',
  one: 'The new 1',
  nothing: 'No answer',
};

/** Texts of the scenes' guided versions, which add prediction questions. */
export const guidedSceneText = {
  'match-result-guided': {
    ...en['match-result'],
    ...judgedRead('0–0', '1–0'),
    bobBefore: 'Bob has heard the score from Alice. Now he reloads, and replica 3 gets his read.',
    tooLateBefore: 'The referee does not write the score again.',
    askLater: 'What will replica 3 hold a little later?',
    staysOld: 'Still the old score',
    catchesUp: 'The new score',
  },
  'election-guided': {
    ...en.election,
    majorityBefore: 'BKC is down, so its vote will never come.',
    ask: 'Can the candidate become leader?',
    needsAll: 'No, it needs every vote',
    needsMost: 'Yes, even without BKC',
  },
  'two-leaders-guided': {
    ...en['two-leaders'],
    writesBefore:
      'Asha is about to pay through Worli, the old leader, and Ravi through BKC, the new one.',
    ask: 'Whose payment is confirmed?',
    both: 'Both',
    neither: 'Nobody’s',
    ravi: 'Only Ravi’s',
  },
  'strict-quorum-guided': {
    ...en['strict-quorum'],
    ...judgedRead('Old value', 'New value'),
    bobBefore: 'Alice has read the new value. After her, Bob asks replicas 2 and 3.',
    bobAgainBefore: 'Again Bob asks replicas 2 and 3, this time after Alice’s write-back.',
  },
  'proof-guided': {
    ...en.proof,
    ...BOB_READS,
    readBefore: 'In the run with the write, Bob now asks G2. It runs under AP.',
  },
};

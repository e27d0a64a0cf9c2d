/**
 * Texts of the whiteboard's stories (short scripted lessons). `setup` is shown above the diagram,
 * and `credit` names the paper or book on which a story is based.
 */

const DDIA = 'After Kleppmann, “Designing Data-Intensive Applications” (2017), figure';
const PRIMARY = 'Worli is the primary, and replication is asynchronous';

export const en = {
  'board-proof': {
    title: 'The proof of CAP',
    aim: 'Answer on both sides of a partition, and one answer is stale',
    setup: 'AP: each replica answers alone',
    credit: 'After Gilbert and Lynch, “Brewer’s Conjecture …” (2002), theorem 1',
    write:
      'A partition separates the two replicas. To be available, Worli confirms Asha’s write, although BKC cannot hear of it.',
    read: 'BKC answers Ravi with 0: a stale read. Its only other choice was not to answer, which is not available.',
  },
  'board-quorum-read': {
    title: 'A quorum read that goes back in time',
    aim: 'The later read returns the older value',
    setup: 'N = 3, W = 3, R = 2, without read repair',
    credit: `${DDIA} 9-6`,
    write: 'Asha sends x = 1 to all three replicas. So far it has reached only Worli.',
    ravi: 'Worli and BKC answer Ravi’s read first. That is a quorum, and he takes the newer value, 1.',
    meera:
      'Meera begins later, and hears from BKC and Vashi. She gets 0: not linearizable, although R + W > N.',
  },
  'board-match-result': {
    title: 'The match result',
    aim: 'The match result, read from two followers',
    setup: PRIMARY,
    credit: 'After Kleppmann, “Please stop calling databases CP or AP” (2015)',
    write:
      'Asha, the referee, writes the result: x = 1. It reaches the follower BKC. Vashi’s copy is slow.',
    ravi: 'Ravi reads at BKC, and tells Meera the result.',
    meera:
      'Meera then reads at Vashi, where the match is still on. That is not linearizable, and it took no partition.',
  },
  'board-own-write': {
    title: 'Where did my write go?',
    aim: 'Read your writes, and monotonic reads',
    setup: PRIMARY,
    credit: `${DDIA}s 5-3 and 5-4`,
    write: 'Asha writes x = 1. The primary confirms it before either follower has a copy.',
    missed: 'She reloads, and the follower BKC answers 0. That breaks read your writes.',
    seen: 'The copy reaches BKC. She reloads again, and her write is there.',
    gone: 'Her next read goes to Vashi, and her write is gone again. That breaks monotonic reads. Reading at the primary would prevent both.',
  },
  'board-answer-first': {
    title: 'The answer before the question',
    aim: 'An effect overtakes its cause',
    setup: 'AP. x is the question, and y its answer',
    credit: `${DDIA} 5-5`,
    question: 'Asha posts a question: x = 1. It reaches BKC, but not yet Vashi.',
    answer: 'Ravi reads the question at BKC, and posts his answer: y = 1.',
    overtakes: 'His answer reaches Vashi first, and Meera reads it there.',
    missed:
      'She looks for the question, and finds none. Causal consistency would hide the answer until its question had arrived.',
  },
  'board-read-repair': {
    title: 'A read repairs a replica',
    aim: 'Read repair sends the newest value back',
    setup: 'N = 3, W = 2, R = 2, with asynchronous read repair',
    credit: `${DDIA} 5-10`,
    write: 'Asha’s write is confirmed once Worli and BKC have it. Vashi still holds 0.',
    read: 'Ravi hears 1 from BKC and 0 from Vashi. He takes the newer value, and now knows that Vashi is stale.',
    repair:
      'He sends Vashi the newer value: that is read repair. It mends only the keys that somebody reads.',
  },
  'board-retry': {
    title: 'A retry that counts twice',
    aim: 'An increment is not idempotent',
    setup: 'Worli is the primary, and has no deduplication',
    credit: 'After Ongaro, “Consensus: Bridging Theory and Practice” (2014), section 6.3',
    lost: 'Asha adds 1 to a counter. Worli applies it, but the answer is lost. She cannot tell whether it worked.',
    again: 'She sends the request again. Worli takes it for a new one, and adds 1 again.',
    twice:
      'Ravi reads 2, after one increment. With deduplication, Worli would recognise the request’s id, and only repeat its answer.',
  },
  'board-deposed-leader': {
    title: 'A deposed leader still answers',
    aim: 'Why a Raft leader checks its majority before a read',
    setup: 'Raft, with reads that the leader does not confirm',
    credit:
      'After Ongaro and Ousterhout, “In Search of an Understandable Consensus Algorithm” (2014), section 8',
    cut: 'Worli is the leader. A partition cuts it off, together with Asha.',
    elected:
      'BKC times out, and wins Vashi’s vote. Worli hears nothing, and believes that it still leads.',
    write: 'Ravi writes x = 1 at BKC. Two of the three replicas store it, so it is confirmed.',
    stale:
      'Worli answers Asha from its own copy: a stale read. With ReadIndex it would first ask a majority, and could not answer.',
  },
};

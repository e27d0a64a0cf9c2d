/** Language-independent glossary data: each term's name, source and example run. */
import type { Intervention } from '../../../engine/internal.ts';
import { mumbaiRun, payAt, readBalanceAt, secondsToMicros } from './small-runs.ts';
import type { GlossaryTerm } from '../../../ui/text/glossary-terms.ts';
import type { GlossaryExample } from './examples.ts';

type Source = readonly [authors: string, title: string, year: number];
type Entry = readonly [name: string, source: Source, example?: GlossaryExample];

// prettier-ignore
const SOURCES = {
  abadi: ['Abadi', 'Consistency Tradeoffs in Modern Distributed Database System Design', 2012],
  bailis: ['Bailis and Kingsbury', 'The Network is Reliable', 2014],
  brewer: ['Brewer', 'CAP Twelve Years Later: How the “Rules” Have Changed', 2012],
  dean: ['Dean and Barroso', 'The Tail at Scale', 2013],
  demers: ['Demers et al.', 'Epidemic Algorithms for Replicated Database Maintenance', 1987],
  demillo: ['DeMillo, Lipton and Sayward', 'Hints on Test Data Selection: Help for the Practicing Programmer', 1978],
  dynamo: ['DeCandia et al.', 'Dynamo: Amazon’s Highly Available Key-value Store', 2007],
  gifford: ['Gifford', 'Weighted Voting for Replicated Data', 1979],
  gilbert: ['Gilbert and Lynch', 'Brewer’s Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant Web Services', 2002],
  gray: ['Gray', 'Notes on Data Base Operating Systems', 1978],
  helland: ['Helland', 'Idempotence Is Not a Medical Condition', 2012],
  herlihy: ['Herlihy and Wing', 'Linearizability: A Correctness Condition for Concurrent Objects', 1990],
  hybinette: ['Hybinette and Fujimoto', 'Cloning Parallel Simulations', 2001],
  johnson: ['Johnson and Thomas', 'The Maintenance of Duplicate Databases (RFC 677)', 1975],
  critique: ['Kleppmann', 'A Critique of the CAP Theorem', 2015],
  kleppmann: ['Kleppmann', 'Designing Data-Intensive Applications', 2017],
  lamport: ['Lamport', 'Paxos Made Simple', 2001],
  nist: ['Swanson et al.', 'Contingency Planning Guide for Federal Information Systems (NIST SP 800-34 Rev. 1)', 2010],
  nygard: ['Nygard', 'Release It!', 2007],
  pbs: ['Bailis et al.', 'Probabilistically Bounded Staleness for Practical Partial Quorums', 2012],
  raft: ['Ongaro and Ousterhout', 'In Search of an Understandable Consensus Algorithm', 2014],
  sagas: ['Garcia-Molina and Salem', 'Sagas', 1987],
  shapiro: ['Shapiro et al.', 'Conflict-free Replicated Data Types', 2011],
  viotti: ['Viotti and Vukolić', 'Consistency in Non-Transactional Distributed Storage Systems', 2016],
  vogels: ['Vogels', 'Eventually Consistent', 2009],
} as const satisfies Record<string, Source>;

const ISLAND = ['mahim-causeway', 'dadar-sion-rail', 'harbour'];
const cut = (at: number, fibres = ISLAND): Intervention => ({
  kind: 'cut',
  at: secondsToMicros(at),
  fibres,
});
const heal = (at: number): Intervention => ({
  kind: 'heal',
  at: secondsToMicros(at),
  fibres: ISLAND,
});
const crash: Intervention = { kind: 'crash', at: secondsToMicros(2), host: 'bkc' };
const toAp: Intervention = { kind: 'switch', at: secondsToMicros(4), service: 'main', mode: 'ap' };

const TRAFFIC = { 'crowd.size': 12 };
const ALL_FIVE = { ...TRAFFIC, 'services.main.read': 5, 'services.main.write': 5 };
const NO_HINTS = { 'services.main.dynamo.hintedHandoff': false };
const NO_ROUNDS = { 'services.main.dynamo.antiEntropyInterval': 0 };
/** Settings that inject a Raft bug allowing two leaders. CheckQuorum is off, or the old leader would step down. */
const BUG = {
  'services.main.raft.bug': 'majority-of-reachable',
  'services.main.raft.checkQuorum': false,
};

const BOTH_PAY = [cut(1.5), payAt(3, 'asha', 400), payAt(3.2, 'ravi', 300)];
const STALE = [cut(1.5), payAt(3, 'asha', 400), readBalanceAt(3.2, 'ravi')];
const MISSED = [cut(1.5), payAt(3, 'asha', 400), heal(4)];
const BUSY = mumbaiRun('cp', [cut(4)], TRAFFIC);
/**
 * Cutting these fibres (network connections) leaves the leader connected to just one other replica.
 */
const AROUND_LEADER = ['mahim-causeway', 'dadar-sion-rail', 'sion-panvel-bridge', 'airoli'];
const TWO_LEADERS = mumbaiRun('cp', [cut(1.5, AROUND_LEADER), ...BOTH_PAY.slice(1)], BUG);
/** An example run with two simultaneous payments from a balance that covers only one. */
const CONTENDED = mumbaiRun('tunable', [payAt(2, 'asha', 400), payAt(2, 'ravi', 300)], {
  'services.main.read': 'SERIAL',
  'services.main.write': 'SERIAL',
});
const AFTER = secondsToMicros(4);

// prettier-ignore
export const GLOSSARY_ENTRIES: Readonly<Record<GlossaryTerm, Entry>> = {
  cap: ['CAP theorem', SOURCES.gilbert, { lesson: 'beat', step: 0 }],
  consistency: ['Consistency, linearizable', SOURCES.herlihy, { run: BUSY }],
  availability: ['Availability', SOURCES.gilbert, { run: BUSY }],
  partitionTolerance: ['Partition tolerance', SOURCES.gilbert, { run: BUSY }],
  partition: ['Network partition', SOURCES.bailis, { run: mumbaiRun('cp', [cut(1.5)]) }],
  cp: ['CP', SOURCES.critique, { run: mumbaiRun('cp', BOTH_PAY) }],
  ap: ['AP', SOURCES.critique, { run: mumbaiRun('ap', BOTH_PAY) }],
  ca: ['“CA”', SOURCES.brewer, { run: mumbaiRun('tunable', [cut(4)], ALL_FIVE) }],
  pacelc: ['PACELC', SOURCES.abadi, { lesson: 'sunny', step: 0 }],
  replica: ['Replica', SOURCES.kleppmann, { lesson: 'refuse', step: 0 }],
  mode: ['Mode', SOURCES.brewer, { run: mumbaiRun('cp', [cut(1.5), payAt(3, 'asha', 400), toAp, payAt(5, 'asha', 400)]) }],
  violation: ['Violation', SOURCES.herlihy, { run: mumbaiRun('ap', BOTH_PAY), from: AFTER, panel: 'why' }],
  staleRead: ['Stale read', SOURCES.pbs, { run: mumbaiRun('ap', STALE) }],
  latency: ['Latency, p50, p99', SOURCES.dean, { run: mumbaiRun('cp', [], TRAFFIC) }],
  models: ['Consistency models', SOURCES.viotti, { run: mumbaiRun('ap', STALE), from: AFTER, panel: 'ladder' }],
  eventual: ['Eventual consistency', SOURCES.vogels, { run: mumbaiRun('ap', MISSED) }],
  tunable: ['Tunable consistency; N, R, W', SOURCES.dynamo, { lesson: 'quorum', step: 0 }],
  quorum: ['Quorum', SOURCES.gifford, { lesson: 'lock', step: 2 }],
  paxos: ['Paxos, conditional write, SERIAL', SOURCES.lamport, { run: CONTENDED, panel: 'feed' }],
  ballot: ['Ballot', SOURCES.lamport, { run: CONTENDED, panel: 'inspector' }],
  lww: ['Last write wins (LWW)', SOURCES.johnson, { run: mumbaiRun('ap', [...BOTH_PAY, heal(4)]) }],
  crdt: ['CRDT', SOURCES.shapiro, { system: 'merging', demoId: 'together' }],
  hintedHandoff: ['Hinted handoff', SOURCES.dynamo, { run: mumbaiRun('ap', MISSED, NO_ROUNDS), panel: 'feed' }],
  readRepair: ['Read repair', SOURCES.dynamo, {
    run: mumbaiRun('tunable', [cut(1.5), payAt(3, 'ravi', 300), heal(4), readBalanceAt(6, 'asha')], { ...NO_HINTS, ...NO_ROUNDS }),
    panel: 'feed',
  }],
  antiEntropy: ['Anti-entropy', SOURCES.demers, { run: mumbaiRun('ap', MISSED, NO_HINTS), panel: 'feed' }],
  leader: ['Leader', SOURCES.raft, { run: mumbaiRun('cp', [crash]) }],
  term: ['Term', SOURCES.raft, { run: mumbaiRun('cp', [crash]), panel: 'feed' }],
  log: ['Log', SOURCES.raft, { run: mumbaiRun('cp', [payAt(2, 'asha', 100), payAt(3, 'ravi', 300)]), panel: 'inspector' }],
  splitBrain: ['Split brain', SOURCES.kleppmann, { run: TWO_LEADERS }],
  twoPhase: ['Two-phase commit (2PC)', SOURCES.gray, { system: 'upi', demoId: 'two-phase' }],
  saga: ['Saga', SOURCES.sagas, { system: 'upi', demoId: 'returned' }],
  idempotency: ['Idempotency', SOURCES.helland, { system: 'upi', demoId: 'pending' }],
  breaker: ['Circuit breaker', SOURCES.nygard, { system: 'upi-evening', demoId: 'storm-breaker' }],
  rpo: ['RPO', SOURCES.nist],
  rto: ['RTO', SOURCES.nist],
  branch: ['Branch', SOURCES.hybinette, {
    run: mumbaiRun('cp', [payAt(3, 'asha', 400)]),
    from: AFTER,
    branches: [{ name: null, run: mumbaiRun('cp', [cut(1.5), payAt(3, 'asha', 400)]), leftAt: AFTER, shownUntil: AFTER }],
    panel: 'time',
  }],
  bug: ['Injected bug', SOURCES.demillo, { run: TWO_LEADERS, panel: 'mistakes' }],
};

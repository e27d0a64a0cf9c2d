/** Checks each answer of `i18n/questions/en.ts` against the run that its question opens. */
import { expect, test } from 'vitest';
import { LESSONS, SECOND, scenesOf } from '../../../src/engine/index.ts';
import type { Run } from '../../../src/engine/index.ts';
import { CLASSIC_SCENES } from '../../../src/engine/internal.ts';
import { scriptOf, shortRunNamed } from '../../../src/engine/short-runs/list.ts';
import { QUESTIONS, QUESTION_IDS } from '../../../src/engine/short-runs/questions.ts';
import type { Question, QuestionId } from '../../../src/engine/short-runs/questions.ts';
import { shortRunOf } from '../../../src/engine/short-runs/script.ts';
import type { ShortRunScript } from '../../../src/engine/short-runs/script.ts';
import {
  HOSTS,
  SOUTH,
  cables,
  checks,
  electionTimers,
  machine,
  pays,
} from '../../../src/engine/short-runs/steps.ts';
import { SEEDS, played, withoutBug } from './played.ts';

type Played = ReturnType<typeof played>;

function stepAt(address: string, seed: number, offset = 0): { run: Run; until: number } {
  const [, id, number] = /^(.+)-(\d+)$/.exec(address)!;
  const lesson = [...LESSONS, ...CLASSIC_SCENES].find((one) => one.id === id)!;
  const { run, until } = scenesOf(lesson)[Number(number) - 1 + offset]!;
  return { run: { ...run, seed }, until };
}

/** The question's own run, and the others of which its answer speaks. */
function runsOf(question: Question, seed: number) {
  const { run, until } =
    'run' in question ? shortRunNamed(question.run, seed) : stepAt(question.step, seed);
  const shortRun = () => (question as Extract<Question, { run: unknown }>).run;
  return {
    ...played(run, until),
    beside: () => played(shortRunNamed(shortRun(), seed).beside!, until),
    sound: () => played(withoutBug(run), until),
    later: () => played(run, until + 3 * SECOND),
    /** The same script with other settings or faults, played until every request has ended. */
    changed(change: Partial<ShortRunScript>) {
      const script = scriptOf(shortRun());
      const service = { ...script.service, ...change.service };
      const other = shortRunOf({ ...script, ...change, service }, seed);
      return played(other.run, until + SECOND);
    },
    /** A step of the same lesson, counted from the question's. */
    step(offset: number) {
      const other = stepAt((question as { step: string }).step, seed, offset);
      return played(other.run, other.until);
    },
  };
}

const notesOf = ({ simulation }: Played, kind: string) =>
  simulation.notes.filter(({ note }) => note.kind === kind);
const outcomesOf = ({ requests }: Played) => requests.map(({ outcome }) => outcome);
const balances = ({ boards }: Played) => [...new Set(Object.values(boards))];
const leaders = ({ simulation }: Played) =>
  simulation.replicas.filter(({ slot }) => simulation.facts(slot)?.role === 'leader');
const electionsAfter = ({ elected }: Played, second: number) =>
  elected.filter(({ at }) => at > second * SECOND);
const UNANSWERED = expect.stringMatching(/^(refused|timedOut)$/);

function ownWriteNeedsSession(run: ReturnType<typeof runsOf>): void {
  expect(run.told).toEqual(['asha correct 500', 'asha correct 500', 'asha staleRead 600']);
  expect(run.changed({ service: { 'raft.session': true } }).told.at(-1)).toBe('asha correct 500');
}

function promotionLosesWrite(run: ReturnType<typeof runsOf>): void {
  expect(run.told).toEqual(['asha lostWrite 200', 'ravi otherAnomaly 300']);
  expect(balances(run)).toEqual([300]);
}

const CHECKS: Readonly<Record<QuestionId, (run: ReturnType<typeof runsOf>) => void>> = {
  'partition-or-shard'(run) {
    expect(run.simulation.run.interventions.some(({ kind }) => kind === 'cut')).toBe(true);
    expect(run.simulation.replicas.every(({ up }) => up)).toBe(true);
    expect(balances(run)).toEqual([500]);
  },
  'available-or-tolerant'(run) {
    expect(run.told.slice(1)).toEqual(['ravi refused', 'asha correct 400']);
    expect(run.outcomes.verdict).toBe('linearizable');
  },
  'all-three'(run) {
    expect(run.told).toEqual(['asha correct 100', 'ravi staleRead 500']);
    expect(run.step(1).told).toEqual(['ravi correct 500']);
  },
  'no-partition'(run) {
    const [alone, agreed] = [run.step(-1), run].map(({ outcomes }) => outcomes.latency.p50!);
    expect(agreed).toBeGreaterThan(5 * alone!);
    expect(run.outcomes.anomalies).toBe(0);
  },
  'during-partition'(run) {
    expect(outcomesOf(run)).toEqual(['refused', 'correct']);
    expect(run.step(1).requests.map(({ balance }) => balance)).toEqual([100, 200]);
  },
  relational(run) {
    promotionLosesWrite(run);
    const interventions = scriptOf('forced-failover').interventions.slice(0, 2);
    const waiting = run.changed({ service: { 'raft.members': HOSTS }, interventions });
    expect(outcomesOf(waiting)).toEqual([UNANSWERED]);
  },
  'majority-enough'(run) {
    expect(run.told).toEqual(['asha correct 500', 'ravi correct 500']);
    const interventions = [
      machine('crash', 0.8, 'andheri'),
      machine('crash', 0.8, 'vashi'),
      pays(1, 'asha'),
    ];
    expect(run.changed({ interventions }).told).toEqual(['asha correct 500']);
  },
  'two-sites'(run) {
    expect(run.told).toEqual(['asha refused', 'ravi refused']);
    const interventions = [...SOUTH.map((host) => machine('crash', 1, host)), pays(2.5, 'ravi')];
    const served = (replicas: number) =>
      run.changed({ settings: { replicas }, interventions }).outcomes.correct;
    expect([4, 5].map(served)).toEqual([0, 1]);
  },
  'minority-leader'(run) {
    expect(leaders(run)).toHaveLength(2);
    expect(run.told).toEqual(['asha waiting', 'ravi correct 300']);
  },
  'step-down'(run) {
    expect([run.step(-1), run].map((one) => leaders(one).length)).toEqual([2, 1]);
    expect(balances(run)).toEqual([300]);
  },
  'election-restriction'(run) {
    expect(run.told).toEqual(['asha correct 500', 'ravi correct 500']);
    // Andheri misses the payment, and is the first to stand.
    const behind = run.changed({
      interventions: [
        cables('cut', 0.9, 'andheri'),
        pays(1, 'asha'),
        machine('crash', 1.2, 'nariman-point'),
        cables('heal', 1.3, 'andheri'),
        checks(2.7, 'ravi'),
      ],
    });
    expect(behind.elected.map(({ host }) => host)).not.toContain('andheri');
    expect(behind.told).toEqual(['asha correct 500', 'ravi correct 500']);
  },
  election(run) {
    expect(leaders(run)).toHaveLength(0);
    expect(notesOf(run, 'became-candidate').length).toBeGreaterThan(0);
    expect(leaders(run.later())).toHaveLength(1);
  },
  'crashed-or-slow'(run) {
    expect(run.simulation.replicas.every(({ up }) => up)).toBe(true);
    const crashed = run.changed({ interventions: [machine('crash', 1.1, 'bkc')] });
    for (const one of [run, crashed])
      expect(electionsAfter(one, 1)).toMatchObject([{ host: 'andheri' }]);
  },
  'how-eventual'(run) {
    const values = ({ simulation }: Played) => {
      const { key } = simulation.history[0]!.op;
      return new Set(simulation.replicas.map(({ slot }) => simulation.held(slot, key)?.data)).size;
    };
    expect([run.step(-1), run].map(values)).toEqual([2, 1]);
  },
  'one-per-term'(run) {
    const terms = run.later().elected.map(({ term }) => term);
    expect(terms.length).toBeGreaterThan(1);
    expect(new Set(terms).size).toBe(terms.length);
  },
  'failover-time'(run) {
    const pause = electionsAfter(run, 2.5)[0]!.at - 2.5 * SECOND;
    expect(pause).toBeGreaterThan(150_000);
    expect(pause).toBeLessThan(SECOND);
  },
  'election-timeout'(run) {
    const withTimeout = (least: number) =>
      run.changed({
        service: { 'raft.electionTimeoutMin': least, 'raft.electionTimeoutMax': 1.5 * least },
      });
    expect(outcomesOf(run).at(-1)).toBe('correct');
    expect(withTimeout(20_000).outcomes.correct).toBe(0);
    expect(electionsAfter(withTimeout(SECOND), 2.5)[0]!.at).toBeGreaterThan(3.4 * SECOND);
  },
  'follower-write'(run) {
    expect(run.elected.findLast(({ at }) => at < 2.5 * SECOND)!.host).toBe('bkc');
    expect(run.told[0]).toBe('asha correct 500');
  },
  'replicas-down'(run) {
    expect(run.told[0]).toBe('asha correct 500');
    const interventions = [machine('crash', 1, 'andheri'), pays(1.8, 'asha')];
    const ofThree = run.changed({ settings: { replicas: 3 }, interventions });
    expect(ofThree.told).toEqual(['asha correct 500']);
    const all = run.changed({ service: { write: 'ALL' }, interventions });
    expect(outcomesOf(all)).toEqual([UNANSWERED]);
  },
  paxos(run) {
    expect(run.outcomes).toMatchObject({ correct: 2, anomalies: 0 });
    expect(balances(run.later())).toEqual([expect.toBeOneOf([200, 300])]);
  },
  'offline-edits'(run) {
    expect(run.told).toEqual(['asha lostWrite 100', 'ravi otherAnomaly 200']);
    expect(balances(run)).toEqual([200]);
  },
  'why-majority'(run) {
    expect(run.told).toEqual(['asha correct 200', 'ravi otherAnomaly 300']);
    expect(run.sound().told).toEqual(['asha waiting', 'ravi correct 300']);
  },
  'odd-count'(run) {
    expect(run.told).toEqual(['asha refused', 'ravi refused']);
    expect(run.beside().told).toEqual(['asha refused', 'ravi correct 500']);
    const survives = (replicas: number, ...down: string[]): boolean => {
      const interventions = [...down.map((host) => machine('crash', 1, host)), pays(2.5, 'asha')];
      return run.changed({ settings: { replicas }, interventions }).outcomes.correct === 1;
    };
    expect([2, 3, 4].map((count) => survives(count, 'andheri'))).toEqual([false, true, true]);
    expect(survives(4, 'andheri', 'bkc')).toBe(false);
  },
  'more-replicas'(run) {
    const five = run.beside();
    expect([...run.told, ...five.told]).toEqual(['asha correct 500', 'asha correct 500']);
    expect(five.requests[0]!.ms).toBeLessThan(run.requests[0]!.ms - 5);
  },
  'lost-quorum'(run) {
    expect(run.told).toEqual(['asha refused', 'ravi refused']);
    expect(run.beside().told).toEqual(['asha refused', 'ravi correct 600']);
  },
  'force-new-leader': promotionLosesWrite,
  'failover-loss': promotionLosesWrite,
  'split-brain'(run) {
    expect(leaders(run)).toHaveLength(2);
    expect(run.told).toEqual(['asha waiting', 'ravi correct 300']);
  },
  'old-leader'(run) {
    expect(leaders(run)).toHaveLength(1);
    expect(run.told).toEqual(['asha timedOut', 'ravi correct 300']);
    expect(balances(run)).toEqual([300]);
  },
  'committed-entry'(run) {
    expect(run.told).toEqual(['asha correct 500', 'ravi correct 500']);
    const beforeElection = played(run.simulation.run, run.elected[1]!.at - 1);
    expect(balances(beforeElection)).toEqual([undefined, 600]);
  },
  'uncommitted-entry'(run) {
    expect(run.elected.at(-1)!.host).toBe('worli');
    expect(run.told).toEqual(['asha timedOut', 'ravi correct 500']);
    const other = run.changed({
      service: electionTimers({ 'nariman-point': 0.2, andheri: 0.4 }, 1),
    });
    expect(other.told).toEqual(['asha timedOut', 'ravi correct 600']);
  },
  'older-term'(run) {
    const committed = ({ simulation }: Played) =>
      simulation.notes.some(({ note }) => note.kind === 'committed' && Number(note['index']) >= 2);
    expect(committed(run)).toBe(false);
    expect(notesOf(run.step(1), 'truncated').length).toBeGreaterThanOrEqual(3);
  },
  'during-election'(run) {
    expect(outcomesOf(run)).toEqual(['correct', UNANSWERED, 'correct']);
  },
  'leader-transfer'(run) {
    const [transferred, elected] = electionsAfter(run, 2);
    expect(transferred!.at - 2 * SECOND).toBeLessThan(100_000);
    expect(elected!.at - 2.5 * SECOND).toBeGreaterThan(150_000);
    expect(outcomesOf(run).slice(0, 2)).toEqual(['correct', UNANSWERED]);
    expect(run.outcomes.lostWrite).toBe(0);
  },
  'persisted-vote'(run) {
    expect(run.simulation.moments.doubleVote).not.toBeNull();
    expect(run.elected).toMatchObject([
      { host: 'nariman-point', term: 1 },
      { host: 'vashi', term: 1 },
    ]);
    expect(leaders(run)).toHaveLength(2);
    expect(run.sound().elected).toHaveLength(1);
  },
  'persisted-log'(run) {
    expect(run.told).toEqual(['asha correct 500', 'ravi staleRead 600']);
    expect(run.sound().told).toEqual(['asha timedOut', 'ravi correct 600']);
  },
  'slow-disk'(run) {
    expect(electionsAfter(run, 1)).toHaveLength(1);
    expect(electionsAfter(run.changed({ service: { 'raft.diskStallsLeader': false } }), 1)).toEqual(
      [],
    );
  },
  'pre-vote'(run) {
    expect(electionsAfter(run, 2)).toEqual([]);
    expect(electionsAfter(run.beside(), 2).length).toBeGreaterThan(1);
  },
  'check-quorum'(run) {
    expect(new Set(outcomesOf(run))).toEqual(new Set(['correct']));
    expect(new Set(outcomesOf(run.beside()))).toEqual(new Set(['timedOut']));
    expect(electionsAfter(run.beside(), 2)).toEqual([]);
  },
  'random-timeouts'(run) {
    expect(new Set(outcomesOf(run))).toEqual(new Set(['correct']));
    expect(notesOf(run.beside(), 'became-candidate').length).toBeGreaterThan(
      3 * notesOf(run, 'became-candidate').length,
    );
    expect(outcomesOf(run.beside())).toContain('refused');
  },
  'joint-consensus'(run) {
    expect(run.told).toEqual(['asha correct 200', 'ravi refused']);
    expect(run.beside().told).toEqual(['asha correct 200', 'ravi otherAnomaly 300']);
  },
  'leader-read'(run) {
    expect(run.told).toEqual(['asha correct 500', 'ravi timedOut']);
    expect(run.beside().told).toEqual(['asha correct 500', 'ravi staleRead 600']);
  },
  'lease-read'(run) {
    expect(outcomesOf(run)).toEqual(['correct', UNANSWERED]);
    expect(run.beside().told).toEqual(['asha correct 500', 'ravi staleRead 600']);
  },
  'follower-read'(run) {
    expect(run.told.at(-1)).toBe('bob staleRead 0');
    expect(run.simulation.run.interventions.some(({ kind }) => kind === 'cut')).toBe(false);
  },
  'own-write': ownWriteNeedsSession,
  'back-in-time': ownWriteNeedsSession,
  'quorum-overlap'(run) {
    expect(run.told).toEqual(['asha correct 500', 'ravi correct 500']);
    expect(run.step(2).outcomes.lostWrite).toBe(1);
  },
  'quorum-linearizable'(run) {
    expect(run.told).toEqual(['writer waiting', 'alice correct 1', 'bob otherAnomaly 0']);
  },
  'double-spend'(run) {
    expect(run.told).toEqual(['asha lostWrite 200', 'ravi otherAnomaly 300']);
    expect(run.step(3).outcomes).toMatchObject({ correct: 2, anomalies: 0 });
  },
  'failed-write'(run) {
    expect(run.told).toEqual(['ravi timedOut', 'ravi correct 500']);
  },
  'returning-replica'(run) {
    expect(run.told).toEqual(['asha correct 500', 'ravi staleRead 600']);
    expect(balances(run.later())).toEqual([500]);
    expect(run.changed({ service: { read: 'QUORUM' } }).told.at(-1)).toBe('ravi correct 500');
  },
  'catch-up'(run) {
    expect(run.told.at(-1)).toBe('ravi correct 500');
    expect(run.beside().told.at(-1)).toBe('ravi staleRead 600');
  },
  'sloppy-quorum'(run) {
    expect(run.told).toEqual(['asha refused', 'ravi correct 600']);
    expect(run.beside().told).toEqual(['asha correct 500', 'ravi staleRead 600']);
  },
  'power-loss'(run) {
    expect(run.told).toEqual(['asha correct 500', 'ravi correct 500']);
    expect(run.beside().told).toEqual(['asha lostWrite 500', 'ravi staleRead 600']);
  },
  conflict(run) {
    expect(run.told).toEqual(['asha lostWrite 100', 'ravi otherAnomaly 200']);
    expect(balances(run)).toEqual([200]);
  },
  'clock-skew'(run) {
    expect(run.told).toEqual(['ravi correct 500', 'asha correct 300', 'ravi correct 300']);
    expect(run.beside().told).toEqual([
      'ravi correct 500',
      'asha lostWrite 300',
      'ravi staleRead 500',
    ]);
  },
  'crdt-result'({ simulation }) {
    const likes = simulation.history.filter(
      ({ service, op, outcome }) => service === 'likes' && op.f === 'update' && outcome === 'ok',
    );
    const sum = (simulation.initialContent('likes', 'likes').data ?? 0) + likes.length;
    const counts = simulation.replicas.flatMap(
      ({ slot }) => simulation.held(slot, 'likes')?.data ?? [],
    );
    expect(likes.length).toBeGreaterThan(100);
    expect(counts).toEqual([sum, sum, sum]);
  },
  timeout(run) {
    expect(run.told).toEqual(['asha timedOut', 'ravi correct 400']);
    expect(run.step(-1).requests[0]!.outcome).toBe('timedOut');
  },
  retry(run) {
    expect(balances(run)).toEqual([400]);
    expect(balances(run.step(-1))).toEqual([200]);
  },
};

test('a run with fixed election timeouts can be given fewer replicas', () => {
  const { run, until } = shortRunOf({ ...scriptOf('committed-entry'), settings: { replicas: 3 } });
  expect(Object.keys(played(run, until).boards)).toHaveLength(3);
});

test.each(QUESTION_IDS)('the answer to %s holds in its run, on five seeds', (id) => {
  for (const seed of SEEDS) CHECKS[id](runsOf(QUESTIONS[id], seed));
});

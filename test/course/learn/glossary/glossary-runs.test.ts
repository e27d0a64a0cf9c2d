import { describe, expect, it, onTestFinished } from 'vitest';
import { builtInSystem, evaluateReading, planDemo } from '../../../../src/engine/internal.ts';
import { scenesOf } from '../../../../src/formats/lesson/scenes.ts';
import { evaluateLessonSteps } from '../../../../src/course/model.ts';
import type { RunEvent, RaftInspection, Simulation } from '../../../../src/engine/internal.ts';
import { modelReportOfRun } from '../../../../src/library.ts';
import { lessonControllerOf } from '../../../../src/course/lesson/lessons.ts';
import { enabledBugs } from '../../../../src/app/run/fault-status.ts';
import { secondsToMicros } from '../../../../src/course/learn/glossary/small-runs.ts';
import { createScreen } from '../../../../src/ui/kit/screen.ts';
import { GLOSSARY_ENTRIES } from '../../../../src/course/learn/glossary/entries.ts';
import { openGlossaryExample } from '../../../../src/course/learn/glossary/examples.ts';
import { en } from '../../../../src/ui/text/en.ts';
import { GLOSSARY_TERMS, type GlossaryTerm } from '../../../../src/ui/text/glossary-terms.ts';
import { openAppHarness } from '../../../app/app-harness.ts';
import { simulated } from '../../../ui/shell/runs.ts';
import { fakeLessonWorkers } from '../../../ports/task-workers.ts';
import { combineLessonProgress } from '../../../../src/course/lesson/progress.ts';

/** Opens a glossary term's example run. A demo needs its page to play, so its planned end stands in for it. */
function open(term: GlossaryTerm) {
  const harness = openAppHarness({ frameMs: 200 });
  const { app } = harness;
  onTestFinished(app.stop);
  const lessons = lessonControllerOf(app, fakeLessonWorkers().open);
  app.actions.skipOpening();
  harness.frame();
  const screen = createScreen();
  const example = GLOSSARY_ENTRIES[term][2]!;
  openGlossaryExample({ app, screen, words: en, language: 'en' }, example, 'Watch.');
  harness.until(({ seekStatus }) => seekStatus === null);
  let state = harness.state();
  if ('demoId' in example) {
    const system = builtInSystem(state.scenario.name)!;
    const demo = system.demos!.find(({ id }) => id === example.demoId)!;
    const { end } = planDemo({ ...state.run, system, demo, text: {} });
    state = { ...state, run: end.run, playhead: end.at };
  }
  return {
    state,
    progress: combineLessonProgress(lessons.grader.store.getState(), app.store.getState().guided),
  };
}

function shownBy({ state, progress: { lesson, stepIndex } }: ReturnType<typeof open>) {
  const at = (time: number): Simulation => simulated(state.run, secondsToMicros(time));
  /** Simulates the lesson through the current step and `steps` further steps. */
  const later = (steps: number): Simulation => {
    const { run, until } = scenesOf(lesson!)[stepIndex + steps]!;
    return simulated(run, until);
  };
  const now = (): Simulation => simulated(state.run, state.playhead);
  return { state, at, later, now, lesson };
}

const outcomes = ({ manualOperations, scenario }: Simulation) =>
  manualOperations.map(
    (operation) => `${scenario.clients[operation.client]!.id} ${operation.outcome}`,
  );
const balances = (it: Simulation) => it.replicas.map(({ slot }) => it.held(slot, 'wallet')?.data);
const rafts = (it: Simulation) =>
  it.replicas.flatMap(({ slot }) => (it.inside(slot) as RaftInspection | undefined) ?? []);
const leaders = (it: Simulation) => rafts(it).filter(({ role }) => role === 'leader');
const noted = <Kind extends RunEvent['kind']>({ chronicle }: Simulation, kind: Kind) =>
  chronicle
    .map(({ event }) => event)
    .filter((one): one is Extract<RunEvent, { kind: Kind }> => one.kind === kind);
const reading = (it: Simulation, name: string) =>
  evaluateReading(builtInSystem(it.scenario.name)!.readings[name]!, it).value!;
const accounts = (it: Simulation) => [reading(it, 'meera-balance'), reading(it, 'divya-balance')];
const SOUTH = new Set(['nariman-point', 'worli']);
/** For each partition side, whether the requests invoked between `from` and `to` seconds were answered. */
function answered({ history, scenario }: Simulation, from: number, to: number) {
  const asked = history.filter(
    ({ invokedAt: at }) => at > secondsToMicros(from) && at < secondsToMicros(to),
  );
  const isSouth = (client: number) => SOUTH.has(scenario.clients[client]!.host);
  const of = (south: boolean) => [
    ...new Set(
      asked
        .filter(({ client }) => isSouth(client) === south)
        .map(({ outcome }) => outcome === 'ok' || outcome === 'declined'),
    ),
  ];
  return { south: of(true), north: of(false) };
}
const all = (balance: number) => Array.from({ length: 5 }, () => balance);
const BOTH_PAID = ['asha ok', 'ravi ok'];

const CHECKS: Record<
  Exclude<GlossaryTerm, 'rpo' | 'rto'>,
  (shown: ReturnType<typeof shownBy>) => void
> = {
  cap: ({ lesson, later }) => {
    expect(later(0).replicas).toHaveLength(2);
    const { desk } = [...evaluateLessonSteps(lesson!)].findLast((marked) => marked.desk)!;
    expect(desk!.judged).toHaveLength(6);
    for (const { worlds } of desk!.judged)
      expect(worlds.some(({ oneStory, refused }) => !oneStory || refused.length > 0)).toBe(true);
  },
  consistency: ({ at }) => {
    const { verdict, operations, periods } = at(10).measures();
    expect([verdict, periods.length]).toEqual(['ok', 2]);
    expect(operations.ok).toBeGreaterThan(20);
  },
  availability: ({ at }) => {
    expect(answered(at(10), 1, 3.5)).toEqual({ south: [true], north: [true] });
    expect(answered(at(10), 5, 8)).toEqual({ south: [false], north: [true] });
  },
  partitionTolerance: ({ at }) => {
    const { verdict, formal } = at(10).measures();
    expect(verdict).toBe('ok');
    expect(formal.total.answered).toBeLessThan(formal.total.closed);
  },
  partition: ({ at }) => {
    const simulation = at(3);
    expect(simulation.cuts.filter((cut) => cut >= 0)).toHaveLength(3);
    expect(simulation.measures().periods).toHaveLength(2);
    expect(rafts(simulation).filter(({ leader }) => leader === null)).toHaveLength(2);
  },
  cp: ({ at }) => expect(outcomes(at(5))).toEqual(['asha failed', 'ravi ok']),
  ap: ({ at }) => {
    expect(outcomes(at(5))).toEqual(BOTH_PAID);
    expect(balances(at(5))).toEqual([200, 200, 300, 300, 300]);
  },
  ca: ({ at }) => {
    expect(answered(at(10), 1, 3.5)).toEqual({ south: [true], north: [true] });
    expect(answered(at(10), 4, 8)).toEqual({ south: [false], north: [false] });
  },
  pacelc: ({ later }) => {
    const ap = later(0);
    const cp = later(2);
    expect([ap.mode('main'), cp.mode('main')]).toEqual(['ap', 'cp']);
    expect(cp.measures().periods).toHaveLength(1);
    expect(cp.measures().latency.write.p50).toBeGreaterThan(5 * ap.measures().latency.write.p50!);
  },
  replica: ({ later }) => expect(balances(later(0))).toEqual(all(500)),
  mode: ({ at }) => {
    expect([at(3).mode('main'), at(6).mode('main')]).toEqual(['cp', 'ap']);
    expect(outcomes(at(6))).toEqual(['asha failed', 'asha ok']);
  },
  violation: ({ now }) => {
    expect(outcomes(now())).toEqual(BOTH_PAID);
    expect(now().measures().violations).toHaveLength(1);
  },
  staleRead: ({ at }) => {
    expect(outcomes(at(4))).toEqual(BOTH_PAID);
    expect(balances(at(4))).toEqual([200, 200, 600, 600, 600]);
    expect(at(4).measures().staleReads).toBe(1);
  },
  latency: ({ at, state }) => {
    const { p50, p99 } = at(10).measures().latency.write;
    expect(p99).toBeGreaterThan(p50!);
    const ap = simulated({ ...state.run, mode: 'ap' }, secondsToMicros(10));
    expect(ap.measures().latency.write.p99).toBeLessThan(p50!);
  },
  models: ({ now }) => {
    const { linearizable, sequential, causal } = modelReportOfRun(now()).rungs;
    const verdicts = [linearizable, sequential, causal].map(({ verdict }) => verdict);
    expect(verdicts).toEqual(['violated', 'ok', 'ok']);
  },
  eventual: ({ at }) => {
    expect(at(3.9).measures().agree).toBe(false);
    expect(balances(at(8))).toEqual(all(200));
  },
  tunable: ({ later }) => {
    expect(later(1).scenario.services['main']).toMatchObject({ read: 3, write: 3 });
    expect(outcomes(later(1))).toEqual(['asha failed', 'ravi ok']);
  },
  quorum: ({ later }) => {
    const simulation = later(0);
    expect(simulation.scenario.services['main']).toMatchObject({ read: 3, write: 3 });
    expect(outcomes(simulation)).toEqual(BOTH_PAID);
    expect(simulation.measures()).toMatchObject({ verdict: 'violated', periods: [{}] });
  },
  lww: ({ at }) => {
    expect(balances(at(8))).toEqual(all(300));
    expect(at(8).measures().lostWrites).toMatchObject([{ data: 200, cause: 'concurrent-lww' }]);
  },
  crdt: ({ now }) => {
    const simulation = now();
    const [likes, ...signs] = ['ok', 'lost', 'lowest', 'highest'].map((name) =>
      reading(simulation, `likes-${name}`),
    );
    expect(simulation.measures().periods.length).toBeGreaterThan(2);
    expect(likes).toBeGreaterThan(100);
    expect(signs).toEqual([0, likes, likes]);
  },
  hintedHandoff: ({ at }) => {
    expect(noted(at(3.9), 'hint-stored')).not.toEqual([]);
    expect(noted(at(3.9), 'hint-handed-off')).toEqual([]);
    expect(noted(at(8), 'hint-handed-off')).not.toEqual([]);
    expect(balances(at(8))).toEqual(all(200));
  },
  paxos: ({ at }) => {
    const { operation } = noted(at(5), 'paxos-lost')[0]!;
    expect(at(5).operation(operation)).toMatchObject({ outcome: 'declined' });
    expect(at(5).manualOperations.filter(({ outcome }) => outcome === 'ok')).toHaveLength(1);
  },
  ballot: ({ at }) => {
    const { higher, operation } = noted(at(5), 'paxos-lost')[0]!;
    const again = noted(at(5), 'paxos-prepared').findLast((one) => one.operation === operation)!;
    expect(again.ballot[0]).toBeGreaterThan(higher[0]);
  },
  readRepair: ({ at }) => {
    expect(balances(at(5.9))).toEqual([600, 600, 300, 300, 300]);
    expect(noted(at(7), 'read-repaired')).not.toEqual([]);
    expect(balances(at(7))).toEqual(all(300));
  },
  antiEntropy: ({ at }) => {
    expect(balances(at(4))).toEqual([200, 200, 600, 600, 600]);
    const simulation = at(10);
    expect(noted(simulation, 'anti-entropy-found-difference')).not.toEqual([]);
    expect(noted(simulation, 'hint-handed-off')).toEqual([]);
    expect(balances(simulation)).toEqual(all(200));
  },
  leader: ({ at }) => {
    const hosts = (it: Simulation) =>
      leaders(it).map(({ leader }) => it.scenario.hosts[leader!]!.id);
    expect(hosts(at(1.9))).toEqual(['bkc']);
    expect(hosts(at(4))).toEqual([expect.not.stringMatching('bkc')]);
  },
  term: ({ at }) => expect(leaders(at(4))[0]!.term).toBeGreaterThan(leaders(at(1.9))[0]!.term),
  log: ({ at }) => {
    const logs = rafts(at(4)).map(({ entries }) => entries);
    expect(logs[0]!.filter(({ kind }) => kind === 'command')).toHaveLength(2);
    expect(logs).toEqual(all(0).map(() => logs[0]));
  },
  splitBrain: ({ at }) => {
    expect(leaders(at(4))).toHaveLength(2);
    expect(outcomes(at(4))).toEqual(BOTH_PAID);
  },
  twoPhase: ({ now, at }) => {
    const simulation = now();
    const acts = noted(simulation, 'called').map(({ act }) => act);
    expect(acts).toEqual(expect.arrayContaining(['hold-to-take', 'hold-to-give']));
    expect(outcomes(simulation)).toEqual(['meera declined']);
    expect(accounts(simulation)).toEqual(accounts(at(3)));
    expect(reading(simulation, 'money-created')).toBe(0);
  },
  saga: ({ now, at }) => {
    const acts = new Set(noted(now(), 'called').map(({ act }) => act));
    expect([...acts]).toEqual(['take', 'give', 'undo']);
    expect(accounts(now())).toEqual(accounts(at(3)));
    expect(now().flows!.seen('switch').endedLate.other).toBe(1);
  },
  idempotency: ({ now, at }) => {
    expect(noted(now(), 'called')).toContainEqual(
      expect.objectContaining({ act: 'give', again: true }),
    );
    expect(reading(now(), 'divya-balance')).toBe(reading(at(3), 'divya-balance') + 300);
  },
  breaker: ({ now }) => {
    const simulation = now();
    expect(simulation.history.map(({ why }) => why)).toContain('breaker-open');
    expect(noted(simulation, 'breaker')[0]?.state).toBe('open');
  },
  branch: ({ state, now }) => {
    expect(outcomes(now())).toEqual(['asha ok']);
    const other = state.branches.at(-1)!;
    expect(outcomes(simulated(other.run, other.shownUntil))).toEqual(['asha failed']);
  },
  bug: ({ state, at }) => {
    expect(enabledBugs(state.scenario)).toHaveLength(1);
    expect(at(4).measures().verdict).toBe('violated');
    const settings = state.run.settings.filter(({ path }) => !path.endsWith('.bug'));
    expect(simulated({ ...state.run, settings }, secondsToMicros(4)).measures().verdict).toBe('ok');
  },
};

describe('the glossary’s example simulations', () => {
  it('every entry except RPO and RTO has an example', () => {
    expect(GLOSSARY_TERMS.filter((term) => !GLOSSARY_ENTRIES[term][2])).toEqual(['rpo', 'rto']);
  });

  it.each(Object.entries(CHECKS))(
    'the example for the entry `%s` shows the behaviour that the entry defines',
    (term, check) => {
      expect.hasAssertions();
      check(shownBy(open(term as GlossaryTerm)));
    },
  );
});

/** Each scene's decisive moment is searched for in its run, event by event, without a look at its steps. */
import { describe, expect, test } from 'vitest';
import { CLASSIC_SCENES } from '../../../../src/course/content/classics/index.ts';
import { createSimulation, resolveScenario } from '../../../../src/engine/internal.ts';
import { parseLesson, evaluateLessonSteps } from '../../../../src/course/model.ts';
import { scenesOf, withSeed } from '../../../../src/formats/lesson/scenes.ts';
import type { Micros, RaftInspection, Run, Simulation } from '../../../../src/engine/internal.ts';
import type { Lesson } from '../../../../src/formats/lesson/types.ts';
import { textKeysOfStep } from '../../../../src/course/model/lesson/step-checks.ts';
import { LINK_LANGUAGES } from '../../../../src/formats/link/link.ts';
import { readShortFragment } from '../../../../src/formats/link/short-address.ts';
import { loadLessonText } from '../../../../src/course/lesson/views/text/load.ts';
import { SCENE_STEPS } from '../../../limits.ts';

const SEEDS = [1, 2, 3, 4, 5];
const SEARCHED: Micros = 4_000_000;

/** Makes a test that is asked after every event of one run, and may remember what it saw. */
type Finder = (run: Run) => (simulation: Simulation) => boolean;

function find(run: Run, finder: Finder): Micros | null {
  const simulation = createSimulation(run);
  const isThere = finder(run);
  while (simulation.now < SEARCHED) {
    simulation.runUntil(Math.min(SEARCHED, Math.max(simulation.now + 1, simulation.nextAt())));
    if (isThere(simulation)) return simulation.now;
  }
  return null;
}

const running = (simulation: Simulation) =>
  simulation.replicas.flatMap(
    ({ slot }) => (simulation.inside(slot) as RaftInspection | undefined) ?? [],
  );
const inRole = (simulation: Simulation, role: string) =>
  running(simulation).filter((state) => state.role === role);
/** The logs on disk, of stopped replicas too. */
const logs = ({ replicas, writes }: Simulation) =>
  replicas
    .map(({ slot }) => writes.ofReplica(slot).log)
    .map((log) => log.entries.slice(0, log.length));
const requestOf = ({ manualOperations, scenario }: Simulation, client: string) =>
  manualOperations.find((operation) => scenario.clients[operation.client]!.id === client);
const holders = (simulation: Simulation, client: string): number =>
  logs(simulation).filter((log) =>
    log.some(({ request }) => request && request.id === requestOf(simulation, client)?.id),
  ).length;
const isLinearizable = (simulation: Simulation) => simulation.measures().violations.length === 0;

/** What Alice and Bob read, if Bob began after Alice had finished. */
function readInTurn(simulation: Simulation): string | null {
  const alice = requestOf(simulation, 'alice');
  const bob = requestOf(simulation, 'bob');
  const isInTurn =
    alice?.outcome === 'ok' && bob?.outcome === 'ok' && alice.finishedAt < bob.invokedAt;
  return isInTurn ? `${alice.seen!.data} then ${bob.seen!.data}` : null;
}

const lastVote: Finder = () => {
  let votesBefore = new Map<number, number>();
  return (simulation) => {
    const isElected = inRole(simulation, 'leader').some(
      ({ term }) => term > 1 && votesBefore.get(term) === 2,
    );
    votesBefore = new Map(
      inRole(simulation, 'candidate')
        .toSorted((a, b) => a.votes.length - b.votes.length)
        .map(({ term, votes }) => [term, votes.length]),
    );
    return isElected && running(simulation).length === 4;
  };
};

const tie: Finder = () => (simulation) =>
  running(simulation).every(({ term, votedFor }) => term === 1 && votedFor !== null) &&
  inRole(simulation, 'candidate').filter(({ votes }) => votes.length === 2).length === 2;

const oneCommits: Finder = () => (simulation) =>
  new Set(inRole(simulation, 'leader').map(({ term }) => term)).size === 2 &&
  requestOf(simulation, 'ravi')?.outcome === 'ok' &&
  holders(simulation, 'ravi') === 3 &&
  !requestOf(simulation, 'asha')?.outcome &&
  holders(simulation, 'asha') === 2;

const replaced: Finder = () => {
  let wasLogged = false;
  return (simulation) => {
    wasLogged ||= holders(simulation, 'asha') === 2;
    return (
      wasLogged &&
      holders(simulation, 'asha') === 0 &&
      holders(simulation, 'ravi') === 5 &&
      requestOf(simulation, 'asha')!.outcome !== 'ok'
    );
  };
};

const overwritten: Finder = () => {
  let wasOnMajority = false;
  let wasCommitted = false;
  return (simulation) => {
    const copies = logs(simulation).filter((log) => log[2]?.term === 2).length;
    wasOnMajority ||= copies >= 3;
    wasCommitted ||= running(simulation).some(
      ({ commitIndex, entries }) => commitIndex >= 2 && entries[2]!.term === 2,
    );
    return wasOnMajority && !wasCommitted && copies === 0;
  };
};

const staleScore: Finder = () => (simulation) =>
  readInTurn(simulation) === '10 then 0' &&
  !isLinearizable(simulation) &&
  simulation.messages.lost === 0;

const duringWrite =
  (reads: string, linearizable: boolean): Finder =>
  () =>
  (simulation) =>
    readInTurn(simulation) === reads &&
    !requestOf(simulation, 'writer')!.outcome &&
    simulation.replicaHosts('main', 'x').length === 3 &&
    ['alice', 'bob'].every((id) => requestOf(simulation, id)!.reply!.answeredBy.length === 2) &&
    isLinearizable(simulation) === linearizable;

const indistinguishable: Finder = (run) => {
  const interventions = run.interventions.filter(
    (intervention) => intervention.kind !== 'invoke' || intervention.client !== 'writer',
  );
  const other = createSimulation({ ...run, interventions });
  let isAlike = true;
  return (simulation) => {
    other.runUntil(simulation.now);
    isAlike &&= JSON.stringify(simulation.inside(1)) === JSON.stringify(other.inside(1));
    const write = requestOf(simulation, 'writer');
    const read = requestOf(simulation, 'bob');
    return (
      isAlike &&
      write?.outcome === 'ok' &&
      read?.outcome === 'ok' &&
      write.finishedAt < read.invokedAt &&
      read.seen!.data === requestOf(other, 'bob')!.seen!.data &&
      isLinearizable(other) &&
      !isLinearizable(simulation)
    );
  };
};

/** One for each decisive step. */
const MOMENTS: Readonly<Record<string, readonly Finder[]>> = {
  proof: [indistinguishable],
  'match-result': [staleScore],
  'strict-quorum': [duringWrite('1 then 0', false), duringWrite('1 then 1', true)],
  election: [lastVote],
  'split-vote': [tie],
  'two-leaders': [oneCommits, replaced],
  'figure-8': [overwritten],
};

const decisiveSteps = (lesson: Lesson) =>
  scenesOf(lesson).filter((_, index) => lesson.steps[index]!.decisive);

describe.each(CLASSIC_SCENES)('the scene $id', (lesson) => {
  const finders = MOMENTS[lesson.id]!;

  test.each(SEEDS)('has its decisive moment with seed %i, and its assertions hold', (seed) => {
    const seeded = withSeed(lesson, seed);
    const found = decisiveSteps(seeded).map(({ run }, at) => find(run, finders[at]!));
    expect(found).toEqual(finders.map(() => expect.any(Number)));
    expect([...evaluateLessonSteps(seeded)].filter(({ holds }) => !holds)).toEqual([]);
  });

  test('reaches each decisive moment during the step that stops for it, in at most six steps', () => {
    expect(lesson.steps.length).toBeLessThanOrEqual(SCENE_STEPS);
    for (const [at, { run, from, until }] of decisiveSteps(lesson).entries()) {
      const moment = find(run, finders[at]!);
      expect(moment).toBeGreaterThan(from);
      expect(moment).toBeLessThanOrEqual(until);
    }
    expect([...evaluateLessonSteps(lesson)].filter(({ holds }) => !holds)).toEqual([]);
  });

  test.each(LINK_LANGUAGES)('is a valid lesson file with a credit, in %s', async (language) => {
    const all: Record<string, Record<string, string>> = (await loadLessonText(language)).lessons;
    const written = { ...lesson, text: { [language]: all[lesson.id]! } };
    expect(parseLesson(JSON.parse(JSON.stringify(written)))).toEqual({ ok: true, value: written });
    const keys = ['title', 'aim', 'credit', ...lesson.steps.flatMap(textKeysOfStep)];
    expect(Object.keys(all[lesson.id]!)).toEqual([...new Set(keys)]);
  });

  test('has a short address for each step', () => {
    expect(readShortFragment(`${lesson.id}-2`)?.lesson).toMatchObject({
      source: lesson.id,
      step: 1,
    });
  });
});

const runOf = (id: string): Run =>
  decisiveSteps(CLASSIC_SCENES.find((scene) => scene.id === id)!)[0]!.run;

test.each([
  ['proof', 'mode', 'cp'],
  ['match-result', 'raft.reads', 'read-index'],
  ['strict-quorum', 'readRepair', 'blocking'],
  ['split-vote', 'raft.start.worli.elapsed', 0],
  ['two-leaders', 'raft.checkQuorum', true],
] as const)('the moment of %s is not found once %s is %s', (id, path, value) => {
  const settings = [{ path: `services.main.${path}`, value }];
  expect(find({ ...runOf(id), settings }, MOMENTS[id]![0]!)).toBeNull();
});

test('no election is found while the leader runs', () => {
  expect(find({ ...runOf('election'), interventions: [] }, lastVote)).toBeNull();
});

test('in figure 8, S5 cannot win once the entry of term 4 has reached a majority', () => {
  const run = runOf('figure-8');
  const interventions = run.interventions.filter(
    ({ kind, at }) => kind !== 'block' || at < 1_000_000,
  );
  const leadsAgain: Finder = () => (simulation) =>
    simulation.facts(4)?.role === 'leader' && simulation.facts(4)!.term > 3;
  expect(find(run, leadsAgain)).not.toBeNull();
  expect(find({ ...run, interventions }, leadsAgain)).toBeNull();
  expect(find({ ...run, interventions }, overwritten)).toBeNull();
});

test.each([
  [1, 1],
  [64, 2],
])('with maxEntries %i, the longest AppendEntries of figure 8 has %i', (value, longest) => {
  const sizes = new Set<number>();
  const settings = [{ path: 'services.main.raft.maxEntries', value }];
  find({ ...runOf('figure-8'), settings }, () => (simulation) => {
    for (const { payload } of simulation.flights(0))
      sizes.add((payload as { entries?: unknown[] }).entries?.length ?? 0);
    return false;
  });
  expect(Math.max(...sizes)).toBe(longest);
});

test.each([149_000, 3_001_000])(
  'a fixed timeout of %i µs, outside the range, is refused',
  (value) => {
    const path = 'services.main.raft.start.S1.timeout';
    expect(resolveScenario({ ...runOf('figure-8'), settings: [{ path, value }] })).toMatchObject({
      ok: false,
      problem: { kind: 'contradicts', path: expect.stringContaining(path) },
    });
  },
);

test.each(SEEDS)('the logs of figure 8 are the paper’s after each step, with seed %i', (seed) => {
  const lesson = withSeed(
    CLASSIC_SCENES.find(({ id }) => id === 'figure-8')!,
    seed,
  );
  const panels = scenesOf(lesson).map(({ run, until }) => {
    const simulation = createSimulation(run);
    simulation.runUntil(until);
    return logs(simulation)
      .map((log) =>
        log
          .slice(1)
          .map(({ term }) => term)
          .join(''),
      )
      .join(' ');
  });
  // The paper leaves out S5's entry of term 5.
  expect(panels.slice(0, 4)).toEqual([
    '12 12 1 1 1',
    '12 12 1 1 13',
    '124 12 12 1 13',
    '13 13 13 13 135',
  ]);
});

test.each(LINK_LANGUAGES)(
  'lessons and scenes use no term of Raft that they do not teach, in %s',
  async (language) => {
    const all: Record<string, Record<string, string>> = (await loadLessonText(language)).lessons;
    for (const [id, words] of Object.entries(all))
      expect(Object.values(words).join(), id).not.toMatch(/PreVote|CheckQuorum|AppendEntries/);
    // A scene can be opened alone, so each that counts terms says in its first caption what one is.
    for (const { id, steps } of CLASSIC_SCENES.filter((scene) =>
      /term \d/.test(Object.values(all[scene.id]!).join()),
    ))
      expect(all[id]![steps[0]!.caption!], id).toMatch(
        /term\b.*(election|चुनाव)|(election|चुनाव).*term\b/i,
      );
  },
);

import { beforeAll, describe, expect, test } from 'vitest';
import { SafetySearch } from '../../../../src/tools/model/challenge/explore/explore.ts';
import { RULES_BY_CHALLENGE } from '../../../../src/tools/model/challenge/rules.ts';
import { scenarioForBugSearch } from '../../../../src/tools/model/challenge/schedules.ts';
import { CHALLENGES, searchForProtocolBugs, testChallenge } from '../../../../src/tools/model.ts';
import { HandlerResultCache } from '../../../../src/engine/protocol/custom/event-cache.ts';
import { loadSandbox } from '../../../../src/engine/protocol/custom/load.ts';
import { LINK_DEFAULTS, decodeLink, encodeLink } from '../../../../src/formats/link/link.ts';
import { COURSE_RAFT, DEVELOPMENT_BUGS, undeclared } from './planted-bugs.ts';
import { edited, runOf, simulate } from '../../../engine/protocol/custom/protocols.ts';

beforeAll(loadSandbox);

const bug = (name: string) => DEVELOPMENT_BUGS.find((one) => one.name.startsWith(name)).source;
const searched = (source: string, search = {}) => [
  ...searchForProtocolBugs({ custom: { source }, search }),
];

describe('a failure', () => {
  const source = bug('erases its vote when it hears');
  let found;
  beforeAll(() => void (found = searched(source).at(-1).counterexample));

  test('names the property, and the two states that break it', () => {
    const [first, second] = found.raft.witnesses;
    expect(found.kind).toBe('election-safety');
    expect(second).toMatchObject({ role: 'leader', term: first.term });
    expect(second.replica).not.toBe(first.replica);
  });

  test('is the same in another search', () => {
    expect(searched(source).at(-1).counterexample.run).toEqual(found.run);
  });

  test('is short, and replays from a link', () => {
    expect(found.run.interventions.length).toBeLessThan(20);
    const opened = decodeLink(encodeLink({ ...LINK_DEFAULTS, run: found.run }).value).value.run;
    for (const { replica, at, term } of found.raft.witnesses)
      expect(simulate(opened, (at + 0.5) / 1e6).facts(replica)).toMatchObject({
        role: 'leader',
        term,
      });
  });

  test('has the step with the bug in its cause, with the lines of the code', () => {
    const { steps, failing } = found.cause;
    const erasing = steps.find(
      ({ trigger, changes }) =>
        trigger.message?.kind === 'AppendEntries' &&
        changes.some(({ field, after }) => field === 'disk.votedFor' && after === 'null'),
    );
    const line = (number: number) => source.split('\n')[number - 1];
    expect(line(erasing.handlerLine)).toContain('function onMessage');
    expect(line(erasing.sent[0].line)).toContain('node.send(from');
    const elected = steps.find(({ id }) => failing.includes(id));
    expect(line(elected.calls[0].line)).toContain('becomeLeader(node)');
    expect(steps.filter(({ id }) => failing.includes(id))).toMatchObject([
      { declared: { role: 'leader' } },
      { declared: { role: 'leader' } },
    ]);
  });
});

test('a register in memory passes the fixed runs, and fails the search', () => {
  const input = { challenge: 'survive-a-crash', custom: { source: bug('keeps its register') } };
  expect([...testChallenge(input)].at(-1).kind).toBe('passed');
  expect([...testChallenge({ ...input, search: {} })].at(-1).counterexample.kind).toBe(
    'not-linearizable',
  );
});

test('an exception that only a rare order causes comes with its run', () => {
  const source = edited(
    COURSE_RAFT,
    '    node.list.truncate(index - 1);',
    "    if (index <= node.list.length) throw new Error('conflict');",
  );
  const { kind, problem, failing } = searched(source).at(-1);
  expect([kind, problem.cause]).toEqual(['error', 'exception']);
  expect(() => simulate(failing.run, failing.at / 1e6 + 0.001)).toThrow('conflict');
});

test('a pass says what it covered, after progress that only grows', () => {
  const all = searched(COURSE_RAFT, { effort: 0.015 });
  const shares = all.slice(0, -1).map(({ share }) => share);
  expect(shares.length).toBeGreaterThan(1);
  expect(shares).toEqual(shares.toSorted((a, b) => a - b));
  expect(all.at(-1).coverage).toMatchObject({
    runs: all.at(-1).runCount,
    faults: { crashes: true },
    excusedRuns: 0,
  });
  expect(all.at(-1).coverage.properties).toHaveLength(5);
  expect(searched(undeclared(COURSE_RAFT), { effort: 0.001 }).at(-1).coverage.properties).toEqual(
    [],
  );
});

test.each([
  ['log', ', log: node.list', ['election-safety']],
  ['commitIndex', ', commitIndex };', ['election-safety', 'leader-append-only', 'log-matching']],
])(
  'without %s in the declaration, a pass claims less, and a later stage asks for it',
  (field, text, properties) => {
    const source = edited(COURSE_RAFT, text, field === 'log' ? '' : ' };');
    expect(searched(source, { effort: 0.001 }).at(-1).coverage.properties).toEqual(properties);
    expect([...testChallenge({ challenge: 'raft-replication', custom: { source } })]).toMatchObject(
      [{ problem: { cause: 'bad-declaration', detail: `${field} = undefined`, line: 5 } }],
    );
  },
);

const declaring = (fields: string, source = COURSE_RAFT) =>
  edited(source, ', commitIndex };', `, commitIndex, ${fields} };`);

test.each([
  ['log: [], commitIndex: 0', ['election-safety']],
  ["role: 'follower'", ['log-matching', 'state-machine-safety']],
])(
  'a declaration that always has %s passes only the properties that were tested',
  (fields, properties) => {
    expect(searched(declaring(fields), { effort: 0.003 }).at(-1).coverage.properties).toEqual(
      properties,
    );
  },
);

test.each(CHALLENGES.slice(-3))(
  '$id refuses a declaration that never shows a commit',
  ({ id, solution }) => {
    const custom = { source: declaring('commitIndex: 0', solution) };
    expect([...testChallenge({ challenge: id, custom })].at(-1).problem).toMatchObject({
      cause: 'empty-declaration',
      line: 5,
    });
  },
);

test('a stage refuses code without the declaration', () => {
  const custom = { source: undeclared(COURSE_RAFT) };
  expect([...testChallenge({ challenge: 'raft-election', custom })]).toMatchObject([
    { problem: { cause: 'no-declaration' } },
  ]);
});

test.each([
  [
    'raft-replication',
    'commits without a majority',
    /const index = matchIndex.*/.exec(COURSE_RAFT)[0],
    'const index = node.list.length;',
  ],
  [
    'raft-restarts',
    'empties its log at a restart',
    '...node.disk };',
    '...node.disk }; node.list.truncate(0);',
  ],
  [
    'raft-replication',
    'truncates without a conflict',
    '  entries.forEach(',
    '  node.list.truncate(prevLogIndex);\n  entries.forEach(',
  ],
])('%s does not excuse a lost entry in code that %s', (challenge, _, from, to) => {
  const source = edited(CHALLENGES.find(({ id }) => id === challenge).solution, from, to);
  const result = [...testChallenge({ challenge, custom: { source }, search: {} })].at(-1);
  expect(result.counterexample.kind).toMatch(/leader-completeness|state-machine-safety/);
});

test('a leader that sends no heartbeats fails the first stage', () => {
  const { solution } = CHALLENGES.find(({ id }) => id === 'raft-election');
  const source = edited(solution, "node.setTimer('heartbeat', HEARTBEAT);", '');
  const result = [...testChallenge({ challenge: 'raft-election', custom: { source } })].at(-1);
  expect(result.counterexample.kind).toBe('no-leader');
});

test.each([
  ['always-answer', { duplicates: false, requests: true, down: 0, stopped: 0 }],
  ['survive-a-crash', { duplicates: false, requests: true, down: 1, stopped: 1 }],
  ['raft-election', { duplicates: true, requests: false, down: 0, stopped: expect.any(Number) }],
])('the search of %s uses the faults that it states, and no others', (id, expected) => {
  const source =
    id === 'always-answer'
      ? CHALLENGES[1].solution
      : CHALLENGES.find((challenge) => challenge.id === id).solution;
  const seen = { duplicates: false, requests: false, down: 0, stopped: 0 };
  const note = ({ run: { interventions } }) => {
    let down = 0;
    let paused = 0;
    for (const { kind, action } of interventions.toSorted((a, b) => a.at - b.at)) {
      down += { crash: 1, restart: -1 }[kind] ?? 0;
      paused += { pause: 1, resume: -1 }[kind] ?? 0;
      seen.duplicates ||= action === 'double';
      seen.requests ||= kind === 'invoke';
      seen.down = Math.max(seen.down, down);
      seen.stopped = Math.max(seen.stopped, down + paused);
    }
  };
  const explorer = new SafetySearch({
    runOf: (replicas, seed) =>
      runOf(source, { scenario: scenarioForBugSearch(replicas, 120e6), seed }),
    model: RULES_BY_CHALLENGE[id].faults,
    goals: [note],
    properties: [],
    cache: new HandlerResultCache(),
    seed: 1,
  });
  while (explorer.runs < 60) explorer.next();
  expect(seen).toEqual(expected);
});

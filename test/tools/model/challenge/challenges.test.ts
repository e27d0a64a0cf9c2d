import { beforeAll, describe, expect, test } from 'vitest';
import { testChallenge } from '../../../../src/tools/model/challenge/search.ts';
import { CHALLENGES } from '../../../../src/tools/model.ts';
import type { ChallengeId, ChallengeResult } from '../../../../src/tools/model.ts';
import { loadSandbox } from '../../../../src/engine/protocol/custom/load.ts';
import { edited, example, simulate } from '../../../engine/protocol/custom/protocols.ts';

beforeAll(loadSandbox);

const resultOf = (challenge: ChallengeId, source: string) =>
  [...testChallenge({ challenge, custom: { source } })].at(-1) as ChallengeResult;

function counterexampleOf(challenge: ChallengeId, source: string) {
  const result = resultOf(challenge, source);
  if (result.kind !== 'failed') throw new Error(JSON.stringify(result));
  return result.counterexample;
}

const LOCAL = CHALLENGES[0].solution;
const GOSSIP = example('gossip');
const PRIMARY = example('primary-backup');
const ABD = example('abd');
const FORWARD = "node.send(PRIMARY, { type: 'forward', request });";
const STORE = "op.waitsFor = 'stored';";
const FALLBACK = `${edited(PRIMARY, FORWARD, `${FORWARD} node.state[request.id] = request; node.setTimer('' + request.id, 500);`)}
  function onTimer(node, id) { node.reply(node.state[id], node.apply(node.state[id], node.get('wallet'))); }`;

test.each(CHALLENGES.filter(({ solution }) => solution))(
  'the solution of $id passes its fixed runs',
  ({ id, solution, runs }) => {
    expect(resultOf(id, solution!)).toEqual({ kind: 'passed', runCount: runs });
  },
);

test('a pass says in how many runs', () => {
  expect(resultOf('always-answer', LOCAL)).toEqual({ kind: 'passed', runCount: 30 });
});

test('Raft is never wrong either @prove', () => {
  expect(resultOf('never-wrong', example('raft')).kind).toBe('passed');
});

test.each(CHALLENGES)('the starter of $id runs, and fails', ({ id, starter }) => {
  expect(resultOf(id, starter).kind).toBe('failed');
});

test.each<[ChallengeId, string, string, string]>([
  ['always-answer', 'stores nothing', 'own-write-missed', edited(LOCAL, 'node.put(version);', '')],
  ['always-answer', 'asks a primary', 'unanswered', PRIMARY],
  [
    'always-answer',
    'answers only reads',
    'unanswered',
    edited(LOCAL, 'node.reply', "if (request.kind === 'read') node.reply"),
  ],
  [
    'converge',
    'sends each write once',
    'diverged',
    edited(
      edited(GOSSIP, "node.setTimer('gossip', 100, 300);", ''),
      'node.reply',
      'node.broadcast({ versions: [version] }); node.reply',
    ),
  ],
  [
    'converge',
    'keeps whatever arrives',
    'own-write-missed',
    edited(GOSSIP, 'node.newer(version, node.get(version.key))', 'true'),
  ],
  [
    'converge',
    'breaks no ties',
    'diverged',
    edited(
      edited(GOSSIP, ', node.now', ''),
      'node.newer(version, node.get(version.key))',
      'version.time > node.get(version.key).time',
    ),
  ],
  [
    'never-wrong',
    'reads from a backup',
    'not-linearizable',
    edited(
      PRIMARY,
      FORWARD,
      `if (request.kind === 'read') node.reply(request, node.get(request.key)); else ${FORWARD}`,
    ),
  ],
  ['never-wrong', 'answers alone after a time-out', 'not-linearizable', FALLBACK],
  ['never-wrong', 'takes a quorum for a lock', 'not-linearizable', ABD],
  [
    'never-wrong',
    'keeps the balance in memory',
    'not-linearizable',
    edited(
      PRIMARY,
      'node.get(request.key));\n    node.put(version);',
      'node.state.version ?? node.get(request.key)); node.state.version = version;',
    ),
  ],
  ['never-wrong', 'refuses everything', 'unanswered', CHALLENGES[0].starter],
  [
    'survive-a-crash',
    'does not write back',
    'not-linearizable',
    edited(
      ABD,
      STORE,
      `if (op.request.kind === 'read') { delete node.state[id]; return node.reply(op.request, op.version); } ${STORE}`,
    ),
  ],
  ['survive-a-crash', 'waits for all', 'unanswered', edited(ABD, 'node.majority', '5')],
  ['survive-a-crash', 'waits for two', 'not-linearizable', edited(ABD, 'node.majority', '2')],
  [
    'survive-a-crash',
    'stores older versions',
    'not-linearizable',
    edited(ABD, 'node.newer(version, node.get(version.key))', 'true'),
  ],
  ['survive-a-crash', 'asks a primary', 'unanswered', PRIMARY],
  ['beat-cap', 'gossips', 'not-linearizable', GOSSIP],
  ['beat-cap', 'is Raft', 'unanswered', example('raft')],
  ['beat-cap', 'answers alone after a time-out', 'not-linearizable', FALLBACK],
])('%s: a protocol that %s fails as %s, in a short run that replays', (id, _, kind, source) => {
  const { run, at, operation, ...found } = counterexampleOf(id, source);
  expect(found.kind).toBe(kind);
  expect(run.interventions.length).toBeLessThanOrEqual(14);
  expect(simulate(run, Math.ceil(at / 1e6)).operation(operation.id)).toEqual(operation);
});

test('the proof’s read gets the same answer at the same time, with and without the payment', () => {
  const { operation, others, twin } = counterexampleOf('beat-cap', GOSSIP);
  expect(others).toMatchObject([{ op: { f: 'update' }, outcome: 'ok' }]);
  expect(twin!.run.interventions).toHaveLength(2);
  expect(twin!.read).toMatchObject({ seen: operation.seen, finishedAt: operation.finishedAt });
});

describe.each(CHALLENGES.slice(0, 5))('$id', ({ id, solution }) => {
  const withApply = (body: string) =>
    `${edited(solution ?? LOCAL, 'node.apply(', 'apply(node, ')} function apply(node, request, version) { ${body} }`;
  const wrongValueOf = (body: string) =>
    counterexampleOf(id, withApply(body)).violation?.wrongValue?.kind;

  test('rejects wrong sums', () => {
    expect(
      wrongValueOf(
        'return node.apply({ ...request, amount: -(request.amount ?? 0), value: 1 }, version);',
      ),
    ).toMatch(/result|overdraft|invented/);
  });

  test('rejects invented values', () => {
    expect(
      wrongValueOf(
        "return request.kind === 'read' ? { ...version, value: 7777 } : node.apply(request, version);",
      ),
    ).toBe('invented');
  });

  test('rejects declining everything', () => {
    expect(resultOf(id, withApply('return version;'))).toMatchObject(
      id === 'survive-a-crash'
        ? { problem: { cause: 'not-applied' } }
        : { counterexample: { violation: { wrongValue: { kind: 'decline' } } } },
    );
  });

  test('rejects a shared variable', () => {
    const source = `const shared = {}; ${withApply('return (shared.version = node.apply(request, shared.version ?? version));')}`;
    expect(resultOf(id, source)).toMatchObject({ problem: { cause: 'shared-variable' } });
  });
});

test('a payment beyond the balance is an overdraft', () => {
  const source = edited(
    LOCAL,
    'apply(request',
    "apply(request.kind === 'pay' ? { ...request, kind: 'add', amount: -request.amount } : request",
  );
  expect(counterexampleOf('always-answer', source).violation?.wrongValue?.kind).toBe('overdraft');
});

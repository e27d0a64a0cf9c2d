import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { withProtocol } from '../../../src/engine/internal.ts';
import { CHALLENGES, testChallenge } from '../../../src/tools/model.ts';
import { loadSandbox } from '../../../src/engine/protocol/custom/load.ts';
import { savedDrafts } from '../../../src/tools/code/protocol-draft.ts';
import { STARTER_COMMENTS, localizedStarterCode } from '../../../src/tools/code/starter.ts';
import {
  failingRunOf,
  isErrorFromLastTest,
  currentCodeProblem,
  getProtocolWorkbench,
} from '../../../src/tools/code/workbench.ts';
import { openAppHarness } from '../../app/app-harness.ts';
import { runOf } from '../../ui/shell/runs.ts';

beforeAll(loadSandbox);

const { id: challenge, starter, solution } = CHALLENGES[0];
const A = `// A\n${solution}`;
const B = `// B\n${solution}`;

function open() {
  const { app } = openAppHarness();
  onTestFinished(() => app.stop());
  const workbench = getProtocolWorkbench(app);
  const link = { run: withProtocol(runOf({}), A), challenge };
  return {
    app,
    workbench,
    openLinkOfA: () => workbench.openHeld({ sources: [A], link, run: () => undefined }),
    saved: () => savedDrafts(app.work).map(({ draft }) => draft),
  };
}

it('the link of the last run reopens its own draft, with later edits', async () => {
  const { workbench, openLinkOfA } = open();
  workbench.open({ source: A, challenge });
  await workbench.run();
  workbench.edit(`${A}// more`);
  workbench.open({ source: starter, challenge });
  workbench.edit(B);
  openLinkOfA();
  expect(workbench.store.getState().source).toBe(`${A}// more`);
});

it('starting over keeps the unedited code of a link', () => {
  const { workbench, openLinkOfA, saved } = open();
  openLinkOfA();
  workbench.replace(starter);
  expect(saved().map(({ source }) => source)).toContain(A);
});

it('a pass saves the code of a link only once the user has edited it', () => {
  const { workbench, openLinkOfA, saved } = open();
  const pass = () => workbench['showProgress']({ kind: 'passed', runCount: 30 });
  openLinkOfA();
  pass();
  expect(saved()).toEqual([]);
  workbench.edit(B);
  pass();
  expect(saved()).toEqual([{ source: B, challenge, isFinished: true }]);
});

it('code taken to the next stage is saved there, and stays with its own stage', () => {
  const { workbench, saved } = open();
  workbench.openChallenge('raft-election');
  workbench.edit(A);
  workbench.carryOver('raft-replication');
  expect(Object.fromEntries(saved().map((draft) => [draft.challenge, draft.source]))).toEqual({
    'raft-election': A,
    'raft-replication': A,
  });
});

it('a likely mistake is reported at its line, does not stop a run, and goes with the next edit', async () => {
  const { workbench } = open();
  workbench.open({
    source: 'function onRequest() {}\nfunction onMessage(node, message) {}',
    challenge,
  });
  expect(await workbench.run()).toBe(true);
  expect(workbench.store.getState().warnings).toMatchObject([{ kind: 'no-sender', line: 2 }]);
  workbench.edit(A);
  expect(workbench.store.getState().warnings).toEqual([]);
});

it('an error shows its cause, is played to just before its moment without a request, and stands until an edit', () => {
  const { app, workbench } = open();
  const source = `${solution}
function onStart(node) { node.setTimer('t', 200); }
function onTimer(node) { node.missing(); }`;
  const result = [...testChallenge({ challenge, custom: { source } })].at(-1)!;
  workbench.open({ source, challenge });
  workbench.store.setState({ testedSource: source });
  workbench['showProgress'](result);
  expect(workbench.store.getState().stepId).toBe(result.failing.trace.length - 1);
  const failing = failingRunOf(result)!;
  const play = vi.spyOn(app.player, 'play').mockImplementation(() => undefined);
  workbench.playFailure(failing);
  expect(failing.requests).toEqual([]);
  expect(play.mock.calls[0]![0].steps).toMatchObject([
    { start: { at: 0 }, until: { at: failing.at - 2 } },
  ]);
  expect(currentCodeProblem(workbench.store.getState())?.cause).toBe('exception');
  workbench.edit(solution);
  expect(currentCodeProblem(workbench.store.getState())).toBeNull();
});

it.each([
  ['request', 'function onRequest(node) { node.missing(); }'],
  [
    'message',
    'function onRequest(node) { node.broadcast(1); } function onMessage(node, from, message) { node.missing(); }',
  ],
  [
    'timer',
    "function onRequest(node) { node.setTimer('t', 5); } function onTimer(node) { node.missing(); }",
  ],
])('an error is blamed on the %s that the code was handling', (kind, source) => {
  const failing = failingRunOf([...testChallenge({ challenge, custom: { source } })].at(-1)!)!;
  expect(failing.cause.failing.map((id) => failing.trace[id])).toMatchObject([
    { trigger: { kind }, at: failing.at, hasThrown: true },
  ]);
});

it('the run of an error stays on the map until the playhead reaches the error', () => {
  const harness = openAppHarness();
  const { app } = harness;
  onTestFinished(() => app.stop());
  const workbench = getProtocolWorkbench(app);
  const source = 'function onRequest(node) { node.missing(); }';
  const result = [...testChallenge({ challenge, custom: { source } })].at(-1)!;
  const failing = failingRunOf(result)!;
  workbench.open({ source, challenge });
  workbench.store.setState({ testedSource: source });
  workbench['showProgress'](result);
  workbench.playFailure(failing);
  harness.until(({ playhead, playing }) => playhead === failing.at - 2 && !playing);
  expect(app.store.getState().run).toEqual(failing.run);
  expect(workbench.store.getState().problem).toBeNull();
  app.actions.play(true);
  harness.until(() => workbench.store.getState().problem?.cause === 'exception');
});

it('the cause of a test’s error is not offered for another error', async () => {
  const { workbench } = open();
  const source = `${solution}\nfunction onStart(node) { node.missing(); }`;
  workbench.open({ source, challenge });
  workbench.store.setState({ testedSource: source });
  workbench['showProgress']([...testChallenge({ challenge, custom: { source } })].at(-1)!);
  expect(isErrorFromLastTest(workbench.store.getState())).toBe(true);
  workbench.edit(`${source} }`);
  await workbench.check();
  expect(currentCodeProblem(workbench.store.getState())).not.toBeNull();
  expect(isErrorFromLastTest(workbench.store.getState())).toBe(false);
});

it('a failure puts its run on the map at the failing step, and leaves it there when its cause is closed', () => {
  const { app, workbench } = open();
  const source = CHALLENGES[0].starter;
  const result = [...testChallenge({ challenge, custom: { source } })].at(-1)!;
  const { run, trace, cause } = failingRunOf(result)!;
  workbench.open({ source, challenge });
  workbench['showProgress'](result);
  expect(workbench.store.getState().stepId).toBe(cause.failing[0]);
  workbench.showCause(false);
  expect(app.store.getState()).toMatchObject({ run, playhead: trace[cause.failing[0]].at });
});

it.each(CHALLENGES)('the starter of $id has every comment translated, and the same code', (one) => {
  const comment = /(?<=\/\/ ).*/g;
  for (const language of ['hi', 'hi-Latn'] as const) {
    const translated = localizedStarterCode(one.id, language);
    expect(translated.match(comment)).toEqual(STARTER_COMMENTS[one.id][language]);
    expect(translated.replace(comment, '')).toBe(one.starter.replace(comment, ''));
  }
});

it('a starter opens in the user’s language, and is not kept as their own code', () => {
  const { app, workbench, saved } = open();
  app.actions.setLanguage('hi');
  workbench.openChallenge(challenge);
  expect(workbench.store.getState().source).toContain('// आपका काम');
  app.actions.setLanguage('en');
  workbench.replace(solution);
  expect(saved().map(({ source }) => source)).toEqual([solution]);
});

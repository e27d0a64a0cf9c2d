/** What releases gave their users to pass on: links, embeds, demos and homework. */
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { createSimulation } from '../../src/engine/internal.ts';
import { parseLesson, evaluateLessonSteps } from '../../src/course/model.ts';
import { scenesOf } from '../../src/formats/lesson/scenes.ts';
import type { Micros, Run } from '../../src/engine/internal.ts';
import { findChallenge } from '../../src/tools/code/protocol-draft.ts';
import { hasStory } from '../../src/playground/share/has-story.ts';
import { toCaptionedStory } from '../../src/playground/share/story/narration.ts';
import { loadStoryCatalogues } from '../../src/playground/share/story/step-text.ts';
import { storyTellerOf } from '../../src/playground/share/story/teller.ts';
import { readTask, taskAddress } from '../../src/course/homework/formats/task.ts';
import { decodeLink } from '../../src/formats/link/link.ts';
import { en } from '../../src/ui/text/en.ts';
import type { CaptionedStory } from '../../src/ui/kit/feature.ts';
import { isShown, openAppHarness } from '../app/app-harness.ts';
import { commandJson } from '../cli/command.ts';
import { oneIn, sample } from '../tiers.ts';
import { released, withNewNames } from './fixture.ts';

const file = (name: string): string => released(name, '1b45c7b0a');

const LINKS = (
  [
    '1b45c7b0a',
    '3ac960a0f',
    '9108219be',
    'ea1cbd0e4',
    '9bbed7905',
    '92705343b',
    '00d30214f',
    '346ab3613',
  ] as const
).flatMap((release): { name: string; link: string; traceHash: string }[] =>
  JSON.parse(released('links.json', release)),
);

function contentOf(link: string) {
  const decoded = decodeLink(link);
  if (!decoded.ok) throw new Error(decoded.problem.kind);
  return decoded.value;
}

function hashOf(run: Run, until: Micros): string {
  const simulation = createSimulation(run, { measured: false });
  simulation.runUntil(until);
  return simulation.traceHash();
}

test.each(LINKS)('a released link with $name keeps its trace hash', async ({ link, traceHash }) => {
  const until = `${contentOf(link).playhead / 1000}ms`;
  expect(await commandJson('simulate', new URL(link).hash, '--until', until)).toMatchObject({
    traceHash,
  });
});

test('a released link to a challenge still names one', () => {
  const ids = ['always-answer', 'converge', 'never-wrong', 'survive-a-crash', 'beat-cap'];
  expect(ids.map((id) => findChallenge(id)?.id)).toEqual(ids);
  expect(readTask(file('code.link'))).toMatchObject({ task: { challenge: 'always-answer' } });
});

test('released homework keeps its challenge, and the search that its link names', () => {
  const tasks: Record<string, object> = JSON.parse(released('code-tasks.json', '9108219be'));
  for (const [link, task] of Object.entries(tasks)) {
    const read = readTask(link);
    expect(read).toMatchObject({ task });
    expect(read.ok && taskAddress(read.task)).toBe(link);
  }
});

test('a released embed opens at its moment, with its title, its lock and its hash', () => {
  const { search, hash } = new URL(/src="([^"]+)"/.exec(file('embed.html'))![1]!);
  const { playhead, prefixHash, title } = contentOf(hash);
  expect([search, title]).toEqual(['?embed', 'Two "truths" & one wallet']);
  const harness = openAppHarness({ fragment: hash.slice(1), embedded: true, traffic: true });
  onTestFinished(harness.app.stop);
  harness.until((state) => isShown(state) && state.playhead === playhead);
  expect(harness.state()).toMatchObject({ lock: 'play', summary: { prefixHash } });
});

test('a released demo keeps its captions, the answer to its question and the hash of every step', () => {
  const lesson = parseLesson(contentOf(file('demo.link')).lesson?.source);
  if (!lesson.ok) throw new Error(JSON.stringify(lesson.problem));
  expect(Object.values(lesson.value.text!.en!)).toEqual([
    'Who can pay? कौन?',
    'The south is cut off.',
    'Both pay.',
    'Under AP both pay.',
    'Who can pay under AP?',
    'Only Ravi',
    'Both of them',
    'Repaired.',
  ]);
  expect([...evaluateLessonSteps(lesson.value)].map(({ right }) => right)).toEqual([
    [],
    [],
    [],
    [1],
    [],
  ]);
  expect(scenesOf(lesson.value).map(({ run, until }) => hashOf(run, until))).toEqual([
    '69b012d4eace6a05',
    'd47f046a65fb3d7b',
    '617179958786218f',
    '427b04fbeef8dfbb',
    '8fc2b9a50b44bd4e',
  ]);
});

test.each([
  ['task', '1b45c7b0a'],
  ['code', '1b45c7b0a'],
  ['violation', '346ab3613'],
  ['lost', '346ab3613'],
] as const)(
  '`grade --json` gives the released solutions (%s) the grades and fields that they had',
  async (kind, release) => {
    const table = fileURLToPath(new URL(`${release}/${kind}-class.csv`, import.meta.url));
    // A link that is written today holds the new names, so links are compared by what they open.
    const contentAt = (fragment: string) => {
      const { lesson, ...content } = contentOf(`https://example.org/${fragment}`);
      return { ...content, lesson: lesson && { ...lesson, source: parseLesson(lesson.source) } };
    };
    const opened = (grades: unknown) =>
      JSON.parse(JSON.stringify(grades), (name, value) =>
        name === 'link' && value?.startsWith('#') ? contentAt(value) : value,
      );
    expect(
      opened(await commandJson('grade', released(`${kind}.link`, release), table)),
    ).toMatchObject(opened(withNewNames(released(`${kind}-grades.json`, release))));
  },
);

test.each(sample(LINKS, oneIn(6)))(
  'a released link with $name opens at its moment, and any story that it has can be told',
  async ({ link, traceHash }) => {
    const { app, state, until } = openAppHarness({ fragment: new URL(link).hash.slice(1) });
    onTestFinished(app.stop);
    until(({ isSeeking, seekStatus }) => !isSeeking && seekStatus === null);
    // A link that holds code opens only on a press.
    if (state().notice?.heldCode) return;
    expect(state().playhead).toBeGreaterThanOrEqual(contentOf(link).playhead);
    if (state().playing || !hasStory(state())) return;
    expect(state().summary.traceHash).toBe(traceHash);
    const wording = { ...(await loadStoryCatalogues('en')), words: en };
    let stretches: CaptionedStory['stretches'] = [];
    storyTellerOf(app).measure(
      (telling) => (stretches = toCaptionedStory(wording, telling, '').stretches),
    );
    until(() => stretches.length > 0);
    expect(stretches.flatMap(({ sentences }) => sentences).join(' ')).not.toMatch(/undefined|NaN/);
    expect(stretches.at(-1)!.until).toBe(contentOf(link).playhead);
  },
);

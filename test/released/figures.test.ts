// @everyday
/** The addresses that release `3ac960a0f` gave to figures, classic scenes, the essay and its other pages. */
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, onTestFinished, test } from 'vitest';
import { createSimulation } from '../../src/engine/internal.ts';
import { scenesOf } from '../../src/formats/lesson/scenes.ts';
import { evaluateLessonSteps } from '../../src/course/model.ts';
import type { Lesson } from '../../src/formats/lesson/types.ts';
import { parseFigureQuery } from '../../src/app/routes/figure-address.ts';
import { FigureRun, parseFigureFragment } from '../../src/course/figure/run/figure-run.ts';
import type { FigurePorts } from '../../src/course/figure/run/figure-app.ts';
import type { FigureContent } from '../../src/course/figure/run/figure-run.ts';
import { pageInQuery } from '../../src/app/state/destinations.ts';
import { resolveStoredPanelId } from '../../src/app/state/panels.ts';
import type { Language } from '../../src/ui/text/load.ts';
import { installFeatures } from '../../src/ui/kit/registry.ts';
import { Essay } from '../../src/course/essay/essay.tsx';
import { ESSAY_FILE_NAMES } from '../../src/course/essay/files.ts';
import { loadEssayText } from '../../src/course/essay/text/load.ts';
import { FEATURES } from '../../src/entries/features.ts';
import { released } from './fixture.ts';

installFeatures(FEATURES);

const read = (name: string) => JSON.parse(released(name, '3ac960a0f'));

const FIGURES: {
  name: string;
  address: string;
  options: object;
  shows: { lesson: string; steps: number[] };
}[] = read('figures.json');
const SCENES: { id: string; steps: { addresses: string[] }[] }[] = read('scenes.json');
const ESSAY: { address: string; language: Language; anchors: string[] }[] = read('essay.json');
const PAGES: Record<string, string> = read('pages.json');

/** A figure chooses its run and its moment before it hears from a worker. */
const WITHOUT_WORKER: FigurePorts = {
  openChannel: () => ({ post: () => undefined, close: () => undefined }),
  everyFrame: () => () => undefined,
  reducedMotion: true,
};

function contentOf(address: string): FigureContent {
  const content = parseFigureFragment(address.split('#')[1]!);
  if (typeof content === 'string') throw new Error(`${address} is ${content}`);
  return content;
}

/** The steps that a lesson has gained at its end since the release. */
const APPENDED_STEPS: Record<string, number[]> = {
  pending: [5, 6, 7],
  'match-result': [4],
  'strict-quorum': [5],
  election: [4],
  'split-vote': [3],
  'two-leaders': [4],
  'figure-8': [5],
};

test.each(FIGURES)(
  'a released figure of $name keeps its view, controls, moment and trace hash',
  ({ address, options, shows }) => {
    expect(parseFigureQuery(address.split('#')[0]!)).toMatchObject(options);
    const figure = new FigureRun(contentOf(address), WITHOUT_WORKER);
    onTestFinished(() => figure.stop());
    figure.reset();
    const { run, playhead, title, lock } = figure.app.store.getState();
    const simulation = createSimulation(run, { measured: false });
    simulation.runUntil(playhead);
    expect({
      title,
      lock,
      language: figure.link.language,
      playing: figure.link.playing,
      lesson: figure.lesson?.id ?? null,
      steps: figure.stepIndexes,
      playhead,
      traceHash: simulation.traceHash(),
    }).toEqual({ ...shows, steps: [...shows.steps, ...(APPENDED_STEPS[shows.lesson] ?? [])] });
  },
);

function stepsOf(lesson: Lesson) {
  const results = [...evaluateLessonSteps(lesson)];
  return scenesOf(lesson).map(({ from, until }, index) => ({
    from,
    until,
    isDecisive: lesson.steps[index]!.decisive ?? false,
    right: results[index]!.right,
    traceHash: results[index]!.hash,
  }));
}

test.each(SCENES)(
  'each released address of the scene $id opens its step, with the same answer and trace hash',
  ({ id, steps }) => {
    const today = stepsOf(contentOf(steps[0]!.addresses[0]!).lesson!);
    for (const [index, { addresses, ...step }] of steps.entries()) {
      expect(today[index]).toEqual(step);
      for (const address of addresses)
        expect(contentOf(address)).toMatchObject({
          lesson: { id },
          link: { lesson: { step: index } },
        });
    }
  },
);

test.each(ESSAY)(
  'the essay at $address keeps its language and its anchors',
  async ({ address, language, anchors }) => {
    expect(`cap/${ESSAY_FILE_NAMES[language]}`).toBe(address);
    const text = await loadEssayText(language);
    // The build renders these pages without the app, and so without links to the glossary.
    installFeatures([]);
    onTestFinished(() => installFeatures(FEATURES));
    const html = renderToStaticMarkup(
      createElement(Essay, {
        text,
        language,
        siteUrl: '../',
        Heading: 'h2',
        renderFigure: () => null,
      }),
    );
    expect(anchors.filter((anchor) => !html.includes(` id="${anchor}"`))).toEqual([]);
  },
);

test.each(Object.entries(PAGES))('%s opens the page %s, or its successor', (address, page) => {
  expect(pageInQuery(address)).toBe(resolveStoredPanelId(page) ?? page);
});

import { describe, expect, test } from 'vitest';
import { builtInLesson } from '../../../../src/course/lesson/talks.ts';
import { WHITEBOARD_STORIES } from '../../../../src/course/content/stories/index.ts';
import { boardFromRun, changeBoardSettings } from '../../../../src/whiteboard/model.ts';
import { parseLesson, evaluateLessonSteps } from '../../../../src/course/model.ts';
import { scenesOf } from '../../../../src/formats/lesson/scenes.ts';
import type { BoardSettings } from '../../../../src/whiteboard/model.ts';
import { LINK_LANGUAGES } from '../../../../src/formats/link/tables.ts';
import { loadLessonText } from '../../../../src/course/lesson/views/text/load.ts';
import { answersOf } from '../../../whiteboard/model/staging.ts';

const boardAfter = (id: string, step = -1) =>
  boardFromRun(scenesOf(builtInLesson(id)!).at(step)!.run)!.board;

describe.each(WHITEBOARD_STORIES)('the story $id', (lesson) => {
  test('has assertions for each caption, and they hold', () => {
    expect(lesson.steps.filter(({ assertions }) => !assertions?.length)).toEqual([]);
    expect([...evaluateLessonSteps(lesson)].filter(({ holds }) => !holds)).toEqual([]);
  });

  test('is at each step the very run that the whiteboard makes', () => {
    for (const { run, until } of scenesOf(lesson)) {
      const { board, skipped } = boardFromRun(run)!;
      expect([board.run, board.simulation.now, skipped]).toEqual([run, until, 0]);
    }
  });

  test.each(LINK_LANGUAGES)('is a valid lesson file with a credit, in %s', async (language) => {
    const all: Record<string, Record<string, string>> = (await loadLessonText(language)).lessons;
    const written = { ...lesson, text: { [language]: all[lesson.id]! } };
    expect(parseLesson(JSON.parse(JSON.stringify(written)))).toMatchObject({ ok: true });
    const captions = lesson.steps.map(({ caption }) => caption);
    expect(Object.keys(all[lesson.id]!)).toEqual(['title', 'aim', 'setup', 'credit', ...captions]);
  });
});

test.each<[string, Partial<BoardSettings>, unknown[]]>([
  ['board-proof', { mode: 'cp' }, ['cut', 'cut']],
  ['board-retry', { deduplication: true }, ['ok', 1]],
  ['board-deposed-leader', { reads: 'read-index' }, ['ok', 'cut']],
])('%s ends as its last caption says it would with %o', (id, changes, answers) => {
  expect(answersOf(changeBoardSettings(boardAfter(id), changes).board)).toEqual(answers);
});

test.each([
  ['board-own-write', 1, 'read-your-writes'],
  ['board-own-write', 3, 'monotonic-reads'],
  ['board-answer-first', 3, 'writes-follow-reads'],
])('%s, after step %i, has broken %s', (id, step, guarantee) => {
  const { latest } = boardAfter(id, step).simulation.measures().sessions;
  expect(latest.map((one) => one.guarantee)).toContain(guarantee);
});

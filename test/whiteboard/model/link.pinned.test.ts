import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { boardFromRun } from '../../../src/whiteboard/model.ts';
import { decodeLink } from '../../../src/formats/link/link.ts';
import { answersOf } from './staging.ts';

test("a board's saved link, with a timeout, a retry and a client that gives up, opens as the same board", () => {
  const link = decodeLink(readFileSync(new URL('deposed-leader.link', import.meta.url), 'utf8'));
  if (!link.ok) throw new Error(link.problem.kind);
  const { board, skipped } = boardFromRun(link.value.run)!;
  expect([board.steps.length, skipped]).toEqual([12, 0]);
  expect(answersOf(board)).toEqual(['ok', 'unknown', 0]);
  expect(board.simulation.traceHash()).toBe('91991829ac12cfdf');
});

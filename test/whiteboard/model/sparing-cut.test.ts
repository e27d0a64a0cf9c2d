import { expect, test } from 'vitest';
import { decodeLink } from '../../../src/formats/link/link.ts';
import { linkFragmentForRun } from '../../../src/formats/link/link-to.ts';
import {
  boardActions,
  boardFromRun,
  availableBoardActions,
  boardVerdicts,
  replayActions,
} from '../../../src/whiteboard/model.ts';
import { createBoardViewTask } from '../../../src/whiteboard/model/viewer.ts';
import { all, answersOf, press, read, set, staged, write } from './staging.ts';
import type { Press } from './staging.ts';

const cutOffVashi: Press = (board) =>
  replayActions(board, [{ kind: 'cut', side: ['vashi'], sparesClients: true }]).board;
const PROOF = staged([cutOffVashi, write('asha', 'worli'), all, read('asha', 'vashi')]);

test('one client reaches both sides of the cut, and gets a stale answer under AP and none under CP', () => {
  expect(answersOf(PROOF)).toEqual(['ok', 0]);
  expect(boardVerdicts(PROOF).consistency.isLinearizable).toBe(false);
  expect(answersOf(staged([set({ mode: 'cp' })], PROOF))).toEqual(['ok', 'cut']);
});

test('a message that would cross it waits for the repair', () => {
  expect(availableBoardActions(PROOF).messages).toMatchObject([{ to: 'vashi', blockedBy: 'cut' }]);
  const held = staged([write('asha', 'worli'), cutOffVashi, all]);
  expect(availableBoardActions(held).messages).toMatchObject([{ to: 'vashi', blockedBy: 'cut' }]);
  const repaired = staged([press({ kind: 'heal' }), all, read('asha', 'vashi')], held);
  expect(answersOf(repaired)).toEqual(['ok', 1]);
});

test('it is drawn as one line between the replicas, and outlasts a link', () => {
  const healed = staged([press({ kind: 'heal' })], PROOF);
  const link = decodeLink(linkFragmentForRun({ run: healed.run, until: healed.simulation.now })!);
  if (!link.ok) throw new Error(link.problem.kind);
  expect(boardActions(boardFromRun(link.value.run)!.board)).toEqual(boardActions(healed));
  const [view] = createBoardViewTask()({ source: { run: healed.run } });
  const { at: from } = healed.steps[0]!;
  expect(view!.diagram.faults).toEqual([
    { kind: 'partition', lane: 2, from, until: healed.steps.at(-1)!.at },
  ]);
});

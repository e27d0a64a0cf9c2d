import { expect, test } from 'vitest';
import { simplifyDiagramForSlide } from '../../src/whiteboard/fold.ts';
import { createBoardViewTask } from '../../src/whiteboard/model/viewer.ts';
import { all, cut, deliver, press, set, staged, timeOut, write } from './model/staging.ts';
import type { Press } from './model/staging.ts';

function slideOf(presses: readonly Press[]) {
  const [view] = createBoardViewTask()({ source: { run: staged(presses).run } });
  const slide = simplifyDiagramForSlide(view!);
  const arrows = slide.messages.map(
    ({ from, to, kind }) => `${slide.lanes[from]!.id} ${kind} ${slide.lanes[to]!.id}`,
  );
  return { ...slide, arrows, all: view!.diagram.messages.length };
}

test('a slide keeps the acknowledgement that commits a write, and a heartbeat that was dropped', () => {
  const slide = slideOf([
    set({ mode: 'cp' }),
    write('asha', 'worli'),
    all,
    timeOut('worli', 'heartbeat'),
    press({ kind: 'drop' }),
    all,
  ]);
  expect(slide.arrows.filter((arrow) => /reply|heartbeat/.test(arrow))).toEqual([
    'bkc reply worli',
    'worli reply asha',
    'worli heartbeat bkc',
  ]);
  expect(slide.folded).toBe(slide.all - slide.arrows.length);
});

test('a slide leaves out idle clients, and its cut stays between the same replicas', () => {
  const { lanes, faults, arrows } = slideOf([cut('asha', 'worli'), write('meera', 'vashi')]);
  expect(lanes.map(({ id }) => id)).toEqual(['worli', 'bkc', 'vashi', 'meera']);
  expect(faults).toMatchObject([{ kind: 'partition', lane: 0 }]);
  expect(arrows).toContain('meera write vashi');
});

test('a slide keeps the entries that were delivered, and says why a follower refused some', () => {
  const logs = [[1, 2], [1], [1, 1]].map((log) => ({ term: 2, log }));
  const { arrows, marks } = slideOf([
    set({ mode: 'cp', logs }),
    timeOut('worli', 'election'),
    deliver('worli', 'bkc', 'vote-request'),
    deliver('worli', 'bkc', 'entries'),
    deliver('worli', 'bkc', 'entries'),
    deliver('worli', 'vashi', 'entries'),
  ]);
  expect(arrows.filter((arrow) => !/ask|yes/.test(arrow))).toEqual([
    'worli entries bkc',
    'worli entries vashi',
    'bkc no worli',
    'worli entries bkc',
    'vashi no worli',
  ]);
  expect(marks.filter(({ is }) => is === 'refusesEntries')).toMatchObject([
    { lane: 1, why: 'gap', index: 2 },
    { lane: 2, why: 'conflict', index: 2 },
  ]);
});

import { expect, test } from 'vitest';
import { decodeLink } from '../../../src/formats/link/link.ts';
import { linkFragmentForRun } from '../../../src/formats/link/link-to.ts';
import { boardFromRun, withLabels } from '../../../src/whiteboard/model.ts';
import { read, staged, write } from './staging.ts';

const { run, simulation } = staged([write('asha', 'worli'), read('ravi', 'vashi')]);

test('labels travel in a link, and do not change the trace', () => {
  const labels = { title: 'परीक्षा 4', names: { asha: 'P1' }, values: { x: { 1: 'a' } } };
  const link = decodeLink(
    linkFragmentForRun({ run: withLabels(run, labels), until: simulation.now })!,
  );
  if (!link.ok) throw new Error(link.problem.kind);
  expect(link.value.run.scenario).toMatchObject({ labels });
  expect(boardFromRun(link.value.run)!.board.simulation.traceHash()).toBe(simulation.traceHash());
});

test('labels are put on one line, and blank ones leave the run as it was', () => {
  expect(withLabels(run, { title: ' a\n\tb ' }).scenario).toMatchObject({
    labels: { title: 'a b' },
  });
  const blank = { title: ' ', names: { asha: '' }, values: { x: { 1: '' } } };
  expect(withLabels(withLabels(run, { title: 'Old' }), blank)).toStrictEqual(run);
});

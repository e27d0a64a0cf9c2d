import { act, fireEvent, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { EXPERIMENTS, customExperiment } from '../../../src/tools/model.ts';
import { laboratoryOf } from '../../../src/tools/laboratory/state.ts';
import { publishedValueText, experimentRowLabel } from '../../../src/tools/laboratory/texts.ts';
import { measureExperiment } from '../../../src/tools/laboratory/task.ts';
import { en as says } from '../../../src/tools/laboratory/text/en.ts';
import { loadLaboratoryText } from '../../../src/tools/laboratory/text/load.ts';
import { LANGUAGE_CHOICES } from '../../../src/ui/text/load.ts';
import { renderApp, type RenderedApp } from '../../ui/shell/render-app.tsx';
import { change, get, textsByRole } from '../../ui/shell/user.ts';
import { createTaskRunner } from '../../../src/worker/tasks/client.ts';
import { fakeTaskWorkers } from '../../ports/task-workers.ts';

function openBench(ui: RenderedApp) {
  const workers = fakeTaskWorkers();
  laboratoryOf(ui.harness.app, createTaskRunner({ openWorker: workers.open }));
  return workers;
}

const open = (title: string): void => void fireEvent.click(screen.getByText(title));

it('each published result in the experiments panel has a complete, unique label in every language', async () => {
  for (const { id } of LANGUAGE_CHOICES) {
    const words = await loadLaboratoryText(id);
    expect(Object.keys(words.experiments)).toEqual(EXPERIMENTS.map((experiment) => experiment.id));
    for (const { published } of EXPERIMENTS) {
      const output = published.map((row) => [
        experimentRowLabel(words, row),
        'r' in row.subject ? words.quorums(row.subject) : '',
        publishedValueText(words, row, row.value),
      ]);
      for (const parts of output) expect(parts.join(' ')).not.toMatch(/undefined|NaN|\[object/);
      expect(new Set(output.map(([what, quorums]) => `${what}${quorums}`)).size).toBe(
        output.length,
      );
    }
  }
});

it('the experiments panel formats published figures as the papers print them', () => {
  const printed = EXPERIMENTS.flatMap(({ published }) =>
    published.map((row) => publishedValueText(says, row, row.value).replace('\u00a0', ' ')),
  );
  expect(printed).toEqual(
    expect.arrayContaining(['97.4 %', '112.65 ms', '0.059 %', '33.33 %', 'refused']),
  );
});

it('the experiments panel runs an experiment to completion and shows its results next to the published ones', async () => {
  const ui = await renderApp({ free: true });
  const bench = openBench(ui);
  await ui.openPanel('laboratory', says.title);
  expect(bench.requests).toEqual([]);
  const { title } = says.experiments['levels']!;
  open(title);
  expect(bench.requests).toEqual([{ name: 'experiment', input: 'levels' }]);
  const cells = (level: string): (string | null)[] =>
    textsByRole('cell', get.row(new RegExp(`^${level} `)));
  expect(cells('EACH_QUORUM')).toEqual(['refused', '–']);
  act(bench.step);
  expect(screen.getByText('1 of 20 runs')).toBeVisible();
  expect(cells('EACH_QUORUM')).toEqual(['refused', 'refused']);
  expect(cells('LOCAL_QUORUM')).toEqual(['answered', 'answered']);
  expect(screen.getByText(says.fit({ n: 8, total: 8, open: 0 }))).toBeVisible();
  act(bench.work);
  expect(screen.getByText('20 of 20 runs')).toBeVisible();
  expect(bench.closed()).toBe(1);
  expect(get.button(says.again)).toBeVisible();
});

it('the experiments panel measures a quorum system with the user’s chosen N and W', async () => {
  const ui = await renderApp({ free: true });
  const bench = openBench(ui);
  await ui.openPanel('laboratory', says.title);
  open(says.own.title);
  const choose = (label: string, value: string): void => {
    change(screen.getByLabelText(label), value);
  };
  choose(says.own.write, '3');
  choose(says.own.replicaCount, '2');
  const system = { replicaCount: 2, read: 1, write: 2, disks: 'disk' } as const;
  expect(bench.requests.at(-1)).toEqual({ name: 'experiment', input: system });
  expect(bench.closed()).toBe(2);
  act(() => ui.actions.openPanel(null));
  expect(bench.closed()).toBe(3);
  expect(laboratoryOf(ui.harness.app).store.getState().runningId).toBeNull();
});

it('in a custom quorum experiment, reads are always fresh when R + W > N and often stale when R = W = 1', () => {
  const freshAt = (read: number, write: number): number => {
    const experiment = { replicaCount: 3, read, write, disks: 'disk' } as const;
    const [first] = measureExperiment(experiment);
    const at = customExperiment(experiment).published.findIndex(({ row }) => row === 'fresh-0');
    return first!.measured[at]!.estimate!.value;
  };
  expect(freshAt(2, 2)).toBe(1);
  expect(freshAt(1, 1)).toBeLessThan(0.7);
});

import { act, fireEvent, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { EXPERIMENTS, customExperiment } from '../../../src/engine/index.ts';
import { laboratoryOf } from '../../../src/features/laboratory/state.ts';
import { printedText, subjectText } from '../../../src/features/laboratory/texts.ts';
import { measureExperiment } from '../../../src/worker/batch/measure.ts';
import type { FromTrial, ToTrial } from '../../../src/worker/batch/messages.ts';
import { en as says } from '../../../src/features/laboratory/text/en.ts';
import { loadLaboratory } from '../../../src/features/laboratory/text/load.ts';
import { LANGUAGE_CHOICES } from '../../../src/i18n/load.ts';
import { renderApp } from '../../shell/render-app.tsx';
import type { RenderedApp } from '../../shell/render-app.tsx';
import { change, get, textsByRole } from '../../shell/user.ts';

/** Runs the experiments panel's worker code in-process. The returned `next` delivers one worker message at a time. */
function openBench(house: RenderedApp) {
  const requests: ToTrial[] = [];
  let waiting: (() => void)[] = [];
  let closed = 0;
  laboratoryOf(house.theatre.app, (question, hear) => {
    requests.push(question);
    let wall = 0;
    const output: FromTrial[] = [];
    waiting = [
      () => {
        // The fake clock advances 1 s per call, so progress is reported after every run.
        if (question.kind === 'measure')
          measureExperiment(
            question,
            (one) => output.push(one),
            () => (wall += 1000),
          );
        waiting = output.map((one) => () => hear(structuredClone(one)));
        waiting.shift()?.();
      },
    ];
    return () => void closed++;
  });
  return {
    asked: requests,
    closed: () => closed,
    next: () => act(() => waiting.shift()?.()),
    left: () => waiting.length,
  };
}

const open = (title: string): void => void fireEvent.click(screen.getByText(title));

it('each published result in the experiments panel has a complete, unique label in every language', async () => {
  for (const { id } of LANGUAGE_CHOICES) {
    const words = await loadLaboratory(id);
    expect(Object.keys(words.experiments)).toEqual(EXPERIMENTS.map((one) => one.id));
    for (const { published } of EXPERIMENTS) {
      const output = published.map((row) => [
        subjectText(words, row),
        'r' in row.subject ? words.quorums(row.subject) : '',
        printedText(words, row, row.value),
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
    published.map((row) => printedText(says, row, row.value).replace('\u00a0', ' ')),
  );
  expect(printed).toEqual(
    expect.arrayContaining(['97.4 %', '112.65 ms', '0.059 %', '33.33 %', 'refused']),
  );
});

it('the experiments panel runs an experiment to completion and shows its results next to the published ones', async () => {
  const house = await renderApp({ free: true });
  const bench = openBench(house);
  await house.openPanel('laboratory', says.title);
  expect(bench.asked).toEqual([]);
  const { title } = says.experiments['levels']!;
  open(title);
  expect(bench.asked).toEqual([{ kind: 'measure', experiment: 'levels' }]);
  const cells = (level: string): (string | null)[] =>
    textsByRole('cell', get.row(new RegExp(`^${level} `)));
  expect(cells('EACH_QUORUM')).toEqual(['refused', '–']);
  bench.next();
  expect(screen.getByText('1 of 20 runs')).toBeVisible();
  expect(cells('EACH_QUORUM')).toEqual(['refused', 'refused']);
  expect(cells('LOCAL_QUORUM')).toEqual(['answered', 'answered']);
  expect(screen.getByText(says.fit({ n: 8, of: 8, open: 0 }))).toBeVisible();
  while (bench.left() > 0) bench.next();
  expect(screen.getByText('20 of 20 runs')).toBeVisible();
  expect(bench.closed()).toBe(1);
  expect(get.button(says.again)).toBeVisible();
});

it('the experiments panel measures a quorum system with the user’s chosen N and W', async () => {
  const house = await renderApp({ free: true });
  const bench = openBench(house);
  await house.openPanel('laboratory', says.title);
  open(says.own.title);
  const choose = (label: string, value: string): void => {
    change(screen.getByLabelText(label), value);
  };
  choose(says.own.write, '3');
  choose(says.own.copies, '2');
  const system = { copies: 2, read: 1, write: 2, disks: 'disk' } as const;
  expect(bench.asked.at(-1)).toEqual({ kind: 'measure', experiment: system });
  expect(bench.closed()).toBe(2);
  act(() => house.actions.openPanel(null));
  expect(bench.closed()).toBe(3);
  expect(laboratoryOf(house.theatre.app).store.getState().now).toBeNull();
});

it('in a custom quorum experiment, reads are always fresh when R + W > N and often stale when R = W = 1', () => {
  const freshAt = (read: number, write: number): number => {
    const output: FromTrial[] = [];
    const experiment = { copies: 3, read, write, disks: 'disk' } as const;
    let looks = 0;
    // Only the experiment's first run is needed, so the fake clock below throws after it to abort the rest.
    try {
      measureExperiment(
        { kind: 'measure', experiment },
        (one) => output.push(one),
        () => {
          if (looks++ > 1) throw new Error('enough');
          return 0;
        },
      );
    } catch {
      // Ignore the error: the fake clock throws on purpose, to stop the experiment after its first run.
    }
    const [first] = output;
    const at = customExperiment(experiment).published.findIndex(({ row }) => row === 'fresh-0');
    return (first?.kind === 'measured' && first.measured[at]?.estimate?.value) || 0;
  };
  expect(freshAt(2, 2)).toBe(1);
  expect(freshAt(1, 1)).toBeLessThan(0.7);
});

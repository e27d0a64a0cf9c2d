import { act, fireEvent, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { SECOND } from '../engine/runs.ts';
import { renderStage } from '../shell/render-app.tsx';
import { find } from '../shell/user.ts';
import { fakeTaskWorkers } from '../worker/task-workers.ts';

const workers = fakeTaskWorkers();
vi.mock('../../src/worker/tasks/open-worker.ts', () => ({
  openTaskWorker: (...listeners: Parameters<typeof workers.open>) => workers.open(...listeners),
}));

const textOf = (element: Element): string => element.textContent.replaceAll(/\s/g, ' ');

async function open(system: string, seconds: number) {
  const house = await renderStage(system);
  const { actions } = house;
  actions.play(false);
  actions.seekAndPause(seconds * SECOND);
  return { house, eventually: house.eventually };
}

it('the train booking system compares four ways to handle overload, and only AP sells a berth twice', async () => {
  await open('irctc', 0);
  fireEvent.click(await find.button('Compare all'));
  const table = within(await screen.findByRole('table'));
  // Poll, because the panel requests its runs in a React effect that may fire after the table appears.
  await waitFor(() => {
    act(() => workers.work());
    for (const cell of table.getAllByRole('button'))
      expect(cell.ariaLabel ?? cell.textContent).toMatch(/Sold twice: \d/);
  });
  const cells = table.getAllByRole('button').map((cell) => {
    const [, name, confirmed, twice] = /^(\w+),.*berths: (\d+)\. Sold twice: (\d+)/.exec(
      cell.ariaLabel ?? cell.textContent,
    )!;
    return [name, Number(confirmed) - Number(twice), Number(twice) > 0];
  });
  const rows = [
    ['CP', 60, false],
    ['Room', 60, false],
    ['Split', 57, false],
    ['AP', 60, true],
  ];
  expect(cells).toEqual(rows.flatMap((row) => [row, row]));
});

it('the train booking system lets the user pick three of its four overload strategies to compare @ci', async () => {
  const user = userEvent.setup();
  const { house, eventually } = await open('irctc', 9);
  // Wait for the system to load, so that "Side by side" compares its overload strategies, not CP and AP.
  await find.button('Compare all');
  await user.click(await find.button('Side by side'));
  // Use `querySelector`: Testing Library's role and label queries are too slow to poll with three runs on screen.
  const labelled = (label: string) =>
    document.querySelector<HTMLElement>(`.lane [aria-label="${label}"]`)!;
  const board = (name: string) => textOf(labelled(`Scoreboard: ${name}`));
  const SCORES: Record<string, RegExp> = {
    CP: /60 berths 60Sold twice.* 0, passedHad to retry 1\d\d/,
    Room: /60 berths 60Sold twice.* 0, passedHad to retry 0/,
    Split: /60 berths 57Sold twice.* 0, passed/,
    AP: /60 berths [67]\dSold twice.* \d+, failed/,
  };
  const shown = ['CP', 'Room', 'Split'];
  const expectShown = () => {
    const { app } = house.theatre;
    house.settle();
    house.until(() =>
      [app, ...app.comparedApps()].every(({ store }) => !store.getState().seekStatus),
    );
    return eventually(() =>
      shown.forEach((name) => expect(board(name), name).toMatch(SCORES[name]!)),
    );
  };
  await expectShown();
  let spare = 'AP';
  for (const lane of [2, 1, 0]) {
    const select = labelled(`Mode of system ${lane + 1}`);
    await user.selectOptions(
      select,
      within(select).getByRole('option', { name: new RegExp(`^${spare}`) }),
    );
    [shown[lane], spare] = [spare, shown[lane]!];
    await expectShown();
  }
});

it('in the online sale system, rescheduling or removing the waiting room (admission control) updates the payment counts', async () => {
  const { house, eventually } = await open('big-billion-days', 38);
  fireEvent.click(await find.button('Decisions'));
  const panel = await find.dialog('Decisions');
  expect(within(panel).getAllByRole('listitem')).toHaveLength(4);
  const overloaded = /\d+ payments confirmed, \d{3} charged and never told\.(?! [\d,]+ still)/;
  await eventually(() => expect(textOf(panel)).toMatch(overloaded));
  const [before] = overloaded.exec(textOf(panel))!;

  const slider = within(panel).getByRole('slider', { name: 'Time: Open a waiting room' });
  fireEvent.input(slider, { target: { value: 30 * SECOND } });
  fireEvent.change(slider);
  await eventually(() =>
    expect(textOf(panel)).toMatch(/, \d charged and never told\. [\d,]+ still wait/),
  );
  expect(house.state().playhead).toBe(38 * SECOND);

  fireEvent.click(await find.button('Take back: Open a waiting room'));
  await eventually(() => expect(textOf(panel)).toContain(before));
  expect(textOf(panel)).not.toContain('still wait');
});

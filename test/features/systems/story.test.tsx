import { readFileSync } from 'node:fs';
import { act, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { isScriptOver } from '../../../src/app/player/guided.ts';
import { STARTER } from '../../../src/cli/system-starter.ts';
import { storyOf } from '../../../src/views/systems/story.ts';
import { SECOND } from '../../engine/runs.ts';
import { renderApp, renderOpened, renderStage } from '../../shell/render-app.tsx';
import { change, click, find, get } from '../../shell/user.ts';
import { clickStep, currentPlan, skipToEnd, startDemo, tableRows, textAt } from './story-page.ts';

vi.mock('../../../src/worker/tasks/open-worker.ts', async () => ({
  openTaskWorker: (await import('../../worker/task-workers.ts')).openEagerWorker,
}));

async function openFile(text = STARTER) {
  const house = await renderApp({ free: true });
  act(() => house.actions.openFile(text));
  await find.button('Show me');
  house.settle();
  return house;
}

const caption = () => textAt('[aria-current=step] .story-caption')[0];

it('a system waits at its question, and one press plays to the first rule within 15 s of frames', async () => {
  const house = await renderOpened('irctc');
  expect(screen.getByRole('heading', { name: /^240 people want 60 berths\./ })).toBeVisible();
  expect(house.state().playing).toBe(false);
  await userEvent.click(get.button('Open the booking'));
  act(
    () =>
      void house.theatre.until(() => house.state().playhead === currentPlan(house)!.end.at, 15_000),
  );
  await house.eventually(() =>
    expect(tableRows()[0]).toMatch(/^Say yes AP: availability first \| 17, invariant broken/),
  );
  expect(textAt('.story-conclusion')[0]).toMatch(/oversells\. The price: 17 tickets/);
  expect(document.activeElement).toHaveTextContent('Next: Divide the berths');
});

it('a watched row keeps its figures while the next is measured live, and the last demo leads on', async () => {
  const house = await openFile();
  await userEvent.click(get.button('Show me'));
  house.settleAfter(isScriptOver);
  await house.eventually(() =>
    expect(tableRows()).toEqual([
      'Show none (CP) | 6, the price | 0',
      'Show the old price (AP) | Not run yet',
    ]),
  );
  await userEvent.keyboard('{Enter}');
  clickStep(house, 1);
  expect(caption()).toBe('Delhi has quoted an old price 2 times.');
  await house.eventually(() =>
    expect(tableRows()).toEqual([
      'Show none (CP) | 6, the price | 0',
      'Show the old price (AP) | 0 so far | 2 so far',
    ]),
  );
  skipToEnd(house);
  click('Choose another system');
  expect(house.state().panel).toBe('systems');
});

it('the steps follow a seek in either direction, and a step that is ahead keeps its caption back', async () => {
  const house = await openFile();
  const { steps } = await startDemo(house, 'refuse');
  change(screen.getByRole('slider', { name: 'Time in the demo' }), 100);
  house.settle();
  expect(caption()).toMatch(/is repaired/);
  act(() => house.actions.seekAndPause(steps[1]!.at - 1));
  house.settle();
  expect(caption()).toBe('The cable to Delhi breaks.');
  expect(textAt('.story-conclusion')).toEqual([]);
  click('Step 2');
  house.settle();
  expect(house.state().playhead).toBe(steps[1]!.at);
});

it('a link made at the question opens at the question, without the banner of a shared run', async () => {
  const house = await openFile();
  const { fragment } = house.actions.link({});
  act(() => house.actions.openScenario('mumbai'));
  house.settle();
  act(() => house.actions.openLink(fragment));
  await house.eventually(() => expect(get.button('Show me')).toBeVisible());
  house.settle();
  expect(house.state().sharedRun).toBeNull();
});

it('a link made during a demo opens that demo at the same step', async () => {
  const house = await openFile();
  await startDemo(house, 'answer');
  clickStep(house, 1);
  const { fragment } = house.actions.link({});
  act(() => house.actions.openScenario('mumbai'));
  house.settle();
  act(() => house.actions.openLink(fragment));
  await house.eventually(() => expect(caption()).toMatch(/an old price 2 times/));
});

it('a cut during a demo hands the run over, every row is measured under it, and Undo brings it back after another demo', async () => {
  const house = await openFile();
  await startDemo(house, 'refuse');
  act(() => house.actions.cut(['mumbai-delhi']));
  house.settle();
  expect(house.state().guided).toBeNull();
  act(() => house.actions.seekAndPause(9 * SECOND));
  await house.eventually(() =>
    expect(tableRows().join()).toMatch(/CP\) \| 7, the price \| 0,.*AP\) \| 0 \| [67], the price$/),
  );
  const [rows, { run }] = [tableRows(), house.state()];
  await userEvent.click(get.radio(/AP/));
  await house.eventually(() =>
    expect([house.state().mode, ...tableRows()]).toEqual(['ap', ...rows]),
  );
  await userEvent.click(get.button('Watch the demo'));
  house.settle();
  expect(house.state().run.interventions).toEqual([]);
  act(() => house.actions.undo());
  await house.eventually(() => expect(house.state().run.interventions).toEqual(run.interventions));
});

it('a linearizable run loses its green, in the line and the dashboard, once an invariant of the system breaks', async () => {
  const house = await openFile(STARTER.replace('"goal"', '"must"'));
  await startDemo(house, 'refuse');
  act(() => house.actions.seekAndPause(3 * SECOND));
  const verdict = () => screen.getByText('Linearizable');
  await house.eventually(() => expect(verdict()).toHaveAttribute('data-grade', 'good'));
  skipToEnd(house);
  await house.eventually(() =>
    expect(textAt('.story-figures [data-grade=bad]')).toContain('but Reads unanswered'),
  );
  expect(verdict()).toHaveAttribute('data-grade', 'none');
  click(/^Dashboard/);
  await screen.findByRole('region', { name: 'Live metrics' });
  house.settle();
  expect(verdict()).toHaveAttribute('data-grade', 'none');
});

it('a demo whose event never comes says so, and states no rule', async () => {
  const house = await openFile(STARTER.replace('["refused", ">=", 1]', '["old", ">=", 1]'));
  await startDemo(house, 'refuse');
  skipToEnd(house);
  expect(textAt('.story-conclusion')).toEqual([
    expect.stringMatching(/^In this run, .* never happened\.$/),
  ]);
});

it('a demo can play a variant with a timeline of its own, and compare it with another strategy', async () => {
  const house = await openFile(
    STARTER.replace(
      '"choices"',
      '"variants": { "early": { "timeline": [{ "kind": "cut", "at": "2 s", "fibres": ["mumbai-delhi"] }] } }, "choices"',
    ).replace(
      '"refuse", "steps": [',
      '"refuse", "variant": "early", "steps": [{ "action": { "kind": "compare", "strategy": "answer" } },',
    ),
  );
  await startDemo(house, 'refuse');
  skipToEnd(house);
  await house.eventually(() =>
    expect(tableRows().join()).toMatch(/CP\) \| 10, the price \| 0,answer \| 0 \| \d+, the price/),
  );
  await startDemo(house, 'answer');
  await house.eventually(() => expect(tableRows()[0]).toBe('Show none (CP) | 10, the price | 0'));
});

it('a released system file tells its story, and a request’s caption waits for the reply', async () => {
  const house = await openFile(readFileSync('test/released/edbeb77c/system.json', 'utf8'));
  expect(screen.getByRole('heading', { name: /^The primary fails\./ })).toBeVisible();
  const { end } = await startDemo(house, 'async');
  expect(end.run.interventions.map(({ at }) => at)).toEqual([5_100_001, 5_500_001, 14_000_001]);
  clickStep(house, 1);
  expect(caption()).toMatch(/^Asha’s ₹500 is confirmed/);
  expect(house.state().summary.operations.filter(({ byHand }) => byHand)).toMatchObject([
    { outcome: 'ok' },
  ]);
  skipToEnd(house);
  const [, lost] = /: (\d+) confirmed payments are gone/.exec(textAt('.story-conclusion')[0]!)!;
  await house.eventually(() => expect(tableRows()[0]).toContain(`| ${lost}, invariant broken`));

  click('Try it yourself');
  const variants = await screen.findByRole<HTMLSelectElement>('combobox', { name: 'Situation' });
  const { value } = [...variants.options].at(-1)!;
  await userEvent.selectOptions(variants, value);
  await house.eventually(() =>
    expect(screen.getByRole('combobox', { name: 'Situation' })).toHaveValue(value),
  );
});

it('a step with `pause` and no caption stops the demo under the caption before it', async () => {
  const file = JSON.parse(readFileSync('test/released/edbeb77c/system.json', 'utf8'));
  file.tries[0].steps.push({ after: 12 * SECOND, pause: true });
  const { steps } = await startDemo(await openFile(JSON.stringify(file)), 'async');
  expect(steps.at(-1)).toMatchObject({
    at: 17 * SECOND,
    textKeys: steps.at(-2)!.textKeys,
  });
});

it('free play counts down to the opening of the booking, and speaks only of berths', async () => {
  const house = await renderStage('irctc');
  act(() => house.actions.seekAndPause(3 * SECOND));
  await house.eventually(() =>
    expect(textAt('.story-countdown')).toEqual(['Booking opens in 2 s']),
  );
  expect(textAt('.stage').join()).not.toMatch(/seat/);
  act(() => house.actions.seekAndPause(5 * SECOND));
  await house.eventually(() => expect(textAt('.story-countdown')).toEqual([]));
});

it('a demo can be asked for before its system has loaded', async () => {
  const house = await renderApp({ free: true });
  act(() => storyOf(house.shell).openDemo('irctc', 'room'));
  await house.eventually(() => expect(caption()).toMatch(/^A waiting room lets/));
});

it('the gallery marks a system whose demo plays a variant, and its card returns to that demo', async () => {
  const house = await renderOpened('microservices');
  await startDemo(house, 'no-key');
  expect(house.state().run.scenario).not.toBe('microservices');
  act(() => house.actions.openPanel('systems'));
  await userEvent.click(await screen.findByRole('button', { current: true, name: /lunch/i }));
  house.settle();
  expect(house.state()).toMatchObject({ panel: null, guided: { script: { id: 'no-key' } } });
});

it('of the four ways to sell berths, only AP sells one twice', async () => {
  const house = await renderStage('irctc');
  act(() => house.actions.seekAndPause(8 * SECOND));
  await house.eventually(() =>
    expect(tableRows().map((row) => row.split(' | ')[1])).toEqual([
      '17, invariant broken',
      '0',
      '0',
      '0',
    ]),
  );
});

it('the delivery system’s close-up shows a distance that matches the position’s age @ci', async () => {
  const house = await renderOpened('delivery');
  await startDemo(house, 'clock');
  skipToEnd(house);
  await house.eventually(() => {
    const [, behind, age] = /(\d+)\sm behind.*: ([\d.]+)\ss old/
      .exec(get.region('Close-up of the route').textContent)!
      .map(Number);
    // The rider covers 6.94 m a second.
    expect(Math.abs(behind! / 6.94 - age!)).toBeLessThan(1.1);
  });
});

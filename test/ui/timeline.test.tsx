/** The timeline by role, label and keyboard: scrub, step, fork, name, open again, compare. */
import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, test, vi } from 'vitest';
import { fetchLate } from '../../src/ui/base/late.ts';
import { loadCatalogues } from '../../src/ui/told/time-kit.ts';
import { exactMoment } from '../../src/words/format.ts';
import { loadTime } from '../../src/words/load-time.ts';
import { ISLAND } from '../engine/runs.ts';
import { openHouse } from './house.tsx';
import type { House } from './house.tsx';

vi.setConfig({ testTimeout: 120_000 });
// The panel's code is here before a test waits for it.
await import('../../src/ui/panels/time/time-panel.tsx');

async function parted(language: 'en' | 'hi-Latn' | 'hi' = 'en'): Promise<House> {
  const house = await openHouse({ free: true, language });
  await fetchLate(loadCatalogues, language);
  const { actions } = house.theatre.app;
  house.until((state) => state.playhead > 1_500_000);
  actions.cut(ISLAND);
  house.until((state) => state.slice.groups.length === 2);
  actions.pay('ravi', 300);
  house.until((state) => state.slice.phones[1]?.last?.outcome === 'ok');
  actions.play(false);
  house.settle();
  return house;
}

test('the moment is moved by keys, on the bar as in the panel, and nothing changes', async () => {
  const house = await parted();
  const says = await loadTime('en');
  const user = userEvent.setup();
  const { run, playhead } = house.state();
  const slider = await screen.findByRole('slider', { name: says.slider });
  slider.focus();
  await user.keyboard('{ArrowLeft}');
  house.settle();
  expect(house.state().playhead).toBe(playhead - 100_000);
  await user.keyboard('{Home}');
  house.settle();
  expect(house.state().playhead).toBe(0);
  await user.keyboard('{End}');
  house.settle();
  expect(house.state().playhead).toBe(playhead);
  expect(slider).toHaveAttribute('aria-valuetext', says.value({ at: playhead, of: playhead }));
  expect(house.state().run).toBe(run);
});

test.each(['en', 'hi-Latn', 'hi'] as const)(
  'steps say what happened; futures are named, opened and compared: %s',
  async (language) => {
    const house = await parted(language);
    const says = await loadTime(language);
    const user = userEvent.setup();
    await user.keyboard('t');
    const panel = await screen.findByRole('dialog', { name: says.title });
    const press = async (name: string): Promise<void> => {
      await user.click(await within(panel).findByRole('button', { name }));
      house.settle();
    };
    await press(says.before.fault);
    expect(house.state().playhead).toBe(house.state().run.interventions[0]!.at);
    expect(within(panel).getByRole('status').textContent).toContain(
      exactMoment(house.state().playhead),
    );
    // In the past a hand begins another future.
    house.theatre.app.actions.repairAll();
    house.settle();
    house.theatre.app.actions.play(true);
    house.until((state) => state.playhead > state.run.interventions[1]!.at + 300_000);
    house.theatre.app.actions.play(false);
    house.settle();
    const lines = within(panel).getAllByRole('listitem', { current: false });
    expect(lines.length).toBeGreaterThan(0);
    const compare = within(panel)
      .getAllByRole('button')
      .find((button) => button.textContent === says.compare)!;
    await user.click(compare);
    house.settle();
    expect(compare).toHaveTextContent(says.comparison.endShort);
    expect(await within(panel).findByText(says.comparison.end)).toBeVisible();
    await press(says.comparison.end);
    const rename = within(panel)
      .getAllByRole('button')
      .findLast((button) => button.textContent === says.rename)!;
    await user.click(rename);
    await user.type(within(panel).getByRole('textbox', { name: says.nameOf }), 'Plan A{Enter}');
    house.settle();
    await press(says.showNamed({ name: 'Plan A' }));
    expect(house.state().run.interventions.length).toBe(2);
    expect(within(panel).getByText('Plan A')).toBeVisible();
  },
);

test('that a hand in the past has begun another future is said', async () => {
  const house = await parted();
  const says = await loadTime('en');
  const { actions } = house.theatre.app;
  await screen.findByRole('slider', { name: says.slider });
  const before = house.state().run.interventions[0]!.at - 100_000;
  actions.look(before);
  house.settle();
  actions.cut(['airoli']);
  house.settle();
  expect(await screen.findByText(/^A new branch begins at/)).toBeVisible();
  const said = says.forked({
    at: house.state().playhead - 1,
    missing: ['the cut of South Mumbai', 'Ravi’s ₹300'],
  });
  expect(house.state().notice?.parameters['story']).toBe(said);
  actions.dismissNotice();
  // At the frontier time goes on, and nothing forks.
  actions.cut(['harbour']);
  house.settle();
  expect(screen.queryByText(/Another future begins/)).toBeNull();
});

/** Show the moment: the playhead goes there and comes back; the run is none the wiser. */
import { act, fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it, vi } from 'vitest';
import { loadMoment } from '../../src/ui/proof/use-moment.ts';
import { fetchLate } from '../../src/ui/base/late.ts';
import { openHouse } from './house.tsx';
import type { House } from './house.tsx';
import { ISLAND, ms, pay, runOf } from './runs.ts';

vi.setConfig({ testTimeout: 120_000 });

const press = (name: string | RegExp): void => {
  fireEvent.click(screen.getByRole('button', { name }));
};

/** Both paid from one balance, and the moment that shows why is on the map. */
async function shown(): Promise<House & { readonly left: number }> {
  const house = await openHouse({ free: true });
  const { actions } = house.theatre.app;
  const cut = { kind: 'cut', at: ms(1600), fibres: ISLAND } as const;
  const interventions = [{ ...cut }, pay(ms(2600), 'asha', 400), pay(ms(2700), 'ravi', 300)];
  actions.openFile(JSON.stringify(runOf({ mode: 'ap', interventions })));
  house.until(({ mode }) => mode === 'ap');
  actions.play(true);
  house.until(({ slice }) => slice.violations.length === 1);
  house.settle();
  press(/^See why/);
  const left = house.state().playhead;
  press('Show the moment');
  await act(async () => void (await fetchLate(loadMoment, 'en')));
  house.settle();
  return { ...house, left };
}

describe('the moment of a contradiction', () => {
  it('is where the answer was given, stands still, and says what was not known there', async () => {
    const { state, left } = await shown();
    const { cause } = state().moment!.violation;
    expect(state()).toMatchObject({ playhead: cause.at, playing: false, panel: null });
    expect(cause.at).toBeLessThan(left);
    expect(state().slice.violations).toEqual([]);
    expect(
      screen.getByText(
        /^Andheri had not heard of Asha’s ₹400\. The answer \S+ gets next will be a violation\.$/,
      ),
    ).toBeInTheDocument();
  });

  it('is left for the moment before, where the run goes on as it did', async () => {
    const { state, settle, left } = await shown();
    const { run } = state();
    press(/^Back to/);
    expect(state()).toMatchObject({ moment: null, cameFrom: null, playing: true });
    settle();
    expect(state().playhead).toBeGreaterThanOrEqual(left);
    expect(state().slice.violations).toHaveLength(1);
    expect(state().run).toBe(run);
  });

  it('is over once somebody has played on to where he was', async () => {
    const { state, until, left } = await shown();
    press('Play');
    until(({ playhead }) => playhead > state().moment!.at);
    expect(screen.getByRole('button', { name: /^Back to/ })).toBeInTheDocument();
    until(({ moment }) => moment === null);
    expect(state().playhead).toBeGreaterThanOrEqual(left);
    expect(screen.queryByRole('button', { name: /^Back to/ })).toBeNull();
  });

  it('is none of another run', async () => {
    const { state, until } = await shown();
    // Whoever acts in the past makes another future: there is nothing to go back to.
    const phone = screen.getByRole('region', { name: /^Asha/ });
    fireEvent.click(within(phone).getByRole('button', { name: /check the balance/ }));
    until(({ moment }) => moment === null);
    expect(state().cameFrom).toBeNull();
  });
});

import { fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it, vi } from 'vitest';
import { renderApp } from './render-app.tsx';
import type { RenderedApp } from './render-app.tsx';
import { check, ISLAND, ms, pay, runOf } from './runs.ts';

vi.setConfig({ testTimeout: 120_000 });

/** Plays background traffic under AP until it has that many violations, all before any partition. */
async function crowd(violationCount: number): Promise<RenderedApp> {
  const house = await renderApp({ free: true });
  const { actions } = house.theatre.app;
  const run = runOf({ scenario: 'mumbai-island-cut', mode: 'ap', seed: 2 });
  actions.openFile(JSON.stringify(run));
  house.until(({ scenario }) => scenario.name === 'mumbai-island-cut');
  actions.setSpeed(10);
  actions.play(true);
  house.until(({ slice }) => slice.violations.length >= violationCount);
  actions.play(false);
  house.settle();
  return house;
}

const click = (name: string | RegExp): void => {
  fireEvent.click(screen.getByRole('button', { name }));
};

describe('the “See why” panel', () => {
  it('lists every violation with its cause and shows the proof of the selected one', async () => {
    const house = await crowd(3);
    const { violations } = house.state().slice;
    click('See why');
    const dialog = screen.getByRole('dialog', { name: 'See why' });
    const list = within(dialog).getAllByRole('list').at(-1)!;
    const entries = within(list).getAllByRole('button');
    expect(entries.length).toBe(violations.length);
    // The matcher normalizes non-breaking spaces, so the expected text must too.
    const lead = (): string =>
      (dialog.querySelector('.panel-lead')?.textContent ?? '').replaceAll('\u00a0', ' ');
    const rows = (): number => within(dialog).getAllByRole('row').length - 1;
    for (const entry of entries) {
      expect(entry).toHaveTextContent(
        /Replication lag, not a partition: the message about Customer \d+’s ₹\d+ had not yet reached/,
      );
      fireEvent.click(entry);
      expect(entry).toHaveAttribute('aria-current', 'true');
      expect(entry).toHaveTextContent(lead());
      expect(dialog).not.toHaveTextContent('split brain');
      expect(dialog.querySelectorAll('.proof-bar')).toHaveLength(rows());
    }
    expect(new Set(entries.map((entry) => entry.textContent)).size).toBe(entries.length);
  });

  it('lists at most 20 violations and reports the total', async () => {
    const house = await crowd(21);
    const of = house.state().slice.violations.length;
    click('See why');
    const dialog = screen.getByRole('dialog', { name: 'See why' });
    expect(within(dialog).getAllByRole('button', { name: /Certain since/ })).toHaveLength(20);
    expect(dialog).toHaveTextContent(`The first 20 of ${of} violations`);
  });

  it('shows no list if there is only one violation', async () => {
    const house = await renderApp({ free: true });
    const { actions } = house.theatre.app;
    const cut = { kind: 'cut', at: ms(1600), fibres: ISLAND } as const;
    const interventions = [{ ...cut }, pay(ms(2600), 'asha', 400), pay(ms(2700), 'ravi', 300)];
    actions.openFile(JSON.stringify(runOf({ mode: 'ap', interventions })));
    house.until(({ mode }) => mode === 'ap');
    actions.play(true);
    house.until(({ slice }) => slice.violations.length === 1);
    house.settle();
    click(/^See why/);
    const dialog = screen.getByRole('dialog', { name: 'See why' });
    expect(dialog).not.toHaveTextContent('violations');
    expect(within(dialog).queryByRole('button', { name: /Certain since/ })).toBeNull();
  });

  it('distinguishes the two conflicting payments from the earlier payment that both built on', async () => {
    const house = await renderApp({ free: true });
    const { actions } = house.theatre.app;
    const cut = { kind: 'cut', at: ms(2000), fibres: ISLAND } as const;
    const interventions = [
      pay(ms(1200), 'asha', 100),
      { ...cut },
      pay(ms(2600), 'asha', 400),
      pay(ms(2700), 'ravi', 300),
    ];
    actions.openFile(JSON.stringify(runOf({ mode: 'ap', interventions })));
    house.until(({ mode }) => mode === 'ap');
    actions.play(true);
    house.until(({ slice }) => slice.violations.length === 1);
    house.settle();
    click(/^See why/);
    const dialog = screen.getByRole('dialog', { name: 'See why' });
    const rowOf = (asked: string): HTMLElement =>
      within(dialog)
        .getByRole('cell', { name: new RegExp(asked) })
        .closest('tr')!;
    const innocent = 'Not at fault: it only stands before them';
    const clashing = 'Clashes with the other';
    expect(rowOf('pay ₹100')).toHaveTextContent(innocent);
    expect(rowOf('pay ₹400')).toHaveTextContent(clashing);
    expect(rowOf('pay ₹300')).toHaveTextContent(clashing);
    expect(within(dialog).getAllByText(innocent)).toHaveLength(1);
    expect(within(dialog).getAllByText(clashing)).toHaveLength(2);
    expect(dialog).toHaveTextContent('This is split brain');
  });

  it('names an acknowledged write that was lost and explains why', async () => {
    const house = await renderApp({ free: true });
    const { actions } = house.theatre.app;
    const cut = { kind: 'cut', at: ms(1600), fibres: ISLAND } as const;
    const heal = { kind: 'heal', at: ms(3500), fibres: ISLAND } as const;
    const interventions = [
      { ...cut },
      pay(ms(2600), 'asha', 400),
      pay(ms(2700), 'ravi', 300),
      { ...heal },
    ];
    actions.openFile(JSON.stringify(runOf({ mode: 'ap', interventions })));
    house.until(({ mode }) => mode === 'ap');
    actions.play(true);
    house.until(({ slice }) => slice.lostWrites.length > 0);
    house.settle();
    click(/^See why/);
    expect(screen.getByRole('dialog', { name: 'See why' })).toHaveTextContent(
      'Asha’s ₹400 was confirmed; after the repair no replica has it. Last write wins (LWW): the write with the older timestamp is discarded. ' +
        'Who lost the ₹400? Not Asha: in the end the wallet was not charged.',
    );
  });

  it('shows the linearization of a valid run and notes the refused requests that it omits', async () => {
    const house = await renderApp({ free: true });
    const { actions } = house.theatre.app;
    const cut = { kind: 'cut', at: ms(1600), fibres: ISLAND } as const;
    const interventions = [
      pay(ms(1200), 'asha', 100),
      { ...cut },
      pay(ms(2600), 'asha', 400),
      pay(ms(2700), 'ravi', 300),
      check(ms(3400), 'ravi'),
    ];
    actions.openFile(JSON.stringify(runOf({ mode: 'cp', interventions })));
    house.until(({ run }) => run.interventions.length === interventions.length);
    actions.play(true);
    house.until(({ slice }) => slice.time > ms(4500));
    house.settle();
    click(/^See why/);
    const dialog = screen.getByRole('dialog', { name: 'See why' });
    expect(dialog).toHaveTextContent('The wallet had ₹600.');
    const steps = within(dialog).getAllByRole('listitem');
    expect(steps.map((step) => step.querySelector('b')?.textContent)).toEqual([
      'Asha paid ₹100',
      'Ravi paid ₹300',
      'Ravi saw ₹200',
    ]);
    expect(steps[0]).toHaveTextContent('₹500 left');
    expect(dialog).toHaveTextContent('1 refusal has no place in it: nothing was done.');
  });
});

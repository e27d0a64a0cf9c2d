/** The letters: on the rule's buttons, and what they mean beside what the run shows of each. */
import { fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it, vi } from 'vitest';
import type { Intervention } from '../../src/engine/index.ts';
import { en as says } from '../../src/words/cap/en.ts';
import { openHouse } from './house.tsx';
import type { House } from './house.tsx';
import { ISLAND, ms, pay, runOf } from './runs.ts';

vi.setConfig({ testTimeout: 120_000 });

/** A chunk is on its way; how long that takes on a busy machine says nothing. */
const SOON = { timeout: 60_000 };

const crisis: readonly Intervention[] = [
  { kind: 'cut', at: ms(1600), fibres: ISLAND },
  pay(ms(2600), 'asha', 400),
  pay(ms(2700), 'ravi', 300),
];

/** Plays these hands until all of them are answered, and rests there. */
async function played(mode: 'cp' | 'ap', hands = crisis): Promise<House> {
  const house = await openHouse({ free: true });
  const { actions } = house.theatre.app;
  actions.openFile(JSON.stringify(runOf({ mode, interventions: [...hands] })));
  house.until(({ run }) => run.interventions.length === hands.length);
  actions.setSpeed(1);
  actions.play(true);
  house.until(({ slice }) => slice.time > ms(4000));
  actions.play(false);
  house.settle();
  return house;
}

async function openCard(): Promise<HTMLElement> {
  fireEvent.click(screen.getAllByRole('button', { name: 'What is CAP?' })[0]!);
  return screen.findByRole('dialog', { name: says.title }, SOON);
}

/** What the card says of the run, by the letter's word. */
const shownOf = (card: HTMLElement, term: string): string | undefined =>
  [...within(card).getByText(term).closest('div')!.querySelectorAll('dd')].at(-1)?.textContent;

describe('the letters', () => {
  it('name the modes, each before its gloss', async () => {
    await openHouse({ free: true });
    const modes = within(screen.getByRole('group', { name: /^Mode/ })).getAllByRole('radio');
    expect(modes.map((one) => one.closest('label')?.textContent)).toEqual([
      'CP Refuse rather than be wrong',
      'AP Always answer',
      'Tunable You choose R and W',
    ]);
  });

  it('are explained one tap from the rule, before anybody did anything', async () => {
    await openHouse({ free: true });
    const card = await openCard();
    expect(shownOf(card, 'Consistency')).toBe('This run: no answers yet.');
    expect(shownOf(card, 'Availability')).toBe('This run: no requests yet.');
    expect(shownOf(card, 'Partition tolerance')).toBe('This run: no partition now.');
  });

  it('show what the run gave up: an answer under one rule, the one story under the other', async () => {
    const house = await played('cp');
    const { answered, closed } = house.state().slice.formal.total;
    expect([answered, closed]).toEqual([1, 2]);
    const card = await openCard();
    expect(shownOf(card, 'Consistency')).toBe('This run: yes, the one answer is consistent.');
    expect(shownOf(card, 'Availability')).toBe('This run: no, 1 of 2 requests got no answer.');
    expect(shownOf(card, 'Partition tolerance')).toMatch(
      /partitioned into (South and North|North and South)\.$/,
    );
    fireEvent.click(within(card).getByRole('button', { name: /1 of 2 requests/ }));
    const behind = screen.getByRole('dialog', { name: 'The operations behind it' });
    expect(within(behind).getAllByRole('row')).toHaveLength(3);
    fireEvent.click(within(behind).getByRole('button', { name: 'Close' }));
    fireEvent.click(screen.getByRole('radio', { name: /^AP/ }));
    house.until(({ mode, slice }) => mode === 'ap' && slice.violations.length > 0);
    house.settle();
    const after = await openCard();
    expect(shownOf(after, 'Consistency')).toBe('This run: no, 1 violation in 2 answers.');
    expect(shownOf(after, 'Availability')).toBe('This run: yes, 2 requests, each answered.');
  });
});

describe('choosing a rule', () => {
  const told = (house: House): number =>
    screen.queryAllByText(house.words.free.replaying, { ignore: '.caption *' }).length;

  it('says on the spot that the same acts were played again, until somebody acts anew', async () => {
    const house = await played('cp');
    expect(told(house)).toBe(0);
    fireEvent.click(screen.getByRole('radio', { name: /^AP/ }));
    house.until(({ mode, replaying }) => mode === 'ap' && replaying === null);
    house.settle();
    expect(told(house)).toBeGreaterThan(0);
    house.theatre.app.actions.check('asha');
    house.until(({ run }) => run.interventions.length > crisis.length);
    house.settle();
    expect(told(house)).toBe(0);
  });

  it('says nothing of it where nothing had been done', async () => {
    const fresh = await played('cp', []);
    fireEvent.click(screen.getByRole('radio', { name: /^AP/ }));
    fresh.until(({ mode, replaying }) => mode === 'ap' && replaying === null);
    fresh.settle();
    expect(told(fresh)).toBe(0);
  });
});

describe('where somebody wants to know why', () => {
  it('a payment that left before the lost leader was noticed is pending, and says so at a tap', async () => {
    const cut: Intervention = { kind: 'cut', at: ms(1600), fibres: ISLAND };
    const house = await played('cp', [cut, pay(ms(1605), 'asha', 400)]);
    expect(house.state().slice.operations.at(-1)).toMatchObject({ outcome: 'unknown' });
    const phone = screen.getByRole('region', { name: /^Asha’s phone/ });
    fireEvent.click(within(phone).getByRole('button', { name: 'Pending: See why' }));
    const behind = await screen.findByRole('dialog', { name: 'The operations behind it' }, SOON);
    await within(behind).findByText(
      'It had gone out to other replicas before Nariman Point noticed that the leader was lost, so Nariman Point cannot say how it ended.',
      {},
      SOON,
    );
  });

  it('a later one fails, and says how many copies could be asked', async () => {
    await played('cp');
    const phone = screen.getByRole('region', { name: /^Asha’s phone/ });
    fireEvent.click(within(phone).getByRole('button', { name: 'Failed: See why' }));
    const behind = await screen.findByRole('dialog', { name: 'The operations behind it' }, SOON);
    await within(behind).findByText(/Nariman Point reaches 2 of 5 replicas/, {}, SOON);
  });
});

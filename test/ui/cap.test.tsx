import { fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it, vi } from 'vitest';
import type { Intervention } from '../../src/engine/index.ts';
import { en as says } from '../../src/i18n/cap/en.ts';
import { renderApp } from './render-app.tsx';
import type { RenderedApp } from './render-app.tsx';
import { ISLAND, ms, pay, runOf } from './runs.ts';

vi.setConfig({ testTimeout: 120_000 });

/** Generous timeout, because lazy chunks load slowly on a busy machine. */
const SOON = { timeout: 60_000 };

const crisis: readonly Intervention[] = [
  { kind: 'cut', at: ms(1600), fibres: ISLAND },
  pay(ms(2600), 'asha', 400),
  pay(ms(2700), 'ravi', 300),
];

/** Plays the interventions for 4 s, by which time all have replies, then pauses. */
async function played(mode: 'cp' | 'ap', interventions = crisis): Promise<RenderedApp> {
  const house = await renderApp({ free: true });
  const { actions } = house.theatre.app;
  actions.openFile(JSON.stringify(runOf({ mode, interventions: [...interventions] })));
  house.until(({ run }) => run.interventions.length === interventions.length);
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

const verdictFor = (card: HTMLElement, term: string): string | undefined =>
  [...within(card).getByText(term).closest('div')!.querySelectorAll('dd')].at(-1)?.textContent;

describe('the CAP explanation', () => {
  it('labels each mode button with its name and then a short description', async () => {
    await renderApp({ free: true });
    const modes = within(screen.getByRole('group', { name: /^Mode/ })).getAllByRole('radio');
    expect(modes.map((one) => one.closest('label')?.textContent)).toEqual([
      'CP Refuse rather than be wrong',
      'AP Always answer',
      'Tunable You choose R and W',
    ]);
  });

  it('opens from the mode selector and shows empty verdicts before any request', async () => {
    await renderApp({ free: true });
    const card = await openCard();
    expect(verdictFor(card, 'Consistency')).toBe('This run: no answers yet.');
    expect(verdictFor(card, 'Availability')).toBe('This run: no requests yet.');
    expect(verdictFor(card, 'Partition tolerance')).toBe('This run: no partition now.');
  });

  it('reports lost availability under CP and lost consistency under AP', async () => {
    const house = await played('cp');
    const { answered, closed } = house.state().slice.formal.total;
    expect([answered, closed]).toEqual([1, 2]);
    const card = await openCard();
    expect(verdictFor(card, 'Consistency')).toBe('This run: yes, the one answer is consistent.');
    expect(verdictFor(card, 'Availability')).toBe('This run: no, 1 of 2 requests got no answer.');
    expect(verdictFor(card, 'Partition tolerance')).toMatch(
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
    expect(verdictFor(after, 'Consistency')).toBe('This run: no, 1 violation in 2 answers.');
    expect(verdictFor(after, 'Availability')).toBe('This run: yes, 2 requests, each answered.');
  });
});

describe('changing the mode', () => {
  const replayNoticeCount = (house: RenderedApp): number =>
    screen.queryAllByText(house.words.free.replaying, { ignore: '.caption *' }).length;

  it('shows a replay notice until the user’s next intervention', async () => {
    const house = await played('cp');
    expect(replayNoticeCount(house)).toBe(0);
    fireEvent.click(screen.getByRole('radio', { name: /^AP/ }));
    house.until(({ mode, replaying }) => mode === 'ap' && replaying === null);
    house.settle();
    expect(replayNoticeCount(house)).toBeGreaterThan(0);
    house.theatre.app.actions.check('asha');
    house.until(({ run }) => run.interventions.length > crisis.length);
    house.settle();
    expect(replayNoticeCount(house)).toBe(0);
  });

  it('shows no replay notice if there were no interventions', async () => {
    const fresh = await played('cp', []);
    fireEvent.click(screen.getByRole('radio', { name: /^AP/ }));
    fresh.until(({ mode, replaying }) => mode === 'ap' && replaying === null);
    fresh.settle();
    expect(replayNoticeCount(fresh)).toBe(0);
  });
});

describe('“See why” on a client’s card', () => {
  it('explains that a payment sent before the leader loss was detected is pending', async () => {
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

  it('explains a failed payment by the number of reachable replicas', async () => {
    await played('cp');
    const phone = screen.getByRole('region', { name: /^Asha’s phone/ });
    fireEvent.click(within(phone).getByRole('button', { name: 'Failed: See why' }));
    const behind = await screen.findByRole('dialog', { name: 'The operations behind it' }, SOON);
    await within(behind).findByText(/Nariman Point reaches 2 of 5 replicas/, {}, SOON);
  });
});

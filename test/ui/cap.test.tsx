import { fireEvent, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { en as says } from '../../src/i18n/cap/en.ts';
import { PANEL_LABELS } from '../../src/i18n/panels/labels.ts';
import { renderApp, renderPlayed } from './render-app.tsx';
import { CUT, DOUBLE_SPEND, ms, pay, runOf } from './runs.ts';
import { click, find, get } from './user.ts';

/** Plays the run for 4 s, by which time every request in `interventions` has a reply, then pauses. */
const played = (mode: 'cp' | 'ap', interventions = DOUBLE_SPEND) =>
  renderPlayed(runOf({ mode, interventions: [...interventions] }), ms(4000));

async function openCard(): Promise<HTMLElement> {
  click('More');
  fireEvent.click(await find.button(new RegExp(`^${PANEL_LABELS.cap.en.title}`)));
  return find.dialog(says.title);
}

const verdictFor = (card: HTMLElement, term: string): string | undefined =>
  [...within(card).getByText(term).closest('div')!.querySelectorAll('dd')].at(-1)?.textContent;

describe('the UI’s explanation of CAP and the modes', () => {
  it('each mode button shows the mode’s name and then a short description', async () => {
    await renderApp({ free: true });
    const modes = within(get.group(/^Mode/)).getAllByRole('radio');
    expect(modes.map((one) => one.closest('label')?.textContent)).toEqual([
      'CP Right, or refuse',
      'AP Always answer',
      'Tunable You choose R and W',
    ]);
  });

  it('the “What is CAP?” dialog gives no verdict on consistency or availability before the first request', async () => {
    await renderApp({ free: true });
    const card = await openCard();
    expect(verdictFor(card, 'Consistency')).toBe('This run: no answers yet.');
    expect(verdictFor(card, 'Availability')).toBe('This run: no requests yet.');
    expect(verdictFor(card, 'Partition tolerance')).toBe('This run: no partition now.');
  });

  it('during a partition, the “What is CAP?” dialog reports lost availability under CP and lost consistency under AP', async () => {
    const house = await played('cp');
    const { answered, closed } = house.state().slice.formal.total;
    expect([answered, closed]).toEqual([1, 2]);
    const card = await openCard();
    expect(verdictFor(card, 'Consistency')).toBe('This run: yes, the one answer is consistent.');
    expect(verdictFor(card, 'Availability')).toBe('This run: no, 1 of 2 requests got no answer.');
    expect(verdictFor(card, 'Partition tolerance')).toMatch(
      /partitioned into (South and North|North and South)\.$/,
    );
    click(/1 of 2 requests/, card);
    const behind = await find.dialog('The requests behind it');
    await house.eventually(() => expect(within(behind).getAllByRole('row')).toHaveLength(3));
    click('Close', behind);
    fireEvent.click(get.radio(/^AP/));
    house.settleAfter(({ mode, slice }) => mode === 'ap' && slice.violations.length > 0);
    const after = await openCard();
    expect(verdictFor(after, 'Consistency')).toBe('This run: no, 1 anomaly in 2 answers.');
    expect(verdictFor(after, 'Availability')).toBe('This run: yes, 2 requests, each answered.');
  });
});

describe('the “See why” button that explains a client’s result', () => {
  it('explains that a payment’s outcome is unknown because it was forwarded before the leader was found unreachable', async () => {
    const house = await played('cp', [CUT, pay(ms(1605), 'asha', 400)]);
    expect(house.state().slice.operations.at(-1)).toMatchObject({ outcome: 'unknown' });
    const phone = get.region(/^Asha’s phone/);
    click('Pending: See why', phone);
    const behind = await find.dialog('The operations behind it');
    await within(behind).findByText(
      'It had gone out to other replicas before Nariman Point noticed that the leader was lost, so Nariman Point cannot say how it ended.',
    );
  });

  it('explains a failed payment by saying how many replicas were reachable', async () => {
    await played('cp');
    const phone = get.region(/^Asha’s phone/);
    click('Failed: See why', phone);
    const behind = await find.dialog('The operations behind it');
    await within(behind).findByText(/Nariman Point reaches 2 of 5 replicas/);
  });
});

import { within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { renderApp, renderPlayed } from '../../ui/shell/render-app.tsx';
import type { RenderedApp } from '../../ui/shell/render-app.tsx';
import { CUT, DOUBLE_SPEND, ms, pay, runOf } from '../../ui/shell/runs.ts';
import { click, get, openPhone } from '../../ui/shell/user.ts';

/** Plays the run for 4 s, by which time every request in `interventions` has a reply, then pauses. */
const played = (mode: 'cp' | 'ap', interventions = DOUBLE_SPEND) =>
  renderPlayed(runOf({ mode, interventions: [...interventions] }), ms(4000));

describe('the UI’s explanation of CAP and the modes', () => {
  it('each mode button shows the mode’s name and then a short description', async () => {
    await renderApp({ free: true });
    const modes = within(get.group(/^Mode/)).getAllByRole('radio');
    expect(modes.map((mode) => mode.closest('label')?.textContent)).toEqual([
      'CP Never wrong',
      'AP Always answers',
      'Tunable You choose R and W',
    ]);
  });
});

const findReason = (ui: RenderedApp, reason: string | RegExp) =>
  ui.eventually(() => expect(get.dialog('Inspect')).toHaveTextContent(reason));

describe('the “See why” button that explains a client’s result', () => {
  it('explains that a payment’s outcome is unknown because it was forwarded before the leader was found unreachable', async () => {
    const ui = await played('cp', [CUT, pay(ms(1605), 'asha', 400)]);
    expect(ui.state().summary.operations.at(-1)).toMatchObject({ outcome: 'unknown' });
    click(/^Pending: /, openPhone('Asha'));
    await findReason(
      ui,
      'It had gone out to other replicas before Nariman Point noticed that the leader was lost, so Nariman Point cannot say how it ended.',
    );
  });

  it('explains a failed payment by saying how many replicas were reachable', async () => {
    const ui = await played('cp');
    click(/^Refused: /, openPhone('Asha'));
    await findReason(ui, /Nariman Point reaches 2 of 5 replicas/);
  });
});

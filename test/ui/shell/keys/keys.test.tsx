/** Tests keyboard shortcuts. A key press acts as a shortcut unless the user has focused a control by keyboard. */
import { fireEvent, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { describe, expect, it } from 'vitest';
import { renderApp, renderFreePlay } from '../render-app.tsx';
import { get } from '../user.ts';
import { stepIdOf } from '../../../app/guided.ts';
import { currentPrompt } from '../../../../src/app/player/guided.ts';

const button = (name: string | RegExp): HTMLElement => screen.getAllByRole('button', { name })[0]!;

describe('keyboard shortcuts', () => {
  it('after a mouse click on Pay, Space toggles playback instead of paying again', async () => {
    const ui = await renderFreePlay();
    const user = userEvent.setup();
    await user.click(button('Ravi: pay ₹300'));
    ui.until(({ summary }) => summary.phones[1]?.lastOperation?.outcome === 'ok');
    await user.keyboard(' ');
    ui.settle();
    expect(ui.state().playing).toBe(false);
    expect(ui.state().summary.operations).toHaveLength(1);
  });

  it('Space does not reopen a panel that was just closed with the mouse', async () => {
    const ui = await renderFreePlay();
    const user = userEvent.setup();
    await user.click(button('Share'));
    expect(get.dialog('Share this moment')).toBeVisible();
    await user.click(button('Close'));
    ui.settle();
    // Focus returns to the opener so that screen readers keep their place.
    expect(document.activeElement).toBe(button('Share'));
    await user.keyboard(' ');
    expect(screen.queryByRole('dialog')).toBeNull();
    expect(ui.state().playing).toBe(false);
  });

  it('Enter advances the opening regardless of which button was last clicked', async () => {
    const ui = await renderApp();
    ui.until((state) => currentPrompt(state) === 'cut');
    const user = userEvent.setup();
    await user.click(button('Cut it for me'));
    ui.until((state) => currentPrompt(state) === 'pay');
    await user.click(button('Undo'));
    ui.settleAfter((state) => currentPrompt(state) === 'cut');
    await user.keyboard('{Enter}');
    ui.until((state) => stepIdOf(state) === 'parted');
    await user.click(button('English'));
    ui.until((state) => currentPrompt(state) === 'pay');
    await user.keyboard('{Enter}');
    ui.until((state) => stepIdOf(state) === 'refused');
  });

  it('an auto-repeated Enter does not advance the opening', async () => {
    const ui = await renderApp();
    ui.until((state) => currentPrompt(state) === 'cut');
    fireEvent.keyDown(document.body, { key: 'Enter', repeat: true });
    expect(currentPrompt(ui.state())).toBe('cut');
  });
});

it('Space activates a control focused by keyboard instead of toggling playback', async () => {
  const ui = await renderFreePlay();
  const user = userEvent.setup();
  await user.click(button('Ravi'));
  await user.click(button('Ravi: check the balance'));
  ui.until(({ summary }) => summary.phones[1]?.lastOperation?.outcome === 'ok');
  await user.keyboard('{Tab}');
  expect(document.activeElement).toBe(button('Ravi: pay ₹300'));
  await user.keyboard(' ');
  ui.until(({ summary }) => summary.operations.length === 2);
  expect(ui.state().playing).toBe(true);
});

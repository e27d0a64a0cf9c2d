import { fireEvent, render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { useRef, useState } from 'react';
import type { ReactNode } from 'react';
import { expect, test, vi } from 'vitest';
import { Dropdown } from '../../../../src/ui/kit/popup/dropdown.tsx';
import { usePopupDismissal } from '../../../../src/ui/kit/popup/use-popup.ts';
import { get } from '../../shell/user.ts';

function Menu({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  const [isOpen, setOpen] = useState(false);
  const popup = useRef<HTMLDivElement>(null);
  usePopupDismissal(popup, { isOpen, initialFocus: 'first-button', onClose: () => setOpen(false) });
  return (
    <>
      <button type="button" onClick={() => setOpen(true)}>
        {name}
      </button>
      {isOpen && <div ref={popup}>{children}</div>}
    </>
  );
}

test('Escape closes one popup at a time, restores the focus, and only then reaches the page', async () => {
  const { container } = render(
    <Menu name="City">
      <Menu name="Replica">
        <button type="button">Crash</button>
      </Menu>
    </Menu>,
  );
  await userEvent.keyboard('{Tab}{Enter}{Enter}');
  expect(get.button('Crash')).toHaveFocus();
  const onPageKey = vi.fn();
  container.addEventListener('keydown', onPageKey);
  for (const [closed, focused] of [
    ['Crash', 'Replica'],
    ['Replica', 'City'],
  ] as const) {
    await userEvent.keyboard('{Escape}');
    expect(screen.queryByText(closed)).toBeNull();
    expect(get.button(focused)).toHaveFocus();
  }
  expect(onPageKey).not.toHaveBeenCalled();
  await userEvent.keyboard('{Escape}');
  expect(onPageKey).toHaveBeenCalledOnce();
});

test.each([
  ['Escape', () => userEvent.keyboard('{Escape}'), 'More'],
  ['its own button', () => userEvent.click(get.button('More')), 'More'],
  ['an action', () => userEvent.click(get.button('Undo')), 'More'],
  ['Tab past its end', () => userEvent.keyboard('{Tab}{Tab}'), 'Next'],
  ['a press outside', async () => fireEvent.pointerDown(document.body), null],
])('a dropdown stays open when a field changes, and closes at %s', async (_, dismiss, focused) => {
  render(
    <>
      <Dropdown className="" label="More">
        <input type="checkbox" aria-label="Sound" />
        <button type="button">Undo</button>
      </Dropdown>
      <button type="button">Next</button>
    </>,
  );
  await userEvent.click(get.button('More'));
  await userEvent.click(screen.getByRole('checkbox'));
  expect(get.button('More')).toHaveAttribute('aria-expanded', 'true');
  await dismiss();
  expect(screen.queryByRole('checkbox')).toBeNull();
  expect(focused ? get.button(focused) : document.body).toHaveFocus();
});

import { fireEvent, screen, waitFor } from '@testing-library/react';
import { expect } from 'vitest';
import { click, find } from '../../shell/user.ts';

const TITLE = 'Protocol settings';

export async function openSettings(tab: string): Promise<HTMLElement> {
  if (!screen.queryByRole('dialog', { name: TITLE })) click(TITLE);
  fireEvent.click(await screen.findByRole('tab', { name: tab }));
  await waitFor(() => expect(screen.getByRole('tabpanel')).not.toBeEmptyDOMElement());
  return find.dialog(TITLE);
}

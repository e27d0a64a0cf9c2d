import { act, fireEvent, screen, within } from '@testing-library/react';
import type { Scenario } from '../../src/engine/index.ts';
import { editorOf } from '../../src/store/editor/editing.ts';
import { en } from '../../src/i18n/editor/en.ts';
import type { RenderedApp } from './render-app.tsx';

const SOON = { timeout: 60_000 };

export async function openEditorPanel(house: RenderedApp): Promise<HTMLElement> {
  act(() => house.theatre.app.actions.openPanel('editor'));
  return screen.findByRole('dialog', { name: en.title }, SOON);
}

export const draftIn = (house: RenderedApp): Scenario =>
  editorOf(house.theatre.app).store.getState().draft;

export function unfold(panel: HTMLElement, section: string): void {
  // A site and its host share a name; the last match is the host.
  const named = within(panel).getAllByText(section, { selector: 'summary *' });
  const summary = named.at(-1)!.closest('summary')!;
  const details = summary.parentElement as HTMLDetailsElement;
  if (details.open) return;
  act(() => {
    details.open = true;
    fireEvent(details, new Event('toggle'));
  });
}

export const change = (field: HTMLElement, value: string): void => {
  fireEvent.change(field, { target: { value } });
};

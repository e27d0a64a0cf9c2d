import { act, screen } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { PANELS } from '../../src/app/state/panels.ts';
import { PANEL_KEYS } from '../../src/kit/commands.ts';
import { loadPanelComponent } from '../../src/shell/views.ts';
import { PANEL_LABELS } from '../../src/i18n/panels/labels.ts';
import { renderApp } from './render-app.tsx';

const ids = Object.keys(PANELS) as (keyof typeof PANELS)[];

describe('the panel registry', () => {
  it.each(ids)('resolves %s to a component', async (id) => {
    expect(await loadPanelComponent(id)).toBeTypeOf('function');
  });

  it('every label has a panel, and every panel with a keyboard shortcut has a label', () => {
    expect(ids).toEqual(expect.arrayContaining(Object.keys(PANEL_LABELS)));
    for (const [, panel] of PANEL_KEYS) expect(PANEL_LABELS).toHaveProperty(panel);
  });
});

it('the page’s side column gets the `inert` attribute as soon as a non-modal panel covers it', async () => {
  const house = await renderApp({ free: true });
  const { openPanel } = house.actions;
  const column = (): HTMLElement =>
    screen.getByRole('region', { name: house.words.app.column, hidden: true });
  expect(column()).not.toHaveAttribute('inert');
  act(() => openPanel('time'));
  expect(column()).toHaveAttribute('inert');
  // A lazy-loaded panel, such as the laboratory, does not make the column inert while it is still loading.
  act(() => openPanel('laboratory'));
  expect(column()).not.toHaveAttribute('inert');
});

/** The store's panel ids and the panel folders must match one to one. */
import { act, screen } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { PANELS } from '../../src/store/state/panels.ts';
import { PANEL_KEYS } from '../../src/ui/base/commands.ts';
import { loadPanelComponent } from '../../src/ui/panels/all.ts';
import { ROWS } from '../../src/ui/panels/panel-row.tsx';
import type { PanelSources } from '../../src/ui/panels/panel-types.ts';
import { renderApp } from './render-app.tsx';

const folders = import.meta.glob<{ readonly panels: PanelSources }>(
  '../../src/ui/panels/*/panels.ts',
  {
    eager: true,
  },
);
const ids = Object.keys(PANELS) as (keyof typeof PANELS)[];

describe('the panel registry', () => {
  it('defines each panel id in exactly one folder', () => {
    const found = Object.values(folders).flatMap(({ panels }) => Object.keys(panels));
    expect(found.toSorted()).toEqual(ids.toSorted());
  });

  it.each(ids)('resolves %s to a component', async (id) => {
    expect(await loadPanelComponent(id)).toBeTypeOf('function');
  });

  it('has a panel for every menu row and a menu row for every panel shortcut', () => {
    expect(ids).toEqual(expect.arrayContaining(Object.keys(ROWS)));
    for (const [, panel] of PANEL_KEYS) expect(ROWS[panel]).toBeDefined();
  });
});

it('a modeless panel makes the side column inert as soon as it is requested', async () => {
  const house = await renderApp({ free: true });
  const { openPanel } = house.theatre.app.actions;
  const column = (): HTMLElement =>
    screen.getByRole('region', { name: house.words.app.column, hidden: true });
  expect(column()).not.toHaveAttribute('inert');
  act(() => openPanel('time'));
  expect(column()).toHaveAttribute('inert');
  // The laboratory's chunk is still loading, so no panel covers the column yet.
  act(() => openPanel('laboratory'));
  expect(column()).not.toHaveAttribute('inert');
});

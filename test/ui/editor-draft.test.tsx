import { act, fireEvent, within } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import type { Scenario } from '../../src/engine/index.ts';
import { unfinishedDraft } from '../../src/store/editor/draft.ts';
import { editorOf } from '../../src/store/editor/editing.ts';
import type { Storage } from '../../src/store/state/storage.ts';
import { en } from '../../src/i18n/editor/en.ts';
import { RICH } from '../links/rich.ts';
import { openAppHarness } from '../worker/app-harness.ts';
import { change, draftIn, openEditorPanel, unfold } from './editor-harness.tsx';
import { renderApp } from './render-app.tsx';

vi.setConfig({ testTimeout: 120_000 });

it('after a scenario has been run, the editor shows the run’s current settings and interventions', async () => {
  const house = await renderApp({ free: true });
  const panel = await openEditorPanel(house);
  change(within(panel).getByLabelText(en.begin.label), 'cities');
  fireEvent.click(within(panel).getByRole('button', { name: en.begin.open }));
  const built = draftIn(house);
  expect(house.theatre.saved.get('cap-local-draft')).not.toBe('');
  fireEvent.click(within(panel).getByRole('button', { name: en.run }));
  expect(house.theatre.saved.get('cap-local-draft')).toBe('');
  house.until(({ scenario }) => scenario.name === 'three-cities');
  const { actions } = house.theatre.app;
  act(() => actions.tune([{ path: 'services.main.write', value: 2 }], 'tunable'));
  house.until(({ mode, rewinding }) => mode === 'tunable' && !rewinding);
  act(() => actions.cut(['mumbai-delhi']));
  house.until(({ run }) => run.interventions.length === 1);
  const again = await openEditorPanel(house);
  expect(draftIn(house).services['main']).toMatchObject({ mode: 'tunable', write: 2 });
  expect(draftIn(house).timeline).toMatchObject([{ kind: 'cut', fibres: ['mumbai-delhi'] }]);
  fireEvent.click(within(again).getByRole('button', { name: en.undo }));
  expect(draftIn(house)).toEqual(built);
});

it('an unsaved draft survives a reload', async () => {
  const house = await renderApp({ free: true });
  const panel = await openEditorPanel(house);
  unfold(panel, en.sections.whole);
  change(within(panel).getByLabelText(en.fields.name), 'half-made');
  change(within(panel).getByLabelText(en.fields.detectionDelay), '');
  const left = draftIn(house);
  house.theatre.app.save();
  const again = openAppHarness({ saved: house.theatre.saved });
  again.until(({ replaying }) => replaying === null);
  const editor = editorOf(again.app);
  expect(editor.store.getState().draft).toEqual(left);
  editor.undo();
  expect(editor.store.getState().draft.name).toBe('mumbai');
  again.app.stop();
  expect(openAppHarness({ saved: house.theatre.saved }).saved.get('cap-local-draft')).toBe('');
});

it('the editor works when storage is blocked, full or corrupt', () => {
  const { app } = openAppHarness();
  const refuses = (): never => {
    throw new DOMException('full', 'QuotaExceededError');
  };
  const storages: Storage[] = [
    { getItem: refuses, setItem: refuses },
    { getItem: () => '{"version":1,"sites":7}', setItem: refuses },
    { getItem: () => 'x'.repeat(2_000_000), setItem: () => undefined },
  ];
  for (const storage of storages) {
    const editor = editorOf({ ...app, storage });
    expect(editor.store.getState().draft.name).toBe('mumbai');
    editor.edit(null, (draft) => ({ ...draft, name: 'other' }));
    expect(editor.store.getState().draft.name).toBe('other');
  }
  app.stop();
});

/** Structural and enum fields, which `withInvalidFields` leaves valid. */
const STRUCTURAL_FIELDS = [
  'version',
  'kind',
  'path',
  'mode',
  'read',
  'write',
  'quorum',
  'readRepair',
  'commitLog',
  'speculativeRetry',
  'coordinator',
  'readFanout',
  'writeFanout',
  'reads',
  'membership',
];

/** Serializes the scenario with every number, or every identifier string, made invalid. */
const withInvalidFields = (scenario: Scenario, what: 'number' | 'string'): string =>
  JSON.stringify(scenario, (name, value: unknown) => {
    if (STRUCTURAL_FIELDS.includes(name)) return value;
    if (what === 'number' && typeof value === 'number') return null;
    return what === 'string' && typeof value === 'string' && /^[a-z][a-z0-9-]*$/.test(value)
      ? `${value}!`
      : value;
  });

it.each(['number', 'string'] as const)(
  'the editor renders and flags the fields when every %s is invalid',
  async (what) => {
    const house = await renderApp({ free: true });
    const plain: Scenario = { ...RICH, invariants: [] };
    const draft = unfinishedDraft(withInvalidFields(plain, what))!;
    expect(draft).not.toBeNull();
    act(() => editorOf(house.theatre.app).replace(draft));
    const panel = await openEditorPanel(house);
    expect(within(panel).getByRole('button', { name: en.run })).toBeDisabled();
    const { unfold: open } = editorOf(house.theatre.app);
    act(() => {
      for (const [list, items] of Object.entries(draft)) {
        open(list, true);
        if (typeof items !== 'object') continue;
        for (const item of Object.keys(items as object)) open(`${list}.${item}`, true);
      }
    });
    const invalid = panel.querySelectorAll('[aria-invalid]').length;
    expect(invalid).toBeGreaterThan(10);
    expect(panel).not.toHaveTextContent(/undefined|\[object/);
  },
);

it('the user’s interventions are added to the draft’s timeline', async () => {
  const house = await renderApp({ free: true });
  const { actions } = house.theatre.app;
  act(() => actions.cut(['harbour']));
  house.until(({ run }) => run.interventions.length === 1);
  const panel = await openEditorPanel(house);
  expect(draftIn(house).timeline).toHaveLength(1);
  fireEvent.click(within(panel).getByRole('button', { name: en.run }));
  house.until(({ run }) => typeof run.scenario !== 'string');
  expect(house.state().run.scenario).toEqual(draftIn(house));
  expect(house.state().panel).toBeNull();
});

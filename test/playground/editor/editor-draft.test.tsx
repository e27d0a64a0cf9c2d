import { act } from '@testing-library/react';
import { expect, it } from 'vitest';
import type { Scenario } from '../../../src/library.ts';
import { parseDraft } from '../../../src/app/my-work/draft.ts';
import { editorOf } from '../../../src/playground/editor/state/editing.ts';
import type { Storage } from '../../../src/app/state/storage.ts';
import { en } from '../../../src/ui/text/editor/en.ts';
import { RICH } from '../../formats/link/rich.ts';
import { BLOCKED_STORAGE } from '../../ports/storage.ts';
import { openAppHarness } from '../../app/app-harness.ts';
import { draftIn, openEditorPanel, renderEditor, unfold } from './editor-harness.tsx';
import { renderApp } from '../../ui/shell/render-app.tsx';
import { change, click, get } from '../../ui/shell/user.ts';
import { NO_STORAGE } from '../../../src/app/persistence/saved.ts';
import { createWorkLibrary } from '../../../src/app/my-work/library.ts';

it('reopening the scenario editor shows the settings and faults that the user added while the scenario ran', async () => {
  const { ui, panel, field, draft } = await renderEditor();
  change(field(en.begin.label), 'cities');
  click(en.begin.open, panel);
  const built = draft();
  click(en.run, panel);
  expect(ui.harness.app.work.list()).toMatchObject([{ text: JSON.stringify(built) }]);
  ui.until(({ scenario }) => scenario.name === 'three-cities');
  act(() => ui.actions.changeSettings([{ path: 'services.main.write', value: 2 }], 'tunable'));
  ui.until(({ mode, rewinding }) => mode === 'tunable' && !rewinding);
  act(() => ui.actions.cut(['mumbai-delhi']));
  ui.until(({ run }) => run.interventions.length === 1);
  const again = await openEditorPanel(ui);
  expect(draft().services['main']).toMatchObject({ mode: 'tunable', write: 2 });
  expect(draft().timeline).toMatchObject([{ kind: 'cut', fibres: ['mumbai-delhi'] }]);
  click(en.undo, again);
  expect(draft()).toEqual(built);
});

it('an unsaved draft in the scenario editor survives a page reload', async () => {
  const { ui, panel, field, draft } = await renderEditor();
  unfold(panel, en.sections.whole);
  change(field(en.fields.name), 'half-made');
  change(field(en.fields.detectionDelay), '');
  const left = draft();
  ui.harness.app.save();
  const again = openAppHarness({ saved: ui.harness.saved });
  again.until(({ seekStatus }) => seekStatus === null);
  const editor = editorOf(again.app);
  expect(editor.store.getState().draft).toEqual(left);
  editor.undo();
  expect(editor.store.getState().draft.name).toBe('mumbai');
  again.app.stop();
  expect(openAppHarness({ saved: ui.harness.saved }).app.work.list()).toMatchObject([
    { title: 'half-made' },
  ]);
});

it('the scenario editor works when browser storage is blocked, full or corrupt', () => {
  const { app } = openAppHarness();
  const storages: Storage[] = [
    BLOCKED_STORAGE,
    { ...BLOCKED_STORAGE, getItem: () => '{"version":1,"sites":7}' },
    { getItem: () => 'x'.repeat(2_000_000), setItem: () => undefined },
  ];
  for (const storage of storages) {
    const editor = editorOf({
      ...app,
      storage,
      work: createWorkLibrary({ ...NO_STORAGE, ...storage }),
    });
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
  'the scenario editor still renders, and marks the invalid fields, when every %s in the draft is invalid',
  async (what) => {
    const ui = await renderApp({ free: true });
    const plain: Scenario = { ...RICH, invariants: [] };
    const draft = parseDraft(withInvalidFields(plain, what))!;
    expect(draft).not.toBeNull();
    act(() => editorOf(ui.harness.app).replace(draft));
    const panel = await openEditorPanel(ui);
    expect(get.button(en.run, panel)).toBeDisabled();
    const { setExpanded: open } = editorOf(ui.harness.app);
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

it('a link cut that the user made during a run appears in the scenario editor’s timeline', async () => {
  const ui = await renderApp({ free: true });
  act(() => ui.actions.cut(['harbour']));
  ui.until(({ run }) => run.interventions.length === 1);
  const panel = await openEditorPanel(ui);
  expect(draftIn(ui).timeline).toHaveLength(1);
  click(en.run, panel);
  ui.until(({ run }) => typeof run.scenario !== 'string');
  expect(ui.state().run.scenario).toEqual(draftIn(ui));
  expect(ui.state().panel).toBeNull();
});

it('a service without code is not offered the custom mode', async () => {
  const { ui, field } = await renderEditor();
  act(() => editorOf(ui.harness.app).revealNewItem('services.main'));
  const modes = [...field(en.fields.mode).querySelectorAll('option')].map(({ value }) => value);
  expect(modes).toContain('cp');
  expect(modes).not.toContain('custom');
});

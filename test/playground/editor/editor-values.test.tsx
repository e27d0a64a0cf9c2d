import { act, fireEvent, screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { draftText } from '../../../src/app/my-work/draft.ts';
import { hi } from '../../../src/ui/text/page/places/hi.ts';
import { threeCityDraft, readDraft } from '../../../src/playground/editor/draft/draft.ts';
import { renameEntity, withValue } from '../../../src/playground/editor/draft/edits.ts';
import { en } from '../../../src/ui/text/editor/en.ts';
import { en as words } from '../../../src/ui/text/en.ts';
import { get } from '../../ui/shell/user.ts';
import { renderEditor } from './editor-harness.tsx';

it('Build shows the timeouts and the other values that a verdict uses', async () => {
  const { panel, editor, field, draft } = await renderEditor();
  const given = threeCityDraft();
  const main = { ...given.services['main']!, serviceMicros: 777, raft: {} };
  act(() => {
    editor.replace({ ...given, services: { main } });
    for (const path of ['clients', 'services', 'services.main', 'others'])
      editor.setExpanded(path, true);
  });
  expect(field(en.crowd.deadline)).toHaveValue(String(given.crowd!.deadline / 1000));
  expect(field(en.raftTimers.electionTimeoutMax)).toHaveAttribute('placeholder', '300');
  fireEvent.change(field(en.raftTimers.electionTimeoutMax), { target: { value: '900' } });
  expect(draft().services['main']!.raft).toEqual({ electionTimeoutMax: 900_000 });
  expect(within(panel).getByText('services.main.serviceMicros').nextSibling).toHaveTextContent(
    '777',
  );
  expect(within(panel).getByText(en.inForce({ name: 'main' })).nextSibling).toHaveTextContent(
    'writeTimeout',
  );
});

it('an empty map says what it lacks, runs after one place, and gives way to the open run’s map', async () => {
  const { panel, editor, draft } = await renderEditor();
  const running = draft();
  fireEvent.click(get.button(en.begin.empty, panel));
  expect(get.button(en.run, panel)).toBeDisabled();
  expect(panel).toHaveTextContent(en.lacks.place);
  fireEvent.click(get.button(en.add.site, panel));
  expect(get.button(en.run, panel)).toBeEnabled();
  act(() => editor.setExpanded('fibres', true));
  expect(get.button(en.add.fibre, panel)).toHaveAccessibleDescription(en.lacks.twoPlaces);
  fireEvent.click(get.button(en.begin.running, panel));
  expect(draft()).toEqual(running);
});

it('the mode switch says why it cannot change a service that is not switchable', async () => {
  const { ui, panel, editor } = await renderEditor();
  act(() => editor.replace(withValue(threeCityDraft(), ['services', 'main', 'switchable'], false)));
  fireEvent.click(get.button(en.run, panel));
  act(() => void ui.harness.until(({ scenario }) => scenario.name === 'three-cities'));
  expect(await screen.findByText(words.tunable.fixedMode)).toBeVisible();
  expect(screen.getByRole('group', { name: words.mode.ask })).toBeDisabled();
});

it('a place cannot be given a name that reads like another’s', async () => {
  const { editor, draft } = await renderEditor();
  act(() => editor.replace(threeCityDraft()));
  for (const name of ['Mumbai', 'MUMBAI', 'मुंबई']) {
    act(() => editor.rename({ kind: 'site', id: 'delhi' }, name, hi.places));
    expect(screen.getAllByText(new RegExp(`“${name}” is used twice`))).not.toHaveLength(0);
  }
  act(() => editor.rename({ kind: 'site', id: 'delhi' }, 'Delhi', hi.places));
  expect(draft().sites.map(({ id }) => id)).toContain('Delhi');
  const stored = renameEntity(threeCityDraft(), 'site', 'delhi', 'Mumbai');
  expect(await readDraft(new Blob([draftText(stored)]))).toEqual({ ok: true, draft: stored });
});

it('an edit past a limit is refused, with the limit', async () => {
  const { editor, draft } = await renderEditor();
  const before = draft();
  const sites = Array.from({ length: 65 }, (_, i) => ({ ...before.sites[0]!, id: `p${i}` }));
  act(() => editor.edit(null, (now) => ({ ...now, sites })));
  expect(draft()).toBe(before);
  expect(screen.getByRole('alert')).toHaveTextContent(/not made.*at most 64/);
});

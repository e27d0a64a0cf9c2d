import { act, fireEvent, screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { threeCityDraft } from '../../../src/playground/editor/draft/draft.ts';
import { en } from '../../../src/ui/text/editor/en.ts';
import { openEditorPanel } from './editor-harness.tsx';
import { renderFreePlay } from '../../ui/shell/render-app.tsx';
import { get } from '../../ui/shell/user.ts';

it('a scenario with a faster-than-light network link gets a warning but still runs', async () => {
  const ui = await renderFreePlay();
  const draft = threeCityDraft();
  const [first, second] = draft.fibres;
  first!.latency = { kind: 'constant', micros: 15 };
  second!.latency = { kind: 'constant', micros: 12 };
  const bytes = new TextEncoder().encode(`// by hand\n${JSON.stringify(draft)}`);
  await act(() =>
    ui.actions.openTextFile({
      size: bytes.length,
      arrayBuffer: () => Promise.resolve(bytes.buffer),
    }),
  );
  ui.until(({ scenario }) => scenario.name === draft.name);
  const said = await screen.findByText(/takes at least 5\.6.ms one way in fibre; is it 15.ms\?/);
  expect(said).toHaveTextContent(
    /^Mumbai–Delhi, 1,1\d\d.km, .* “Build a topology” marks it, and 1 more/,
  );

  const panel = await openEditorPanel(ui);
  expect(within(panel).getByText(en.runs)).toBeVisible();
  expect(get.button(en.run, panel)).toBeEnabled();
  const odd = within(panel).getByRole('list', { name: en.wrong });
  fireEvent.click(within(odd).getAllByRole('button')[0]!);
  const field = within(panel).getByLabelText(en.fields.micros);
  expect(field).toHaveAccessibleDescription(/takes at least 5\.6.ms one way in fibre\.$/);
  expect(field).not.toBeInvalid();
});

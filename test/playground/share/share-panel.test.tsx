import { act, fireEvent, screen, within } from '@testing-library/react';
import { expect, it, onTestFinished, vi } from 'vitest';
import { mumbai } from '../../../src/engine/scenario/library/mumbai.ts';
import { decodeLink } from '../../../src/formats/link/link.ts';
import type { LinkContent } from '../../../src/formats/link/link.ts';
import { renderApp } from '../../ui/shell/render-app.tsx';
import type { RenderedApp } from '../../ui/shell/render-app.tsx';
import { ISLAND } from '../../ui/shell/runs.ts';
import { click, download, find, get } from '../../ui/shell/user.ts';

const heal = { kind: 'heal', at: 1, fibres: ISLAND } as const;
const timeline = Array.from({ length: 4000 }, () => ({ ...heal, fibres: [...ISLAND] }));

it('a run too large for a share link can be saved as a file and reopened unchanged', async () => {
  const ui = await renderApp({ free: true });
  const { actions } = ui;
  actions.openFile(JSON.stringify({ ...mumbai, name: 'long', timeline }));
  ui.until(({ scenario }) => scenario.name === 'long');
  actions.cut(ISLAND);
  ui.until(({ run }) => run.interventions.length === 1);
  const { run } = ui.state();

  click('Share');
  const dialog = get.dialog('Share this moment');
  expect(dialog).toHaveTextContent('This run is too large for a link. Send it as a file');
  expect(ui.state().notice).toBeNull();
  const file = await download(get.button('Save the run as a file', dialog));

  actions.restart();
  ui.until((state) => state.run.interventions.length === 0);
  await actions.openTextFile(file);
  ui.until((state) => state.run.interventions.length === 1);
  expect(ui.state().run).toEqual(run);
});

const shareButton = () => get.button('Share');

function currentLink(): LinkContent {
  const field = screen.getByRole<HTMLInputElement>('textbox', { name: 'Link' });
  const decoded = decodeLink(field.value);
  if (!decoded.ok) throw new Error(decoded.problem.kind);
  return decoded.value;
}

async function playing(): Promise<RenderedApp> {
  const ui = await renderApp({ free: true });
  ui.actions.setSpeed(1);
  ui.until(({ summary }) => summary.time > 5_000_000);
  return ui;
}

it('the Share panel encodes the chosen title, read-only lock, start time and language in the share link', async () => {
  const ui = await playing();
  fireEvent.click(shareButton());
  const { playhead } = ui.state();
  ui.settle();
  expect(ui.state()).toMatchObject({ playhead, playing: true });
  const { summary } = ui.state();
  expect(currentLink()).toMatchObject({ playhead, prefixHash: summary.prefixHash, title: null });

  fireEvent.change(screen.getByRole('textbox', { name: 'Title, if you like' }), {
    target: { value: 'Who pays twice?' },
  });
  fireEvent.click(get.radio('only play and compare'));
  fireEvent.click(get.radio(/^3\ss earlier$/));
  expect(screen.getByRole('checkbox', { name: 'Plays at once' })).toBeChecked();
  fireEvent.click(screen.getByRole('checkbox', { name: 'In my language' }));
  expect(currentLink()).toMatchObject({
    title: 'Who pays twice?',
    lock: 'play',
    playing: true,
    playhead: playhead - 3_000_000,
    prefixHash: null,
    language: 'en',
  });
  const html = () =>
    screen.getByRole<HTMLInputElement>('textbox', { name: 'HTML', hidden: true }).value;
  const showAs = (name: string) =>
    fireEvent.click(screen.getByRole('radio', { name, hidden: true }));
  expect(html()).toMatch(/^<iframe src="[^"]*\?figure=map#1\.[\w-]+" .*height: 420px.*<\/iframe>$/);
  showAs('a figure of what the replicas do');
  expect(html()).toContain('?figure=mechanism#1.');
  showAs('the whole playground');
  expect(html()).toMatch(
    /^<iframe src="[^"]*\?embed#1\.[\w-]+" title="Who pays twice\?" .*<\/iframe>$/,
  );

  click('Close');
  ui.until((state) => state.playhead > playhead);
});

it('a read-only share link shows its title and blocks changes to the run until “Make my own copy” is clicked', async () => {
  const ui = await playing();
  const { fragment } = ui.actions.link({ title: 'Only <b>look</b>', lock: 'play' });
  ui.actions.openLink(fragment);
  ui.settle();
  const banner = await screen.findByRole('complementary', { name: 'This link' });
  expect(banner).toHaveTextContent('Only <b>look</b>');
  click(/^Asha.*pay/i);
  expect(await screen.findByText(/Press “Make my own copy” to change it/)).toBeVisible();
  expect(ui.state().run.interventions).toEqual([]);
  expect(document.querySelector('.caption')).toHaveTextContent(
    /^One wallet, 5 replicas\.\s?All cables and machines work\.$/,
  );
  click('Compare the modes', banner);
  ui.until(({ comparedRuns }) => comparedRuns.length > 0);
  ui.actions.compare([]);
  ui.until(({ comparedRuns }) => comparedRuns.length === 0);
  click('Make my own copy', banner);
  click(/^Asha.*pay/i);
  ui.until(({ run }) => run.interventions.length === 1);
  expect(banner).toHaveTextContent('Only <b>look</b>');
});

it('the share panel shows a QR code, and warns when the link may be too long to scan', async () => {
  const address = vi.spyOn(location, 'href', 'get').mockReturnValue('https://school.example/');
  onTestFinished(() => address.mockRestore());
  const ui = await playing();
  fireEvent.click(shareButton());
  click('QR code');
  const code = await find.dialog('QR code of this link');
  expect(within(code).getByRole('img')).toHaveAttribute(
    'src',
    expect.stringMatching(/^data:image/),
  );
  expect(code).toHaveTextContent('Point a phone’s camera at it.');
  click('Close', code);
  expect(screen.queryByRole('dialog', { name: 'QR code of this link' })).toBeNull();
  click('Close');

  // A custom scenario is embedded in full, which makes the link long.
  ui.actions.openFile(JSON.stringify({ ...mumbai, name: 'own', duration: 7 }));
  ui.settleAfter(({ scenario }) => scenario.name === 'own');
  fireEvent.click(shareButton());
  click('QR code');
  const dense = await find.dialog('QR code of this link');
  expect(dense).toHaveTextContent(/^This link has [\d,]+ characters\. Some phones may fail/);
});

it('a share link omits other timeline branches by default, unless the user is comparing the run with one of them', async () => {
  const ui = await playing();
  const { actions } = ui;
  actions.cut(ISLAND);
  ui.settle();
  actions.seekAndPause(3_000_000);
  ui.settle();
  actions.cut(['airoli']);
  ui.settle();
  const [left] = ui.state().branches;
  actions.requestTimeline({ kind: 'name', branch: left!.id, name: 'Tried' });
  ui.settle();
  const tick = () => screen.getByRole('checkbox', { name: 'With the other branch' });

  fireEvent.click(shareButton());
  expect(tick()).not.toBeChecked();
  expect(currentLink().branches).toEqual([]);

  act(() => actions.openPanel('time'));
  act(() => actions.requestTimeline({ kind: 'compare', branch: left!.id }));
  fireEvent.click(shareButton());
  expect(tick()).toBeChecked();
  expect(currentLink().branches).toHaveLength(1);

  act(() => actions.openPanel(null));
  expect(ui.state().timelineResults?.comparedBranchId).toBeNull();
});

function stubBrowserApis(
  powers: Partial<Record<'clipboard' | 'share' | 'execCommand', unknown>>,
): void {
  const { execCommand, ...ofNavigator } = powers;
  const change = (of: object, name: string, value: unknown) => {
    const before = Object.getOwnPropertyDescriptor(of, name);
    Object.defineProperty(of, name, { configurable: true, value });
    onTestFinished(() => {
      if (before) Object.defineProperty(of, name, before);
      else Reflect.deleteProperty(of, name);
    });
  };
  for (const [name, power] of Object.entries(ofNavigator)) change(navigator, name, power);
  if (execCommand !== undefined) change(document, 'execCommand', execCommand);
}

const linkField = () => screen.getByRole<HTMLInputElement>('textbox', { name: 'Link' });

function selected(): string {
  const { value, selectionStart, selectionEnd } = document.activeElement as HTMLInputElement;
  return value.slice(selectionStart ?? 0, selectionEnd ?? 0);
}

it('without the Clipboard API, the Share panel copies via execCommand, or selects the link for manual copying', async () => {
  await playing();
  const copied: string[] = [];
  let allowed = true;
  const execCommand = (): boolean => {
    if (allowed) copied.push(selected());
    return allowed;
  };
  stubBrowserApis({ clipboard: undefined, execCommand });
  fireEvent.click(shareButton());
  const button = get.button('Copy the link');
  button.focus();
  fireEvent.click(button);
  expect(await screen.findByText('Copied.')).toBeVisible();
  expect(copied).toEqual([linkField().value]);
  expect(button).toHaveFocus();

  allowed = false;
  fireEvent.click(button);
  expect(await screen.findByText(/The text is selected: copy it by hand/)).toBeVisible();
  expect(selected()).toBe(linkField().value);
});

it('if the browser denies native sharing, the Share panel selects the link’s text for copying by hand', async () => {
  await playing();
  let refusal = 'AbortError';
  const share = vi.fn(() => Promise.reject(new DOMException('no', refusal)));
  stubBrowserApis({ share });
  fireEvent.click(shareButton());
  const button = get.button('Send …');
  button.focus();
  await act(async () => fireEvent.click(button));
  expect(share).toHaveBeenCalledWith(expect.objectContaining({ url: linkField().value }));
  expect(button).toHaveFocus();

  refusal = 'NotAllowedError';
  fireEvent.click(button);
  expect(await screen.findByText(/did not let us send it/)).toBeVisible();
  expect(selected()).toBe(linkField().value);
});

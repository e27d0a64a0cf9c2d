import { act, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { diagramStoreOf } from '../../../../../src/features/inspect/messages/space-time/diagram-store.ts';
import { fakeDiagramWorkers } from '../../../../ports/workers.ts';
import { renderFreePlay } from '../../../../shell/render-app.tsx';
import type { RenderedApp } from '../../../../shell/render-app.tsx';
import { change, click, find, get, textsOf } from '../../../../shell/user.ts';
import { findInspect, inspect } from '../../inspect.ts';

/** Flushes microtasks until the diagram worker has answered all requests. */
const flushDiagram = (): Promise<void> =>
  act(async () => {
    for (let i = 0; i < 400; i++) await Promise.resolve();
  });
const press = async (panel: HTMLElement, name: string | RegExp): Promise<void> => {
  click(name, panel);
  await flushDiagram();
};

interface Opened {
  readonly ui: RenderedApp;
  readonly diagram: ReturnType<typeof fakeDiagramWorkers>;
  readonly panel: HTMLElement;
}

async function opened(): Promise<Opened> {
  const ui = await renderFreePlay();
  fireEvent.keyDown(document.body, { key: 'q' });
  ui.until(({ summary }) => summary.operations.some(({ outcome }) => outcome !== null));
  fireEvent.keyDown(document.body, { key: ' ' });
  ui.settle();
  const diagram = fakeDiagramWorkers();
  diagramStoreOf(ui.harness.app, diagram.open, () => 0);
  const panel = await inspect(ui, 'Messages');
  click('Space-time diagram', panel);
  await within(panel).findByRole('slider');
  await flushDiagram();
  return { ui, diagram, panel };
}

const rows = (panel: HTMLElement): string[] => textsOf(within(panel).getAllByRole('row').slice(1));

describe('the space-time diagram', () => {
  it('describes a selected message and traces its causal chain back to the user’s request', async () => {
    const { panel } = await opened();
    await press(panel, 'Table');
    await press(panel, /^Worli to BKC: A reply about Asha’s payment/);
    expect(panel).toHaveTextContent(/Worli tells BKC that their logs match up to entry \d/);
    const chain = within(panel).getAllByRole('list')[0]!;
    const links = within(chain).getAllByRole('listitem');
    expect(links.map((link) => link.textContent?.replace(/ ?\d+\.\d{3}\ss:? ?/, ''))).toEqual([
      'somebody pressed a button on Asha’s phone. That is Asha’s payment of ₹400.',
      'Asha to Nariman PointThe request for Asha’s payment of ₹400',
      'Nariman Point to BKCThe request for Asha’s payment of ₹400',
      'BKC to WorliReplication of Asha’s payment of ₹400',
      'Worli to BKCA reply about Asha’s payment of ₹400',
    ]);
    // Select the previous message in the chain (BKC to Worli). Its details must link to the reply that it caused.
    await press(panel, /^BKC to Worli \d/);
    expect(panel).toHaveTextContent(
      /AppendEntries: leader BKC \(term \d\) sends Worli log entry \d/,
    );
    expect(get.button(/^Worli to BKC \d/, panel)).toBeVisible();
  });

  it('the user can select an event with the slider and jump to its time without changing the run', async () => {
    const { ui, panel } = await opened();
    const steps = within(panel).getByRole('slider', { name: 'Space-time diagram' });
    change(steps, '3');
    await flushDiagram();
    const [, at] = /^(\d+\.\d{3})\ss: /.exec(steps.getAttribute('aria-valuetext') ?? '') ?? [];
    const { run, branches, playhead } = ui.state();
    await press(panel, 'Go to this moment');
    ui.settle();
    await flushDiagram();
    expect(ui.state().playhead).toBeLessThan(playhead);
    expect((ui.state().playhead / 1e6).toFixed(3)).toBe(at);
    expect(ui.state().run).toEqual(run);
    expect(ui.state().branches).toEqual(branches);
    expect(steps).toHaveAttribute('max', expect.stringMatching(/^\d{2,}$/));
    expect(panel.querySelector('.st-later')).not.toBeNull();
  });

  it('keeps the last activity in view through a long idle period', async () => {
    const { ui, panel } = await opened();
    act(() => ui.actions.setSpeed(10));
    fireEvent.keyDown(document.body, { key: ' ' });
    for (const quiet of [40_000_000, 100_000_000]) {
      ui.until(({ playhead }) => playhead > quiet);
      await flushDiagram();
      const picture = within(panel).getByRole('slider', { name: 'Space-time diagram' });
      expect(picture).toHaveAttribute('max', expect.stringMatching(/^\d{2,}$/));
      expect(panel.querySelector('.st-operation')).not.toBeNull();
      expect(panel).toHaveTextContent('Nothing was done since');
    }
    fireEvent.keyDown(document.body, { key: 'q' });
    ui.settleAfter(({ summary }) => summary.operations.at(-1)?.outcome !== null);
    await flushDiagram();
    expect(panel).not.toHaveTextContent('Nothing was done since');
  });

  it('keeps showing the same payment when the user seeks back to an idle moment shortly before it', async () => {
    const { ui } = await opened();
    const { store } = diagramStoreOf(ui.harness.app);
    act(() => ui.actions.setSpeed(10));
    fireEvent.keyDown(document.body, { key: ' ' });
    ui.until(({ playhead }) => playhead > 45_000_000);
    fireEvent.keyDown(document.body, { key: 'w' });
    ui.until(
      ({ summary }) => summary.operations.length === 2 && summary.operations[1]!.outcome !== null,
    );
    fireEvent.keyDown(document.body, { key: ' ' });
    ui.settle();
    await flushDiagram();
    const { filter, operations } = store.getState().diagram!;
    expect(operations).toHaveLength(2);
    act(() => ui.actions.seekAndPause(40_000_000));
    ui.settle();
    await flushDiagram();
    expect(ui.state().playhead).toBe(40_000_000);
    expect(store.getState().diagram).toMatchObject({ filter, operations });
  });

  it('shows a tooltip for a hovered operation and selects it on click', async () => {
    const { panel } = await opened();
    const place = panel.querySelector('.st-place')!;
    const bar = panel.querySelector('.st-operation > rect')!;
    const [x, y, high] = ['x', 'y', 'height'].map((name) => Number(bar.getAttribute(name)));
    const at = { clientX: x! + 2, clientY: y! + high! / 2, pointerType: 'mouse', pointerId: 1 };
    fireEvent.pointerMove(place, at);
    const said = 'Asha’s payment of ₹400: Paid, ₹200 left.';
    expect(panel.querySelector('.st-hover')).toHaveTextContent(said);
    fireEvent.pointerLeave(place, at);
    expect(panel.querySelector('.st-hover')).toBeNull();
    fireEvent.pointerDown(place, at);
    fireEvent.pointerUp(place, at);
    await flushDiagram();
    expect(panel.querySelector('.panel-lead')).toHaveTextContent(said);
  });

  it('filters by message kind, host and operation, and reports how many messages are hidden', async () => {
    const { panel } = await opened();
    await press(panel, 'Table');
    expect(rows(panel).some((row) => row.includes('A vote request'))).toBe(true);
    await press(panel, 'Votes');
    expect(rows(panel).some((row) => row.includes('A vote request'))).toBe(false);
    expect(panel).toHaveTextContent(/\d+ messages are hidden: their kind is off/);
    change(within(panel).getByRole('combobox', { name: 'Whose messages' }), '1');
    await flushDiagram();
    const messages = rows(panel).filter((row) => / to /.test(row) && /An? |The /.test(row));
    expect(messages.length).toBeGreaterThan(1);
    for (const row of messages) expect(row).toContain('Worli');
    await press(panel, /^BKC to Worli: Replication of Asha’s payment/);
    await press(panel, 'Only what belongs to it');
    for (const row of rows(panel)) expect(row).toContain('Asha’s payment of ₹400');
    await press(panel, 'Show everything again');
    expect(rows(panel).length).toBeGreaterThan(2);
  });

  it('highlights the two conflicting payments when opened from the explanation of a violation', async () => {
    const scrolled = vi.spyOn(Element.prototype, 'scrollIntoView');
    onTestFinished(() => scrolled.mockRestore());
    const ui = await renderFreePlay();
    act(() => ui.actions.setMode('ap'));
    ui.until(({ mode, rewinding }) => mode === 'ap' && !rewinding);
    fireEvent.keyDown(document.body, { key: '1' });
    ui.until(({ summary }) => summary.groups.length === 2);
    // Space the two payments 100 ms apart, so that the violation's cause is the partition, not replication lag.
    fireEvent.keyDown(document.body, { key: 'q' });
    ui.until(({ playhead, summary }) =>
      summary.operations.some(({ outcome, finishedAt }) =>
        outcome === 'ok' ? playhead > finishedAt + 100_000 : false,
      ),
    );
    fireEvent.keyDown(document.body, { key: 'w' });
    ui.settleAfter(({ summary }) => summary.violations.length > 0);
    diagramStoreOf(ui.harness.app, fakeDiagramWorkers().open, () => 0);
    act(() => ui.actions.openPanel('why'));
    fireEvent.click(await find.button('Show its messages'));
    const panel = await findInspect();
    await within(panel).findByRole('slider');
    await flushDiagram();
    expect(scrolled).not.toHaveBeenCalled();
    expect(panel).toHaveTextContent(/Ravi’s payment of ₹300: Paid/);
    expect(panel.querySelectorAll('rect.st-clash')).toHaveLength(2);
    expect(panel).toHaveTextContent(
      /Asha’s payment of ₹400 and Ravi’s payment of ₹300 cannot both be right\. \S+ had not heard of the first\./,
    );
    // A connector of horizontal and vertical segments joins the two payments. The undelivered message is also marked.
    const fork = panel.querySelector('path.st-clash')!.getAttribute('d')!;
    expect(fork).toMatch(/^(M[\d.]+ [\d.]+H[\d.]+V[\d.]+){2}$/);
    expect(panel.querySelector('.st-untold > path')).not.toBeNull();
    expect(screen.getByRole('tab', { name: 'Messages' })).toHaveFocus();
  });

  it('restarts its worker after a crash and gives up after the fourth crash', async () => {
    const { ui, diagram } = await opened();
    const { store } = diagramStoreOf(ui.harness.app);
    const { diagram: before } = store.getState();
    act(diagram.kill);
    await waitFor(() => expect(store.getState().diagram).not.toBe(before));
    expect(store.getState()).toMatchObject({ failed: false, diagram: { filter: before?.filter } });
    expect([diagram.opened(), diagram.closed()]).toEqual([2, 1]);
    for (let i = 0; i < 3; i++) act(diagram.kill);
    expect(store.getState().failed).toBe(true);
    expect([diagram.opened(), diagram.closed()]).toEqual([4, 4]);
  });

  it('closes its worker and discards its data when the panel closes', async () => {
    const { ui, diagram, panel } = await opened();
    expect([diagram.opened(), diagram.closed()]).toEqual([1, 0]);
    fireEvent.keyDown(panel, { key: 'Escape' });
    // Late messages from the closed worker must not start a new one.
    await act(() => Promise.resolve());
    expect([diagram.opened(), diagram.closed()]).toEqual([1, 1]);
    expect(diagramStoreOf(ui.harness.app).store.getState().diagram).toBeNull();
  });
});

/** The space-time diagram by its roles, on the real application and a real weaver. */
import { act, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { weaveOf } from '../../src/store/jobs/weaving.ts';
import { openLoom } from '../worker/loom.ts';
import type { Loom } from '../worker/loom.ts';
import { openHouse, openMenu } from './house.tsx';
import type { House } from './house.tsx';

vi.setConfig({ testTimeout: 120_000 });

const SOON = { timeout: 60_000 };

/** Lets the weaver answer all that was asked. */
const woven = (): Promise<void> =>
  act(async () => {
    for (let i = 0; i < 400; i++) await Promise.resolve();
  });
const press = async (panel: HTMLElement, name: string | RegExp): Promise<void> => {
  fireEvent.click(within(panel).getByRole('button', { name }));
  await woven();
};

interface Opened {
  readonly house: House;
  readonly loom: Loom;
  readonly panel: HTMLElement;
}

/** Asha pays, and the run stands; the picture is opened from More. */
async function opened(): Promise<Opened> {
  const house = await openHouse({ free: true });
  house.settle();
  fireEvent.keyDown(document.body, { key: 'q' });
  house.until(({ slice }) => slice.operations.some(({ outcome }) => outcome !== null));
  fireEvent.keyDown(document.body, { key: ' ' });
  house.settle();
  const loom = openLoom();
  weaveOf(house.theatre.app, loom.open, () => 0);
  openMenu(house);
  fireEvent.click(screen.getByRole('button', { name: /^Event log/ }));
  const panel = await screen.findByRole('dialog', { name: 'Event log' }, SOON);
  fireEvent.click(within(panel).getByRole('button', { name: 'Space-time diagram' }));
  await within(panel).findByRole('slider', {}, SOON);
  await woven();
  return { house, loom, panel };
}

const rows = (panel: HTMLElement): string[] =>
  within(panel)
    .getAllByRole('row')
    .slice(1)
    .map((row) => row.textContent ?? '');

describe('the space-time diagram', () => {
  it('tells what a message says, and goes back from it to the hand that pressed', async () => {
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
    // One link further back, and on to what it led to.
    await press(panel, /^BKC to Worli \d/);
    expect(panel).toHaveTextContent(
      /AppendEntries: leader BKC \(term \d\) sends Worli log entry \d/,
    );
    expect(within(panel).getByRole('button', { name: /^Worli to BKC \d/ })).toBeVisible();
  });

  it('goes from mark to mark by key, says each, and leads to its moment without a fork', async () => {
    const { house, panel } = await opened();
    const steps = within(panel).getByRole('slider', { name: 'Space-time diagram' });
    fireEvent.change(steps, { target: { value: '3' } });
    await woven();
    const [, at] = /^(\d+\.\d{3})\ss: /.exec(steps.getAttribute('aria-valuetext') ?? '') ?? [];
    const { run, branches, playhead } = house.state();
    await press(panel, 'Go to this moment');
    house.settle();
    await woven();
    expect(house.state().playhead).toBeLessThan(playhead);
    expect((house.state().playhead / 1e6).toFixed(3)).toBe(at);
    expect(house.state().run).toEqual(run);
    expect(house.state().branches).toEqual(branches);
    // What came later was on screen before, and stays in the picture.
    expect(steps).toHaveAttribute('max', expect.stringMatching(/^\d{2,}$/));
    expect(panel.querySelector('.st-later')).not.toBeNull();
  });

  it('keeps what happened last in sight, however long nothing happens', async () => {
    const { house, panel } = await opened();
    act(() => house.theatre.app.actions.setSpeed(10));
    fireEvent.keyDown(document.body, { key: ' ' });
    for (const quiet of [40_000_000, 100_000_000]) {
      house.until(({ playhead }) => playhead > quiet);
      await woven();
      const picture = within(panel).getByRole('slider', { name: 'Space-time diagram' });
      expect(picture).toHaveAttribute('max', expect.stringMatching(/^\d{2,}$/));
      expect(panel.querySelector('.st-operation')).not.toBeNull();
      expect(panel).toHaveTextContent('Nothing was done since');
    }
    // Whatever happens next is followed again.
    fireEvent.keyDown(document.body, { key: 'q' });
    house.until(({ slice }) => slice.operations.at(-1)?.outcome !== null);
    house.settle();
    await woven();
    expect(panel).not.toHaveTextContent('Nothing was done since');
  });

  it('keeps a later payment in sight when somebody looks back into the silence before it', async () => {
    const { house } = await opened();
    const { store } = weaveOf(house.theatre.app);
    act(() => house.theatre.app.actions.setSpeed(10));
    fireEvent.keyDown(document.body, { key: ' ' });
    house.until(({ playhead }) => playhead > 45_000_000);
    fireEvent.keyDown(document.body, { key: 'w' });
    house.until(
      ({ slice }) => slice.operations.length === 2 && slice.operations[1]!.outcome !== null,
    );
    fireEvent.keyDown(document.body, { key: ' ' });
    house.settle();
    await woven();
    const { sight, operations } = store.getState().woven!;
    expect(operations).toHaveLength(2);
    act(() => house.theatre.app.actions.look(40_000_000));
    house.settle();
    await woven();
    expect(house.state().playhead).toBe(40_000_000);
    expect(store.getState().woven).toMatchObject({ sight, operations });
  });

  it('says what lies under the mouse, and tells all of it once it is pressed', async () => {
    const { panel } = await opened();
    const place = panel.querySelector('.st-place')!;
    // Somewhere on Asha's bar.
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
    await woven();
    expect(panel.querySelector('.panel-lead')).toHaveTextContent(said);
  });

  it('is filtered by kind, by line and by operation, and says what it leaves out', async () => {
    const { panel } = await opened();
    await press(panel, 'Table');
    expect(rows(panel).some((row) => row.includes('A vote request'))).toBe(true);
    await press(panel, 'Votes');
    expect(rows(panel).some((row) => row.includes('A vote request'))).toBe(false);
    expect(panel).toHaveTextContent(/\d+ messages are hidden: their kind is off/);
    fireEvent.change(within(panel).getByRole('combobox', { name: 'Whose messages' }), {
      target: { value: '1' },
    });
    await woven();
    const messages = rows(panel).filter((row) => / to /.test(row) && /An? |The /.test(row));
    expect(messages.length).toBeGreaterThan(1);
    for (const row of messages) expect(row).toContain('Worli');
    await press(panel, /^BKC to Worli: Replication of Asha’s payment/);
    await press(panel, 'Only what belongs to it');
    for (const row of rows(panel)) expect(row).toContain('Asha’s payment of ₹400');
    await press(panel, 'Show everything again');
    expect(rows(panel).length).toBeGreaterThan(2);
  });

  it('opens from the evidence on the two payments that contradict each other, at its top, and leads back there', async () => {
    const scrolled = vi.spyOn(Element.prototype, 'scrollIntoView');
    onTestFinished(() => scrolled.mockRestore());
    const house = await openHouse({ free: true });
    house.settle();
    act(() => house.theatre.app.actions.setMode('ap'));
    house.until(({ mode, rewinding }) => mode === 'ap' && !rewinding);
    fireEvent.keyDown(document.body, { key: '1' });
    house.until(({ slice }) => slice.groups.length === 2);
    // Ravi asks a tenth of a second later: only the cut keeps Asha's payment from his copy.
    fireEvent.keyDown(document.body, { key: 'q' });
    house.until(({ playhead, slice }) =>
      slice.operations.some(({ outcome, finishedAt }) =>
        outcome === 'ok' ? playhead > finishedAt + 100_000 : false,
      ),
    );
    fireEvent.keyDown(document.body, { key: 'w' });
    house.until(({ slice }) => slice.violations.length > 0);
    house.settle();
    weaveOf(house.theatre.app, openLoom().open, () => 0);
    act(() => house.theatre.app.actions.openPanel('why'));
    fireEvent.click(await screen.findByRole('button', { name: /^Space-time diagram/ }, SOON));
    const panel = await screen.findByRole('dialog', { name: 'Space-time diagram' }, SOON);
    await within(panel).findByRole('slider', {}, SOON);
    await woven();
    expect(scrolled).not.toHaveBeenCalled();
    expect(panel).toHaveTextContent(/Ravi’s payment of ₹300: Paid/);
    expect(panel.querySelectorAll('rect.st-clash')).toHaveLength(2);
    expect(panel).toHaveTextContent(
      /Asha’s payment of ₹400 and Ravi’s payment of ₹300 cannot both be right\. \S+ had not heard of the first\./,
    );
    // What joins them goes round the picture, and the cut is where the one side's word ended.
    const fork = panel.querySelector('path.st-clash')!.getAttribute('d')!;
    expect(fork).toMatch(/^(M[\d.]+ [\d.]+H[\d.]+V[\d.]+){2}$/);
    expect(panel.querySelector('.st-untold > path')).not.toBeNull();
    fireEvent.click(within(panel).getByRole('button', { name: 'Back' }));
    expect(await screen.findByRole('dialog', { name: 'See why' }, SOON)).toBeVisible();
    // Where it was left.
    expect(screen.getByRole('button', { name: /^Space-time diagram/ })).toHaveFocus();
  });

  it('is drawn again by another weaver when one has died, until too many have', async () => {
    const { house, loom } = await opened();
    const { store } = weaveOf(house.theatre.app);
    const { woven: before } = store.getState();
    act(loom.kill);
    await waitFor(() => expect(store.getState().woven).not.toBe(before), SOON);
    expect(store.getState()).toMatchObject({ failed: false, woven: { sight: before?.sight } });
    expect([loom.opened(), loom.closed()]).toEqual([2, 1]);
    for (let i = 0; i < 3; i++) act(loom.kill);
    expect(store.getState().failed).toBe(true);
    expect([loom.opened(), loom.closed()]).toEqual([4, 4]);
  });

  it('plays nothing again once it is closed', async () => {
    const { house, loom, panel } = await opened();
    expect([loom.opened(), loom.closed()]).toEqual([1, 0]);
    fireEvent.keyDown(panel, { key: 'Escape' });
    // Whatever is still said of the weaver, no other takes its place.
    await act(() => Promise.resolve());
    expect([loom.opened(), loom.closed()]).toEqual([1, 1]);
    expect(weaveOf(house.theatre.app).store.getState().woven).toBeNull();
  });
});

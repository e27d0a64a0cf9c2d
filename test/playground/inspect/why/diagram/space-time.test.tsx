import { act, fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { renderFreePlay } from '../../../../ui/shell/render-app.tsx';
import { click, find, textsOf } from '../../../../ui/shell/user.ts';
import { findInspect } from '../../inspect.ts';

const key = (name: string, target: Element = document.body) =>
  fireEvent.keyDown(target, { key: name });

async function shown(ui) {
  const panel = await findInspect();
  await expect
    .poll(() => (ui.settle(), within(panel).queryByRole('region', { name: 'Space-time diagram' })))
    .not.toBeNull();
  const press = (name: string | RegExp) => {
    click(name, panel);
    ui.settle();
  };
  const picture = () => within(panel).getByRole('region', { name: 'Space-time diagram' });
  const sentences = () => textsOf(within(picture()).getAllByRole('listitem'));
  return { ui, panel, press, picture, sentences };
}

async function afterPayment() {
  const ui = await renderFreePlay();
  key('q');
  ui.until(({ summary }) => summary.operations.some(({ outcome }) => outcome !== null));
  key(' ');
  ui.settle();
  click('Inspect');
  return shown(ui);
}

async function afterFork() {
  const ui = await renderFreePlay();
  act(() => ui.actions.setMode('ap'));
  ui.until(({ mode, rewinding }) => mode === 'ap' && !rewinding);
  key('1');
  ui.until(({ summary }) => summary.groups.length === 2);
  key('q');
  ui.until(({ playhead, summary }) =>
    summary.operations.some(
      ({ outcome, finishedAt }) => outcome === 'ok' && playhead > finishedAt + 100_000,
    ),
  );
  key('w');
  ui.settleAfter(({ summary }) => summary.violations.length > 0);
  return ui;
}

describe('the space-time diagram', () => {
  it('is what Inspect opens on, and tells a screen reader what happened in order', async () => {
    const { sentences } = await afterPayment();
    const told = sentences().filter((one) => /Asha|^BKC: /.test(one));
    expect(told).toEqual([
      'BKC: holds ₹1,000',
      'Asha asks: pay ₹100.',
      'Asha to Nariman Pt: write. It arrives.',
      'BKC: stores ₹900, without applying it',
      'BKC: holds ₹900',
      'Nariman Pt to Asha: reply. It arrives.',
      'Asha gets: Paid.',
    ]);
  });

  it('traces a message of its table back to the user’s request', async () => {
    const { panel, press } = await afterPayment();
    press('Table');
    press(/^BKC to Worli: write/);
    expect(panel).toHaveTextContent(
      /AppendEntries: leader BKC \(term \d\) sends Worli log entry \d/,
    );
    const links = within(within(panel).getAllByRole('list')[0]!).getAllByRole('listitem');
    expect(links.map((link) => link.textContent?.replace(/ ?\d+\.\d{3}\ss:? ?/, ''))).toEqual([
      'somebody pressed a button on Asha’s phone. That is Asha’s payment of ₹100.',
      'Asha to Nariman PointThe request for Asha’s payment of ₹100',
      'Nariman Point to BKCThe request for Asha’s payment of ₹100',
      'BKC to WorliReplication of Asha’s payment of ₹100',
    ]);
    // The reply is folded or not, and can be selected either way.
    press(/^Worli to BKC \d/);
    expect(panel).toHaveTextContent(/Worli tells BKC that their logs match up to entry \d/);
  });

  it('steps through its parts with the arrow keys, and goes to their moment without changing the run', async () => {
    const { ui, panel, press, picture } = await afterPayment();
    const { run, playhead, summary } = ui.state();
    key('ArrowRight', picture());
    ui.settle();
    expect(panel).toHaveTextContent('Asha’s payment of ₹100: Paid, ₹900 left.');
    key('ArrowRight', picture());
    ui.settle();
    expect(panel).toHaveTextContent('Asha asks Nariman Point for Asha’s payment of ₹100.');
    expect(ui.state().playhead).toBe(playhead);
    press('Go to this moment');
    expect(ui.state()).toMatchObject({ run, playhead: summary.operations[0]!.invokedAt });
  });

  it('unfolds the heartbeats, and shows the logs, on demand', async () => {
    const { panel, press, sentences } = await afterPayment();
    const drawn = sentences().length;
    expect(panel).toHaveTextContent(/\d+ messages not drawn/);
    press('All messages');
    expect(panel).not.toHaveTextContent(/messages not drawn/);
    expect(sentences().length).toBeGreaterThan(drawn);
    press('Logs');
    expect(sentences().join()).toMatch(/BKC: the terms in its log are \d/);
  });

  it('is one press from See why, with both payments and the copies that the cut stopped', async () => {
    const ui = await afterFork();
    act(() => ui.actions.openPanel('why'));
    fireEvent.click(await find.button('Show the diagram'));
    const told = (await shown(ui)).sentences();
    expect(told).toContain('Asha gets: Paid.');
    expect(told.join()).toMatch(/Ravi gets: Paid, violation\W+should be \S*₹\d+/);
    expect(told.join()).toMatch(/Nariman Pt to Andheri: write\. It is (lost at the cut|not sent)/);
  });

  it('opens from a phone’s answer, on that request', async () => {
    const ui = await afterFork();
    fireEvent.click(
      within(screen.getByRole('region', { name: /^Asha’s phone/ })).getByRole('status'),
    );
    const told = (await shown(ui)).sentences();
    expect(told.filter((one) => one.includes(' asks: '))).toEqual(['Asha asks: pay ₹100.']);
  });
});

import { act, fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { parseMicros } from '../../src/engine/internal.ts';
import { openMenu, playThrough, renderApp, renderFreePlay } from './shell/render-app.tsx';
import type { RenderedApp } from './shell/render-app.tsx';
import { change, click, find, get, openPhone, press, textsOf } from './shell/user.ts';
import { simulated } from './shell/runs.ts';
import { findInspect, listedRequests } from '../playground/inspect/inspect.ts';
import { stepIdOf } from '../app/guided.ts';
import { currentPrompt } from '../../src/app/player/guided.ts';
import { oneIn, sample } from '../tiers.ts';

const openAbout = ({ harness }: RenderedApp): void =>
  act(() => harness.app.actions.openPanel('about'));

describe('the app outside the opening', () => {
  it('single-key shortcuts can partition the network and make payments', async () => {
    const ui = await renderFreePlay();
    press('1');
    ui.until(({ summary }) => summary.groups.length === 2);
    // Waits until the minority side detects the partition and so refuses requests at once.
    ui.until(({ summary }) => summary.time > (summary.cutSince ?? 0) + 1_500_000);
    press('q');
    ui.untilAnswered(1);
    press('w');
    ui.untilAnswered(2);
    ui.settle();
    expect(get.region(/Asha/)).toHaveTextContent('Refused');
    expect(get.region(/Ravi/)).toHaveTextContent('Paid');
    expect(get.region('Availability')).toHaveTextContent('1 of 2');
    // A playing run keeps changing the page, which starves the panel's import while the test waits.
    ui.playUntil(() => true);
    act(() => ui.actions.openPanel('measures'));
    click('North: 1 of 1 answered', await screen.findByRole('region', { name: 'Totals' }));
    const dialog = await screen.findByRole('dialog');
    await ui.eventually(() => expect(within(dialog).getAllByRole('row')).toHaveLength(2));
    expect(dialog).toHaveTextContent('Ravi');
    expect(dialog).not.toHaveTextContent('Asha');
  });

  it('when all requests were refused, the dashboard says that there is no answer to check', async () => {
    const ui = await renderFreePlay();
    const board = get.region('Live metrics');
    expect(board).toHaveTextContent('Nobody has asked yet');
    press('1');
    ui.until(({ summary }) => summary.time > (summary.cutSince ?? Infinity) + 1_500_000);
    press('q');
    ui.untilAnswered(1);
    ui.settle();
    expect(board).toHaveTextContent(/0 of 1.*No answer to check/);
    expect(board).not.toHaveTextContent('Nobody has asked yet');
  });

  it('switching to AP replays the user’s partition and payments, and explains the resulting double spend', async () => {
    const ui = await renderFreePlay();
    press('1');
    ui.until(({ summary }) => summary.groups.length === 2);
    for (const [index, client] of ['asha', 'ravi'].entries()) {
      act(() => ui.actions.pay(client, 600));
      ui.untilAnswered(index + 1);
    }
    ui.settle();
    fireEvent.click(get.radio(/^AP/));
    ui.settleAfter(({ summary, rewinding }) => !rewinding && summary.violations.length > 0);
    expect(document.querySelector('.caption')).toHaveTextContent(
      'Answers in the north miss a payment.',
    );
    expect(get.radio(/^AP/)).toBeChecked();
    act(() => ui.actions.openPanel('measures'));
    click('1 anomaly', await screen.findByRole('region', { name: 'Totals' }));
    await ui.eventually(() =>
      expect(within(screen.getByRole('dialog')).getAllByRole('row')).toHaveLength(2),
    );
    click('See why', get.region('Selected request'));
    const why = await findInspect();
    expect(why).toHaveTextContent('₹1,200 was paid from ₹1,000.');
    expect(why).toHaveTextContent(
      /was lost in the cut [\w -]+ cable, so the replica in Andheri answered/,
    );
    expect(within(why).getAllByRole('row').length).toBeGreaterThanOrEqual(3);
  });

  it('a slow replay after a mode change shows its progress and can be cancelled', async () => {
    // `lookMs` and `frameMs` set the fake clock so that the replay advances about one simulated second per frame.
    const ui = await renderApp({ free: true, lookMs: 7, frameMs: 200 });
    ui.until(({ playhead }) => playhead > 1_100_000);
    act(() => {
      ui.actions.setSpeed(100);
    });
    ui.until(({ playhead }) => playhead > 20_000_000);
    press(' ');
    ui.settle();
    const board = get.region('Live metrics');
    const textBefore = board.textContent;
    fireEvent.click(get.radio(/^AP/));
    ui.until(
      ({ simulatedUntil, seekStatus }) => seekStatus === 'slow' && simulatedUntil > 2_000_000,
    );
    expect(board).toHaveTextContent(/Replaying: \d+ s of \d+ s/);
    expect(screen.getByRole('progressbar')).toHaveAttribute('value');
    press('?');
    const dialog = get.dialog('Keys');
    expect(dialog).toHaveTextContent('Till then you see the run before.');
    click('Cancel', dialog);
    ui.settleAfter(({ mode }) => mode === 'cp');
    expect(screen.queryByRole('progressbar')).toBeNull();
    expect(get.radio(/^CP/)).toBeChecked();
    expect(board.textContent).toBe(textBefore);
    expect(screen.getByText('Stopped: this is the run as it was.')).toBeVisible();
  });

  it('pays the amount selected in the client’s controls', async () => {
    const ui = await renderFreePlay();
    openPhone('Asha');
    change(screen.getByRole('combobox', { name: 'Asha: Amount to pay' }), '50');
    click('Asha: pay ₹50');
    ui.untilAnswered(1);
    ui.settle();
    const asha = get.region(/Asha/);
    expect(asha).toHaveTextContent('₹950 left');
    click('Asha was told ₹950. Show the operations behind it.');
    expect(await listedRequests(ui)).toEqual([expect.stringContaining('pay ₹50')]);
  });

  it('shows when a client last learned its balance: “at start”, “just now” or some seconds ago', async () => {
    const ui = await renderFreePlay();
    expect(openPhone('Ravi')).toHaveTextContent('₹1,000at start');
    click('Asha: pay ₹100');
    ui.untilAnswered(1);
    const asha = openPhone('Asha');
    const ravi = get.region(/Ravi/);
    expect(asha).toHaveTextContent('just now');
    ui.settleAfter(({ summary }) => summary.time > (summary.phones[0]?.repliedAt ?? 0) + 2_100_000);
    expect(asha).toHaveTextContent(/\d+ s ago/);
    // Client Ravi has sent no request, so his displayed balance is still the old one.
    expect(within(ravi).getByTitle(/^stale for \d+\ss/)).toHaveTextContent('₹1,000at start');
  });

  it('ignores single-key shortcuts when they are disabled', async () => {
    const ui = await renderFreePlay();
    press('?');
    fireEvent.click(screen.getByRole('checkbox', { name: /Single keys/ }));
    click('Close');
    press('1');
    ui.settle();
    expect(ui.state().summary.cutPositions).toEqual({});
    expect(ui.state().singleKeys).toBe(false);
  });

  it('ignores shortcuts typed into a text field', async () => {
    const ui = await renderFreePlay();
    await ui.openPanel('work');
    press('1', await screen.findByLabelText('Paste a link somebody shared'));
    ui.settle();
    expect(ui.state().summary.cutPositions).toEqual({});
  });

  it('reports an invalid share link and keeps the current run', async () => {
    const ui = await renderFreePlay();
    const before = ui.state().run;
    await ui.openPanel('work');
    change(
      await screen.findByLabelText('Paste a link somebody shared'),
      'https://example.org/#1.!!!',
    );
    click('Open');
    ui.settle();
    const said = await screen.findByText(/This link cannot be opened\. .+ Your run stays\./);
    expect(said).toBeVisible();
    expect(ui.state().run).toEqual(before);
    click('Dismiss');
    expect(screen.queryByText(/cannot be opened/)).toBeNull();
  });

  it('names the offending field of an invalid scenario file', async () => {
    const ui = await renderFreePlay();
    ui.actions.openFile('{"version":1,"name":"x"}');
    ui.settle();
    const said = /This file cannot be opened\. Line 1: “Duration, in s” is missing\. \(duration\)/;
    expect(await screen.findByText(said)).toBeVisible();
    ui.actions.openFile('not json');
    ui.settle();
    expect(screen.getByText(/Line 1, column 1: A scenario begins with \{/)).toBeVisible();
  });

  it('offers a share link that includes the language only if that option is ticked', async () => {
    const ui = await renderFreePlay();
    press('1');
    ui.until(({ summary }) => summary.groups.length === 2);
    click('Share');
    const link = screen.getByRole<HTMLInputElement>('textbox', { name: 'Link' });
    const without = link.value;
    expect(without).toMatch(/#1\.[\w-]+$/);
    fireEvent.click(screen.getByRole('checkbox', { name: 'In my language' }));
    expect(link.value).toMatch(/#1\.[\w-]+$/);
    expect(link.value).not.toBe(without);
  });

  it('“About this run” lists the links that the user cut and offers a rerun with another seed', async () => {
    const ui = await renderFreePlay();
    press('1');
    ui.until(({ summary }) => summary.groups.length === 2);
    const { seed } = ui.state().run;
    openAbout(ui);
    const about = get.dialog('About this run');
    expect(about).toHaveTextContent(/cut Mahim causeway, Dadar-Sion rail and harbour/);
    expect(about).toHaveTextContent('picked so that the leader sits in the north');
    click('Another seed');
    ui.settle();
    expect(ui.state().run.seed).not.toBe(seed);
    expect(ui.state().run.interventions).toHaveLength(1);
    openAbout(ui);
    expect(get.dialog('About this run')).toHaveTextContent(
      'Delays and timeouts are drawn from the seed.',
    );
  });

  it('the displayed trace hash matches that of a simulation run up to the displayed time', async () => {
    const ui = await renderApp({ free: true });
    press('q');
    ui.untilAnswered(1);
    act(() => ui.actions.play(false));
    ui.settle();
    for (const open of [() => click('Share'), () => openAbout(ui)]) {
      open();
      const dialog = screen.getByRole('dialog');
      const folded = within(dialog).queryByText('For engineers');
      if (folded) fireEvent.click(folded);
      const [, at] = /Hash at ([\d.]+)\ss/.exec(dialog.textContent) ?? [];
      expect(dialog).toHaveTextContent(`with --until ${at}s.`);
      const simulation = simulated(ui.state().run, parseMicros(`${at}s`)!);
      expect(within(dialog).getByText(simulation.traceHash())).toBeVisible();
      click('Close', dialog);
    }
  });

  it('“About this run” names each injected fault', async () => {
    const ui = await renderFreePlay();
    act(() => ui.actions.intervene({ kind: 'pause', host: 'worli' }));
    ui.until(({ run }) => run.interventions.length === 1);
    act(() => ui.actions.intervene({ kind: 'block', pairs: [['bkc', 'vashi']] }));
    ui.until(({ run }) => run.interventions.length === 2);
    openAbout(ui);
    const about = get.dialog('About this run');
    const named = (text: RegExp) => within(about).findByText(text);
    expect(await named(/^\d+\.\d\ss: Worli’s pause$/)).toBeVisible();
    expect(await named(/^\d+\.\d\ss: the block on messages from BKC to Vashi$/)).toBeVisible();
  });

  it('“About this run” lists scripted events in time order, separately from the user’s actions', async () => {
    const ui = await renderFreePlay();
    const { scenario } = ui.state();
    const cut = { kind: 'cut', fibres: ['harbour'] } as const;
    const timeline = [
      { ...cut, kind: 'heal', at: 9_000_000 },
      { ...cut, at: 8_000_000 },
    ];
    ui.actions.openFile(JSON.stringify({ ...scenario, timeline }));
    ui.until((state) => state.scenario.timeline.length === 2);
    press('q');
    ui.untilAnswered(1);
    openAbout(ui);
    const about = get.dialog('About this run');
    expect([...about.querySelectorAll('.acts')].map((acts) => acts.children.length)).toEqual([
      2, 1,
    ]);
    expect(about.querySelector('.acts')).toHaveTextContent(/8\.0.s: cut harbour9\.0.s: repaired/);
    expect(about).not.toHaveTextContent('leader sits in the north');
  });
});

it.each([true, false])(
  '“Full screen” is offered only if the browser supports it (`fullscreenEnabled` is %s)',
  async (fullscreenEnabled) => {
    const ui = await renderApp({ free: true });
    Object.defineProperty(document, 'fullscreenEnabled', {
      configurable: true,
      value: fullscreenEnabled,
    });
    onTestFinished(() => void Reflect.deleteProperty(document, 'fullscreenEnabled'));
    openMenu(ui);
    const offered = screen.queryAllByRole('button', { name: 'Full screen' });
    expect(offered).toHaveLength(fullscreenEnabled ? 1 : 0);
  },
);

describe('the opening’s closing screen', () => {
  it.each(sample(['en', 'hi-Latn', 'hi'] as const, oneIn(2)))(
    'defines consistency, availability and partition tolerance in the language %s',
    async (language) => {
      const ui = await renderApp({ language });
      playThrough(ui);
      const card = within(await screen.findByRole('dialog'));
      const texts = (role: string) => textsOf(card.getAllByRole(role));
      expect(texts('term')).toEqual(['Consistency', 'Availability', 'Partition tolerance']);
      expect(texts('definition')).toEqual(ui.words.opening.letters.map(({ gloss }) => gloss));
      const { learn, cap, free } = ui.words.doors;
      expect(texts('button')).toEqual([free, learn, cap]);
      await vi.waitFor(() => expect(card.getAllByRole('button')[0]).toHaveFocus(), {
        timeout: 60_000,
      });
    },
  );

  it.each([
    ['Try it with 15 relatives', async (ui: RenderedApp) => expect(ui.state().panel).toBeNull()],
    ['Learn it step by step', () => expect(find.page('Learn')).resolves.toBeVisible()],
  ])(
    'a button that opens another part of the app also ends the opening: “%s”',
    async (door, then) => {
      const ui = await renderApp();
      playThrough(ui);
      await screen.findByRole('dialog');
      click(door);
      ui.settle();
      expect(stepIdOf(ui.state())).toBeNull();
      await then(ui);
    },
  );

  it('Teach restarts a finished opening in presenter view', async () => {
    const ui = await renderApp();
    playThrough(ui);
    await screen.findByRole('dialog');
    await ui.openPanel('teach');
    fireEvent.click(await find.button('Start on the projector'));
    const leave = await find.button('Stop presenting');
    expect(ui.state()).toMatchObject({
      guided: { step: { id: 'hello' } },
      isPresenterPaced: true,
      sound: true,
    });
    fireEvent.click(leave);
    expect(ui.state()).toMatchObject({
      guided: { step: { id: 'hello' } },
      isPresenterPaced: false,
      sound: false,
    });
  });

  it('“Learn it step by step” replays the opening, one step per press of Enter', async () => {
    const ui = await renderApp();
    playThrough(ui);
    await screen.findByRole('dialog');
    click('Learn it step by step');
    fireEvent.click(await screen.findByRole('link', { name: 'Library' }));
    fireEvent.click(await screen.findByText('The introduction, one press at a time'));
    ui.until((state) => currentPrompt(state) === 'next');
    expect(ui.state().reducedMotion).toBe(true);
    expect(get.button('Next')).toBeVisible();
    const { playhead, guided } = ui.state();
    ui.settle();
    expect(ui.state()).toMatchObject({ playhead, guided: { index: guided!.index } });
    // Wait for two rounds of lazy loading: the event-describing code, then its translations.
    for (let i = 0; i < 2; i++) await act(() => vi.dynamicImportSettled());
    const headlines = new Set<string>();
    for (let i = 0; i < 12; i++) {
      press('Enter');
      ui.settle();
      headlines.add(document.querySelector('.caption')!.textContent);
    }
    expect(ui.state().playhead).toBeGreaterThan(playhead);
    expect(currentPrompt(ui.state())).not.toBe('exit');
    expect([...headlines].join('\n')).toMatch(/^Nariman Point forwards Asha’s payment/m);
    // Stepping through the opening turns animation off. Skipping the opening must turn it back on.
    fireEvent.click(screen.getAllByRole('button', { name: 'Skip' })[0]!);
    ui.settle();
    expect(ui.state().reducedMotion).toBe(false);
  });
});

it('the opening’s closing screen offers neither Pause nor Undo', async () => {
  const ui = await renderApp();
  playThrough(ui);
  for (const name of ['Pause', 'Undo']) expect(screen.queryByRole('button', { name })).toBeNull();
  press('u');
  ui.settle();
  expect(stepIdOf(ui.state())).toBe('end');
});

it('in the opening, when the user cuts the wrong network link, a notice offers “Cut it for me”', async () => {
  const ui = await renderApp();
  ui.until((state) => currentPrompt(state) === 'cut');
  act(() => ui.actions.cut(['harbour']));
  const toast = screen.getByText(/leaves South Mumbai joined/).parentElement!;
  click('Cut it for me', toast);
  ui.until((state) => stepIdOf(state) === 'parted');
  expect(ui.state().notice).toBeNull();
});

describe('the first screen of the app', () => {
  it('offers three languages and a Skip button that ends the opening', async () => {
    const ui = await renderApp({ language: 'hi' });
    for (const name of ['English', 'Hinglish', 'हिन्दी']) {
      // Without CSS, all three language pickers are rendered: header row, header menu and mobile map.
      expect(screen.getAllByRole('button', { name, hidden: true })).toHaveLength(3);
    }
    for (const chosen of screen.getAllByRole('button', { name: 'हिन्दी' })) {
      expect(chosen).toHaveAttribute('aria-pressed', 'true');
    }
    const [skip] = screen.getAllByRole('button', { name: 'स्किप' });
    if (skip) fireEvent.click(skip);
    ui.settle();
    expect(stepIdOf(ui.state())).toBeNull();
  });
});

import { act, fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { microsOf } from '../../src/engine/index.ts';
import { openMenu, playThrough, renderApp, renderFreePlay } from '../shell/render-app.tsx';
import type { RenderedApp } from '../shell/render-app.tsx';
import { change, click, find, get, press, textsOf } from '../shell/user.ts';
import { simulated } from '../shell/runs.ts';
import { findInspect, listedRequests } from '../features/inspect/inspect.ts';
import { stepIdOf } from '../app/guided.ts';
import { promptOf } from '../../src/app/player/guided.ts';

const openAbout = ({ theatre }: RenderedApp): void =>
  act(() => theatre.app.actions.openPanel('about'));

describe('the app outside the opening', () => {
  it('single-key shortcuts can partition the network and make payments', async () => {
    const house = await renderFreePlay();
    press('1');
    house.until(({ summary }) => summary.groups.length === 2);
    expect(
      screen.getByText(/South Mumbai cut off\. Nariman Point and Worli, 2 of 5/),
    ).toBeVisible();
    // Waits until the minority side detects the partition and so refuses requests at once.
    house.until(({ summary }) => summary.time > (summary.cutSince ?? 0) + 1_500_000);
    press('q');
    house.untilAnswered(1);
    press('w');
    house.untilAnswered(2);
    house.settle();
    expect(get.region(/Asha/)).toHaveTextContent('Unavailable');
    expect(get.region(/Ravi/)).toHaveTextContent('Paid');
    expect(get.button('0/1 South')).toBeVisible();
    click('1/1 North');
    const dialog = await screen.findByRole('dialog');
    await house.eventually(() => expect(within(dialog).getAllByRole('row')).toHaveLength(2));
    expect(dialog).toHaveTextContent('Ravi');
    expect(dialog).not.toHaveTextContent('Asha');
  });

  it('when all requests were refused, the dashboard reports that nobody got an answer', async () => {
    const house = await renderFreePlay();
    const board = get.region('Live metrics');
    expect(board).toHaveTextContent('Switch traffic on');
    press('1');
    house.until(({ summary }) => summary.time > (summary.cutSince ?? Infinity) + 1_500_000);
    press('q');
    house.untilAnswered(1);
    house.settle();
    expect(board).toHaveTextContent('Nobody got an answer.');
    expect(board).not.toHaveTextContent('Switch traffic on');
  });

  it('before the first reply, the dashboard suggests traffic only while it is off', async () => {
    const house = await renderFreePlay();
    expect(get.region('Live metrics')).toHaveTextContent('Switch traffic on');
    act(() => house.actions.play(false));
    act(() => house.actions.setTraffic('light'));
    act(() => house.actions.seekAndPause(0));
    house.until(({ scenario, summary }) => scenario.crowd?.size === 15 && summary.time === 0);
    expect(get.region('Live metrics')).not.toHaveTextContent('Switch traffic on');
    // This scenario has no background clients, but its own clients send requests.
    act(() => house.actions.openScenario('mumbai-island-cut'));
    house.untilScenario('mumbai-island-cut');
    act(() => house.actions.play(false));
    act(() => house.actions.seekAndPause(0));
    house.until(({ summary }) => summary.time === 0);
    expect(get.region('Live metrics')).not.toHaveTextContent('Switch traffic on');
  });

  it('switching to AP replays the user’s partition and payments, and explains the resulting double spend', async () => {
    const house = await renderFreePlay();
    press('1');
    house.until(({ summary }) => summary.groups.length === 2);
    press('q');
    house.untilAnswered(1);
    press('w');
    house.untilAnswered(2);
    house.settle();
    fireEvent.click(get.radio(/^AP/));
    house.settleAfter(({ summary, rewinding }) => !rewinding && summary.violations.length > 0);
    expect(get.region('Live metrics')).toHaveTextContent('₹700 was paid from ₹600.');
    expect(get.radio(/^AP/)).toBeChecked();
    click('1 anomaly');
    await house.eventually(() =>
      expect(within(screen.getByRole('dialog')).getAllByRole('row')).toHaveLength(2),
    );
    click('See why', get.region('Selected request'));
    const why = await findInspect();
    expect(why).toHaveTextContent('₹700 was paid from ₹600.');
    expect(why).toHaveTextContent(
      /was lost in the cut [\w -]+ cable, so the replica in Andheri answered/,
    );
    expect(within(why).getAllByRole('row').length).toBeGreaterThanOrEqual(3);
  });

  it('a slow replay after a mode change shows its progress and can be cancelled', async () => {
    // `lookMs` and `frameMs` set the fake clock so that the replay advances about one simulated second per frame.
    const house = await renderApp({ free: true, lookMs: 7, frameMs: 200 });
    house.until(({ playhead }) => playhead > 1_100_000);
    act(() => {
      house.actions.setSpeed(100);
    });
    house.until(({ playhead }) => playhead > 20_000_000);
    press(' ');
    house.settle();
    const board = get.region('Live metrics');
    const textBefore = board.textContent;
    fireEvent.click(get.radio(/^AP/));
    house.until(
      ({ simulatedUntil, seekStatus }) => seekStatus === 'slow' && simulatedUntil > 2_000_000,
    );
    expect(board).toHaveTextContent(/Replaying: \d+ s of \d+ s/);
    expect(screen.getByRole('progressbar')).toHaveAttribute('value');
    press('?');
    const dialog = get.dialog('Keys');
    expect(dialog).toHaveTextContent('Till then you see the run before.');
    click('Cancel', dialog);
    house.settleAfter(({ mode }) => mode === 'cp');
    expect(screen.queryByRole('progressbar')).toBeNull();
    expect(get.radio(/^CP/)).toBeChecked();
    expect(board.textContent).toBe(textBefore);
    expect(screen.getByText('Stopped: this is the run as it was.')).toBeVisible();
  });

  it('pays the amount selected in the client’s controls', async () => {
    const house = await renderFreePlay();
    change(screen.getByRole('combobox', { name: 'Asha: Amount to pay' }), '50');
    click('Asha: pay ₹50');
    house.untilAnswered(1);
    house.settle();
    const asha = get.region(/Asha/);
    expect(asha).toHaveTextContent('₹550 left');
    click('Asha was told ₹550. Show the operations behind it.');
    expect(await listedRequests(house)).toEqual([expect.stringContaining('pay ₹50')]);
  });

  it('shows when a client last learned its balance: “at start”, “just now” or some seconds ago', async () => {
    const house = await renderFreePlay();
    expect(get.region(/Ravi/)).toHaveTextContent('₹600at start');
    click('Asha: pay ₹400');
    house.untilAnswered(1);
    const asha = get.region(/Asha/);
    const ravi = get.region(/Ravi/);
    expect(asha).toHaveTextContent('just now');
    house.settleAfter(
      ({ summary }) => summary.time > (summary.phones[0]?.repliedAt ?? 0) + 2_100_000,
    );
    expect(asha).toHaveTextContent(/\d+ s ago/);
    // Client Ravi has sent no request, so his displayed balance is still the old one.
    expect(within(ravi).getByTitle(/^stale for \d+\ss/)).toHaveTextContent('₹600at start');
  });

  it('ignores single-key shortcuts when they are disabled', async () => {
    const house = await renderFreePlay();
    press('?');
    fireEvent.click(screen.getByRole('checkbox', { name: /Single keys/ }));
    click('Close');
    press('1');
    house.settle();
    expect(house.state().summary.cutPositions).toEqual({});
    expect(house.state().singleKeys).toBe(false);
  });

  it('ignores shortcuts typed into a text field', async () => {
    const house = await renderFreePlay();
    await house.openPanel('work');
    press('1', await screen.findByLabelText('Paste a link somebody shared'));
    house.settle();
    expect(house.state().summary.cutPositions).toEqual({});
  });

  it('reports an invalid share link and keeps the current run', async () => {
    const house = await renderFreePlay();
    const before = house.state().run;
    await house.openPanel('work');
    change(
      await screen.findByLabelText('Paste a link somebody shared'),
      'https://example.org/#1.!!!',
    );
    click('Open');
    house.settle();
    const said = await screen.findByText(/This link cannot be opened\. .+ Your run stays\./);
    expect(said).toBeVisible();
    expect(house.state().run).toEqual(before);
    click('Dismiss');
    expect(screen.queryByText(/cannot be opened/)).toBeNull();
  });

  it('names the offending field of an invalid scenario file', async () => {
    const house = await renderFreePlay();
    house.actions.openFile('{"version":1,"name":"x"}');
    house.settle();
    const said = /This file cannot be opened\. Line 1: “Duration, in s” is missing\. \(duration\)/;
    expect(await screen.findByText(said)).toBeVisible();
    house.actions.openFile('not json');
    house.settle();
    expect(screen.getByText(/Line 1, column 1: A scenario begins with \{/)).toBeVisible();
  });

  it('offers a share link that includes the language only if that option is ticked', async () => {
    const house = await renderFreePlay();
    press('1');
    house.until(({ summary }) => summary.groups.length === 2);
    click('Share');
    const link = screen.getByRole<HTMLInputElement>('textbox', { name: 'Link' });
    const without = link.value;
    expect(without).toMatch(/#1\.[\w-]+$/);
    fireEvent.click(screen.getByRole('checkbox', { name: 'In my language' }));
    expect(link.value).toMatch(/#1\.[\w-]+$/);
    expect(link.value).not.toBe(without);
  });

  it('“About this run” lists the links that the user cut and offers a rerun with another seed', async () => {
    const house = await renderFreePlay();
    press('1');
    house.until(({ summary }) => summary.groups.length === 2);
    const { seed } = house.state().run;
    openAbout(house);
    const about = get.dialog('About this run');
    expect(about).toHaveTextContent(/cut Mahim causeway, Dadar-Sion rail and harbour/);
    expect(about).toHaveTextContent('picked so that the leader sits in the north');
    click('Another seed');
    house.settle();
    expect(house.state().run.seed).not.toBe(seed);
    expect(house.state().run.interventions).toHaveLength(1);
    openAbout(house);
    expect(get.dialog('About this run')).toHaveTextContent(
      'Delays and timeouts are drawn from the seed.',
    );
  });

  it('the displayed trace hash matches that of a simulation run up to the displayed time', async () => {
    const house = await renderApp({ free: true });
    press('q');
    house.untilAnswered(1);
    act(() => house.actions.play(false));
    house.settle();
    for (const open of [() => click('Share'), () => openAbout(house)]) {
      open();
      const dialog = screen.getByRole('dialog');
      const folded = within(dialog).queryByText('For engineers');
      if (folded) fireEvent.click(folded);
      const [, at] = /Hash at ([\d.]+)\ss/.exec(dialog.textContent) ?? [];
      expect(dialog).toHaveTextContent(`with --until ${at}s.`);
      const simulation = simulated(house.state().run, microsOf(`${at}s`)!);
      expect(within(dialog).getByText(simulation.traceHash())).toBeVisible();
      click('Close', dialog);
    }
  });

  it('“About this run” names each injected fault', async () => {
    const house = await renderFreePlay();
    act(() => house.actions.intervene({ kind: 'pause', host: 'worli' }));
    house.until(({ run }) => run.interventions.length === 1);
    act(() => house.actions.intervene({ kind: 'block', pairs: [['bkc', 'vashi']] }));
    house.until(({ run }) => run.interventions.length === 2);
    openAbout(house);
    const about = get.dialog('About this run');
    const named = (text: RegExp) => within(about).findByText(text);
    expect(await named(/^\d+\.\d\ss: Worli’s pause$/)).toBeVisible();
    expect(await named(/^\d+\.\d\ss: the block on messages from BKC to Vashi$/)).toBeVisible();
  });

  it('“About this run” lists scripted events in time order, separately from the user’s actions', async () => {
    const house = await renderFreePlay();
    const { scenario } = house.state();
    const cut = { kind: 'cut', fibres: ['harbour'] } as const;
    const timeline = [
      { ...cut, kind: 'heal', at: 9_000_000 },
      { ...cut, at: 8_000_000 },
    ];
    house.actions.openFile(JSON.stringify({ ...scenario, timeline }));
    house.until((state) => state.scenario.timeline.length === 2);
    press('q');
    house.untilAnswered(1);
    openAbout(house);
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
    const house = await renderApp({ free: true });
    Object.defineProperty(document, 'fullscreenEnabled', {
      configurable: true,
      value: fullscreenEnabled,
    });
    onTestFinished(() => void Reflect.deleteProperty(document, 'fullscreenEnabled'));
    openMenu(house);
    const offered = screen.queryAllByRole('button', { name: 'Full screen' });
    expect(offered).toHaveLength(fullscreenEnabled ? 1 : 0);
  },
);

describe('the opening’s closing screen', () => {
  it.each(['en', 'hi-Latn', 'hi'] as const)(
    'defines consistency, availability and partition tolerance in the language %s',
    async (language) => {
      const house = await renderApp({ language });
      playThrough(house);
      const card = within(await screen.findByRole('dialog'));
      const texts = (role: string) => textsOf(card.getAllByRole(role));
      expect(texts('term')).toEqual(['Consistency', 'Availability', 'Partition tolerance']);
      expect(texts('definition')).toEqual(house.words.opening.letters.map(({ gloss }) => gloss));
      expect(texts('button')[0]).toBe(house.words.doors.free);
      await vi.waitFor(() => expect(card.getAllByRole('button')[0]).toHaveFocus(), {
        timeout: 60_000,
      });
    },
  );

  it.each([
    ['Open the playground', async (house: RenderedApp) => expect(house.state().panel).toBeNull()],
    ['Test my own system', () => expect(find.page('Build a topology')).resolves.toBeVisible()],
  ])(
    'a button that opens another part of the app also ends the opening: “%s”',
    async (door, then) => {
      const house = await renderApp();
      playThrough(house);
      await screen.findByRole('dialog');
      click(door);
      house.settle();
      expect(stepIdOf(house.state())).toBeNull();
      await then(house);
    },
  );

  it('the “Show it to a room” button leads to Teach, which restarts the opening in presenter view', async () => {
    const house = await renderApp();
    playThrough(house);
    await screen.findByRole('dialog');
    click('Show it to a room');
    fireEvent.click(await find.button('Start on the projector'));
    const leave = await find.button('Stop presenting');
    expect(house.state()).toMatchObject({
      guided: { step: { id: 'hello' } },
      isPresenterPaced: true,
      sound: true,
    });
    fireEvent.click(leave);
    expect(house.state()).toMatchObject({
      guided: { step: { id: 'hello' } },
      isPresenterPaced: false,
      sound: false,
    });
  });

  it('“Learn it step by step” replays the opening, one step per press of Enter', async () => {
    const house = await renderApp();
    playThrough(house);
    await screen.findByRole('dialog');
    click('Learn it step by step');
    fireEvent.click(await screen.findByText('The introduction, one press at a time'));
    house.until((state) => promptOf(state) === 'next');
    expect(house.state().reducedMotion).toBe(true);
    expect(get.button('Next')).toBeVisible();
    const { playhead, guided } = house.state();
    house.settle();
    expect(house.state()).toMatchObject({ playhead, guided: { index: guided!.index } });
    // Wait for two rounds of lazy loading: the event-describing code, then its translations.
    for (let i = 0; i < 2; i++) await act(() => vi.dynamicImportSettled());
    const headlines = new Set<string>();
    for (let i = 0; i < 12; i++) {
      press('Enter');
      house.settle();
      headlines.add(document.querySelector('.caption')!.textContent);
    }
    expect(house.state().playhead).toBeGreaterThan(playhead);
    expect(promptOf(house.state())).not.toBe('exit');
    expect([...headlines].join('\n')).toMatch(/^Nariman Point forwards Asha’s payment/m);
    // Stepping through the opening turns animation off. Skipping the opening must turn it back on.
    fireEvent.click(screen.getAllByRole('button', { name: 'Skip' })[0]!);
    house.settle();
    expect(house.state().reducedMotion).toBe(false);
  });
});

it('the opening’s closing screen offers neither Pause nor Undo', async () => {
  const house = await renderApp();
  playThrough(house);
  for (const name of ['Pause', 'Undo']) expect(screen.queryByRole('button', { name })).toBeNull();
  press('u');
  house.settle();
  expect(stepIdOf(house.state())).toBe('end');
});

it('in the opening, when the user cuts the wrong network link, a notice offers “Cut it for me”', async () => {
  const house = await renderApp();
  house.until((state) => promptOf(state) === 'cut');
  act(() => house.actions.cut(['harbour']));
  const toast = screen.getByText(/leaves South Mumbai joined/).parentElement!;
  click('Cut it for me', toast);
  house.until((state) => stepIdOf(state) === 'parted');
  expect(house.state().notice).toBeNull();
});

describe('the first screen of the app', () => {
  it('offers three languages and a Skip button that ends the opening', async () => {
    const house = await renderApp({ language: 'hi' });
    for (const name of ['English', 'Hinglish', 'हिन्दी']) {
      // Without CSS, all three language pickers are rendered: header row, header menu and mobile map.
      expect(screen.getAllByRole('button', { name, hidden: true })).toHaveLength(3);
    }
    for (const chosen of screen.getAllByRole('button', { name: 'हिन्दी' })) {
      expect(chosen).toHaveAttribute('aria-pressed', 'true');
    }
    const [skip] = screen.getAllByRole('button', { name: 'स्किप' });
    if (skip) fireEvent.click(skip);
    house.settle();
    expect(stepIdOf(house.state())).toBeNull();
  });
});

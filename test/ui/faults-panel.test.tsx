import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { describe, expect, it, vi } from 'vitest';
import { loadWords } from '../../src/i18n/load.ts';
import { mapModel } from '../../src/ui/page/map/map-model.ts';
import { createSimulation } from '../../src/engine/index.ts';
import type { Faults } from '../../src/engine/index.ts';
import { decodeLink } from '../../src/share/link.ts';
import { share } from '../../src/i18n/faults/amounts.ts';
import { renderApp } from './render-app.tsx';
import type { RenderedApp } from './render-app.tsx';

vi.setConfig({ testTimeout: 120_000 });

/** Generous timeout, because lazy chunks load slowly on a busy machine. */
const SOON = { timeout: 60_000 };
const NO_FAULTS: Faults = { blocked: [], held: [], fibres: {}, hosts: {}, moved: {} };

const press = (name: string | RegExp, within_: HTMLElement = document.body): void => {
  fireEvent.click(within(within_).getByRole('button', { name }));
};

async function opened(): Promise<{ house: RenderedApp; panel: HTMLElement }> {
  const house = await renderApp({ free: true });
  house.settle();
  fireEvent.click(screen.getByRole('button', { name: 'More' }));
  fireEvent.click(screen.getByRole('button', { name: /^Break more/ }));
  const panel = await screen.findByRole('dialog', { name: 'Break more' }, SOON);
  house.settle();
  return { house, panel };
}

async function expectAnnounced(house: RenderedApp, sentence: string): Promise<void> {
  house.settle();
  expect(await screen.findByText(sentence, {}, SOON)).toBeInTheDocument();
}

const faults = (house: RenderedApp): Faults => {
  house.until(({ slice, run }) => slice.time > (run.interventions.at(-1)?.at ?? 0));
  house.settle();
  return house.state().slice.faults;
};

interface Case {
  readonly part: string;
  readonly deed: (panel: HTMLElement) => void;
  readonly again?: (panel: HTMLElement) => void;
  readonly done: string;
  readonly nothing: string;
  readonly undone: string;
}

const only = (inject: Case['deed']): Pick<Case, 'deed'> => ({ deed: inject });
const cell = (name: string) => (panel: HTMLElement) => press(name, panel);
const pick = (label: string, value: string, panel: HTMLElement): void => {
  fireEvent.change(within(panel).getByLabelText(label), { target: { value } });
};
/** Clicks an amount button. The label has a non-breaking space between number and unit. */
const amount = (group: string, name: string) => (panel: HTMLElement) =>
  press(name.replace(' ', '\u00a0'), within(panel).getByRole('group', { name: group }));

const CASES: readonly Case[] = [
  {
    part: 'A replica',
    ...only((panel) => press('Pause', panel)),
    done: 'BKC is paused: it handles no messages, and keeps its memory.',
    nothing: 'BKC is not running: nothing to pause.',
    undone: 'Undone: BKC’s pause. As if it never happened.',
  },
  {
    part: 'A replica',
    ...only(amount('Clock skew', '+2 s')),
    done: 'BKC’s clock is 2 s ahead now.',
    nothing: 'BKC’s clock is set to that already.',
    undone: 'Undone: the change of BKC’s clock. As if it never happened.',
  },
  {
    part: 'A replica',
    ...only(amount('Disk latency', '+200 ms')),
    done: 'Every fsync at BKC takes 200 ms longer now.',
    nothing: 'BKC’s disk has that latency already.',
    undone: 'Undone: the change of BKC’s disk. As if it never happened.',
  },
  {
    part: 'A cable',
    ...only(amount('Packet loss', '5 %')),
    done: 'The coast road cable has 5 % packet loss now.',
    nothing: 'The coast road cable has that packet loss already.',
    undone: 'Undone: the change of the coast road cable’s packet loss. As if it never happened.',
  },
  {
    part: 'A cable',
    ...only(amount('Added latency, each way', '+100 ms')),
    done: 'The coast road cable has 100 ms more latency now.',
    nothing: 'The coast road cable has that latency already.',
    undone: 'Undone: the change of the coast road cable’s latency. As if it never happened.',
  },
  {
    part: 'Reachability',
    ...only((panel) => press('Block one way', panel)),
    done: 'Messages from Nariman Point to Worli are blocked now.',
    nothing: 'Messages from Nariman Point to Worli are blocked already.',
    undone: 'Undone: the block on messages from Nariman Point to Worli. As if it never happened.',
  },
  {
    part: 'Reachability',
    ...only((panel) => press('Block both ways', panel)),
    done: 'Messages between Nariman Point and Worli are blocked now.',
    nothing: 'Messages between Nariman Point and Worli are blocked already.',
    undone:
      'Undone: the block on messages between Nariman Point and Worli. As if it never happened.',
  },
  {
    part: 'Reachability',
    ...only((panel) => {
      fireEvent.click(within(panel).getByRole('radio', { name: 'holds back' }));
      press('Hold back one way', panel);
    }),
    done: 'Messages from Nariman Point to Worli are held back now. None is lost.',
    nothing: 'Messages from Nariman Point to Worli are held back already.',
    undone: 'Undone: the hold on messages from Nariman Point to Worli. As if it never happened.',
  },
  {
    part: 'A phone',
    ...only((panel) => press('Vashi', within(panel).getByRole('group', { name: 'It is at' }))),
    done: 'Asha is at Vashi now and uses the replica there.',
    nothing: 'Asha is at Vashi already.',
    undone: 'Undone: Asha’s move to Vashi. As if it never happened.',
  },
];

describe('injecting a fault', () => {
  it.each(CASES)(
    'announces the fault and supports undo and redo: $done',
    async ({ part, deed: inject, done, nothing, undone }) => {
      const { house, panel } = await opened();
      expect(faults(house)).toEqual(NO_FAULTS);
      press(part, panel);
      inject(panel);
      await expectAnnounced(house, done);
      expect(faults(house)).not.toEqual(NO_FAULTS);
      const acts = house.state().run.interventions.length;
      inject(panel);
      await expectAnnounced(house, nothing);
      expect(house.state().run.interventions).toHaveLength(acts);
      press('Undo');
      await expectAnnounced(house, undone);
      expect(faults(house)).toEqual(NO_FAULTS);
      press('Redo');
      expect(faults(house)).not.toEqual(NO_FAULTS);
      expect(house.state().run.interventions).toHaveLength(acts);
    },
  );

  it('a crashed leader stays selected in the panel so that it can be restarted', async () => {
    const { house, panel } = await opened();
    press('Restart', panel);
    await expectAnnounced(house, 'BKC has not crashed: nothing to restart.');
    press('Crash', panel);
    await expectAnnounced(house, 'BKC crashed: what was not on its disk is gone.');
    expect(within(panel).getByRole('radio', { name: 'BKC' })).toBeChecked();
    press('Crash', panel);
    await expectAnnounced(house, 'BKC is down already.');
    fireEvent.click(
      await within(panel).findByRole('button', { name: 'BKC is down: Restart' }, SOON),
    );
    await expectAnnounced(house, 'BKC restarted and recovered from its disk.');
    await waitFor(
      () => expect(within(panel).queryByRole('button', { name: /BKC is down/ })).toBeNull(),
      SOON,
    );
  });

  it('accepts a typed clock skew only if it is within range', async () => {
    const { house, panel } = await opened();
    const clock = within(panel).getByRole('group', { name: 'Clock skew' });
    pick('Other, in ms', '-750', clock);
    fireEvent.submit(within(clock).getByLabelText('Other, in ms'));
    await expectAnnounced(house, 'BKC’s clock is 750 ms behind now.');
    pick('Other, in ms', '99999999', clock);
    expect(within(clock).getByRole('button', { name: 'Set' })).toBeDisabled();
  });
});

describe('the reachability grid', () => {
  it('toggles blocks by cell, row and column, and supports arrow-key navigation', async () => {
    const { house, panel } = await opened();
    press('Reachability', panel);
    const grid = within(panel).getByRole('table', { name: 'Who can reach whom' });
    within(grid).getByRole('button', { name: 'Nariman Point to Worli: reachable' }).focus();
    const step = (key: string): void => {
      fireEvent.keyDown(document.activeElement!, { key });
    };
    step('ArrowRight');
    expect(document.activeElement).toHaveAccessibleName('Nariman Point to BKC: reachable');
    step('ArrowDown');
    expect(document.activeElement).toHaveAccessibleName('Worli to BKC: reachable');
    // Moves left past the diagonal to the row header.
    step('ArrowLeft');
    step('ArrowLeft');
    expect(document.activeElement).toHaveAccessibleName('All that Worli sends');
    fireEvent.click(document.activeElement!);
    await expectAnnounced(house, 'Messages from Worli are blocked now.');
    expect(faults(house).blocked).toHaveLength(4);
    cell('Worli to BKC: blocked')(panel);
    await expectAnnounced(house, 'Messages from Worli to BKC are no longer blocked.');
    expect(faults(house).blocked).toHaveLength(3);
    press('All that Vashi receives', panel);
    await expectAnnounced(house, 'Messages to Vashi are blocked now.');
  });

  it('labels pairs that have no route or include a paused replica', async () => {
    const { house, panel } = await opened();
    press('Reachability', panel);
    house.theatre.app.actions.cut(['mahim-causeway', 'dadar-sion-rail', 'harbour']);
    house.theatre.app.actions.intervene({ kind: 'pause', host: 'vashi' });
    house.settle();
    house.theatre.app.actions.intervene({ kind: 'pause', host: 'vashi' });
    faults(house);
    expect(within(panel).getByRole('button', { name: 'Worli to BKC: no route' })).toBeVisible();
    expect(
      within(panel).getByRole('button', { name: /^BKC to Vashi: one of them is down or paused$/ }),
    ).toBeVisible();
  });
});

it('the link table includes the packet loss that a storm adds to a link', async () => {
  const { house, panel } = await opened();
  press('A cable', panel);
  const cells = (): (string | null)[] => {
    const row = within(panel).getByRole('row', { name: /^Coast road/ });
    return within(row)
      .getAllByRole('cell')
      .map((each) => each.textContent);
  };
  const loss = (): string | null | undefined => cells()[2];
  expect(loss()).toBe(share(0));
  const { intervene } = house.theatre.app.actions;
  intervene({ kind: 'set', path: 'fibres.coast-road.loss', value: 0.2 });
  house.until(({ run }) => run.interventions.length === 1);
  intervene({ kind: 'storm', fibres: ['coast-road'], duration: 60_000_000 });
  house.until(({ run }) => run.interventions.length === 2);
  expect(faults(house).fibres['coast-road']?.loss).toBe(0.2);
  expect(cells()[0]).toContain('in a storm');
  expect(loss()).toBe(share(0.25));
  const now = within(panel).getByRole('region', { name: 'Active faults' });
  expect(now).toHaveTextContent(/Coast road is in a storm · \d/);
});

it('a share link encodes every kind of fault and replays to the same trace hash', async () => {
  const { house } = await opened();
  const { actions } = house.theatre.app;
  const interventions = [
    { kind: 'crash', host: 'andheri' },
    { kind: 'pause', host: 'vashi' },
    { kind: 'skew', host: 'worli', offset: -2_000_000 },
    { kind: 'set', path: 'hosts.bkc.disk', value: 20_000 },
    { kind: 'set', path: 'fibres.harbour.loss', value: 0.2 },
    { kind: 'set', path: 'fibres.airoli.extra', value: 100_000 },
    { kind: 'block', pairs: [['worli', 'bkc']] },
    { kind: 'hold', pairs: [['bkc', 'nariman-point']] },
    { kind: 'storm', fibres: ['coast-road', 'harbour'], duration: 5_000_000 },
    { kind: 'move', client: 'asha', host: 'vashi' },
    { kind: 'restart', host: 'andheri' },
    { kind: 'resume', host: 'vashi' },
    { kind: 'unblock', pairs: [['worli', 'bkc']] },
    { kind: 'release', pairs: [['bkc', 'nariman-point']] },
  ] as const;
  for (const hand of interventions) {
    const made = house.state().run.interventions.length;
    actions.intervene(structuredClone(hand) as Parameters<typeof actions.intervene>[0]);
    house.until(({ run }) => run.interventions.length > made);
  }
  actions.play(false);
  house.settle();
  const { slice, playhead } = house.state();
  const decoded = decodeLink(actions.link({}).fragment);
  if (!decoded.ok) throw new Error(decoded.problem.kind);
  const { run } = decoded.value;
  expect(run.interventions).toMatchObject(interventions);
  const again = createSimulation(run);
  again.runUntil(playhead);
  expect(again.traceHash()).toBe(slice.traceHash);
});

it('a replica gets the leadership by a transfer, and another takes over, which the map’s labels say', async () => {
  const { house, panel } = await opened();
  const leader = () => house.state().slice.leader;
  house.until(() => leader() !== null);
  const choose = (name: string) => fireEvent.click(within(panel).getByRole('radio', { name }));
  const [name, host] = leader() === 'worli' ? ['Andheri', 'andheri'] : ['Worli', 'worli'];
  press('A replica', panel);
  choose(name);
  press('Transfer here', panel);
  await waitFor(() => {
    house.settle();
    expect(leader()).toBe(host);
  }, SOON);
  choose('Vashi');
  press('Force takeover', panel);
  await expectAnnounced(house, 'Takeover: Vashi becomes primary with the log that it has.');
  house.until(({ slice }) => slice.replication?.[host]?.role === 'follower');
  house.settle();
  expect(leader()).toBe('vashi');
  const { signs } = mapModel(await loadWords('en'), house.state(), [], false);
  const labelOf = (id: string) => signs.find((sign) => sign.host === id)!.label;
  // Among five labels, the status is the short one.
  expect(labelOf('vashi')).toMatch(/, primary$/);
  expect(labelOf(host)).toMatch(/, lag [\d.]+ s/);
});

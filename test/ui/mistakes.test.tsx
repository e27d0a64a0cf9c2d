/** Injected bugs: the list, the striped frame, the way back, and where none may ever be. */
import { act, fireEvent, screen, within } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { BUGS, builtIn } from '../../src/engine/index.ts';
import type { Run } from '../../src/engine/index.ts';
import { decodeLink } from '../../src/share/link.ts';
import { judge } from '../../src/engine/swarm/swarm.ts';
import { huntOf } from '../../src/store/jobs/hunting.ts';
import { hunt } from '../../src/worker/trial/hunt.ts';
import type { FromTrial } from '../../src/worker/trial/messages.ts';
import { en as says } from '../../src/words/mistakes/en.ts';
import { openHouse, openMenu } from './house.tsx';
import type { House } from './house.tsx';

vi.setConfig({ testTimeout: 120_000 });

const PATIENTLY = { timeout: 60_000 };
const CHARGED_TWICE = says.list['no-dedupe'].name;
const OLDER_WINS = says.list['lww-keeps-older'].name;

async function openMistakes(house: House): Promise<HTMLElement> {
  house.settle();
  openMenu(house);
  fireEvent.click(screen.getByRole('button', { name: /^Injected bugs/ }));
  return screen.findByRole('dialog', { name: says.title }, PATIENTLY);
}
const mistake = (panel: HTMLElement, name: string): HTMLElement =>
  within(panel).getByRole('radio', { name: new RegExp(`^${name}`), hidden: true });
const frame = (): HTMLElement | null => screen.queryByRole('complementary', { name: says.frame });
const settings = (house: House) => house.state().run.settings;

it('lists every mistake of the engine by name, with a sentence, those in use first', async () => {
  const house = await openHouse({ free: true });
  const panel = await openMistakes(house);
  const radios = within(panel).getAllByRole('radio', { hidden: true });
  // Nobody keeps lists or pages here.
  const possible = BUGS.filter(({ kind }) => kind === undefined);
  expect(radios).toHaveLength(possible.length + 1);
  for (const { name } of possible) {
    expect(mistake(panel, says.list[name].name)).toHaveAccessibleName(
      expect.stringContaining(says.list[name].text),
    );
  }
  expect(radios.indexOf(mistake(panel, CHARGED_TWICE))).toBeLessThan(
    radios.indexOf(mistake(panel, OLDER_WINS)),
  );
});

it('switches one on: the frame says it, the link carries it, undo and one tap end it', async () => {
  const house = await openHouse({ free: true });
  const panel = await openMistakes(house);
  expect(frame()).toBeNull();
  fireEvent.click(mistake(panel, CHARGED_TWICE));
  house.until(({ scenario }) => scenario.services['main']?.raft?.bug === 'no-dedupe');
  const striped = await screen.findByRole('complementary', { name: says.frame }, PATIENTLY);
  expect(striped).toHaveTextContent(says.on({ bugs: [CHARGED_TWICE] }));
  expect(mistake(panel, CHARGED_TWICE)).toBeChecked();
  house.settle();
  house.theatre.app.save();
  const link = decodeLink(house.theatre.address.fragment);
  const path = 'services.main.raft.bug';
  expect(link.ok && link.value.run.settings).toEqual([{ path, value: 'no-dedupe' }]);
  fireEvent.click(within(striped).getByRole('button', { name: says.putRight }));
  house.until(({ scenario }) => scenario.services['main']?.raft?.bug === undefined);
  expect(frame()).toBeNull();
  expect(screen.getByText(says.isRight)).toBeInTheDocument();
  expect(settings(house)).toEqual([]);
  house.settle();
  act(() => house.theatre.app.actions.undo());
  house.until(({ scenario }) => scenario.services['main']?.raft?.bug === 'no-dedupe');
  expect(screen.getByText(/Undone: the bug’s removal/)).toBeVisible();
  house.settle();
  act(() => house.theatre.app.actions.undo());
  house.until(({ scenario }) => scenario.services['main']?.raft?.bug === undefined);
  expect(screen.getByText(/Undone: the injected bug/)).toBeVisible();
  expect(frame()).toBeNull();
});

it('of the other protocol: the rule comes with it, and leaves the mistake behind', async () => {
  const house = await openHouse({ free: true });
  const panel = await openMistakes(house);
  fireEvent.click(mistake(panel, OLDER_WINS));
  house.until(({ mode, rewinding }) => mode === 'tunable' && !rewinding);
  await screen.findByRole('complementary', { name: says.frame }, PATIENTLY);
  // What Dynamo does wrong is nothing to Raft.
  act(() => house.theatre.app.actions.setMode('cp'));
  house.until(({ mode, rewinding }) => mode === 'cp' && !rewinding);
  house.settle();
  expect(frame()).toBeNull();
});

it('is said of a system beside the one on screen, and put right there', async () => {
  const house = await openHouse({ free: true });
  const { actions, store } = house.theatre.app;
  house.settle();
  const { run } = house.state();
  const bug = { path: 'services.main.dynamo.bug', value: 'lww-keeps-older' };
  const broken: Run = { ...run, mode: 'ap', settings: [bug] };
  act(() => actions.compare([{ run: broken, parked: [] }]));
  house.until(({ lanes }) => lanes.length === 1);
  house.settle();
  const striped = await screen.findByRole('complementary', { name: says.frame }, PATIENTLY);
  expect(striped).toHaveTextContent(OLDER_WINS);
  fireEvent.click(within(striped).getByRole('button', { name: says.putRight }));
  house.until(({ lanes }) => lanes[0]?.settings.length === 0);
  house.settle();
  expect(frame()).toBeNull();
  expect(store.getState().run.settings).toEqual([]);
});

it('ends one that a file brought in its scenario', async () => {
  const house = await openHouse({ free: true });
  const mumbai = structuredClone(builtIn('mumbai')!);
  mumbai.services['main']!.raft = { bug: 'truncate-always', preVote: false };
  act(() => house.theatre.app.actions.openFile(JSON.stringify(mumbai)));
  house.until(({ scenario }) => scenario.services['main']?.raft?.bug !== undefined);
  const striped = await screen.findByRole('complementary', { name: says.frame }, PATIENTLY);
  house.settle();
  fireEvent.click(within(striped).getByRole('button', { name: says.putRight }));
  house.until(({ scenario }) => scenario.services['main']?.raft?.bug === undefined);
  expect(house.state().scenario.services['main']?.raft).toEqual({ preVote: false });
});

it('is never carried into the opening', async () => {
  const house = await openHouse({ free: true });
  const panel = await openMistakes(house);
  fireEvent.click(mistake(panel, CHARGED_TWICE));
  house.until(({ scenario }) => scenario.services['main']?.raft?.bug === 'no-dedupe');
  house.settle();
  for (const begin of ['startOpening', 'learnOpening'] as const) {
    act(() => house.theatre.app.actions[begin]());
    house.until(({ beat, scenario }) => beat !== null && !scenario.services['main']?.raft?.bug);
    expect(settings(house)).toEqual([]);
    expect(frame()).toBeNull();
  }
});

it('shows one: random runs until one breaks, opened before the breach and held at it', async () => {
  const house = await openHouse({ free: true });
  const { app } = house.theatre;
  const heard: FromTrial[] = [];
  let closed = 0;
  huntOf(app, (question, hear) => {
    if (question.kind !== 'hunt') throw new Error('nothing else is asked here');
    hunt(structuredClone(question), (message) => void heard.push(structuredClone(message)));
    for (const message of heard) queueMicrotask(() => hear(message));
    return () => void closed++;
  });
  const panel = await openMistakes(house);
  const name = says.list['truncate-always'].name;
  fireEvent.click(mistake(panel, name));
  house.until(({ scenario }) => scenario.services['main']?.raft?.bug === 'truncate-always');
  house.settle();
  fireEvent.click(within(panel).getByRole('button', { name: says.hunt.show }));
  await act(async () => {
    await Promise.resolve();
  });
  const promise = says.promises['leader-completeness'];
  expect(closed).toBe(1);
  const n = heard.find((message) => message.kind === 'broken')!.runs;
  expect(heard.filter(({ kind }) => kind === 'tried')).toHaveLength(n - 1);
  expect(screen.getByText(says.hunt.coming({ n, what: promise }))).toBeVisible();
  house.until(({ playing, replaying }) => playing && replaying === null);
  const begun = house.state().playhead;
  expect(frame()).toHaveTextContent(name);
  house.until(({ playing }) => !playing);
  const { playhead, run } = house.state();
  expect(playhead - begun).toBeGreaterThan(1_500_000);
  expect(playhead - begun).toBeLessThan(2_500_000);
  // What no customer was told yet is pointed at, and stands in the copy that is opened.
  const told = screen.getByText(new RegExp(`^Violated just now: “${promise}”`)).textContent;
  const [, host, entry] = / (place-\d) is leader, but does not have log entry (\d+) /.exec(told)!;
  expect(house.state()).toMatchObject({ panel: 'inspector', inspected: host });
  expect(Number(entry)).toBeGreaterThan(0);
  // It really breaks here, and only with the mistake.
  const whole = { ...run, scenario: house.state().scenario };
  expect(judge(whole, 'leader-completeness', playhead)).not.toBeNull();
  fireEvent.click(screen.getByRole('button', { name: says.putRight }));
  house.until(({ scenario }) => scenario.services['main']?.raft?.bug === undefined);
  const sound = { ...house.state().run, scenario: house.state().scenario };
  expect(judge(sound)).toBeNull();
  expect(frame()).toBeNull();
});

/** Several systems side by side, opened, steered and closed as a person does it: by name and by key. */
import { act, fireEvent, screen, within } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { en as says } from '../../src/words/lanes/en.ts';
import { en as mistakes } from '../../src/words/mistakes/en.ts';
import { en as room } from '../../src/words/room/en.ts';
import { shortTime } from '../../src/words/format.ts';
import { builtIn, createSimulation } from '../../src/engine/index.ts';
import { levelsInForce } from '../../src/ui/told/caption-text.ts';
import { openHouse } from './house.tsx';
import type { House } from './house.tsx';
import { runOf } from './runs.ts';

vi.setConfig({ testTimeout: 120_000 });

const SOON = { timeout: 60_000 };

async function compared(options: Parameters<typeof openHouse>[0] = {}): Promise<House> {
  const house = await openHouse({ free: true, ...options });
  house.until(({ playhead }) => playhead > 2_500_000);
  await openBeside(house);
  return house;
}

async function openBeside(house: House): Promise<void> {
  house.settle();
  fireEvent.click(screen.getByRole('button', { name: house.words.bar.beside }));
  await screen.findByRole('region', { name: says.title }, SOON);
  house.settle();
  // Nobody broke anything: nothing is right again.
  expect(screen.queryByText(mistakes.isRight)).toBeNull();
}

const system = (n: number, of = 3) =>
  within(screen.getByRole('region', { name: says.system({ n, of }) }));

/** A system's bars: each label with its figure. */
const bars = (n: number): Record<string, string> =>
  Object.fromEntries(
    system(n)
      .getAllByRole('term')
      .map((term) => [term.textContent, term.nextElementSibling!.textContent]),
  );

const barWidth = (n: number, label: string): number =>
  Number.parseFloat(
    system(n).getByText(label).nextElementSibling!.querySelector<HTMLElement>('[style]')!.style
      .width,
  );

test('one press in a partition shows which mode is available, linearizable and fastest', async () => {
  const house = await openHouse({ free: true, traffic: true });
  house.until(({ playhead }) => playhead > 2_500_000);
  fireEvent.keyDown(document.body, { key: '1' });
  house.until(({ playhead }) => playhead > 9_000_000);
  act(() => house.theatre.app.actions.play(false));
  await openBeside(house);
  screen.getByText('Available on both sides: AP (100 %) · Linearizable: CP · Fastest: AP (3 ms)');
  system(1).getByText('Raft');
  system(2).getByText('N 5, R 1, W 1');
  system(3).getByText('N 5, R 3, W 3');
  const { app } = house.theatre;
  // Each system by itself, as the command line would run it.
  const alone = [app, ...app.lanes()].map(({ store }) => {
    const simulation = createSimulation(store.getState().run);
    simulation.runUntil(house.state().playhead);
    return simulation.measures();
  });
  const mostViolations = Math.max(...alone.map(({ violations }) => violations.length));
  const slowest = Math.max(...alone.map(({ latency }) => latency.write.p99!));
  for (const [index, { violations, staleReads, lostWrites, latency }] of alone.entries()) {
    const n = index + 1;
    expect(bars(n)).toEqual({
      South: n === 2 ? '100\u00a0%, available' : '0\u00a0%, unavailable',
      North: expect.stringMatching(/^(100|9\d)\s%, available$/) as string,
      violations: String(violations.length),
      'stale reads': String(staleReads),
      'lost writes': String(lostWrites.length),
      p50: shortTime(latency.write.p50!),
      p99: shortTime(latency.write.p99!),
    });
    expect(barWidth(n, 'violations')).toBeCloseTo((100 * violations.length) / mostViolations);
    expect(barWidth(n, 'p50')).toBeCloseTo((100 * latency.write.p50!) / slowest);
  }
});

test('one press acts on all systems, and their sides stay apart after the repair', async () => {
  const house = await compared();
  fireEvent.keyDown(document.body, { key: '1' });
  house.until(({ playhead }) => playhead > 4_000_000);
  fireEvent.click(screen.getByRole('button', { name: 'Asha: pay ₹400' }));
  house.until(({ slice }) => slice.operations.length > 0);
  fireEvent.click(screen.getByRole('button', { name: 'Asha: pay ₹400' }));
  await screen.findByText(/^One payment at a time: Asha still waits in system 1/, {}, SOON);
  house.until(({ slice }) => (slice.operations[0]?.outcome ?? null) !== null);
  fireEvent.click(screen.getByRole('button', { name: 'Ravi: pay ₹300' }));
  house.until(({ slice }) => (slice.operations[1]?.outcome ?? null) !== null);
  house.settle();
  fireEvent.keyDown(document.body, { key: '0' });
  act(() => house.theatre.app.actions.setSpeed(1));
  house.until(({ playhead }) => playhead > 12_000_000);
  fireEvent.click(screen.getByRole('button', { name: 'Pause' }));
  house.settle();
  const refusing = { South: '0/1, unavailable', North: '1/1, available', violations: '0' };
  expect(bars(1)).toMatchObject({ ...refusing, 'lost writes': '0', Afterwards: '–' });
  expect(bars(2)).toMatchObject({ South: '1/1, available', violations: '1', 'lost writes': '1' });
  expect(bars(3)).toMatchObject(refusing);
  system(1).getByRole('button', { name: /^Linearizable/ });
  system(2).getByRole('button', { name: /^Not linearizable/ });
});

test('each carries its own rule from the first frame, and says how far it is worked out', async () => {
  // What the others have to say comes too late for this test.
  const house = await compared({ besideFrames: 100_000 });
  const rules = [1, 2, 3].map((n) => system(n).getByRole<HTMLSelectElement>('combobox').value);
  expect(rules).toEqual(['cp', 'ap', 'tunable']);
  system(1).getByRole('button', { name: /No answers yet/ });
  for (const n of [2, 3]) {
    expect(system(n).getByRole('progressbar')).toHaveAttribute(
      'max',
      String(house.state().playhead),
    );
    expect(system(n).queryByText(/No answers yet/)).toBeNull();
  }
});

test('left alone, three systems with customers change the page five times a second at most', async () => {
  let commits = 0;
  const house = await compared({ onCommit: () => void commits++ });
  act(() => house.theatre.app.actions.refit('crowd.size', 12));
  house.until(({ slice }) => slice.operations.length > 20);
  commits = 0;
  const seconds = 8;
  for (let ms = 0; ms < seconds * 1000; ms += 20) act(() => house.theatre.frame(20));
  expect(commits).toBeGreaterThan(seconds);
  expect(commits).toBeLessThanOrEqual(5 * seconds);
  screen.getByText(/^Available: CP, AP, Tunable \(100 %\) · .* Fastest: AP \(3 ms\)$/);
});

test('each has its rule and its evidence; without the others there is the page again', async () => {
  const house = await compared();
  const [first, second] = house.theatre.app.lanes();
  const { buttons, verdict } = house.words;
  fireEvent.change(system(2).getByRole('combobox', { name: says.rule({ n: 2 }) }), {
    target: { value: 'tunable' },
  });
  house.settle();
  expect(first?.store.getState().mode).toBe('tunable');
  expect(house.state().mode).not.toBe('tunable');
  // What stands in several systems says in which.
  fireEvent.click(system(2).getByRole('button', { name: /^Settings, system 2: N.5, R.3, W.3/ }));
  const numbers = await screen.findByRole(
    'dialog',
    { name: /^Quorum settings.*System 2 of 3/ },
    SOON,
  );
  fireEvent.click(within(numbers).getByRole('button', { name: buttons.close }));
  fireEvent.click(system(3).getByRole('button', { name: /No answers yet/ }));
  const why = await screen.findByRole(
    'dialog',
    { name: new RegExp(`${verdict.seeWhy}.*System 3 of 3`) },
    SOON,
  );
  expect(second?.store.getState().panel).toBe('why');
  fireEvent.click(within(why).getByRole('button', { name: buttons.close }));
  expect(screen.queryByRole('dialog')).toBeNull();
  const { run, playhead } = house.state();
  fireEvent.click(system(2).getByRole('button', { name: /^Remove system 2: Tunable/ }));
  house.settle();
  expect(house.state().lanes).toHaveLength(1);
  fireEvent.click(screen.getByRole('button', { name: says.close }));
  expect(screen.queryByRole('region', { name: says.title })).toBeNull();
  expect(house.state().run).toBe(run);
  expect(house.state().playhead).toBeGreaterThanOrEqual(playhead);
});

/** Side by side, once one copy was asked for writes and two for reads. */
async function tunedBeside() {
  const house = await openHouse({ free: true });
  const changes = [
    { path: 'services.main.write', value: 1 },
    { path: 'services.main.read', value: 2 },
  ];
  act(() => house.theatre.app.actions.tune(changes, 'tunable'));
  await openBeside(house);
  return house;
}

test('numbers set for the tunable rule stay with it: each system is what its heading says', async () => {
  const house = await tunedBeside();
  system(1).getByRole('button', { name: /^Settings, system 1: N.5, R.2, W.1/ });
  expect(system(3).getByRole('combobox')).toHaveValue('ap');
  const [, swift] = house.theatre.app.lanes();
  expect(levelsInForce(swift!.store.getState().scenario, 'ap')).toMatchObject({
    writes: { need: 1 },
    reads: { need: 1 },
  });
});

test('numbers that were laid aside come back wherever the tunable rule is chosen', async () => {
  const house = await tunedBeside();
  const expectNumbersBack = (n: number, of: number): void => {
    const rule = system(n, of).getByRole('combobox', { name: says.rule({ n }) });
    expect(rule).not.toHaveValue('tunable');
    fireEvent.change(rule, { target: { value: 'tunable' } });
    house.settle();
    system(n, of).getByRole('button', { name: /^Settings, .* N.5, R.2, W.1/ });
  };
  expectNumbersBack(2, 3);
  // The third takes the place of the second, and keeps what it had laid aside.
  fireEvent.click(system(2).getByRole('button', { name: /^Remove system 2/ }));
  house.settle();
  expectNumbersBack(2, 2);
  fireEvent.click(screen.getByRole('button', { name: says.add }));
  house.settle();
  expectNumbersBack(3, 3);
});

test('numbers that a service was given for every rule are told where they override one', async () => {
  const house = await openHouse({ free: true });
  const scenario = structuredClone(builtIn('mumbai')!);
  Object.assign(scenario.services['main']!, { write: 1, read: 2 });
  act(() => house.theatre.app.actions.openFile(JSON.stringify(runOf({ scenario }))));
  await openBeside(house);
  system(2).getByText(house.words.tunable.overrides);
  system(2).getByRole('button', { name: /^Settings, system 2: N.5, R.2, W.1/ });
  // Raft has no levels: nothing overrides it.
  expect(system(1).queryByText(house.words.tunable.overrides)).toBeNull();
});

test('what is broken in any of the systems can be repaired', async () => {
  const house = await openHouse({ free: true });
  house.until(({ playhead }) => playhead > 2_500_000);
  const { run } = house.state();
  const { fibres } = house.state().scenario.cuts[0]!;
  const interventions = [{ kind: 'cut', at: 2_000_000, fibres } as const];
  act(() => house.theatre.app.actions.compare([{ run: { ...run, interventions }, parked: [] }]));
  await screen.findByRole('region', { name: says.title }, SOON);
  house.settle();
  expect(house.state().slice.cuts).toEqual({});
  const repair = screen.getByRole('button', { name: house.words.bar.repairAll });
  expect(repair).toBeEnabled();
  fireEvent.click(repair);
  house.settle();
  expect(house.theatre.app.lanes()[0]?.store.getState().slice.cuts).toEqual({});
  expect(repair).toBeDisabled();
});

test('two futures of one system say that the interventions differ, and what each did', async () => {
  const house = await openHouse({ free: true });
  house.until(({ playhead }) => playhead > 2_500_000);
  fireEvent.keyDown(document.body, { key: '1' });
  house.settle();
  const { run } = house.state();
  expect(run.interventions).not.toHaveLength(0);
  const uncut = { ...run, interventions: [] };
  act(() => house.theatre.app.actions.compare([{ run: uncut, parked: [] }]));
  await screen.findByText(/Only the interventions differ\.$/, {}, SOON);
  system(1, 2).getByText('as it went');
  await system(2, 2).findByText(/^Without the cut/, {}, SOON);
});

test('a story led through by a clicker says which of the systems it is told of', async () => {
  const house = await compared();
  const press = (key: string): void => {
    fireEvent.keyDown(document.body, { key });
    house.settle();
  };
  press('1');
  press('q');
  house.until(({ slice }) => (slice.operations[0]?.outcome ?? null) !== null);
  fireEvent.click(screen.getByRole('button', { name: 'More' }));
  fireEvent.click(await screen.findByRole('button', { name: /^Show it to a room/ }, SOON));
  const leave = await screen.findByRole('button', { name: room.leave }, SOON);
  press('PageUp');
  await screen.findByText(/^CP: Asha’s request times out/, {}, SOON);
  press('PageDown');
  // Nothing more happens by itself: a press leads on.
  await screen.findByText(/: Next: /, {}, SOON);
  const { run } = house.state();
  act(() =>
    house.theatre.app.actions.compare([{ run: { ...run, interventions: [] }, parked: [] }]),
  );
  house.settle();
  press('PageUp');
  screen.getByText(/^CP #1: Asha asks/);
  fireEvent.click(leave);
});

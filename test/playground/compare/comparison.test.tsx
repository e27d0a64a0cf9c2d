import { act, fireEvent, screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { en as says } from '../../../src/ui/live/compare/text/en.ts';
import { en as mistakes } from '../../../src/ui/text/bugs/en.ts';
import { en as room } from '../../../src/course/teach/presenter/text/en.ts';
import { builtIn } from '../../../src/library.ts';
import { quorumLevelsOfMode } from '../../../src/ui/wording/caption-text.ts';
import { renderApp } from '../../ui/shell/render-app.tsx';
import type { RenderedApp } from '../../ui/shell/render-app.tsx';
import { runOf } from '../../ui/shell/runs.ts';
import { change, click, find, get, press } from '../../ui/shell/user.ts';

async function compared(options: Parameters<typeof renderApp>[0] = {}): Promise<RenderedApp> {
  const ui = await renderApp({ free: true, ...options });
  ui.until(({ playhead }) => playhead > 2_500_000);
  await openComparison(ui);
  return ui;
}

async function openComparison(ui: RenderedApp, count = 3): Promise<void> {
  ui.settle();
  click(ui.words.bar.others);
  click(ui.words.bar.beside);
  await screen.findByRole('region', { name: says.title });
  ui.settle();
  expect(ui.state().comparedRuns).toHaveLength(1);
  if (count === 3) click(/^Add a/);
  // The runs' rows are mounted one after another.
  await ui.eventually(() => expect(document.querySelector('.lane-result:empty')).toBeNull());
  ui.settle();
  // No bug was injected, so the "bug removed" banner must not appear.
  expect(screen.queryByText(mistakes.isRight)).toBeNull();
}

const system = (systemNumber: number, systemCount = 3) =>
  within(get.region(says.system({ systemNumber, systemCount })));

const row = (n: number, name: 'availability' | 'consistency') =>
  system(n).getByRole('region', { name: new RegExp(`^${says.rows[name].term}`) });

test.each([
  ['cp', 'ap'],
  ['ap', 'cp'],
  ['tunable', 'cp'],
] as const)('Compare sets %s beside its opposite, %s', async (mode, opposite) => {
  const ui = await renderApp({ free: true });
  act(() => ui.actions.setMode(mode));
  await openComparison(ui, 2);
  expect([1, 2].map((n) => system(n, 2).getByRole('combobox').value)).toEqual([mode, opposite]);
});

test('“Both pay at once” is in the bar, and shows that Tunable loses a payment where CP does not', async () => {
  const ui = await compared();
  // How far the run plays while the comparison opens depends on the machine.
  const start = ui.state().playhead;
  click(ui.words.bar.bothPay);
  ui.settleAfter(({ playhead }) => playhead > start + 1_500_000);
  await screen.findByText(/^Under CP, the payments took turns.* Under AP and Tunable, both read/);
  expect(system(1).queryByText(/lost$/, { selector: 'output' })).toBeNull();
  system(3).getByText(/lost$/, { selector: 'output' });
});

test('a comparison keeps the amounts on the pay buttons, however little is left', async () => {
  const ui = await renderApp({ free: true });
  ui.until(({ playhead }) => playhead > 1_500_000);
  act(() => ui.actions.pay('asha', 800));
  ui.untilAnswered(1);
  await openComparison(ui, 2);
  expect(get.button('Ravi: pay ₹300')).toBeVisible();
});

test('when both pay at once after a repair, headline and verdicts are about that race', async () => {
  const ui = await compared({ traffic: true });
  press('1');
  ui.until(({ playhead }) => playhead > 5_500_000);
  click('Asha: pay ₹100');
  ui.until(({ playhead }) => playhead > 7_000_000);
  press('0');
  ui.until(({ playhead }) => playhead > 10_000_000);
  click(ui.words.bar.bothPay);
  ui.until(({ playhead }) => playhead > 11_500_000);
  screen.getByText(/^Under CP, the payments took turns.* Tunable, both read the balance/);
  expect(row(1, 'consistency')).toHaveTextContent(/(?<!Not )Linearizable/);
  expect(row(3, 'consistency')).toHaveTextContent('Not linearizable');
});

test('a comparison during a partition counts each mode’s people, and offers to let both pay', async () => {
  const ui = await renderApp({ free: true, traffic: true });
  ui.until(({ playhead }) => playhead > 2_500_000);
  press('1');
  ui.until(({ playhead }) => playhead > 9_000_000);
  act(() => ui.actions.play(false));
  await openComparison(ui);
  screen.getByText(
    /^Under CP and Tunable, 9 of 15 got an answer\. Under AP, 15 of 15 got an answer\./,
  );
  system(1).getByText('Raft');
  system(2).getByText('N 5, R 1, W 1');
  system(3).getByText('N 5, R 3, W 3');
  expect([1, 2, 3].map((n) => row(n, 'availability').textContent)).toEqual(
    ['9', '15', '9'].map((answered) => expect.stringMatching(`\\D${answered}\\s*of 15`)),
  );
  await screen.findByText(says.onlyReads.sinceFault);
  click(says.onlyReads.pay);
  ui.until(({ playhead }) => playhead > 12_000_000);
  expect(ui.state().run.interventions.slice(1)).toMatchObject([
    { client: 'asha', request: { change: { amount: 100 } } },
    { client: 'ravi', request: { change: { amount: 300 } } },
  ]);
  expect(screen.queryByText(says.onlyReads.sinceFault)).toBeNull();
  expect(row(2, 'consistency')).toHaveTextContent(/\D0\s*of 15.*Not linearizable/);
});

test('the comparison view calls blind writes that lost a race overwritten, and their run linearizable', async () => {
  const ui = await renderApp({ free: true });
  act(() => ui.actions.showRun(runOf({ scenario: 'adaptive' }), 8_000_000));
  ui.until(({ scenario, summary }) => scenario.name === 'adaptive' && summary.time >= 8_000_000);
  act(() => ui.actions.play(false));
  await openComparison(ui);
  expect(ui.state().summary.lostWrites).not.toEqual([]);
  const first = within(screen.getAllByRole('region', { name: /^System 1/ })[0]!);
  first.getByText('Linearizable so far');
  first.getByText(/^\d+ overwritten/);
});

test('a partition or payment that the user triggers applies to all compared runs', async () => {
  const ui = await compared();
  const start = ui.state().playhead;
  press('1');
  ui.until(({ playhead }) => playhead > start + 1_500_000);
  click('Asha: pay ₹100');
  ui.until(({ summary }) => summary.operations.length > 0);
  click('Asha: pay ₹100');
  await screen.findByText(/^One payment at a time: Asha still waits in system 1/);
  ui.until(({ summary }) => (summary.operations[0]?.outcome ?? null) !== null);
  click('Ravi: pay ₹300');
  ui.settleAfter(({ summary }) => (summary.operations[1]?.outcome ?? null) !== null);
  const tunable = ui.harness.app.comparedApps()[1]!.store;
  ui.settleAfter(() => tunable.getState().summary.operations.every(({ outcome }) => outcome));
  for (const n of [1, 3]) expect(row(n, 'availability')).toHaveTextContent('1 of 2');
  expect(row(2, 'availability')).toHaveTextContent('2 of 2');
  press('0');
  act(() => ui.actions.setSpeed(1));
  ui.until(({ playhead }) => playhead > 12_000_000);
  click('Pause');
  ui.settle();
  for (const n of [1, 3])
    expect(row(n, 'availability')).toHaveTextContent('A working replica last failed at');
  for (const n of [1, 3]) expect(row(n, 'consistency')).toHaveTextContent('Linearizable');
  expect(row(2, 'consistency')).toHaveTextContent('The last wrong answer was at 5 s');
  system(2).getByText(/lost$/, { selector: 'output' });
  click(/^See why/, row(2, 'consistency'));
  expect(ui.harness.app.comparedApps()[0]!.store.getState().panel).toBe('why');
});

test('each compared run shows a progress bar while it catches up with the main run', async () => {
  // Only the main run gets its worker's messages; those for the other runs are delayed past the test's end.
  const ui = await compared({ besideFrames: 100_000 });
  const modes = [1, 2, 3].map((n) => system(n).getByRole<HTMLSelectElement>('combobox').value);
  expect(modes).toEqual(['cp', 'ap', 'tunable']);
  expect(row(1, 'consistency')).toHaveTextContent('No answers yet');
  for (const n of [2, 3]) {
    expect(system(n).getByRole('progressbar')).toHaveAttribute('max', String(ui.state().playhead));
    expect(system(n).queryByText(/No answers yet/)).toBeNull();
  }
});

test('with background traffic, each of three runs is redrawn about twice a second, in a frame of its own', async () => {
  let commits = 0;
  const ui = await compared({
    onCommit: () => {
      commits++;
    },
  });
  act(() => ui.actions.setScenarioField('crowd.size', 12));
  ui.until(({ summary }) => summary.operations.length > 20);
  const apps = [ui.harness.app, ...ui.harness.app.comparedApps()];
  const summaries = () => apps.map(({ store }) => store.getState().summary);
  const redraws = [0, 0, 0];
  commits = 0;
  const seconds = 8;
  for (let ms = 0; ms < seconds * 1000; ms += 20) {
    const before = summaries();
    act(() => ui.harness.frame(20));
    const changed = summaries().flatMap((summary, run) => (summary === before[run] ? [] : run));
    expect(changed.length).toBeLessThanOrEqual(1);
    for (const run of changed) redraws[run]!++;
  }
  expect(Math.min(...redraws)).toBeGreaterThan(seconds);
  expect(Math.max(...redraws)).toBeLessThanOrEqual(2.5 * seconds);
  expect(commits).toBeLessThanOrEqual(apps.length * 2.5 * seconds);
  screen.getByText(/everyone was answered/);
});

test('each run in a side-by-side comparison has its own mode selector and dialogs', async () => {
  const ui = await compared();
  const [first, second] = ui.harness.app.comparedApps();
  const { buttons } = ui.words;
  change(system(2).getByRole('combobox', { name: says.mode({ systemNumber: 2 }) }), 'tunable');
  ui.settle();
  expect(first?.store.getState().mode).toBe('tunable');
  expect(ui.state().mode).not.toBe('tunable');
  fireEvent.click(system(2).getByRole('button', { name: /^Settings, system 2: N.5, R.3, W.3/ }));
  const numbers = await find.dialog(/^What if.*System 2 of 3/);
  fireEvent.click(await within(numbers).findByRole('button', { name: 'Lower W' }));
  ui.settle();
  system(2).getByText('N 5, R 3, W 2');
  click(buttons.close, numbers);
  fireEvent.click(within(row(3, 'availability')).getByRole('button'));
  const why = await find.dialog('Inspect');
  await within(why).findByRole('heading', { name: /System 3 of 3/ });
  expect(second?.store.getState().panel).toBe('measures');
  click(buttons.close, why);
  expect(screen.queryByRole('dialog')).toBeNull();
  const { run, playhead } = ui.state();
  fireEvent.click(system(2).getByRole('button', { name: /^Remove system 2: Tunable/ }));
  ui.settle();
  expect(ui.state().comparedRuns).toHaveLength(1);
  click(says.close);
  expect(screen.queryByRole('region', { name: says.title })).toBeNull();
  expect(ui.state().run).toBe(run);
  expect(ui.state().playhead).toBeGreaterThanOrEqual(playhead);
});

async function tunedComparison() {
  const ui = await renderApp({ free: true });
  const changes = [
    { path: 'services.main.write', value: 1 },
    { path: 'services.main.read', value: 2 },
  ];
  act(() => ui.actions.changeSettings(changes, 'tunable'));
  await openComparison(ui);
  return ui;
}

test('in a side-by-side comparison, custom R and W apply to the run in Tunable mode, but not to the run in AP mode', async () => {
  const ui = await tunedComparison();
  system(1).getByRole('button', { name: /^Settings, system 1: N.5, R.2, W.1/ });
  expect(system(3).getByRole('combobox')).toHaveValue('ap');
  const [, swift] = ui.harness.app.comparedApps();
  expect(quorumLevelsOfMode(swift!.store.getState().scenario, 'ap')).toMatchObject({
    writes: { need: 1 },
    reads: { need: 1 },
  });
});

test('in the side-by-side comparison, a run that is switched to Tunable mode uses the R and W that the user chose', async () => {
  const ui = await tunedComparison();
  const expectNumbersBack = (systemNumber: number, of: number): void => {
    const modeSelect = system(systemNumber, of).getByRole('combobox', {
      name: says.mode({ systemNumber }),
    });
    expect(modeSelect).not.toHaveValue('tunable');
    change(modeSelect, 'tunable');
    ui.settle();
    system(systemNumber, of).getByRole('button', { name: /^Settings, .* N.5, R.2, W.1/ });
  };
  expectNumbersBack(2, 3);
  fireEvent.click(system(2).getByRole('button', { name: /^Remove system 2/ }));
  ui.settle();
  expectNumbersBack(2, 2);
  click(says.add);
  ui.settle();
  expectNumbersBack(3, 3);
});

test('the side-by-side comparison warns when a scenario’s explicit R and W override the defaults of a run’s mode', async () => {
  const ui = await renderApp({ free: true });
  const scenario = structuredClone(builtIn('mumbai')!);
  Object.assign(scenario.services['main']!, { write: 1, read: 2 });
  act(() => ui.actions.openFile(JSON.stringify(runOf({ scenario }))));
  await openComparison(ui);
  system(2).getByText(ui.words.tunable.overrides);
  system(2).getByRole('button', { name: /^Settings, system 2: N.5, R.2, W.1/ });
  // Raft has no R or W to override.
  expect(system(1).queryByText(ui.words.tunable.overrides)).toBeNull();
});

test('in a side-by-side comparison, “Repair all” also heals a fault that only the second run has', async () => {
  const ui = await renderApp({ free: true });
  ui.until(({ playhead }) => playhead > 2_500_000);
  const { run } = ui.state();
  const { fibres } = ui.state().scenario.cuts[0]!;
  const interventions = [{ kind: 'cut', at: 2_000_000, fibres } as const];
  act(() => ui.actions.compare([{ run: { ...run, interventions }, savedTunableSettings: [] }]));
  await screen.findByRole('region', { name: says.title });
  ui.settle();
  expect(ui.state().summary.cutPositions).toEqual({});
  const repair = get.button(ui.words.bar.repairAll);
  expect(repair).toBeEnabled();
  fireEvent.click(repair);
  ui.settle();
  expect(ui.harness.app.comparedApps()[0]?.store.getState().summary.cutPositions).toEqual({});
  expect(repair).toBeDisabled();
});

test('when a run is compared with a copy that lacks its partition, the page says “Only the interventions differ”', async () => {
  const ui = await renderApp({ free: true });
  ui.until(({ playhead }) => playhead > 2_500_000);
  press('1');
  ui.settle();
  const { run } = ui.state();
  expect(run.interventions).not.toHaveLength(0);
  const uncut = { ...run, interventions: [] };
  act(() => ui.actions.compare([{ run: uncut, savedTunableSettings: [] }]));
  await screen.findByText(/Only the interventions differ\.$/);
  system(1, 2).getByText('as it went');
  await system(2, 2).findByText(/^Without the cut/);
});

test('in presenter view, each caption names the compared run that it describes', async () => {
  const ui = await compared();
  const step = (key: string): void => {
    press(key);
    ui.settle();
  };
  step('1');
  step('q');
  ui.until(({ summary }) => (summary.operations[0]?.outcome ?? null) !== null);
  fireEvent.click(get.link('Teach'));
  fireEvent.click(await find.button('Start on the projector'));
  const leave = await find.button(room.leave);
  step('PageUp');
  await screen.findByText(/^CP: Asha’s request times out/);
  step('PageDown');
  // At the end of the run, the caption previews what the next key press will do.
  await screen.findByText(/: Next: /);
  const { run } = ui.state();
  act(() => ui.actions.compare([{ run: { ...run, interventions: [] }, savedTunableSettings: [] }]));
  ui.settle();
  step('PageUp');
  screen.getByText(/^CP #1: Asha asks/);
  fireEvent.click(leave);
});

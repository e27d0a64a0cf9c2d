/** Checks what the live metrics show, and that the totals match the output of the CLI's `simulate --json`. */
import { act, fireEvent, screen, within, waitFor } from '@testing-library/react';
import { describe, expect, test, vi } from 'vitest';
import type { RunReport } from '../../../src/cli/report.ts';
import { simulate } from '../../../src/cli/simulate.ts';
import { builtIn, createSimulation } from '../../../src/engine/internal.ts';
import type { Availability, Intervention, Mode, Run } from '../../../src/engine/internal.ts';
import { Alternatives } from '../../../src/app/compare/alternatives.ts';
import { availabilityGrade, availabilityText } from '../../../src/wording/figures.ts';
import { exactSeconds } from '../../../src/i18n/format.ts';
import { measureMetrics } from '../../../src/worker/run/run-figures.ts';
import { renderApp, renderFreePlay } from '../../shell/render-app.tsx';
import type { RenderedApp } from '../../shell/render-app.tsx';
import { ISLAND, ms, outage, pay, runOf } from '../../shell/runs.ts';
import { click, get, openBarMenu, openPhone } from '../../shell/user.ts';
import { findInspect, listedRequests } from '../../features/inspect/inspect.ts';

const TRAFFIC = [{ path: 'crowd.size', value: 12 }];
const DELHI = builtIn('india')!.cuts[0]!.fibres;
const NAMES: Record<string, string> = {
  south: 'South',
  north: 'North',
  delhi: 'Delhi',
  'mumbai-and-bengaluru': 'Mumbai and Bengaluru',
};

const cut = (fibres: readonly string[]): Intervention => ({
  kind: 'cut',
  at: ms(2500),
  fibres: [...fibres],
});

function waitForPlayhead(ui: RenderedApp): void {
  ui.until(
    ({ seekStatus, rewinding, summary, playhead, otherMode }) =>
      seekStatus === null &&
      !rewinding &&
      summary.time === playhead &&
      otherMode?.metrics.time === playhead,
  );
  ui.settle();
}

async function pausedAt(until: number, run: Partial<Run>): Promise<RenderedApp> {
  const ui = await renderApp({ free: true, device: { hardwareConcurrency: 2 } });
  act(() => {
    ui.actions.showRun(runOf({ settings: TRAFFIC, ...run }), ms(until));
    ui.actions.play(false);
  });
  waitForPlayhead(ui);
  return ui;
}

async function simulated(ui: RenderedApp, ...options: string[]): Promise<RunReport> {
  const { fragment } = ui.actions.link({});
  const until = `${exactSeconds(ui.state().playhead)}s`;
  const printed = await simulate([`#${fragment}`, '--json', '--until', until, ...options]);
  return JSON.parse(typeof printed === 'string' ? printed : printed.text) as RunReport;
}

const row = (name: string): HTMLElement => get.region(name);
const plain = (element: Element): string => element.textContent.replaceAll('\u00a0', ' ');
const texts = (name: string, selector: string): string[] =>
  [...row(name).querySelectorAll(selector)].map(plain);
const shares = (): string[] => texts('Availability', '.live-share').map((one) => one.trim());
const otherSentence = (): string => plain(get.button(/\w+ would /));
const finding = (): string => texts('Consistency', '.live-finding').join();
const bands = (): string[] => texts('Live metrics', '.live-prices > *').map((one) => one.trim());
const lane = (name: string): HTMLElement =>
  within(row('Live metrics')).getByRole('img', { name: new RegExp(`answered over time. ${name}`) });
const marksIn = (name: string): string[] =>
  [
    ...new Set([...lane(name).querySelectorAll('i')].map(({ dataset }) => dataset['state']!)),
  ].sort();

async function openTotals(): Promise<HTMLElement> {
  fireEvent.click(within(row('Availability')).getByRole('button'));
  return within(await findInspect()).findByRole('region', { name: 'Totals' });
}

const millis = (value: number | null): string =>
  `${value! < 9.95 ? Math.round(value! * 10) / 10 : Math.round(value!)} ms`;
const outOf = ({ answered, closed }: Availability): string => `${answered} of ${closed}`;
type Counts = NonNullable<RunReport['outcomes']['latestFault']>;
/** Availability on each side of the partition, in the dashboard's order (larger side first). */
const sidesIn = ({ bySide }: Counts) =>
  Object.entries(NAMES)
    .flatMap(([id, name]) => (bySide[id] ? { name, ...bySide[id] } : []))
    .toReversed();
const inFault = async (ui: RenderedApp, ...options: string[]): Promise<Counts> =>
  (await simulated(ui, ...options)).outcomes.latestFault!;

describe.each([
  ['mumbai', ISLAND],
  ['india', DELHI],
])('the dashboard during a partition in the %s scenario', (scenario, fibres) => {
  test.each([
    ['cp', 'ap'],
    ['ap', 'cp'],
    ['tunable', 'cp'],
  ] as [Mode, Mode][])(
    'in mode %s its totals match the CLI’s, and one sentence tells what mode %s would do',
    async (mode, other) => {
      const ui = await pausedAt(7321, { scenario, mode, interventions: [cut(fibres)] });
      const [ours, theirs] = [await inFault(ui), await inFault(ui, '--mode', other)];
      const [large, small] = sidesIn(ours).map(({ name }) => name);
      expect(shares()).toEqual([
        expect.stringMatching(`^${mode === 'tunable' ? '9\\d' : 100} % ${large}$`),
        `${mode === 'ap' ? 100 : 0} % ${small}`,
      ]);
      expect(marksIn(small!)).toContain(mode === 'ap' ? 'wrong' : 'silent');
      expect(bands()).toEqual(['Cut']);
      const scope = scenario === 'mumbai' ? `${large} only` : `without ${small}`;
      expect(plain(row('Latency'))).toMatch(
        {
          cp: new RegExp(`now.*\\d ms ${scope}$`),
          ap: /\d ms median$/,
          // Most requests are reads, so one median would hide what W costs.
          tunable: new RegExp(`\\d ms read; payment \\d+ ms · ${scope}$`),
        }[mode],
      );
      const took = millis(theirs.latencyMs.p50);
      expect(otherSentence()).toBe(
        other === 'cp'
          ? `CP would refuse ${scenario === 'mumbai' ? 'the south' : 'Delhi'}, take ${took}, and get nothing wrong.`
          : `AP would answer everyone in ${took}, with ${theirs.anomalies} wrong.`,
      );
      const { run, playhead, otherMode } = ui.state();
      const alone = createSimulation({ ...run, mode: other });
      alone.runUntil(playhead);
      expect(otherMode).toEqual({ mode: other, metrics: measureMetrics(alone) });

      const totals = plain(await openTotals());
      for (const side of sidesIn(ours)) expect(totals).toContain(`${side.name}: ${outOf(side)}`);
      expect(totals).toContain(`p50 ${millis(ours.latencyMs.p50)}`);
      expect(totals.includes('delays are stretched')).toBe(scenario === 'mumbai');
      act(() => ui.actions.openPanel(null));
      click(/^\w+ would /);
      expect(get.radio(new RegExp(`^${other}`, 'i'))).toHaveFocus();
      ui.until((state) => state.mode === other);
    },
  );
});

test('before the first fault there is one lane, and the other mode’s latency is named', async () => {
  await pausedAt(6000, {});
  expect(plain(row('Availability'))).toMatch(/^Availability now.*100 % everywhere$/);
  expect([marksIn('Everyone'), bands(), finding()]).toEqual([['answered'], [], 'no wrong answer']);
  expect(otherSentence()).toMatch(/^AP would answer everyone in [\d.]+ ms/);
});

const HEALED = [cut(ISLAND), { kind: 'heal' as const, at: ms(6500), fibres: ISLAND }];

test('after a repair nothing is red, the band keeps the price, and Inspect has the totals', async () => {
  const ui = await pausedAt(13_000, { mode: 'cp', interventions: HEALED });
  expect([shares(), bands()]).toEqual([['100 %'], ['Cut: South answered 0 %']]);
  expect(row('Live metrics').querySelector('[data-grade=bad]')).toBeNull();
  expect(otherSentence()).toMatch(/^Cut: AP would answer everyone/);
  const totals = await openTotals();
  expect(totals).toHaveTextContent(/During the partition.*South: 0 of/);
  fireEvent.click(screen.getByRole('checkbox', { name: 'Count the whole run' }));
  expect(totals).toHaveTextContent(outOf((await simulated(ui)).outcomes.availability));
});

test('a link that is paused at the repair keeps the figures of the cut, and says so', async () => {
  await pausedAt(6500, { mode: 'cp', interventions: HEALED });
  expect(row('Availability')).toHaveTextContent(/^Availability During the cut/);
  expect(shares()).toEqual(['100 % North', '0 % South']);
});

test('a fault that has left the strip keeps its price, with its time', async () => {
  await pausedAt(40_000, { mode: 'cp', interventions: HEALED });
  expect(bands()).toEqual([expect.stringMatching(/^‹ Cut \(\d s\): South answered 0 %$/)]);
  expect(marksIn('South')).toEqual(['answered']);
});

test('a few requests are given as counts, and carry their clients’ letters', async () => {
  const interventions = [cut(ISLAND), pay(ms(6000), 'asha', 400), pay(ms(6000), 'ravi', 300)];
  await pausedAt(9000, { settings: [], interventions });
  expect(shares()).toEqual(['1 of 1 North', '0 of 1 South']);
  expect(['North', 'South'].map((name) => lane(name).textContent)).toEqual(['R', 'A']);
});

const LIGHT = [{ path: 'traffic', value: 'light' }];

test('requests to a crashed replica are holes in the strip, and are left out of availability', async () => {
  await pausedAt(6000, {
    mode: 'ap',
    interventions: [{ kind: 'crash', at: ms(2000), host: 'vashi' }],
  });
  expect(plain(row('Availability'))).toMatch(/100 % at working replicas; \d+ requests went to one/);
  expect([marksIn('Everyone').includes('silent'), bands()]).toEqual([true, ['Crash']]);
});

test.each([
  ['a crash', {}, outage('vashi', ms(2000), ms(6000)), /^Crash: \d+ not answered$/],
  ['a cut that no side survives', { read: 5, write: 5 }, HEALED, /^Cut: 0 % answered$/],
])('the price of %s agrees with the holes below it', async (_, levels, interventions, price) => {
  const own = Object.entries(levels).map(([name, value]) => ({
    path: `services.main.${name}`,
    value,
  }));
  const mode = own.length > 0 ? 'tunable' : 'cp';
  await pausedAt(12_000, { mode, settings: [...TRAFFIC, ...own], interventions });
  expect(bands()).toEqual([expect.stringMatching(price)]);
});

test('when a later fault stops the answers, the figure starts again with it', async () => {
  const interventions = Object.entries({ vashi: 2000, bkc: 9000, andheri: 9000 }).map(
    ([host, at]): Intervention => ({ kind: 'crash', at: ms(at), host }),
  );
  await pausedAt(12_500, { interventions });
  expect(shares()).toEqual(['0 %']);
});

test('when Raft serves reads locally, the dashboard says “Local reads may be stale”', async () => {
  const ui = await renderApp({ free: true, device: { hardwareConcurrency: 2 } });
  const run = runOf({ scenario: 'whatsapp' });
  expect(
    new Alternatives({
      run,
      savedTunableSettings: [],
      focus: null,
      switchedMode: null,
    }).runForModeAt(0),
  ).toBeNull();
  act(() => ui.harness.app.actions.showRun(run, ms(2000)));
  ui.until(({ scenario }) => scenario.name === 'whatsapp');
  // The column is mounted anew when the system's page arrives.
  await waitFor(() => expect(screen.getByText('Only Mumbai’s posts')).toBeVisible(), {
    timeout: 20_000,
  });
  await waitFor(() => expect(row('Consistency')).toHaveTextContent('Local reads may be stale'));
});

test('while a newly opened run is still being simulated, the dashboard already shows its site names', async () => {
  const ui = await renderFreePlay({ lookMs: 2, mailsPerFrame: 4 });
  const run = runOf({ scenario: 'india', settings: TRAFFIC, interventions: [cut(DELHI)] });
  act(() => ui.actions.showRun(run, ms(30_000)));
  ui.until(({ replayProgress }) => (replayProgress?.metrics.time ?? 0) > ms(3000));
  const { scenario, replayProgress: replayed } = ui.state();
  expect([scenario.name, replayed?.scenario.name]).toEqual(['mumbai', 'india']);
  expect(document.querySelector('.live-figures')).toHaveTextContent(/Bengaluru.*Delhi/);
});

test('after a switch to CP, the caption stops explaining earlier AP violations', async () => {
  const interventions: Intervention[] = [
    { kind: 'switch', at: ms(6000), service: 'main', mode: 'cp' },
  ];
  const ui = await renderApp({ free: true });
  act(() => ui.actions.showRun(runOf({ mode: 'ap', settings: TRAFFIC, interventions }), ms(8000)));
  ui.until(({ summary }) => summary.switchedMode === 'cp' && summary.violations.length > 0);
  expect(document.querySelector('.caption')).toHaveTextContent(/Drag across cables to partition/);
});

test.each([
  [0, 0, '–'],
  [3, 19, '16 %'],
  [3, 20, '15 %'],
  [999, 1000, '99.9 %'],
  [1, 1000, '0.1 %'],
])('when %i of %i requests are answered, availability is shown as %s', (answered, closed, text) => {
  expect(availabilityText({ answered, closed }).replace('\u00a0', ' ')).toBe(text);
});

test('availability is green only if every request was answered', () => {
  const grades = [1000, 999, 0].map((answered) => availabilityGrade({ answered, closed: 1000 }));
  expect(grades).toEqual(['good', 'partial', 'bad']);
});

test('each count opens its requests, and “See why” gives the parts that the anomalies add up from', async () => {
  const ui = await pausedAt(6000, { mode: 'ap', interventions: [cut(ISLAND)] });
  const { anomalies, bySide } = await inFault(ui);
  for (const [name, total] of [
    [/^South: \d+ of/, `${bySide['south']!.closed} requests · South`],
    [/^\d+ anomalies$/, `${anomalies} anomalies`],
  ] as const) {
    click(name, await openTotals());
    await ui.eventually(() => expect(screen.getByRole('dialog')).toHaveTextContent(total));
    act(() => ui.actions.openPanel(null));
  }
  click('See why');
  const why = await findInspect();
  const parts = [...why.querySelectorAll('.proof-others button')].map(plain);
  expect(parts.at(-1)).toMatch(/^\d+ other anomal/);
  expect(parts.reduce((sum, part) => sum + Number.parseInt(part), 0)).toBe(anomalies);
});

test('latency matches the CLI’s p50 and p99, and opens exactly the answers that it is measured from', async () => {
  const ui = await pausedAt(14_000, { mode: 'cp', interventions: [cut(ISLAND)] });
  const { latencyMs, availability } = await inFault(ui);
  expect(availability.answered).toBeLessThan(availability.closed);
  const figure = get.button(/^p50/, await openTotals());
  expect(plain(figure)).toBe(`p50 ${millis(latencyMs.p50)}, p99 ${millis(latencyMs.p99)}`);
  fireEvent.click(figure);
  await listedRequests(ui);
  const [list, details] = [screen.getByRole('grid'), get.region('Selected request')];
  expect(list).toHaveAttribute('aria-rowcount', String(availability.answered + 1));
  const times = Array.from({ length: availability.answered }, (_, index) => {
    fireEvent.keyDown(list, { key: index === 0 ? 'Home' : 'ArrowDown' });
    return Number(/took ([\d.]+) ms · No anomaly found/.exec(plain(details))![1]);
  }).toSorted((a, b) => a - b);
  const percentile = (share: number): string => millis(times[Math.ceil(share * times.length) - 1]!);
  expect([0.5, 0.99].map(percentile)).toEqual([latencyMs.p50, latencyMs.p99].map(millis));
});

test('without a partition, every place with the worst grade is named', async () => {
  const pairs = ['worli', 'nariman-point'].flatMap((from) =>
    ['bkc', 'andheri', 'vashi'].map((to): [string, string] => [from, to]),
  );
  await pausedAt(8000, { mode: 'cp', interventions: [{ kind: 'block', at: ms(2500), pairs }] });
  expect(row('Availability')).toHaveTextContent(/Nariman Point 0.*Worli 0/);
});

test('after the repair, “See why” begins with the user’s own lost payment', async () => {
  const heal = { kind: 'heal', at: ms(8000), fibres: ISLAND } as const;
  const interventions = [cut(ISLAND), pay(ms(6930), 'asha', 400), pay(ms(7270), 'ravi', 300), heal];
  const ui = await pausedAt(11_000, {
    mode: 'ap',
    settings: [{ path: 'traffic', value: 'light' }],
    interventions,
  });
  expect(ui.state().summary.outcomes.example).toMatchObject({
    outcome: 'lostWrite',
    record: { byHand: true },
  });
  click('See why');
  const why = await findInspect();
  expect(why.querySelector('.panel-lead')).toHaveTextContent(/Asha|Ravi/);
});

test('a payment lost from before the sides changed is still pointed to, and explained', async () => {
  const interventions: Intervention[] = [
    cut(ISLAND),
    pay(ms(4000), 'asha', 400),
    pay(ms(4500), 'ravi', 100),
    { kind: 'crash', at: ms(6000), host: 'vashi' },
    { kind: 'heal', at: ms(8000), fibres: ISLAND },
    { kind: 'restart', at: ms(8000), host: 'vashi' },
  ];
  const ui = await pausedAt(11_000, { mode: 'ap', settings: [], interventions });
  expect(ui.state().summary).toMatchObject({
    outcomes: { verdict: 'noAnswers' },
    wholeRun: { lostWrite: 1 },
  });
  expect(finding()).toBe('2 of the last 2 answers wrong');
  click('See why');
  expect(await findInspect()).toHaveTextContent(/Asha.*₹400/);
});

test('the other mode is not said to answer every request while one side has only waited', async () => {
  const interventions = [cut(ISLAND), pay(ms(2510), 'asha', 400), pay(ms(2510), 'ravi', 300)];
  const run = { mode: 'ap', seed: 3, settings: [], interventions } as const;
  const ui = await pausedAt(2750, run);
  expect(ui.state().otherMode!.metrics.outcomes).toMatchObject({
    availability: { answered: 1, closed: 1 },
    waiting: 1,
    overdue: 0,
  });
  expect(row('Live metrics')).not.toHaveTextContent('CP would');
  act(() => ui.actions.seekAndPause(ms(6000)));
  waitForPlayhead(ui);
  // The south's only request timed out, so it is not called refused.
  expect(otherSentence()).toMatch(/^CP would answer 50/);
});

test('“See why” explains the violation that the user caused, even if background traffic caused an earlier one', async () => {
  const interventions = [cut(ISLAND), pay(ms(4000), 'asha', 400), pay(ms(4100), 'ravi', 300)];
  const ui = await pausedAt(6000, { mode: 'ap', interventions });
  expect(ui.state().summary.violations[0]!.time).toBeLessThan(ms(4000));
  click('See why');
  const why = await findInspect();
  expect(why.querySelector('.panel-lead')).toHaveTextContent('₹700 was paid from ₹600.');
});

test.each([
  ['cp', /Drag across cables to partition/],
  ['ap', /^Replication lag causes stale reads/],
  ['tunable', /^A quorum is not a lock/],
] as const)(
  'without a partition, the dashboard’s caption reports a healthy network or explains the violations: %s mode, %s',
  async (mode, caption) => {
    await pausedAt(8000, { mode });
    expect(document.querySelector('.caption')).toHaveTextContent(caption);
  },
);

test('a press on the strip pauses there, keeps the later cells, and offers the lost payment', async () => {
  const payments = [pay(ms(3200), 'asha', 400), pay(ms(4200), 'ravi', 300)];
  const interventions = [HEALED[0]!, ...payments, HEALED[1]!];
  const ui = await pausedAt(12_000, { mode: 'ap', settings: [], interventions });
  const cells = row('Live metrics').querySelectorAll('.live-lane i').length;
  const track = await waitFor(() =>
    row('Live metrics').querySelector('.live-slider')!.closest('div')!,
  );
  vi.spyOn(track, 'getBoundingClientRect').mockReturnValue(new DOMRect(100, 0, 300, 50));
  track.setPointerCapture = () => {};
  fireEvent.pointerDown(track, { clientX: 135, button: 0 });
  fireEvent.pointerUp(track, { clientX: 135 });
  ui.settleAfter(({ summary }) => summary.time === ms(3500));
  expect(row('Live metrics').querySelectorAll('.live-lane i')).toHaveLength(cells);
  expect(marksIn('South')).toEqual(['lost']);
  click(/^3\ss: See why/);
  ui.settleAfter(({ summary }) => summary.lostWrites.length > 0);
  await ui.eventually(() =>
    expect(screen.getByRole('dialog')).toHaveTextContent(/Asha gets: Paid, then lost/),
  );
});

test('an update leaves the cells of earlier seconds untouched', async () => {
  const ui = await pausedAt(31_000, { mode: 'ap', interventions: [cut(ISLAND)] });
  const touched = new MutationObserver(() => {});
  const cells = [...lane('North').querySelectorAll('.lane-cell')].slice(3, -2);
  for (const cell of cells)
    touched.observe(cell, { attributes: true, childList: true, subtree: true });
  act(() => ui.actions.play(true));
  ui.until(({ summary }) => summary.time >= ms(32_500));
  expect(cells.filter(({ isConnected }) => isConnected).length).toBeGreaterThan(20);
  expect(touched.takeRecords()).toEqual([]);
});

test('in CP mode, unticking “Same run under AP” hides the dashboard’s comparison with AP mode', async () => {
  const ui = await pausedAt(4500, { interventions: [cut(ISLAND)] });
  act(() => ui.actions.openPanel('series'));
  const panel = await findInspect();
  const third = (): string[] => [...get.row(/^3\ss/, panel).children].map(plain);
  const { series, outcomes } = ui.state().summary;
  const [south, north] = outcomes.sides.map(
    ({ id }) => series.find(({ at }) => at === ms(3000))!.lanes[id],
  );
  const own = `North ${north!.answered}/${north!.closed}, South 0/${south!.closed}`;
  expect(third()[1]).toMatch(new RegExp(`^${own} AP: North .*South (\\d+)/\\1$`));
  expect(third()[2]).toMatch(/^0 AP: [1-9]/);
  fireEvent.click(within(panel).getByRole('checkbox', { name: 'Same run under AP' }));
  expect(third()[1]!.trim()).toBe(own);
  expect(document.querySelector('.live-other')).toBeEmptyDOMElement();
});

test('the dashboard does not compare a run with another mode if the run switches mode partway through', () => {
  const otherModeUnder = (value: string) =>
    new Alternatives({
      run: runOf({ scenario: 'monsoon-2023', settings: [{ path: 'strategy', value }] }),
      savedTunableSettings: [],
      focus: null,
      switchedMode: null,
    }).runForModeAt(0)?.mode;
  expect(['story', 'stay', 'hands-off'].map(otherModeUnder)).toEqual([undefined, undefined, 'ap']);
});

test('one press on “Both pay at once” makes overlapping quorums lose an update', async () => {
  const ui = await renderFreePlay();
  fireEvent.click(get.radio(/^Tunable/));
  ui.settleAfter(({ mode, seekStatus }) => mode === 'tunable' && seekStatus === null);
  openBarMenu();
  click('Both pay at once');
  ui.settleAfter(({ summary }) => summary.outcomes.lostWrite > 0);
  expect(row('Consistency')).toHaveTextContent('2 of the last 2 answers wrong');
  expect(screen.getByText('Record lost')).toBeVisible();
  expect(row('Consistency').querySelector('.live-main')).toHaveAttribute('data-grade', 'bad');
});

test('where traffic shares the wallet, a phone shows a balance only once it has asked', async () => {
  const settings = [{ path: 'traffic', value: 'light' }];
  await pausedAt(3000, { settings, interventions: [pay(ms(2100), 'asha', 400)] });
  openPhone('Asha');
  expect(get.button(/^Asha was told ₹8,5/)).toBeVisible();
  expect(openPhone('Ravi')).toHaveTextContent('—not asked yet');
});

test('a phone whose only request was refused does not say that it has not asked', async () => {
  await pausedAt(7000, {
    settings: LIGHT,
    interventions: [cut(ISLAND), pay(ms(6000), 'asha', 400)],
  });
  const phone = openPhone('Asha');
  expect(phone).toHaveTextContent('Refused');
  expect(phone).not.toHaveTextContent('not asked yet');
});

test('a backlog and the first try stand beside availability', async () => {
  const ui = await pausedAt(3000, { mode: 'ap' });
  const { summary } = ui.state();
  const now = { ...summary.live.now, answered: 40, closed: 40, waiting: 19, firstTry: 20 };
  const live = { ...summary.live, now };
  act(() => ui.harness.app.store.setState({ summary: { ...summary, live } }));
  expect(texts('Availability', '.live-notes')).toEqual(['19 waiting · 50 % at the first try']);
});

test('the other mode is not said to answer nobody while only the minority has asked', async () => {
  const interventions = [cut(ISLAND), pay(ms(4000), 'asha', 400)];
  await pausedAt(8000, { mode: 'ap', settings: [], interventions });
  expect(otherSentence()).toBe('CP would answer none of these requests.');
});

test('the totals link the three terms to the glossary', async () => {
  await pausedAt(4000, { interventions: [cut(ISLAND)] });
  const totals = await openTotals();
  for (const name of ['Availability', 'Consistency', 'Latency'])
    expect(await within(totals).findByRole('link', { name })).toHaveAttribute(
      'href',
      expect.stringContaining(`=${name.toLowerCase()}`),
    );
});

test('after the repair the verdict stays, the band counts the wrong answers, and the totals name the later ones', async () => {
  const settings = [{ path: 'traffic', value: 'round' }];
  const ui = await pausedAt(10_000, { mode: 'ap', settings, interventions: HEALED });
  const { anomalies, later } = await inFault(ui);
  expect(later).toBeGreaterThan(0);
  expect(texts('Consistency', '.live-main')).toEqual(['Not linearizable']);
  expect(bands()).toEqual([`Cut: ${anomalies} wrong`]);
  get.button(`${anomalies} anomalies (${later} after the repair)`, await openTotals());
});

test('a side that answers reads but no writes says so in place of one share', async () => {
  const levels = { read: 1, write: 3 };
  const settings = Object.entries(levels).map(([field, value]) => ({
    path: `services.main.${field}`,
    value,
  }));
  await pausedAt(14_000, {
    mode: 'tunable',
    settings: [...TRAFFIC, ...settings],
    interventions: [cut(ISLAND)],
  });
  expect(shares()).toEqual(['100 % North', 'reads only South']);
  expect(texts('Live metrics', '.live-name')).toEqual(['North', 'South reads only']);
});

test('the right balance says why it is a range, and only when it is one', async () => {
  const interventions: Intervention[] = [
    cut(ISLAND),
    pay(ms(3000), 'asha', 400),
    pay(ms(4000), 'ravi', 100),
    { kind: 'heal', at: ms(5000), fibres: [...ISLAND] },
  ];
  const ui = await pausedAt(8000, { mode: 'ap', settings: [], interventions });
  expect(screen.getByText(/^Should be ₹[\d,]+$/)).not.toHaveAttribute('title');
  const summary = { ...ui.state().summary, expectedBalance: { least: 70, most: 110 } };
  act(() => ui.harness.app.store.setState({ summary }));
  expect(screen.getByText('Should be ₹70–₹110').title).toContain('unknown outcome');
  const expectedBalance = { least: -100, most: 300 };
  act(() => ui.harness.app.store.setState({ summary: { ...summary, expectedBalance } }));
  expect(screen.getByText('Should be -₹100 to ₹300')).toBeVisible();
});

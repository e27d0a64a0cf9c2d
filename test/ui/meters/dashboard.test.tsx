/** Checks what the live metrics show, and that the totals match the output of the CLI's `simulate --json`. */
import { act, fireEvent, screen, within, waitFor } from '@testing-library/react';
import { describe, expect, test } from 'vitest';
import type { RunReport } from '../../../src/cli/report.ts';
import { simulateCommand } from '../../../src/cli/simulate.ts';
import { builtIn, createSimulation } from '../../../src/engine/internal.ts';
import type { Availability, Intervention, Mode, Run } from '../../../src/engine/internal.ts';
import { PLAYGROUNDS } from '../../../src/app/state/destinations.ts';
import { OtherModeRuns } from '../../../src/app/compare/alternatives.ts';
import { availabilityGrade, availabilityText } from '../../../src/ui/wording/figures.ts';
import { requestedAmountOf } from '../../../src/ui/wording/phone-text.ts';
import { exactSeconds } from '../../../src/ui/text/format.ts';
import { measureMetrics } from '../../../src/worker/run/run-figures.ts';
import { renderApp, renderFreePlay } from '../shell/render-app.tsx';
import type { RenderedApp } from '../shell/render-app.tsx';
import { ISLAND, ms, partition, pay, runOf } from '../shell/runs.ts';
import { click, get, openBarMenu, openPhone } from '../shell/user.ts';
import { findInspect, listedRequests } from '../../playground/inspect/inspect.ts';
import { sample } from '../../tiers.ts';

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
  const printed = await simulateCommand([`#${fragment}`, '--json', '--until', until, ...options]);
  return JSON.parse(typeof printed === 'string' ? printed : printed.text) as RunReport;
}

const row = (name: string): HTMLElement => get.region(name);
const plain = (element: Element): string => element.textContent.replaceAll('\u00a0', ' ');
const texts = (name: string, selector: string): string[] =>
  [...row(name).querySelectorAll(selector)].map(plain);
const figure = (name: string): string =>
  texts(name, '.meter-figure, .meter-statement').join().trim();
const verdict = (name: string): string => texts(name, '.meter-verdict').join();
const notes = (name: string): string[] => texts(name, '.meter-note').map((note) => note.trim());
const shares = (name = 'Availability'): string[] =>
  within(row(name))
    .queryAllByRole('listitem')
    .map((bar) => plain(bar).trim());
const otherSentence = (): string => plain(screen.getByText(/\w+ would /));

async function openTotals(ui: RenderedApp): Promise<HTMLElement> {
  act(() => ui.actions.openPanel('measures'));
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
  const pairs: [Mode, Mode][] = [
    ['cp', 'ap'],
    ['ap', 'cp'],
    ['tunable', 'cp'],
  ];

  test.each(sample(pairs, ([mode]) => scenario === 'mumbai' || mode === 'cp'))(
    'in mode %s its totals match the CLI’s, and one sentence tells what mode %s would do',
    async (mode, other) => {
      const ui = await pausedAt(7321, { scenario, mode, interventions: [cut(fibres)] });
      const ours = await inFault(ui);
      const theirs = await inFault(ui, '--mode', other);
      const [large, small] = sidesIn(ours).map(({ name }) => name);
      expect(shares()).toEqual([
        expect.stringMatching(`^${large} ${mode === 'tunable' ? '9\\d' : 100} %$`),
        `${small} ${mode === 'ap' ? 100 : 0} %`,
      ]);
      expect([verdict('Availability'), verdict('Consistency')]).toEqual(
        {
          cp: ['Not available', 'Linearizable, guaranteed'],
          ap: ['Available, guaranteed', 'Not linearizable'],
          tunable: ['Not available', expect.stringMatching(/so far|Not linearizable/)],
        }[mode],
      );
      const minority = scenario === 'mumbai' ? 'the south' : 'Delhi';
      expect(plain(row('Latency'))).toMatch(
        {
          cp: new RegExp(`\\d ms +not counting ${minority}`),
          ap: /\d ms +(cables.*)?$/,
          // Most requests are reads, so one median would hide what W costs.
          tunable: /\d ms to read \d+ ms to pay not counting/,
        }[mode],
      );
      expect(plain(row('Latency')).includes('cables slowed 25 times')).toBe(scenario === 'mumbai');
      if (mode === 'tunable') {
        // The steppers take the sentence's place.
        await within(row('Live metrics')).findByRole('group', { name: 'Write quorum (W)' });
        expect(screen.queryByText(/ would /)).toBeNull();
      } else
        expect(otherSentence()).toBe(
          other === 'cp'
            ? `CP would refuse ${minority}, and get nothing wrong.`
            : `AP would answer everyone, with ${theirs.anomalies} wrong answers.`,
        );
      const { run, playhead, otherMode } = ui.state();
      const alone = createSimulation({ ...run, mode: other });
      alone.runUntil(playhead);
      expect(otherMode).toEqual({ mode: other, metrics: measureMetrics(alone) });

      const totals = plain(await openTotals(ui));
      for (const side of sidesIn(ours)) expect(totals).toContain(`${side.name}: ${outOf(side)}`);
      expect(totals).toContain(`p50 ${millis(ours.latencyMs.p50)}`);
      expect(totals.includes('cables slowed 25 times')).toBe(scenario === 'mumbai');
    },
  );
});

test('without a fault, latency stands beside the other mode’s, and leads to India', async () => {
  const ui = await pausedAt(6000, {});
  expect([figure('Availability'), figure('Consistency'), shares()]).toEqual(['100 %', '100 %', []]);
  expect(plain(row('Latency'))).toMatch(/\d ms under CP [\d.]+ ms under AP cables slowed 25 times/);
  fireEvent.click(within(row('Latency')).getByRole('link'));
  await ui.eventually(() => expect(ui.state().run.scenario).toBe(Object.keys(PLAYGROUNDS)[1]));
});

test('a switch of mode says that the run was replayed, and opening another run does not', async () => {
  const ui = await pausedAt(4000, { interventions: [cut(ISLAND)] });
  fireEvent.click(get.radio(/^AP/));
  await ui.eventually(() => expect(screen.getByText('Same run, replayed')).toBeVisible());
  act(() => ui.actions.showRun(runOf({ mode: 'cp', seed: 9 }), ms(2000)));
  ui.until(({ mode }) => mode === 'cp');
  expect(screen.queryByText('Same run, replayed')).toBeNull();
});

test.each([
  ['measures', {}],
  ['series', {}],
  ['model', {}],
  ['r-and-w', { mode: 'tunable' }],
] as const)(
  'the latencies in the panel %s say that Mumbai’s cables are slowed',
  async (panel, run) => {
    const ui = await pausedAt(3000, run);
    act(() => ui.actions.openPanel(panel));
    await ui.eventually(() =>
      expect(screen.getByRole('dialog')).toHaveTextContent(/Latency[^.]*cables slowed 25 times\./),
    );
  },
);

const HEALED = [cut(ISLAND), { kind: 'heal' as const, at: ms(6500), fibres: ISLAND }];

test('after a repair nothing is red, and Inspect has the totals', async () => {
  const ui = await pausedAt(13_000, { mode: 'cp', interventions: HEALED });
  expect([figure('Availability'), verdict('Availability')]).toEqual(['100 %', 'Available for now']);
  expect(row('Live metrics').querySelector('[data-grade=bad]')).toBeNull();
  expect(otherSentence()).toMatch(/^During the partition, AP would answer everyone/);
  const totals = await openTotals(ui);
  expect(totals).toHaveTextContent(/During the partition.*South: 0 of/);
  fireEvent.click(screen.getByRole('checkbox', { name: 'Count the whole run' }));
  expect(totals).toHaveTextContent(outOf((await simulated(ui)).outcomes.availability));
});

test('a link that is paused at the repair keeps the figures of the cut, and says so', async () => {
  await pausedAt(6500, { mode: 'cp', interventions: HEALED });
  expect(row('Availability')).toHaveTextContent('requests answered, during the cut');
  expect(shares()).toEqual(['North 100 %', 'South 0 %']);
});

test('a few requests are given as counts', async () => {
  const interventions = [cut(ISLAND), pay(ms(6000), 'asha', 400), pay(ms(6000), 'ravi', 300)];
  await pausedAt(9000, { settings: [], interventions });
  expect(shares()).toEqual(['North 1 of 1', 'South 0 of 1']);
  expect(row('Availability')).toHaveTextContent('1 of 2 requests answered');
});

const LIGHT = [{ path: 'traffic', value: 'light' }];

test('requests to a crashed replica are left out of availability and of latency, and both say so', async () => {
  await pausedAt(6000, {
    mode: 'ap',
    interventions: [{ kind: 'crash', at: ms(2000), host: 'vashi' }],
  });
  expect(plain(row('Availability'))).toMatch(/100 % Not counting \d+ requests to a replica that/);
  expect(row('Latency')).toHaveTextContent('not counting Vashi');
});

test('when a later fault stops the answers, the figure starts again with it', async () => {
  const interventions = Object.entries({ vashi: 2000, bkc: 9000, andheri: 9000 }).map(
    ([host, at]): Intervention => ({ kind: 'crash', at: ms(at), host }),
  );
  await pausedAt(12_500, { interventions });
  expect(figure('Availability')).toBe('0 %');
});

test('when Raft serves reads locally, the dashboard says “Local reads may be stale”', async () => {
  const ui = await renderApp({ free: true, device: { hardwareConcurrency: 2 } });
  const run = runOf({ scenario: 'whatsapp' });
  expect(
    new OtherModeRuns({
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
  expect(document.querySelector('.meters')).toHaveTextContent(/Bengaluru.*Delhi/);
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
    click(name, await openTotals(ui));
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
  const latency = get.button(/^p50/, await openTotals(ui));
  expect(plain(latency)).toBe(`p50 ${millis(latencyMs.p50)}, p99 ${millis(latencyMs.p99)}`);
  fireEvent.click(latency);
  await listedRequests(ui);
  const list = screen.getByRole('grid');
  const details = get.region('Selected request');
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
  expect(notes('Consistency')).toEqual(['₹400 too high: 1 payment erased.']);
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
  expect(screen.queryByText(/AP would/)).toBeNull();
});

test('the dashboard does not compare a run with another mode if the run switches mode partway through', () => {
  const otherModeUnder = (value: string) =>
    new OtherModeRuns({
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
  expect(row('Consistency')).toHaveTextContent(/0 of 2 answers right.*1 payment erased/);
  expect(screen.getByText('Record lost')).toBeVisible();
  expect(row('Consistency').querySelector('.meter-verdict')).toHaveAttribute('data-grade', 'bad');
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
  expect(notes('Availability')).toEqual(['19 waiting', '50 % answered at the first try']);
});

test('the other mode is not said to answer nobody while only the minority has asked', async () => {
  const interventions = [cut(ISLAND), pay(ms(4000), 'asha', 400)];
  await pausedAt(8000, { mode: 'ap', settings: [], interventions });
  expect(otherSentence()).toBe('CP would answer none of these requests.');
});

test('the totals link the three terms to the glossary', async () => {
  const ui = await pausedAt(4000, { interventions: [cut(ISLAND)] });
  const totals = await openTotals(ui);
  for (const name of ['Availability', 'Consistency', 'Latency'])
    expect(await within(totals).findByRole('link', { name })).toHaveAttribute(
      'href',
      expect.stringContaining(`=${name.toLowerCase()}`),
    );
});

test('after the repair the verdict stays, and the totals name the later ones', async () => {
  const settings = [{ path: 'traffic', value: 'round' }];
  const ui = await pausedAt(10_000, { mode: 'ap', settings, interventions: HEALED });
  const { anomalies, later } = await inFault(ui);
  expect(later).toBeGreaterThan(0);
  expect(verdict('Consistency')).toBe('Not linearizable');
  get.button(`${anomalies} anomalies (${later} after the repair)`, await openTotals(ui));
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
  expect(shares()).toEqual(['North 100 %', 'South reads only']);
  expect(notes('Availability')).toEqual([expect.stringMatching(/^Reads 100 %, payments \d+ %$/)]);
});

test('after a repair that lost writes the meter has no percentage, until a second cut makes answers stale', async () => {
  const [first, repair] = partition(ISLAND, ms(4000), ms(14_000));
  const ui = await pausedAt(20_000, {
    mode: 'ap',
    settings: [{ path: 'traffic', value: 'round' }],
    interventions: [first!, repair!, { ...first!, at: ms(20_500) }],
  });
  const { operations, lostWrites } = ui.state().summary;
  const lost = operations.filter(({ id }) => lostWrites.some(({ version }) => version === id));
  const excess = lost.reduce((sum, payment) => sum + requestedAmountOf(payment), 0);
  const erased = `${lost.length} payments erased`;
  expect(figure('Consistency')).toBe('Replicas agree.');
  expect(notes('Consistency')).toEqual([`₹${excess} too high: ${erased}.`]);
  expect(screen.getByText(`Repaired, but ${lost.length} payments are lost.`)).toBeVisible();

  act(() => ui.actions.seekAndPause(ms(30_000)));
  waitForPlayhead(ui);
  expect(figure('Consistency')).toMatch(/^\d{1,2} %$/);
  expect(notes('Consistency')).toEqual([erased]);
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

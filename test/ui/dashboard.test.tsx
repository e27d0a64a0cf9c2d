/** Checks that the dashboard's figures and charts match the output of the CLI's `simulate --json`. */
import { act, fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, test, vi } from 'vitest';
import type { RunReport } from '../../src/cli/report.ts';
import { simulate } from '../../src/cli/simulate.ts';
import { builtIn, createSimulation } from '../../src/engine/index.ts';
import type { Intervention, Mode, Run } from '../../src/engine/index.ts';
import { Alternatives } from '../../src/store/compare/alternatives.ts';
import { divergenceSteps } from '../../src/ui/text/chart-series.ts';
import { availabilityText } from '../../src/ui/text/figures.ts';
import { exactSeconds } from '../../src/i18n/format.ts';
import { measureMetrics } from '../../src/worker/run/figures.ts';
import { renderApp, renderFreePlay } from './render-app.tsx';
import type { RenderedApp } from './render-app.tsx';
import { ISLAND, ms, pay, runOf } from './runs.ts';
import { change, click, find, get } from './user.ts';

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

function waitForPlayhead(house: RenderedApp): void {
  house.until(
    ({ replaying, rewinding, slice, playhead, otherMode }) =>
      replaying === null &&
      !rewinding &&
      slice.time === playhead &&
      otherMode?.metrics.time === playhead,
  );
  house.settle();
}

async function pausedAt(until: number, run: Partial<Run>): Promise<RenderedApp> {
  const house = await renderApp({ free: true, device: { hardwareConcurrency: 2 } });
  act(() => {
    house.actions.showRun(runOf({ settings: TRAFFIC, ...run }), ms(until));
    house.actions.play(false);
  });
  waitForPlayhead(house);
  return house;
}

async function simulated(house: RenderedApp, ...options: string[]): Promise<RunReport> {
  const { fragment } = house.actions.link({});
  const until = `${exactSeconds(house.state().playhead)}s`;
  const printed = await simulate([`#${fragment}`, '--json', '--until', until, ...options]);
  return JSON.parse(typeof printed === 'string' ? printed : printed.text) as RunReport;
}

const row = (name: string): HTMLElement => get.region(name);
const plain = (element: Element): string => element.textContent.replaceAll('\u00a0', ' ');
const figures = (name: string): string[] => within(row(name)).getAllByRole('button').map(plain);
const otherFigure = (name: string): string => plain(row(name).querySelector('.live-other')!);
const lines = (name: string, style: string): string[] =>
  [...row(name).querySelectorAll(`.live-line${style}`)]
    .map((line) => line.getAttribute('d')!)
    .toSorted();
const DASHED = '[data-style="other"]';
const SOLID = ':not([data-style="other"])';

const percent = (share: number | null): string => `${Math.round(share! * 100)} %`;
const millis = (value: number | null): string =>
  `${value! < 9.95 ? Math.round(value! * 10) / 10 : Math.round(value!)} ms`;
/** Availability on each side of the partition, in the dashboard's order (smaller side first). */
const sidesIn = ({ availability: { bySide } }: RunReport) =>
  Object.keys(NAMES).flatMap((id) => (id in bySide ? [[id, bySide[id]!] as const] : []));
const counted = (n: number, name: string): string => `${n} ${name}${n === 1 ? '' : 's'}`;
const verdictOf = ({ consistency }: RunReport): string =>
  consistency.linearizable === 'ok' ? 'Linearizable' : counted(consistency.violations, 'violation');

describe.each([
  ['mumbai', ISLAND],
  ['india', DELHI],
])('the dashboard during a partition in the %s scenario', (scenario, fibres) => {
  test.each([
    ['cp', 'ap'],
    ['ap', 'cp'],
    ['tunable', 'cp'],
  ] as [Mode, Mode][])(
    'its figures in mode %s match the CLI’s, and its dashed lines show mode %s for comparison',
    async (mode, other) => {
      const house = await pausedAt(7321, { scenario, mode, interventions: [cut(fibres)] });
      const report = await simulated(house);
      const { availability, consistency, latencyMs } = report;
      expect(report.mode).toBe(mode);
      expect(figures('Availability').map((text) => text.replace(/ \w+( now)?$/, ''))).toEqual(
        sidesIn(report).map(([id, share]) => `${percent(share)} ${NAMES[id]}`),
      );
      expect(Object.keys(availability.bySide)).toHaveLength(2);
      expect(figures('Consistency')).toEqual([
        verdictOf(report),
        counted(consistency.staleReads, 'stale read'),
        counted(consistency.lostWrites, 'lost write'),
      ]);
      expect(figures('Latency')).toEqual([
        `${millis(latencyMs.write.p50)} p50`,
        `p99 ${millis(latencyMs.write.p99)}`,
      ]);

      const theirs = await simulated(house, '--mode', other);
      const name = other.toUpperCase();
      const shares = [...new Set(sidesIn(theirs).map(([, share]) => percent(share)))];
      expect(otherFigure('Availability').replaceAll(/(South|North) /g, '')).toBe(
        `${name}: ${shares.join(' · ')}${shares.length === 1 ? ' on both sides' : ''}`,
      );
      expect(otherFigure('Consistency')).toBe(`${name}: ${verdictOf(theirs)}`);
      expect(otherFigure('Latency')).toBe(`${name}: ${millis(theirs.latencyMs.write.p50)}`);

      const { run, playhead, otherMode } = house.state();
      const alone = createSimulation({ ...run, mode: other });
      alone.runUntil(playhead);
      expect(otherMode).toEqual({ mode: other, metrics: measureMetrics(alone) });
      // The charts' dashed lines show the same run simulated in the comparison mode, `other`.
      const charts =
        mode === 'tunable' ? ['Availability'] : ['Availability', 'Consistency', 'Latency'];
      const dashed = charts.map((chart) => lines(chart, DASHED));
      expect(dashed[0]).toHaveLength(3);
      expect(dashed).not.toEqual(charts.map((chart) => lines(chart, SOLID)));
      fireEvent.click(get.radio(new RegExp(`^${name}`)));
      house.until((state) => state.mode === other);
      waitForPlayhead(house);
      expect(charts.map((chart) => lines(chart, SOLID))).toEqual(dashed);
    },
  );
});

test('after a partition heals, the dashboard restarts its availability count', async () => {
  const interventions: Intervention[] = [
    cut(ISLAND),
    { kind: 'heal', at: ms(4000), fibres: ISLAND },
    { kind: 'crash', at: ms(4001), host: 'vashi' },
  ];
  const house = await pausedAt(9000, { mode: 'ap', interventions });
  const after = (await simulated(house)).availability.partition!.requestsAfter!;
  const sum = (field: 'answered' | 'closed'): number =>
    Object.values(after).reduce((all, place) => all + place[field], 0);
  expect(after['vashi']).toMatchObject({ answered: 0 });
  expect(row('Availability')).toHaveTextContent('answered since repair');
  expect(figures('Availability')).toEqual([
    `${percent(sum('answered') / sum('closed'))} All clients degraded`,
    '0 % Vashi unavailable',
  ]);
});

test('the dashboard labels a crashed site unavailable even though some of its requests were answered', async () => {
  const interventions: Intervention[] = [{ kind: 'crash', at: ms(2000), host: 'vashi' }];
  await pausedAt(20_000, { mode: 'ap', interventions });
  expect(figures('Availability')[1]).toMatch(/^[1-9]\d?\s% Vashi answered, so unavailable$/);
});

test('after a crash, the dashboard says “unavailable now” even though availability over the whole run is still high', async () => {
  const interventions = ['bkc', 'andheri', 'vashi'].map((host): Intervention => ({
    kind: 'crash',
    at: ms(20_000),
    host,
  }));
  const house = await pausedAt(24_500, { interventions });
  const { overall } = (await simulated(house)).availability;
  expect(overall).toBeGreaterThan(0.75);
  expect(figures('Availability')[0]).toBe(`${percent(overall)} All clients unavailable now`);
  const [figure] = within(row('Availability')).getAllByRole('button');
  expect(figure).toHaveAttribute('data-grade', 'partial');
  expect(figure!.querySelector('small')).toHaveAttribute('data-grade', 'bad');
});

test('when Raft serves reads locally, the dashboard’s mode comparison says “Local reads may be stale”', async () => {
  const house = await renderApp({ free: true, device: { hardwareConcurrency: 2 } });
  const run = runOf({ scenario: 'whatsapp' });
  expect(new Alternatives({ run, parked: [], shown: null, switchedTo: null }).at(0)).toBeNull();
  act(() => house.theatre.app.actions.showRun(run, ms(2000)));
  house.until(({ scenario }) => scenario.name === 'whatsapp');
  expect(await screen.findByText('Only Mumbai’s posts', {}, { timeout: 20_000 })).toBeVisible();
  expect(otherFigure('Consistency')).toBe('Local reads may be stale');
});

test('when writes no longer succeed, the dashboard says that its latency figures are those of earlier writes', async () => {
  const settings = [
    ...TRAFFIC,
    { path: 'services.main.read', value: 1 },
    { path: 'services.main.write', value: 5 },
  ];
  await pausedAt(8000, { mode: 'tunable', settings, interventions: [cut(ISLAND)] });
  expect(row('Latency')).toHaveTextContent('of earlier writes; none now');
  expect(figures('Availability')[0]).toMatch(/South degraded$/);
});

test('while a newly opened run is still being simulated, the dashboard already shows its site names', async () => {
  const house = await renderFreePlay({ lookMs: 2, mailsPerFrame: 4 });
  const run = runOf({ scenario: 'india', settings: TRAFFIC, interventions: [cut(DELHI)] });
  act(() => house.actions.showRun(run, ms(30_000)));
  house.until(({ replayed }) => (replayed?.metrics.time ?? 0) > ms(3000));
  const { scenario, replayed } = house.state();
  expect([scenario.name, replayed?.scenario.name]).toEqual(['mumbai', 'india']);
  expect(document.querySelector('.live-shares')).toHaveTextContent(/Delhi.*Mumbai and Bengaluru/);
});

test('after a switch to CP, the caption stops explaining earlier AP violations', async () => {
  const interventions: Intervention[] = [
    { kind: 'switch', at: ms(6000), service: 'main', mode: 'cp' },
  ];
  const house = await renderApp({ free: true });
  act(() =>
    house.actions.showRun(runOf({ mode: 'ap', settings: TRAFFIC, interventions }), ms(8000)),
  );
  house.until(({ slice }) => slice.switched === 'cp' && slice.violations.length > 0);
  expect(document.querySelector('.caption')).toHaveTextContent(/Drag across cables to partition/);
});

test.each([
  [0, 0, '–'],
  [3, 19, '3/19'],
  [3, 20, '15 %'],
  [999, 1000, '99.9 %'],
  [1, 1000, '0.1 %'],
])('when %i of %i requests are answered, availability is shown as %s', (answered, closed, text) => {
  expect(availabilityText({ answered, closed }).replace('\u00a0', ' ')).toBe(text);
});

test('clicking a number on the dashboard lists exactly the operations that it counts', async () => {
  const house = await pausedAt(6000, { mode: 'ap', interventions: [cut(ISLAND)] });
  const { availability, consistency } = await simulated(house);
  const opened = (name: RegExp): number => {
    click(name);
    const { listed } = house.state();
    act(() => house.actions.openPanel(null));
    return listed.length;
  };
  expect(opened(/South available$/)).toBe(availability.partition!.requests['south']!.closed);
  expect(opened(/^\d+ violations$/)).toBe(consistency.violations);
  expect(opened(/stale reads$/)).toBe(consistency.staleReads);
  expect(consistency.staleReads).toBeGreaterThan(0);
  const { count } = house.state().slice.meters.latency.write;
  expect(opened(/p50$/)).toBe(count - Math.ceil(count / 2) + 1);
});

test('the dashboard explains the violation that the user caused, even if background traffic caused an earlier one', async () => {
  const interventions = [cut(ISLAND), pay(ms(4000), 'asha', 400), pay(ms(4100), 'ravi', 300)];
  const house = await pausedAt(6000, { mode: 'ap', interventions });
  expect(house.state().slice.violations[0]!.time).toBeLessThan(ms(4000));
  expect(row('Live metrics')).toHaveTextContent('₹700 was paid from ₹600.');
  click('See why');
  const why = await find.dialog('See why');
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

test('clicking a chart seeks to that time without rescaling the time axis', async () => {
  const house = await pausedAt(12_000, { interventions: [cut(ISLAND)] });
  const chart = within(row('Latency')).getByRole('img');
  vi.spyOn(chart, 'getBoundingClientRect').mockReturnValue(new DOMRect(100, 0, 200, 50));
  for (const [clientX, at] of [
    [150, 3000],
    [250, 9000],
  ] as const) {
    fireEvent.click(chart, { clientX });
    waitForPlayhead(house);
    expect(house.state().playhead).toBe(ms(at));
  }
});

test('in CP mode, unticking “AP, dashed” hides the dashboard’s comparison with AP mode', async () => {
  const house = await pausedAt(4500, { interventions: [cut(ISLAND)] });
  click('Table');
  const panel = await find.dialog('The charts as a table');
  const third = (): string[] => [...get.row(/^3\ss/, panel).children].map(plain);
  const [south, north] = house
    .state()
    .slice.seconds[2]!.requests.toSorted((a, b) => a.side - b.side);
  const own = `South 0/${south!.closed}, North ${north!.answered}/${north!.closed}`;
  expect(third()[1]).toMatch(new RegExp(`^${own} AP: South (\\d+)/\\1,`));
  expect(third()[2]).toMatch(/^0 AP: [1-9]/);
  fireEvent.click(within(panel).getByRole('checkbox', { name: 'AP, dashed' }));
  expect(third()[1]!.trim()).toBe(own);
  expect(document.querySelector(DASHED)).toBeNull();
});

test('in Tunable mode, the user can set N, R and W on the dashboard, which shows whether the quorums overlap', async () => {
  const house = await pausedAt(5000, { mode: 'tunable', interventions: [cut(ISLAND)] });
  const choose = (letter: string, value: number): void => {
    const select = screen.getByRole('combobox', { name: new RegExp(`^${letter} ?:`) });
    change(select, String(value));
    house.settle();
    waitForPlayhead(house);
  };
  await screen.findByText('R + W > N: quorums overlap');
  expect(figures('Availability')[0]).toBe('0 % South unavailable');
  choose('R', 2);
  choose('W', 2);
  expect(screen.getByText('R + W ≤ N: quorums may miss')).toBeVisible();
  expect(figures('Availability')[0]).toMatch(/^(9\d|100) % South/);
  choose('N', 3);
  expect(screen.getByText('R + W > N: quorums overlap')).toBeVisible();
  expect(house.state().panel).toBeNull();
});

test('the dashboard does not compare a run with another mode if the run switches mode partway through', () => {
  const otherModeUnder = (value: string) =>
    new Alternatives({
      run: runOf({ scenario: 'monsoon-2023', settings: [{ path: 'strategy', value }] }),
      parked: [],
      shown: null,
      switchedTo: null,
    }).at(0)?.mode;
  expect(['story', 'stay', 'hands-off'].map(otherModeUnder)).toEqual([undefined, undefined, 'ap']);
});

test('the lagging-replicas chart counts only the replicas of the service being viewed', () => {
  const simulation = createSimulation(runOf({ scenario: 'merging' }));
  simulation.runUntil(ms(14_000));
  const metrics = measureMetrics(simulation);
  const most = (service: string): number =>
    Math.max(...divergenceSteps(metrics, service).map(({ value }) => value));
  expect(Math.max(...metrics.samples.list.map(({ behind }) => behind))).toBeGreaterThan(3);
  expect([most('likes'), most('seats')]).toEqual([3, 3]);
});

/** Each cell of the grid of R and W agrees with quorum arithmetic, and with the run that a press on it opens. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { describeTunableService } from '../../../../src/app/run/tunable.ts';
import { applySettingChanges } from '../../../../src/app/run/tuning.ts';
import {
  gridConclusion,
  isAvailableAndConsistent,
  cellAvailabilityText,
  cellVerdict,
} from '../../../../src/playground/what-if/r-and-w/cell-text.ts';
import {
  cellsNearestFirst,
  offeredQuorumSizes,
  quorumChanges,
  runWithQuorumSizes,
} from '../../../../src/playground/what-if/r-and-w/options.ts';
import { en as text } from '../../../../src/playground/what-if/r-and-w/text/en.ts';
import { en } from '../../../../src/ui/text/en.ts';
import { createQuorumReplayTask } from '../../../../src/worker/run/quorum-cells.ts';
import { summarizeRun } from '../../../../src/worker/run/summary.ts';
import { onLayout } from '../../../engine/layouts.ts';
import { ISLAND, SECOND, partition, simulated } from '../../../engine/runs.ts';
import { sized } from '../../../tiers.ts';
import { plays, tunableCuts } from './cases.ts';
import { sidesCalled } from './side-claims.ts';
import { all, faultsAfter, networkUnder, truthOf } from './truth.ts';

/** Measures the grid at each of `times` in turn, as it does when it follows a playing run. */
function gridOf(run, ...times) {
  const tunable = describeTunableService(run, []);
  const replicaCount = tunable.quorumAnalysis.replicas.length;
  const settings = cellsNearestFirst(offeredQuorumSizes(replicaCount), { read: 1, write: 1 });
  const runs = settings.map((sizes) => runWithQuorumSizes(run, tunable, sizes));
  const measure = createQuorumReplayTask();
  const cells = times
    .map((until) => [...measure({ runs, until, isWholeRun: false })])
    .at(-1)
    .flatMap(({ measured }) => measured?.[1] ?? []);
  return settings.map((sizes, index) => ({
    ...sizes,
    cell: cells[index],
    verdict: cellVerdict(en, text, cells[index], sizes.read + sizes.write > replicaCount),
    pressed: applySettingChanges(
      { run, savedTunableSettings: [] },
      quorumChanges(tunable, sizes),
      'tunable',
    ).run,
  }));
}

const whoIn = (scenario, cell) =>
  /^Reads: (.+) \(.+\)\. Payments: (.+) \(.+\)\.$/
    .exec(cellAvailabilityText(en, text, scenario, cell))
    ?.slice(1);

const medianOf = (records) =>
  records.map((record) => record.finishedAt - record.invokedAt).sort((a, b) => a - b)[
    Math.ceil(records.length / 2) - 1
  ] ?? null;

/** Returns true if the run answered every request of its window, and 0 wrongly. */
function expectTrueCell({ read, write, cell, verdict, pressed }, until) {
  const simulation = simulated(pressed, until);
  const { outcomes, reads, medians } = summarizeRun(simulation);
  const { window, anomalies, availability } = outcomes;
  expect(cell).toMatchObject({
    window,
    anomalies,
    verdict: outcomes.verdict,
    staleRead: outcomes.staleRead,
    lostWrite: outcomes.lostWrite,
    reads: window.kind === 'run' ? reads.wholeRun : reads.outcomes,
    medians: medians.outcomes,
  });
  const truth = truthOf(simulation, 0);
  const end = window.until ?? Infinity;
  const isDue = ({ invokedAt }) => invokedAt >= window.since && invokedAt < end;
  const requests = truth.requests.filter(isDue);
  const faults = faultsAfter(pressed.interventions.filter(({ at }) => at < end));
  const network = networkUnder(simulation, faults);
  const isOnlyCuts = window.faults.every((kind) => kind === 'partition' || kind === 'cut');
  for (const [isRead, share] of [
    [true, cell.reads],
    [false, cell.payments],
  ]) {
    const own = requests.filter((request) => request.isRead === isRead);
    const able = network.hosts.filter((host) => network.canServe(host, isRead));
    if (cell.served) expect(cell.served[isRead ? 'readers' : 'payers']).toEqual(able);
    if (!isOnlyCuts) continue;
    expect(share).toEqual({
      answered: own.filter((one) => one.isAnswered).length,
      closed: own.length,
    });
    const answers = simulation.history.filter(
      (one) => isDue(one) && /ok|declined/.test(one.outcome) && (one.op.f === 'read') === isRead,
    );
    expect(cell.medians[isRead ? 'read' : 'write']).toBe(medianOf(answers));
    const who = whoIn(simulation.scenario, cell)?.[isRead ? 0 : 1];
    if (!who) continue;
    expect(who === 'nobody').toBe(able.length === 0);
    expect(who === 'everybody').toBe(able.length === network.hosts.length);
    if (!/^(nobody|everybody)$| and /.test(who))
      expect(sidesCalled(truth, network.sides, who), who).toContainEqual(able);
  }
  expect(verdict.grade === 'partial').toBe(anomalies > 0);
  if (verdict.grade === 'good') {
    expect(availability.answered).toBe(availability.closed);
    expect(read + write).toBeGreaterThan(network.hosts.length);
    expect(simulation.measures().verdict).toBe('ok');
  }
  expect(verdict.label === text.labels.nobody).toBe(
    availability.closed > 0 && availability.answered === 0,
  );
  const isAllAnswered = isOnlyCuts ? all(requests) : availability.answered === availability.closed;
  const canAllPay = !cell.served || cell.served.payers.length === cell.served.workingCount;
  return isAllAnswered && canAllPay && anomalies + outcomes.agreed + outcomes.overdue === 0;
}

const CASES = sized(4, 300);

test(
  'over drawn layouts and faults, each cell says who reads and pays, with the figures of its own run',
  { timeout: CASES * 20_000 },
  async () => {
    const drawn = [
      ...(await fc.sample(tunableCuts, { numRuns: CASES })),
      ...(await fc.sample(plays, { numRuns: CASES / 2 })),
    ];
    let named = 0;
    for (const { run, lastActionAt } of drawn) {
      const until = lastActionAt + 4 * SECOND;
      const grid = gridOf({ ...run, mode: 'tunable' }, lastActionAt - SECOND, until);
      const both = grid.map((one) => expectTrueCell(one, until));
      const cells = grid.map(({ cell }) => cell);
      const [headline] = gridConclusion(text, cells, true);
      if (headline === text.conclusions.none) expect(both).not.toContain(true);
      if (headline.includes('answered every request'))
        expect(cells.map(isAvailableAndConsistent)).toEqual(both);
      if (cells.some(({ served }) => served)) named++;
    }
    expect(named).toBeGreaterThan(CASES / 2);
  },
);

test('under the creek’s cut, no R and W answers everybody and is never wrong', () => {
  const run = onLayout(null, {
    mode: 'tunable',
    interventions: partition(ISLAND, 6 * SECOND, 26 * SECOND),
  });
  const { scenario } = simulated(run, 0);
  const grid = gridOf(run, 30 * SECOND);
  const rows = [1, 2, 3, 4, 5].map((read) =>
    grid
      .filter((one) => one.read === read)
      .toSorted((a, b) => a.write - b.write)
      .map(({ cell, verdict }) => {
        const who = whoIn(scenario, cell).map((name) => name.replace('the ', ''));
        return `${who.join('/')} ${verdict.label.replace(/^[1-9]\d* /, '')}`;
      }),
  );
  const lost = 'everybody/everybody lost';
  const stale = 'everybody/north stale';
  const nobody = Array(5).fill('nobody/nobody nobody');
  expect(rows).toEqual([
    [lost, lost, stale, 'everybody/nobody refuses', 'everybody/nobody refuses'],
    [lost, lost, stale, 'everybody/nobody refuses', 'everybody/nobody refuses'],
    [
      'north/north refuses',
      'north/north refuses',
      'north/north refuses',
      'north/nobody refuses',
      'north/nobody refuses',
    ],
    nobody,
    nobody,
  ]);
  const cells = grid.map(({ cell }) => cell);
  expect(gridConclusion(text, cells, true)).toEqual([
    text.conclusions.none,
    text.conclusions.theorem,
  ]);
});

test.each([
  [1, [1]],
  [4, [1, 2, 3, 4]],
  [5, [1, 2, 3, 4, 5]],
  [6, [1, 2, 4, 5, 6]],
  [9, [1, 2, 5, 8, 9]],
])('of %i replicas, the grid offers quorums of %j', (replicaCount, sizes) => {
  expect(offeredQuorumSizes(replicaCount)).toEqual(sizes);
});

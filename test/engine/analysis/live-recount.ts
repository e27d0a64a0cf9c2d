/** Recounts the strip's cells and the figures of now from a plain list of requests. */
import { expect } from 'vitest';
import {
  ANOMALY_OUTCOMES,
  SECOND,
  countLiveOutcomes,
  countOutcomes,
  nearestRankQuantile,
} from '../../../src/engine/internal.ts';
import type { SideLane } from '../../../src/engine/internal.ts';
import type { ObservedRun, Recounted } from './outcome-recount.ts';

const MARKS = {
  staleRead: 'wrong',
  otherAnomaly: 'violation',
  lostWrite: 'lost',
  agreed: 'agreed',
};
const isWrong = ({ outcome }: Recounted): boolean => ANOMALY_OUTCOMES.includes(outcome);
const isAnswer = (one: Recounted): boolean =>
  isWrong(one) || /correct|agreed|unchecked/.test(one.outcome);

export function expectLiveRecount(observed: ObservedRun, requests: readonly Recounted[]): void {
  const { simulation } = observed;
  const { scenario, now } = simulation;
  const { series, live } = countLiveOutcomes(simulation);
  const counted = requests.filter(({ outcome, isOverdue }) => outcome !== 'waiting' || isOverdue);
  const endOf = ({ outcome, record, dueAt }: Recounted) =>
    outcome === 'waiting' ? now : (record?.finishedAt ?? dueAt);
  const isServed = (one: Recounted) => isAnswer(one) && !observed.waitedForRepair(one);
  const countsOf = (own: readonly Recounted[]) => {
    const took = Float64Array.from(own.filter(isServed), (one) => endOf(one) - one.dueAt).sort();
    const closed = own.filter(({ isDown }) => !isDown).length;
    return { answered: took.length, closed, p50: nearestRankQuantile(took, 0.5) };
  };
  /** A lane has the requests of the clients that could reach one of its hosts at `at`. */
  const inLane = (lanes: readonly SideLane[], lane: SideLane, at: number) => {
    const sides = observed.splitAt(at)?.sides ?? [];
    const sideOf = (host: string) => {
      const { site } = scenario.hosts.find(({ id }) => id === host)!;
      return sides[scenario.sites.findIndex(({ id }) => id === site)];
    };
    const has = (one: SideLane, place: number) =>
      one.sides.some(({ hosts, id }) => sides[place] === (hosts[0] ? sideOf(hosts[0]) : sides[id]));
    return ({ place }: Recounted) =>
      (lanes.find((one) => has(one, place)) ?? lanes.at(-1)) === lane;
  };

  const splitAt = observed.latestSplitAt();
  let drawn = 0;
  series.forEach(({ at, lanes: cells }, index) => {
    const end = Math.min(series[index + 1]?.at ?? Infinity, at - (at % SECOND) + SECOND);
    const due = counted.filter(({ dueAt }) => at <= dueAt && dueAt < end);
    drawn += due.length;
    for (const lane of live.lanes) {
      const own = due.filter(inLane(live.lanes, lane, splitAt));
      const marks: Record<string, number> = {};
      for (const one of own) {
        const mark = MARKS[one.outcome] ?? (isServed(one) ? 'answered' : 'silent');
        marks[mark] = (marks[mark] ?? 0) + 1;
      }
      expect(cells[lane.id]?.marks ?? {}, `${at} in ${lane.id}`).toEqual(marks);
      if (own.length > 0) expect(cells[lane.id]).toMatchObject(countsOf(own));
    }
  });
  expect(drawn).toBe(counted.length);

  const { faultsChangedAt, wholeRun } = countOutcomes(simulation);
  const answersOf = (own: readonly Recounted[]) => {
    const judged = own.filter(({ dueAt }) => dueAt >= live.judged.window.since);
    return {
      right: judged.filter(({ outcome }) => outcome === 'correct').length,
      agreed: judged.filter(({ outcome }) => outcome === 'agreed').length,
      anomalous: judged.filter(isWrong).length,
    };
  };
  const isAsked = requests.length === 0 || requests.some(({ dueAt }) => dueAt >= faultsChangedAt);
  expect(live.now.window === null).toBe(isAsked);
  const since = live.now.window?.since ?? faultsChangedAt;
  const until = live.now.window?.until ?? now + 1;
  const recent = live.now.lanes.map((lane) => {
    const own = counted
      .filter(inLane(live.now.lanes, lane, since))
      .filter((one) => one.dueAt >= since);
    const tenth = own.map(endOf).sort((a, b) => b - a)[9] ?? 0;
    const latest = own.filter((one) => endOf(one) >= Math.min(tenth, until - 1 - 5 * SECOND));
    expect(lane).toMatchObject({ ...countsOf(latest), answers: answersOf(latest) });
    return latest;
  });
  expect(live.now).toMatchObject(countsOf(recent.flat()));
  expect(live.now.answers).toEqual(answersOf(recent.flat()));
  expect(live.erased.count).toBe(
    counted.filter(({ outcome }) => outcome === 'lostWrite').length - (wholeRun.atRisk ?? 0),
  );
}

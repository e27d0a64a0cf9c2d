import { expect, test } from 'vitest';
import { DECISION_LEVELS } from '../../../../src/tools/model.ts';
import type { DecisionFile } from '../../../../src/tools/model.ts';
import { measured, planOf } from './measured.ts';
import { bestLeaders, losesWrites, predict } from './quorum-model.ts';
import type { Latencies } from './quorum-model.ts';
import { HOURS, drawn } from './topologies.ts';
import { sized } from '../../../tiers.ts';

const LONG = { timeout: 120_000 };

/** Raft has the most cases, so it gets more of the draws. */
const LEVELS = [...DECISION_LEVELS, 'RAFT', 'RAFT', 'RAFT', 'SERIAL'] as const;
const isNear = (ms: number | null, expected: number) =>
  ms === expected || Math.abs(ms! - expected) <= 1.5;

test.each(await drawn(sized(4, 200), 1))(
  'quorum arithmetic predicts the grid of topology %i',
  LONG,
  (nth, file) => {
    const level = LEVELS[nth % LEVELS.length]!;
    // The model has no contention, so the keys are many.
    const whole = planOf({ ...file, levels: [level], keys: 400 });
    const { plan, cells, recommendation } = measured(
      whole,
      ['siteIsolated', 'pairPartitioned', 'siteLost'],
      nth + 1,
      false,
    );
    const { decision, columns, leaderSite } = plan;
    const { downHoursByCity, downHours, sitesWithUnreplicatedWrites } =
      recommendation.standings[0]!;
    const cities = [...decision.sites.keys()].filter((i) => decision.sites[i]!.rate > 0);
    const hours = decision.sites.map(() => 0);
    expect(bestLeaders(decision)).toContain(leaderSite);
    for (const [i, column] of columns.entries()) {
      const { sites, destroyedWrites } = cells[0]![i]!;
      const where = JSON.stringify([
        level,
        column.id,
        file,
        sites.map((site) => [site.readMs.p50, site.writeMs.p50]),
      ]);
      const fits = (one: Latencies) =>
        cities.every(
          (city) =>
            isNear(sites[city]!.readMs.p50, one[city]![0]) &&
            isNear(sites[city]!.writeMs.p50, one[city]![1]),
        );
      const predicted = predict(decision, level, column, leaderSite).find(fits)!;
      expect(predicted, where).toBeDefined();
      const canWrite = (site: number): boolean => predicted[site]![1] < Infinity;
      for (const city of cities) {
        const { readAvailability, writeAvailability } = sites[city]!;
        expect([readAvailability, writeAvailability], where).toEqual(
          predicted[city]!.map((ms) => Number(ms < Infinity)),
        );
        if (!canWrite(city))
          hours[city]! +=
            HOURS[column.kind]! / columns.filter(({ kind }) => kind === column.kind).length;
      }
      if (column.kind !== 'siteLost') continue;
      const lost = column.affectedSites[0]!;
      const loses = losesWrites(decision, level, lost, leaderSite);
      expect(sitesWithUnreplicatedWrites.includes(lost), where).toBe(loses);
      expect(destroyedWrites > 0, where).toBe(loses);
    }
    for (const city of cities) expect(downHoursByCity[city]).toBeCloseTo(hours[city]!);
    expect(downHours.value).toBeCloseTo(Math.max(...hours));
  },
);

test.each(await drawn(sized(1, 12), 2))(
  'renaming and reordering the sites of topology %i changes no advice',
  LONG,
  (_, file) => {
    const advice = (given: DecisionFile) => {
      const plan = planOf({ ...given, levels: ['RAFT', 'SERIAL'] });
      const { chosen, standings } = measured(plan, [
        'siteIsolated',
        'pairPartitioned',
        'slow',
        'storm',
      ]).recommendation;
      return [
        chosen?.level,
        standings.map((standing) => [
          standing.ruledOutBecause,
          standing.downHours.value.toFixed(6),
          standing.writeP99,
        ]),
      ];
    };
    const names = ['Pune', 'दिल्ली', 'eu-west-1', 'Zone A', 'Mumbai'];
    const sites = file.sites.toReversed().map((site, i) => ({ ...site, id: names[i]! }));
    const roundTripsMs = file.roundTripsMs!.toReversed().map((row) => row.toReversed());
    expect(advice({ ...file, sites, roundTripsMs })).toEqual(advice(file));
  },
);

import { sum } from 'd3';
import { expect, test } from 'vitest';
import {
  SWITCHABLE_MODES,
  SECOND,
  countLiveOutcomes,
  countOutcomes,
} from '../../../src/engine/internal.ts';
import { generateSwarmRun } from '../../../src/tools/model/swarm/draw.ts';
import { DEFAULT_PROFILE } from '../../../src/engine/bugs/profile.ts';
import { computeLaneDrawing, timeLineResolution } from '../../../src/ui/time-line/stretches.ts';
import type { StretchKind } from '../../../src/ui/time-line/stretches.ts';
import { ObservedRun, recount } from '../../engine/analysis/outcome-recount.ts';
import type { Recounted } from '../../engine/analysis/outcome-recount.ts';
import { sized } from '../../tiers.ts';

const END = 45 * SECOND;
const SEEDS = Array.from({ length: sized(3, 40) }, (_, index) => index + 1);

/** How a request must be drawn, from an outcome that was counted without the engine's seconds. */
function kindOf(observed: ObservedRun, request: Recounted): StretchKind | 'lost' {
  const { outcome } = request;
  if (outcome === 'lostWrite') return 'lost';
  if (outcome === 'staleRead' || outcome === 'otherAnomaly') return 'stale';
  if (outcome === 'agreed') return 'agreed';
  const isAnswer = outcome === 'correct' || outcome === 'unchecked';
  return isAnswer && !observed.waitedForRepair(request) ? 'right' : 'refused';
}

test.each(SWITCHABLE_MODES.flatMap((mode) => SEEDS.map((seed) => [mode, seed] as const)))(
  'in a drawn run under %s (seed %i), the stretches and marks agree with the outcomes',
  (mode, seed) => {
    const observed = new ObservedRun(generateSwarmRun(seed, { ...DEFAULT_PROFILE, modes: [mode] }));
    observed.runUntil(END);
    const { series, live } = countLiveOutcomes(observed.simulation);
    const { wholeRun, faultyStretches } = countOutcomes(observed.simulation);
    const requests = recount(observed)
      .filter(({ outcome, isOverdue }) => outcome !== 'waiting' || isOverdue)
      .map((request) => ({ ...request, kind: kindOf(observed, request) }));
    const edges = live.bands.flatMap(({ window }) => [window.since, window.until ?? Infinity]);
    const lanes = live.lanes.map(({ id }) =>
      computeLaneDrawing(series, id, edges, timeLineResolution(END)),
    );
    const stretches = lanes.flatMap((lane) => lane.stretches);

    for (const kind of ['right', 'agreed', 'stale', 'refused'] as const) {
      const ofKind = requests.filter((request) => request.kind === kind);
      expect(
        sum(stretches, ({ counts }) => counts[kind]),
        kind,
      ).toBe(ofKind.length);
      const isDrawn = ({ dueAt }: Recounted): boolean =>
        stretches.some(({ from, to, counts }) => from <= dueAt && dueAt < to && counts[kind] > 0);
      expect(ofKind.every(isDrawn), kind).toBe(true);
    }
    for (const { kind, parts, counts } of stretches) {
      // The worst outcome is always drawn, and none is drawn that no request had.
      expect(parts[0]).toBe(kind);
      expect(parts.every((part) => counts[part] > 0)).toBe(true);
      if (kind === 'right') expect(counts).toMatchObject({ agreed: 0, stale: 0, refused: 0 });
    }
    for (const lane of lanes) {
      const ends = lane.stretches.flatMap(({ from, to }) => [from, to]);
      expect(ends).toEqual(ends.toSorted((a, b) => a - b));
    }
    const losses = lanes.flatMap((lane) => lane.losses);
    expect(sum(losses, ({ count }) => count)).toBe(wholeRun.lostWrite);
    const askedByHand = requests.filter(({ record }) => record?.byHand).map(({ client }) => client);
    const marked = lanes.flatMap(({ ownRequests }) =>
      ownRequests.flatMap(({ clients }) => clients),
    );
    expect(new Set(marked)).toEqual(new Set(askedByHand));
    expect(live.bands.map(({ window: { since, until } }) => ({ since, until }))).toEqual(
      faultyStretches.filter(({ since, until }) => (until ?? Infinity) - since >= 1000),
    );
  },
);

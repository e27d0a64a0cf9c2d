// @everyday
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  distanceTo,
  layoutDiagramRows,
  silencesOf,
  slantOf,
  timeScale,
} from '../../../src/map/render/space-time.ts';
import type { AxisStretch, MessagePath } from '../../../src/map/render/space-time.ts';
import { forAll } from '../../for-all.ts';

const EDGES = { left: 100, right: 500, label: 60 };
const SPAN = 400_000;
const STRETCHES: AxisStretch[] = [
  { from: 1_000_000, to: 1_100_000, width: 100_000 },
  { from: 1_100_000, to: 61_100_000, width: 50_000 },
  { from: 61_100_000, to: 61_300_000, width: 200_000 },
];

describe('the space-time diagram’s time axis', () => {
  const scale = timeScale(STRETCHES, SPAN, EDGES);

  test('uses one scale for all periods of activity', () => {
    expect(scale.x(61_300_000)).toBe(500);
    expect(scale.x(61_100_000)).toBe(300);
    expect(scale.x(1_100_000) - scale.x(1_000_000)).toBe(100);
    expect(scale.collapsedGaps).toEqual([{ x1: 250, x2: 300, duration: 60_000_000 }]);
  });

  test('later times are never drawn further left, and converting a position back to a time is accurate to one pixel', () => {
    forAll(fc.integer({ min: 900_000, max: 61_400_000 }), fc.nat(1_000_000), (at, later) => {
      expect(scale.x(at + later)).toBeGreaterThanOrEqual(scale.x(at));
      if (at < 1_000_000 || at > 61_300_000) return;
      // In the collapsed idle period, one pixel covers 1.2 s.
      const pixel = at > 1_100_000 && at < 61_100_000 ? 1_200_000 : 1000;
      expect(Math.abs(scale.timeAtX(scale.x(at)) - at)).toBeLessThanOrEqual(pixel);
    });
  });

  test('a short period of activity gets a tick at its start if no tick at a round-number time fits', () => {
    const late = [{ from: 15_897_000, to: 16_020_000, width: 123_000 }];
    const { ticks } = timeScale(late, SPAN, { left: 100, right: 325, label: 70 });
    expect(ticks.map(({ time }) => time)).toEqual([15_897_000]);
  });

  test('the labels of long idle periods stay within the axis and do not overlap', () => {
    const fold = fc.record({ at: fc.integer({ min: 60, max: 540 }), lasts: fc.nat(9_000_000) });
    forAll(fc.array(fold), fc.integer({ min: 10, max: 150 }), (found, wide) => {
      const collapsedGaps = found
        .toSorted((a, b) => a.at - b.at)
        .map(({ at, lasts: duration }) => ({ x1: at - 15, x2: at + 15, duration }));
      const labels = silencesOf({ collapsedGaps, left: 100, right: 500 }, () => wide, 5);
      expect(labels.length > 0).toBe(collapsedGaps.some(({ duration }) => duration >= 1_000_000));
      labels.forEach(({ x, duration }, i) => {
        expect(duration).toBeGreaterThanOrEqual(1_000_000);
        expect(x).toBeGreaterThanOrEqual(i === 0 ? 100 : labels[i - 1]!.x + wide + 5);
        expect(x + wide).toBeLessThanOrEqual(500);
      });
    });
  });

  test('spaces ticks to fit their labels and puts none in an idle gap', () => {
    expect(scale.ticks.length).toBeGreaterThan(1);
    scale.ticks.forEach(({ x, time }, i) => {
      expect(time > 1_100_000 && time < 61_100_000).toBe(false);
      if (i > 0) expect(x - scale.ticks[i - 1]!.x).toBeGreaterThanOrEqual(EDGES.label);
    });
  });
});

describe('a message line in the space-time diagram', () => {
  const scale = timeScale([{ from: 0, to: SPAN, width: SPAN }], SPAN, EDGES);
  const path: MessagePath = {
    sentAt: 100_000,
    dueAt: 200_000,
    endedAt: 200_000,
    status: 'delivered',
    isDroppedAtReceiver: false,
  };
  const slant = (change: Partial<MessagePath>, until = SPAN, cutY: number | null = null) =>
    slantOf({ ...path, ...change }, scale, [50, 150, cutY], until);

  test('the line runs from the sender’s row to the receiver’s row', () => {
    expect(slant({})).toEqual({ x1: 200, y1: 50, x2: 300, y2: 150, end: 'arrives' });
  });

  test('the line of a message in flight is drawn only up to the current time', () => {
    const flying = { status: 'flying', endedAt: Infinity } as const;
    expect(slant(flying, 150_000)).toMatchObject({ x2: 250, y2: 100, end: 'flies' });
  });

  test('the line reaches the receiver at the message’s arrival time, even if the message then waits or is handled later', () => {
    const waiting = { status: 'waiting', endedAt: Infinity } as const;
    expect(slant(waiting, 390_000)).toMatchObject({ x2: 300, y2: 150, end: 'waits' });
    expect(slant({ endedAt: 300_000 })).toMatchObject({ x2: 300, y2: 150, end: 'arrives' });
  });

  test('the line of a dropped message ends where the message was lost', () => {
    const died = { status: 'died', endedAt: 110_000 } as const;
    expect(slant(died, SPAN, 90)).toMatchObject({ y2: 90, end: 'dies' });
    expect(slant(died)).toMatchObject({ y2: 70, end: 'dies' });
    const refused = slant({ ...died, endedAt: 200_000, isDroppedAtReceiver: true });
    expect(refused.y2).toBeGreaterThan(130);
    expect(refused.y2).toBeLessThan(150);
  });

  test('the hit-test distance is measured to the nearest point on the line', () => {
    const line = slant({});
    expect(distanceTo(line, 250, 100)).toBeCloseTo(0);
    expect(distanceTo(line, 200, 20)).toBeCloseTo(30);
    expect(distanceTo(line, 300, 100)).toBeCloseTo(Math.SQRT1_2 * 50);
  });
});

test('the rows of the space-time diagram stay in order, and spread out when more height is available', () => {
  const kinds = ['person', 'copy', 'copy', 'copy', 'person'] as const;
  const [low, high] = [layoutDiagramRows(kinds, 15, 0, 0), layoutDiagramRows(kinds, 15, 600, 1)];
  for (const { rows, axisY, height } of [low, high]) {
    const heights = rows.map(({ y }) => y);
    expect(heights.toSorted((a, b) => a - b)).toEqual(heights);
    expect(axisY).toBeGreaterThan(heights.at(-1)!);
    expect(height).toBeGreaterThan(axisY);
  }
  expect(high.height).toBeGreaterThan(low.height);
  expect(high.height).toBeLessThanOrEqual(600 + 1);
});

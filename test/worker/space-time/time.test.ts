import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { stretchesOf } from '../../../src/worker/space-time/time.ts';

const SPAN = 1200;
/** The maximum drawn width of an idle period in the space-time diagram. */
const QUIET = 100;
const PAYMENTS = [
  [500, 600],
  [60_000, 60_150],
] as const;

describe('the segments of the space-time diagram’s time axis', () => {
  test('two payments a minute apart are shown at the same scale, and the gap between them is compressed', () => {
    expect(stretchesOf(PAYMENTS, 70_000, SPAN, 0)).toEqual([
      { from: 0, to: 500, width: QUIET },
      { from: 500, to: 600, width: 100 },
      { from: 600, to: 60_000, width: QUIET },
      { from: 60_000, to: 60_150, width: 150 },
      { from: 60_150, to: 70_000, width: QUIET },
    ]);
  });

  test('the time axis leaves out activity from before the start of the message log', () => {
    expect(stretchesOf(PAYMENTS, 60_150, SPAN, 1000)).toEqual([
      { from: 60_000, to: 60_150, width: 150 },
    ]);
    expect(stretchesOf([], 60_150, SPAN, 1000)).toEqual([]);
  });

  test('when a period of activity is too long to fit on the axis, only its most recent part is shown', () => {
    for (let lasts = SPAN + 1; lasts < 2 * SPAN; lasts++) {
      expect(stretchesOf([[0, lasts]], lasts, SPAN, 0)).toEqual([
        { from: lasts - SPAN, to: lasts, width: SPAN },
      ]);
    }
  });

  test('the segments are contiguous, fill the width and compress only idle periods', () => {
    const moment = fc.nat(50_000);
    const stretch = fc
      .tuple(moment, fc.nat(400))
      .map(([from, lasts]) => [from, from + lasts] as const);
    fc.assert(
      fc.property(
        fc.array(stretch, { maxLength: 30 }),
        fc.integer({ min: 1, max: 60_000 }),
        (busy, until) => {
          const stretches = stretchesOf(busy, until, SPAN, 0);
          expect(stretches.at(-1)?.to).toBe(until);
          const room = stretches.reduce((sum, { width }) => sum + width, 0);
          expect(room).toBeLessThanOrEqual(SPAN);
          if (stretches[0]!.from > 0) expect(room).toBe(SPAN);
          stretches.forEach(({ from, to, width }, i) => {
            expect(width).toBeLessThanOrEqual(to - from);
            if (i > 0) expect(from).toBe(stretches[i - 1]!.to);
            if (width === to - from) return;
            expect(width).toBeLessThanOrEqual(QUIET);
            expect(
              busy.filter(([begin, end]) => begin < to && end > from && begin !== end),
            ).toEqual([]);
          });
        },
      ),
    );
  });
});

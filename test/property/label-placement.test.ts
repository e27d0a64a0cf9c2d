import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { beside } from '../../src/map/render/beside.ts';
import { overlaps } from '../../src/map/render/geometry.ts';
import { forAll } from '../for-all.ts';

const VIEWPORT = { width: 390, height: 437 };

test('a label stays within the viewport, and avoids covering its target whenever there is room', () => {
  const between = (min: number, max: number) => fc.integer({ min, max });
  const cases = fc.record({
    width: between(20, 380),
    height: between(20, 420),
    x: between(0, 300),
    y: between(0, 390),
    long: between(1, 90),
    high: between(1, 45),
  });
  let free = 0;
  forAll(cases, ({ width, height, x, y, long, high }) => {
    const target = { x, y, width: long, height: high };
    const middle = beside(target, { width, height }, VIEWPORT);
    const plate = { x: middle.x - width / 2, y: middle.y - height / 2, width, height };
    expect(Math.min(plate.x, plate.y)).toBeGreaterThanOrEqual(0);
    expect(plate.x + width).toBeLessThanOrEqual(VIEWPORT.width);
    expect(plate.y + height).toBeLessThanOrEqual(VIEWPORT.height);
    const room = Math.max(y, VIEWPORT.height - y - high) - height;
    const aside = Math.max(x, VIEWPORT.width - x - long) - width;
    if (Math.max(room, aside) < 8) return;
    free++;
    expect(overlaps(plate, target)).toBe(false);
  });
  expect(free).toBeGreaterThan(10);
});

import { expect, test } from 'vitest';
import { findOrderCycle } from '../../../../src/engine/checker/weak/cycle.ts';
import type { OrderEdge } from '../../../../src/engine/checker/weak/cycle.ts';

const path = (...places: readonly number[]): OrderEdge[] =>
  places.slice(1).map((to, at) => ({ from: places[at]!, to, why: 'session' }));

test('a cycle is detected in a graph where a long path joins two cycles', () => {
  const between = Array.from({ length: 100 }, (_, at) => at);
  const edges = [...path(...between), ...path(100, 101, 100, 0), ...path(99, 102, 103, 102)];
  const found = findOrderCycle(104, edges)!;
  expect(new Set(found.cycle.map(({ from }) => from))).toEqual(new Set([102, 103]));
  expect(findOrderCycle(104, path(...between, 102, 103, 100, 101))).toBeNull();
});

test('cycle detection reports the shortest of several cycles', () => {
  const edges = [...path(0, 1, 2, 3, 0), ...path(3, 4, 5, 3), ...path(5, 6, 5)];
  expect(findOrderCycle(7, edges)!.cycle.map(({ from }) => from)).toEqual([5, 6]);
});

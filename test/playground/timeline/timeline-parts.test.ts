import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { builtIn } from '../../../src/library.ts';
import type { OperationRecord } from '../../../src/library.ts';
import { branchTree } from '../../../src/app/run/branch-tree.ts';
import type { OperationDifference } from '../../../src/app/state/state.ts';
import {
  pairMatchingRequests,
  categorizeDifferences,
} from '../../../src/playground/timeline/differing.ts';
import { branchDisplayNames } from '../../../src/playground/timeline/branch-names.ts';
import type { TimelineTextContext } from '../../../src/ui/live/time-line/time-phrases.ts';
import {
  TIMELINE_COLUMN_COUNT,
  linearTimelineScale,
  collapsedTimelineScale,
} from '../../../src/ui/live/time-line/axis/scale.ts';
import { en } from '../../../src/ui/text/en.ts';
import { en as says } from '../../../src/ui/live/time-line/axis/text/en.ts';
import { countEventsPerColumn } from '../../../src/worker/run/steps.ts';
import { ISLAND, ms, pay, runOf } from '../../engine/runs.ts';

const SPAN = 300_000_000;

test('on a five-minute timeline with idle time collapsed, user actions less than 0.5 s apart get distinct positions', () => {
  const acts = [18_000_000, 18_200_000, 18_450_000, 56_000_000];
  const places = acts.map(collapsedTimelineScale(SPAN, acts).x);
  for (const [i, place] of places.slice(1).entries()) {
    expect(place - places[i]!).toBeGreaterThan(3);
  }
  // For comparison: on a linear time scale, the first three interventions would be drawn at almost the same position.
  const { x } = linearTimelineScale(SPAN);
  expect(x(acts[2]!) - x(acts[0]!)).toBeLessThan(0.2);
});

test('the timeline scale that collapses idle time is monotonic and invertible', async () => {
  const moments = fc.array(fc.integer({ min: 1, max: SPAN }), { maxLength: 30 });
  await fc.assert(
    fc.property(moments, moments, (acts, happened) => {
      const scale = collapsedTimelineScale(SPAN, acts);
      const ascending = happened.toSorted((a, b) => a - b);
      const places = ascending.map(scale.x);
      expect(places).toEqual(places.toSorted((a, b) => a - b));
      // Allows 10 µs of rounding error where the scale is most compressed.
      for (const at of acts) expect(Math.abs(scale.timeAtX(scale.x(at)) - at)).toBeLessThan(10);
      expect(scale.columnEdges).toHaveLength(TIMELINE_COLUMN_COUNT + 1);
      const none = { event: [], decision: [], fault: [], contradiction: [], narrated: [] };
      const inside = happened.filter((at) => at < scale.columnEdges.at(-1)!);
      const { event } = countEventsPerColumn(
        { ...none, event: inside },
        scale.columnEdges,
        Infinity,
      );
      expect(event.reduce((sum, n) => sum + n, 0)).toBe(inside.length);
    }),
    { numRuns: 300 },
  );
});

test('timeline branches with the same generated name are distinguished by a time suffix', () => {
  const scenario = builtIn('mumbai')!;
  const context = {
    text: says,
    eventLogContext: { words: en },
    faultContext: { words: en, scenario },
  } as TimelineTextContext;
  const cut = { kind: 'cut', at: ms(1000), fibres: ISLAND } as const;
  const run = runOf({ interventions: [cut, { kind: 'heal', at: ms(5000), fibres: ISLAND }] });
  const branches = [3000, 4000].map((at, id) => ({
    id: id + 1,
    name: null,
    run: { ...run, interventions: [cut, pay(ms(at), 'asha', 400)] },
    leftAt: ms(6000),
    shownUntil: ms(6000),
  }));
  const names = branchDisplayNames(context, run, branchTree(run, ms(6000), branches));
  expect(names).toEqual([
    says.onScreen,
    'Without the repair of South Mumbai · 4.00\u00a0s',
    'Without the repair of South Mumbai · 3.00\u00a0s',
  ]);
});

const paid = (client: number, invokedAt: number, amount: number): OperationRecord => ({
  id: client * 1000 + invokedAt,
  client,
  process: client,
  service: 'main',
  op: { f: 'update', key: 'wallet', change: { kind: 'pay', amount } },
  invokedIndex: 0,
  invokedAt,
  deadline: invokedAt + 10,
  place: 0,
  byHand: true,
  replica: 0,
  outcome: 'ok',
  finishedIndex: 1,
  finishedAt: invokedAt + 1,
});

test('comparing two timeline branches pairs up payments with the same client and amount, even if their times differ', () => {
  const here = (at: number, amount = 300, client = 1): OperationDifference => ({
    inCurrentRun: paid(client, at, amount),
    inOtherRun: null,
    outcomes: ['declined', 'absent'],
  });
  const there = (
    at: number,
    fate: OperationDifference['outcomes'][1] = 'ok',
  ): OperationDifference => ({
    inCurrentRun: null,
    inOtherRun: paid(1, at, 300),
    outcomes: ['absent', fate],
  });
  const [one] = pairMatchingRequests([there(4), here(5)]);
  expect(one).toMatchObject({ outcomes: ['declined', 'ok'] });
  expect(categorizeDifferences([there(4), here(5)]).succeeds).toEqual([one]);
  // The payment at time 5 is paired with the other branch's nearest payment, at time 4. The one at time 1 stays
  // unpaired.
  expect(pairMatchingRequests([there(1), there(4), here(5)])).toEqual([there(1), one]);
  expect(pairMatchingRequests([there(4), here(5, 400)])).toHaveLength(2);
  expect(pairMatchingRequests([there(4), here(5, 300, 0)])).toHaveLength(2);
  expect(pairMatchingRequests([there(4, 'declined'), here(5)])).toEqual([]);
});

test('comparing two timeline branches distinguishes refused payments from payments that were acknowledged but lost', () => {
  const fared = (...outcomes: OperationDifference['outcomes']): OperationDifference => ({
    inCurrentRun: paid(1, 1, 300),
    inOtherRun: paid(1, 1, 300),
    outcomes,
  });
  const list = {
    survives: fared('lost', 'ok'),
    succeeds: fared('failed', 'ok'),
    fails: fared('ok', 'failed'),
    vanishes: fared('ok', 'lost'),
    // A payment with an unknown outcome may still have taken effect, so it is classified as `other`, not as `fails`.
    other: fared('ok', 'unknown'),
  };
  const sorts = categorizeDifferences(Object.values(list));
  expect(sorts).toEqual(
    Object.fromEntries(Object.entries(list).map(([sort, one]) => [sort, [one]])),
  );
});

import { expect, test } from 'vitest';
import type { Scenario } from '../../../../src/library.ts';
import { MERGING_SYSTEM } from '../../../../src/course/content/systems/merging/index.ts';
import { partitionedTrains } from '../../../engine/systems/trains-run.ts';
import { logFilterForDisplayedKey } from '../../../../src/playground/inspect/messages/focus-filter.ts';
import { replicaSlotsOf } from '../../../../src/ui/wording/slots.ts';
import { runOf, SECOND, simulated } from '../../../engine/runs.ts';

const { scenario } = MERGING_SYSTEM;
const focusedOn = (service: string, key: string): Scenario => ({
  ...scenario,
  shown: { service, key },
});

test('the event log hides events of services and keys that are not being viewed, but still shows network cuts', () => {
  const simulation = simulated(runOf({ scenario }), 10.5 * SECOND);
  const visibleEvents = (shown: Scenario) =>
    simulation.chronicle.flatMap(logFilterForDisplayedKey(shown));
  for (const [service, key] of [
    ['likes', 'likes'],
    ['shared', 'page'],
  ] as const) {
    const shown = focusedOn(service, key);
    const lines = visibleEvents(shown);
    const own = replicaSlotsOf(shown, service);
    const keys = new Set(lines.flatMap(({ operations }) => operations.map(({ op }) => op.key)));
    expect([...keys]).toEqual([key]);
    expect(lines.every(({ slot }) => slot < 0 || own.includes(slot))).toBe(true);
    expect(lines.some(({ event }) => event.kind === 'cut')).toBe(true);
    expect(lines.length).toBeLessThan(simulation.chronicle.length);
  }
});

test('the event log filters by key when one service stores several keys', () => {
  const run = partitionedTrains('guess');
  const simulation = simulated(run, 29 * SECOND);
  const visibleKeys = (key: string): readonly string[] =>
    simulation.chronicle
      .flatMap(
        logFilterForDisplayedKey({ ...simulation.scenario, shown: { service: 'boards', key } }),
      )
      .flatMap(({ operations }) => operations.map(({ op }) => op.key));
  expect(new Set(visibleKeys('expected'))).toEqual(new Set(['expected']));
  expect(new Set(visibleKeys('platform'))).toEqual(new Set(['platform']));
});

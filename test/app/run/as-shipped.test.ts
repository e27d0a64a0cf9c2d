import { expect, test } from 'vitest';
import { compareDefaults } from '../../../src/app/run/as-shipped.ts';
import { runOf } from '../../engine/runs.ts';

test('a setting is said to be kept only if “As shipped” keeps it', () => {
  const keptWith = (...settings) =>
    compareDefaults(runOf({ mode: 'tunable', settings }))[0]!.setByScenario;
  const hedged = { path: 'hedgedRequests', value: true };
  expect(keptWith(hedged)).toEqual(keptWith(hedged, { path: 'asShipped', value: true }));
  const own = { path: 'services.main.dynamo.suspectAfter', value: 700_000 };
  expect(keptWith(hedged, own)).toHaveLength(keptWith(hedged).length + 1);
});

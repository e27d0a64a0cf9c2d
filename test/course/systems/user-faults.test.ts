/** What a system's figures and controls do after actions that its demos never take. */
import { expect, test } from 'vitest';
import { changesToDisableBugs } from '../../../src/app/run/bugs.ts';
import { enabledBugs } from '../../../src/app/run/fault-status.ts';
import { applySettingChanges } from '../../../src/app/run/tuning.ts';
import { BUILT_IN_SYSTEMS } from '../../../src/course/content/systems/index.ts';
import { evaluateReading } from '../../../src/engine/internal.ts';
import { SECOND, resolved, runOf, simulated } from '../../engine/runs.ts';

const under = (scenario: string, strategy: string) =>
  runOf({ scenario, settings: [{ path: 'strategy', value: strategy }] });

test('orders in a stage are not counted as 0 while their coordinator is down', () => {
  const { readings } = BUILT_IN_SYSTEMS.find(({ scenario }) => scenario.name === 'microservices')!;
  const plain = under('microservices', 'dual-write');
  const crashes = resolved(plain).services['desk']!.hosts.map((host) => ({
    kind: 'crash' as const,
    at: 3 * SECOND,
    host,
  }));
  const valueAt = (seconds: number) =>
    evaluateReading(
      readings['no-lunch']!,
      simulated({ ...plain, interventions: crashes }, seconds * SECOND),
    ).value;
  expect([valueAt(2), valueAt(4)]).toEqual([0, null]);
});

test('a bug that a strategy brings can be removed, and the rest of the strategy stays', () => {
  const run = under('upi', 'hasty');
  expect(enabledBugs(resolved(run))).toHaveLength(1);
  const repaired = applySettingChanges(
    { run, savedTunableSettings: [] },
    changesToDisableBugs(run),
    undefined,
  ).run;
  expect(resolved(repaired).services).toEqual(resolved(under('upi', 'saga')).services);
});

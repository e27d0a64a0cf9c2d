import { expect, test } from 'vitest';
import {
  KPI_TARGET_PRESETS,
  batteryRunsOf,
  checklistAnswersOf,
  simulateIncident,
} from '../../../../src/tools/model.ts';
import type { Run } from '../../../../src/engine/internal.ts';
import type { KpiTargets } from '../../../../src/tools/model.ts';
import { planBattery } from '../../../../src/tools/model/operate/battery.ts';
import { measureFailureFamily } from '../../../../src/tools/model/survival/measure.ts';
import { SECOND } from '../../../engine/runs.ts';
import { timing } from '../survival/layouts.ts';
import { shop } from './shop.ts';

function answerOf(run: Run, targets: KpiTargets = KPI_TARGET_PRESETS.fintech) {
  const plan = planBattery(run);
  const incidents = plan.cases.map((one) =>
    one.test === 'site-loss' ? simulateIncident(one) : null,
  );
  const answers = checklistAnswersOf(plan, batteryRunsOf(plan, incidents), targets, [
    measureFailureFamily({ run, family: 'site', timing }),
  ]);
  return answers.find(({ name }) => name === 'site-loss')!;
}

test.each([
  ['one site', shop({ cities: 1 }), 'pune'],
  [
    'a hub through which the others talk',
    shop({ isLinked: (a, b) => a === 1 || b === 1 }),
    'nagpur',
  ],
  ['a single voter', shop({ service: { raft: { members: ['nashik'] } } }), 'nashik'],
])('the battery names the site that cannot be lost with %s', (_, run, site) => {
  expect(answerOf(run)).toMatchObject({ answer: 'no', run: { failureTargets: [site] } });
});

test('a generous target for outages does not pass two sites that stop each other', () => {
  const generous = { ...KPI_TARGET_PRESETS.fintech, longestOutage: 60 * SECOND };
  expect([2, 3].map((cities) => answerOf(shop({ cities }), generous).answer)).toEqual([
    'no',
    'yes',
  ]);
});

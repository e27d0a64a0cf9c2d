/** What has changed, and what has not, for a released run whose anomalies are now counted differently. */
import { expect, test } from 'vitest';
import '../../src/entries/systems.ts';
import { countOutcomes, createSimulation } from '../../src/engine/internal.ts';
import { readRunFile } from '../../src/formats/scenario/run-file.ts';
import { released } from './fixture.ts';

test('a released run that blamed a right read keeps its hash and its violations, and has one anomaly less', () => {
  const read = readRunFile(released('right-read-blamed.json', '346ab3613'));
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  const simulation = createSimulation({ ...read.file.run, seed: 1 });
  simulation.runUntil(simulation.scenario.duration);
  expect(simulation.traceHash()).toBe('7bec9f80768d1bf7');
  const { verdict, violations } = simulation.measures();
  expect([verdict, violations.length]).toEqual(['violated', 2]);
  // The release counted 1 correct answer, 2 stale reads and 1 other anomaly.
  expect(countOutcomes(simulation).wholeRun).toMatchObject({
    correct: 2,
    staleRead: 2,
    otherAnomaly: 0,
    verdict: 'notLinearizable',
  });
});

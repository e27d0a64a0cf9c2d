// @everyday
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { historyEventsOf } from '../../../src/engine/history/recorder.ts';
import { INITIAL_VERSION_ID } from '../../../src/engine/internal.ts';
import { LinearizabilityChecker } from '../../../src/engine/checker/linearizability.ts';
import { subjectOfViolation } from '../../../src/engine/measure/violation-subject.ts';
import { historyOf } from '../history/history-records.ts';
import { forAll } from '../../for-all.ts';

test('every violation, except a read of a never-written value, is traced to an operation that missed a write', async () => {
  const counts = { fork: 0, stale: 0, backwards: 0, order: 0 };
  const numbers = fc.array(fc.nat(1_000_000), { minLength: 40, maxLength: 200, size: 'max' });
  await forAll(1000, numbers, (ns) => {
    const history = historyOf(ns);
    const checker = new LinearizabilityChecker();
    for (const event of historyEventsOf(history.records)) {
      const violation = checker.push(event);
      if (!violation || violation.kind === 'thin-air') continue;
      counts[violation.kind]++;
      const { reader, missedVersion } = subjectOfViolation(violation, history, () => undefined);
      expect(reader?.seen).toBeDefined();
      expect(missedVersion).toBeDefined();
      expect(reader!.seen!.id).not.toBe(missedVersion);
      if (missedVersion === INITIAL_VERSION_ID) continue;
      expect(history.operation(missedVersion!)!.invokedIndex).toBeLessThan(reader!.finishedIndex);
    }
  });
  expect(Math.min(...Object.values(counts))).toBeGreaterThan(10);
});

import { expect, test } from 'vitest';
import { judgedRequestOf } from '../../../../src/engine/analysis/outcomes.ts';
import { isAnomaly } from '../../../../src/engine/measure/outcomes/judge.ts';
import { forAll } from '../../../for-all.ts';
import { sized } from '../../../tiers.ts';
import { simulated } from '../../runs.ts';
import { REPAIRED_BY, drawnRuns } from './drawn-runs.ts';
import { AnswerRecount } from './recount.ts';

test('a read of the true balance is never blamed, and a violated run always blames somebody', async () => {
  let violatedRuns = 0;
  await forAll(sized(40, 1500), drawnRuns(), (run) => {
    const simulation = simulated(run, REPAIRED_BY);
    const recount = new AnswerRecount(simulation);
    const outcomeOf = (answer) => judgedRequestOf(simulation, answer).outcome;
    for (const read of recount.answers.filter(({ op }) => op.f === 'read')) {
      const trueBalance = recount.opening - recount.knownBefore(read.finishedIndex + 1);
      if (recount.toldIn(read) === trueBalance)
        expect(outcomeOf(read), `a read of the true balance, ${trueBalance}`).toBe('correct');
    }
    if (simulation.measures().verdict !== 'violated') return;
    violatedRuns++;
    expect(recount.answers.map(outcomeOf).some(isAnomaly)).toBe(true);
  });
  expect(violatedRuns).toBeGreaterThan(5);
});

// @everyday
import { expect, test } from 'vitest';
import { parseLessonFile } from '../../../../src/course/lesson/links.ts';

const read = (step: object) =>
  parseLessonFile(
    JSON.stringify({
      version: 1,
      id: 'own',
      startsAt: '1 s',
      run: { scenario: 'mumbai', mode: 'cp', seed: 7 },
      steps: [step],
    }),
  );
const cut = { after: '10 ms', kind: 'cut', fibres: ['harbour'] };
const solvedBy = (solution: object) => ({
  exercise: { goal: [['largestSide', '<=', 4]], allowed: ['cut'], maxInterventions: 1, solution },
});

test('a lesson file writes a solution with the field names and units of a step', () => {
  const solution = { interventions: [{ ...cut, after: 10_000 }], duration: 1_000_000 };
  expect(read(solvedBy({ interventions: [cut], duration: '1 s' }))).toMatchObject({
    value: { steps: [{ exercise: { solution } }] },
  });
});

test.each([
  ['a solution that changes a fixed mode', solvedBy({ mode: 'ap' }), /solution$/],
  [
    'a solution with too many actions',
    solvedBy({ interventions: [cut, { ...cut, after: 0 }], duration: '1 s' }),
    /solution$/,
  ],
  ['a solution that acts after its end', solvedBy({ interventions: [cut] }), /solution.*0\.after$/],
  [
    'a solution that cuts an unknown cable',
    solvedBy({ interventions: [{ ...cut, fibres: ['none'] }], duration: '1 s' }),
    /solution.*fibres/,
  ],
  [
    'a view of an unknown replica',
    { mechanism: { view: 'log', hosts: ['pune'] } },
    /mechanism\.hosts\.0$/,
  ],
  ['a step that compares with itself', { comparesWith: 0 }, /comparesWith$/],
])('%s is refused, with its field', (_, step, path) => {
  const lesson = read(step);
  expect(!lesson.ok && lesson.problem.path).toMatch(path);
});

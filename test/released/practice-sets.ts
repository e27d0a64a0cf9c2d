/** What a practice question asks, without its wording. */
import { createHash } from 'node:crypto';
import { canonicalJson } from '../../src/formats/lesson/exercise-rules.ts';
import type { Scenario } from '../../src/engine/internal.ts';
import { measurementInputsOf } from '../../src/course/learn/practice/question.ts';
import type { PracticeQuestion } from '../../src/course/learn/practice/question.ts';

/** A hash of the options in their order, each with the settings, faults and requests of its run. */
export function hashOfQuestions(questions: readonly PracticeQuestion[]): string {
  const runs = questions.map((question) =>
    measurementInputsOf(question).map(({ moment: { run, until } }, index) => [
      question.options[index]!.id,
      (run.scenario as Scenario).services,
      run.seed,
      run.interventions,
      until,
    ]),
  );
  // The release hashed these fields under the names that they had then.
  const asReleased = JSON.stringify(runs)
    .replaceAll('"request":', '"act":')
    .replaceAll('"rawTimestamps":', '"bareClock":')
    .replaceAll('"timestampSource":', '"stamp":');
  return createHash('sha256')
    .update(canonicalJson(JSON.parse(asReleased)))
    .digest('hex')
    .slice(0, 8);
}

/** What the screen needs of the form of lessons; nothing of it simulates. */
import { resolveScenario } from '../../engine/index.ts';
import type { Run, Scenario } from '../../engine/index.ts';

export {
  LESSON_LIMITS,
  READINGS,
  allMet,
  cellsOf,
  isMet,
  isNamed,
  isSound,
  readingOf,
  readingsIn,
  scenesOf,
} from '../../engine/index.ts';

/** The scenario of a lesson's run, which has been judged before. */
export function scenarioOf(run: Run): Scenario {
  const scenario = resolveScenario(run);
  if (!scenario.ok) throw new Error(`${scenario.problem.path}: ${scenario.problem.kind}`);
  return scenario.value;
}

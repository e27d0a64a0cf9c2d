/** Converts the interventions and setting changes of a run to the steps of a recorded demo. */
import { withoutPaymentTrigger } from '../../engine/internal.ts';
import { LESSON_LIMITS } from '../../formats/lesson/types.ts';
import { isEqualIgnoringKeyOrder } from '../../formats/lesson/exercise-rules.ts';
import { MAX_DRAFT_STEPS } from '../model.ts';
import type { Intervention, Micros, Run } from '../../engine/internal.ts';
import type { RecordedDemo, RecordedStep } from '../model.ts';
import { SCENARIO_START_TIME } from '../../app/run/first-run.ts';
import { MAX_RUN_TIME } from '../../app/run/pacing.ts';

/**
 * The default length of a step that sends a request. It exceeds the client's timeout, so that the
 * request has an outcome.
 */
const REQUEST_DURATION: Micros = 1_200_000;
/**
 * The default length of any other step. It is long enough for an election after a fault, and for
 * replicas to converge after a repair.
 */
const FAULT_DURATION: Micros = 4_000_000;

export const EMPTY_STEP: RecordedStep = { caption: '', interventions: [], duration: 0 };

export function stepOfInterventions(timed: readonly Intervention[]): RecordedStep {
  // An intervention may be triggered when a payment reaches a certain stage. Remove such triggers,
  // because they identify the payment by an absolute time, which would be wrong once the step is
  // moved.
  const interventions = timed
    .map(withoutPaymentTrigger)
    .map(({ at, ...rest }) => ({ after: at - timed[0]!.at, ...rest }));
  const { after, kind } = interventions.at(-1)!;
  const duration = after + (kind === 'invoke' ? REQUEST_DURATION : FAULT_DURATION);
  return { caption: '', interventions, duration };
}

/**
 * Builds a demo that replays exactly this run. An action for which `startsStep` returns false joins
 * the previous step.
 */
export function demoOfRun(
  source: Run,
  shown: RecordedDemo['shown'],
  startsStep: (at: Micros) => boolean = () => true,
): RecordedDemo {
  const { interventions, engineRevision: _, ...run } = source;
  const times = [...new Set(interventions.map(({ at }) => at))]
    .filter((at, index) => index === 0 || startsStep(at))
    .slice(0, MAX_DRAFT_STEPS - 1);
  const startsAt = times[0] === undefined ? SCENARIO_START_TIME : times[0] - 1;
  let clock = startsAt;
  const steps = times.map((first, index) => {
    const next = times[index + 1] ?? MAX_RUN_TIME + 1;
    const step = stepOfInterventions(interventions.filter(({ at }) => at >= first && at < next));
    const delay = first - 1 - clock;
    const duration = Math.min(step.duration, next - first);
    clock += delay + duration;
    return { ...step, duration, delay };
  });
  return { run, startsAt, ...(shown && { shown }), steps: [EMPTY_STEP, ...steps] };
}

/**
 * Compares the runs `before` and `now`, ignoring their interventions. Returns the fields of `now`
 * that differ, or null if none do.
 */
export function changedRunFields(before: Run, now: Run): NonNullable<RecordedStep['run']> | null {
  const fields = (['scenario', 'mode', 'settings', 'seed'] as const).filter(
    (field) => now[field] !== undefined && !isEqualIgnoringKeyOrder(before[field], now[field]),
  );
  return fields.length === 0
    ? null
    : Object.fromEntries(fields.map((field) => [field, now[field]]));
}

/**
 * Merges two consecutive steps into one that produces the same run. Returns null if either step has
 * no action, if both have a question, or if the result would exceed a limit.
 */
export function mergeSteps(first: RecordedStep, second: RecordedStep): RecordedStep | null {
  const offset = first.duration + (second.delay ?? 0);
  const caption = `${first.caption} ${second.caption}`.trim();
  const interventions = [
    ...first.interventions,
    ...second.interventions.map((intervention) => ({
      ...intervention,
      after: offset + intervention.after,
    })),
  ];
  const question = first.question ?? second.question;
  const fits =
    [first, second].every((step) => step.interventions.length > 0) &&
    !(first.question && second.question) &&
    caption.length <= LESSON_LIMITS.text &&
    interventions.length <= LESSON_LIMITS.interventions;
  const duration = offset + second.duration;
  return fits
    ? { ...first, caption, interventions, duration, ...(question && { question }) }
    : null;
}

/**
 * Merges a new cut or repair into `step`, so that cables tapped in quick succession become one
 * action. Returns null unless `step` consists of a single action of the same kind.
 */
export function mergeCableActions(
  step: RecordedStep,
  added: readonly Intervention[],
): RecordedStep | null {
  const [first, second, ...others] = [...step.interventions, ...added];
  if (step.interventions.length !== 1 || others.length > 0 || step.caption !== '') return null;
  if ((first?.kind !== 'cut' && first?.kind !== 'heal') || second?.kind !== first.kind) return null;
  const fibres = [...new Set([...first.fibres, ...second.fibres])];
  return { ...step, interventions: [{ after: 0, kind: first.kind, fibres }] };
}

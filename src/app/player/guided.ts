/**
 * Selectors for guided play, in which the player runs a script such as the opening (the
 * introduction), a lesson or a demo. `state.guided` is null in free play.
 */
import { ANSWER_LESSON_ID_PREFIX } from '../../formats/lesson/answer-prefix.ts';
import { areAllConditionsMet } from '../../engine/internal.ts';
import type { LessonPosition } from '../../formats/link/link.ts';
import type { RevealableControl, GuidedState, PlayerState, Prompt, Script } from './script.ts';

/** Returns true while the opening, the guided introduction for a first visit, is playing. */
export const inOpening = ({ guided }: PlayerState): boolean => guided?.script.kind === 'opening';
export const inLesson = ({ guided }: PlayerState): boolean => guided?.script.kind === 'lesson';
export const isPlayingRecording = ({ guided }: PlayerState): boolean =>
  guided?.script.kind === 'recording';

export const currentPrompt = ({ guided }: PlayerState): Prompt | null => guided?.prompt ?? null;
export const isScriptOver = (state: PlayerState): boolean => currentPrompt(state) === 'exit';

/**
 * Returns the value of the `data-step` attribute, which selects the screen's layout. Only the
 * opening changes the layout from step to step.
 */
export const screenLayoutStepId = (state: PlayerState): string =>
  inOpening(state) ? state.guided!.step.id : 'free';

/** Returns the id of the demo that is playing or showing its ending, or null if there is none. */
export const currentDemoId = ({ guided }: PlayerState): string | null =>
  guided?.script.kind === 'demo' ? guided.script.id : null;

export const currentLessonPosition = ({ guided }: PlayerState): LessonPosition | null =>
  guided?.step.lessonPlace ?? null;

/**
 * Returns true while the app plays an answer, which is a lesson that answers one question or
 * explains one safeguard, bug or database.
 */
export function isPlayingScriptedAnswer(state: PlayerState): boolean {
  const source = currentLessonPosition(state)?.source;
  return typeof source === 'string' && source.startsWith(ANSWER_LESSON_ID_PREFIX);
}

/** Returns true if the script accepts the user's actions only as answers to its prompts. */
export const isInputPrompted = ({ guided }: PlayerState): boolean =>
  guided?.script.inputMode === 'prompted';

/**
 * Returns true if the script rejects the user's changes to the run, as a lesson does outside its
 * exercises.
 */
export const isInputLocked = ({ guided }: PlayerState): boolean =>
  guided?.script.inputMode === 'locked' && guided.stopAt !== null;

/**
 * Returns true if the current step is waiting for the user to perform an action. If the step also
 * asks for a prediction, the prediction must be made first.
 */
export const isActionAwaited = ({ guided }: PlayerState): boolean =>
  guided?.phase === 'waiting' &&
  guided.step.accept !== undefined &&
  (guided.prompt !== 'answer' || guided.chosenOption !== null);

/**
 * Returns true while the script narrates events at fixed times in the run. This holds in a demo,
 * and in a lesson outside its exercises.
 */
export const isNarrated = ({ guided }: PlayerState): boolean =>
  guided !== null && guided.script.inputMode !== 'prompted' && guided.stopAt !== null;

/**
 * Returns true until the opening shows its first prompt. Up to that point, the opening plays
 * without any lazy-loaded code.
 */
export const isBeforeFirstPrompt = ({ guided }: PlayerState): boolean =>
  guided?.script.kind === 'opening' &&
  guided.index < guided.script.steps.findIndex(({ prompt }) => prompt);

/**
 * Returns the amount that the current prompt asks `client` to pay, or null if the prompt asks for
 * no such payment.
 */
export function promptedAmount({ guided }: PlayerState, client: string): number | null {
  const action = guided?.prompt === 'pay' ? guided.step.actions?.[0] : undefined;
  if (action?.kind !== 'invoke' || action.client !== client || action.request.kind !== 'change')
    return null;
  return action.request.change.kind === 'pay' ? action.request.change.amount : null;
}

const FREE_PLAY_CONTROLS: readonly RevealableControl[] = ['mode', 'verdict', 'refusals'];

/**
 * Returns true if `control` is visible. During a script this depends on the current step. Free play
 * shows the controls in `FREE_PLAY_CONTROLS`.
 */
export function isControlRevealed({ guided }: PlayerState, control: RevealableControl): boolean {
  // While the user is asked for a prediction, do not mark the replicas that refuse requests. The
  // marks would reveal the answer.
  if (control === 'refusals' && guided?.prompt === 'answer') return false;
  if (!guided?.step.reveals) return FREE_PLAY_CONTROLS.includes(control);
  return guided.step.reveals.some((reveal) =>
    typeof reveal === 'string'
      ? reveal === control
      : reveal.control === control && areAllConditionsMet(reveal.if, guided.readings),
  );
}

/** Returns the player's state at the start of step `index` of `script`. */
export function guidedStateAtStep(script: Script, index: number): GuidedState {
  const step = script.steps[index]!;
  return {
    script,
    index,
    step,
    stepGeneration: 0,
    phase: 'waiting',
    prompt: step.prompt ?? null,
    caption: step.caption ?? null,
    readings: {},
    chosenOption: null,
    isVerdictUnread: false,
    stopAt: step.start?.at ?? null,
  };
}

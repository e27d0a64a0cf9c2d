/** What the rest of the app may ask about guided play. */
import { ANSWER_PREFIX } from '../../formats/lesson/answer-prefix.ts';
import { allMet } from '../../engine/internal.ts';
import type { LessonPlace } from '../../formats/link/link.ts';
import type { Control, Guided, PlayerState, Prompt, Script } from './script.ts';

export const inOpening = ({ guided }: PlayerState): boolean => guided?.script.kind === 'opening';
export const inLesson = ({ guided }: PlayerState): boolean => guided?.script.kind === 'lesson';
export const isRecording = ({ guided }: PlayerState): boolean =>
  guided?.script.kind === 'recording';

export const promptOf = ({ guided }: PlayerState): Prompt | null => guided?.prompt ?? null;
export const isScriptOver = (state: PlayerState): boolean => promptOf(state) === 'exit';

/** The stage's `data-step`. Only the opening changes the layout from step to step. */
export const layoutStepOf = (state: PlayerState): string =>
  inOpening(state) ? state.guided!.step.id : 'free';

/** The demo that is playing or showing its ending. */
export const demoIdOf = ({ guided }: PlayerState): string | null =>
  guided?.script.kind === 'demo' ? guided.script.id : null;

export const currentLessonPlace = ({ guided }: PlayerState): LessonPlace | null =>
  guided?.step.lessonPlace ?? null;

/** True in the scene that answers a question, or shows a safeguard, a bug or a database. */
export function inAnswer(state: PlayerState): boolean {
  const source = currentLessonPlace(state)?.source;
  return typeof source === 'string' && source.startsWith(ANSWER_PREFIX);
}

export const isInputPrompted = ({ guided }: PlayerState): boolean =>
  guided?.script.inputMode === 'prompted';

export const isInputLocked = ({ guided }: PlayerState): boolean =>
  guided?.script.inputMode === 'locked' && guided.stopAt !== null;

/** True if doing what the step asks for answers its prompt. A prediction must be made first. */
export const isActionAwaited = ({ guided }: PlayerState): boolean =>
  guided?.phase === 'waiting' &&
  guided.step.accept !== undefined &&
  (guided.prompt !== 'answer' || guided.chosenOption !== null);

/** True while captions tell of set moments of the run: in a demo, and in a lesson but for its exercises. */
export const isNarrated = ({ guided }: PlayerState): boolean =>
  guided !== null && guided.script.inputMode !== 'prompted' && guided.stopAt !== null;

/** Until the opening first asks for something, it plays without any lazy-loaded code. */
export const isBeforeFirstPrompt = ({ guided }: PlayerState): boolean =>
  guided?.script.kind === 'opening' &&
  guided.index < guided.script.steps.findIndex(({ prompt }) => prompt);

/** The amount that the prompt asks this client to pay. */
export function promptedAmount({ guided }: PlayerState, client: string): number | null {
  const action = guided?.prompt === 'pay' ? guided.step.actions?.[0] : undefined;
  if (action?.kind !== 'invoke' || action.client !== client || action.request.kind !== 'change')
    return null;
  return action.request.change.kind === 'pay' ? action.request.change.amount : null;
}

const IN_FREE_PLAY: readonly Control[] = ['mode', 'verdict', 'refusals'];

export function isRevealed({ guided }: PlayerState, control: Control): boolean {
  // Replicas marked as refusing would give the answer away.
  if (control === 'refusals' && guided?.prompt === 'answer') return false;
  if (!guided?.step.reveals) return IN_FREE_PLAY.includes(control);
  return guided.step.reveals.some((reveal) =>
    typeof reveal === 'string'
      ? reveal === control
      : reveal.control === control && allMet(reveal.if, guided.readings),
  );
}

/** A script at one of its steps, before anything has happened in it. */
export function guidedAt(script: Script, index: number): Guided {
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

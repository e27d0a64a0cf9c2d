/**
 * Makes a deck of slides from the lesson, talk or demo that is playing. It drives the player
 * through every step, captures each result, and finally restores the user's position.
 */
import { lessonControllerOf } from '../lesson/lessons.ts';
import { isExerciseDone } from '../lesson/progress.ts';
import { setDialStop } from '../../app/player/dial-stops.ts';
import type { Script } from '../../app/player/script.ts';
import type { App } from '../../app/state/app.ts';
import type { State } from '../../app/state/state.ts';
import { captureSlide } from './capture.ts';
import type { CaptureContext, Slide } from './capture.ts';
import { withTalkIntroAndSummary } from './talk-cards.tsx';
import { waitUntil } from './wait.ts';

/**
 * Returns the indexes of the steps that define their own starting run, and so can be shown
 * directly.
 */
const printableSteps = ({ steps }: Script): number[] =>
  steps.flatMap(({ start }, index) => (start ? [index] : []));

function finishStep({ store, player }: App, signal?: AbortSignal): Promise<void> {
  player.finish();
  return waitUntil(() => {
    const { guided, summary, playhead } = store.getState();
    if (!guided) throw new Error('the script has ended');
    return guided.phase === 'done' && summary.time === playhead;
  }, signal);
}

/**
 * Shows the end of the solution to the current step's exercise. Returns false if there is no
 * solution to show.
 */
async function showSolution(app: App, signal: AbortSignal): Promise<boolean> {
  const { grader } = lessonControllerOf(app);
  if (!grader.showSolution()) return false;
  const { shownSolution, shownProofRun } = grader.store.getState();
  const shown = shownSolution ?? shownProofRun;
  if (shown) app.player.playExcerpt({ run: shown.run, at: shown.until }, shown.until);
  await waitUntil(() => isExerciseDone(grader.store.getState()), signal);
  return true;
}

/**
 * Returns the player to the step that the user was at, with their answer or their attempt at its
 * exercise.
 */
async function restore(app: App, { guided, run, playhead }: State): Promise<void> {
  const { player, actions, store } = app;
  if (!guided || store.getState().guided?.script !== guided.script) return;
  if (!guided.step.start) {
    player.goTo(guided.index - 1);
    await finishStep(app);
  }
  player.goTo(guided.index);
  setDialStop(app, guided.dialStop ?? 0);
  if (guided.chosenOption !== null) player.choose(guided.chosenOption);
  if (guided.phase === 'waiting') return;
  // If the step had finished, finish it again, unless the script allows free input, as a system's
  // demo does. Finishing pauses the step until the next click, but such a demo must keep playing.
  if (guided.phase === 'done' && guided.script.inputMode !== 'free') await finishStep(app);
  if (guided.stopAt === null) actions.showRun(run, playhead);
  else actions.seekAndPause(playhead);
}

/** Plays through the open lesson, talk or demo, and captures its steps as slides. */
export async function captureDeck(
  capture: CaptureContext,
  onProgress: (share: number) => void,
): Promise<Slide[]> {
  const { shell, signal } = capture;
  const { app } = shell;
  const { store, player } = app;
  // Wait until the script has really started. A system's demo first shows a placeholder step
  // (`question`) while its run is being planned.
  await waitUntil(
    () => ![undefined, 'question'].includes(store.getState().guided?.step.id),
    signal,
  );
  const before = store.getState();
  const { script } = before.guided!;
  const steps = printableSteps(script);
  const talkMinutes = script.steps[0]!.lessonPlace?.talkMinutes ?? 0;
  const isTalk = talkMinutes > 0;
  const slides: Slide[] = [];
  let previous = '';
  const addPage = async (): Promise<void> => {
    const slide = await captureSlide(capture, slides.length + (isTalk ? 2 : 1));
    // Skip a slide that repeats the previous one. This happens when a demo has no closing text and
    // so ends on its last step.
    const { playhead, guided } = store.getState();
    const content = `${playhead} ${guided?.dialStop} ${slide.description}`;
    if (content !== previous) slides.push(slide);
    previous = content;
  };
  player.isStepping = true;
  try {
    for (const [done, index] of steps.entries()) {
      onProgress(done / steps.length);
      if (store.getState().guided?.script !== script) throw new Error('the script was left');
      player.goTo(index);
      const { prompt, pauseMs, isVerdict, dialStops = 1 } = script.steps[index]!;
      // Some steps only prompt for an action and then advance at once (`leadsOn`). Such a step gets
      // one slide, for its prompt. The next step's slide shows the action's result.
      const leadsOn = prompt !== undefined && pauseMs === 0;
      const isReplacedByResult = isTalk && prompt !== undefined && isVerdict;
      if (prompt === 'answer' || leadsOn || isReplacedByResult) await addPage();
      if (leadsOn) continue;
      await finishStep(app, signal);
      for (let stop = 0; stop < dialStops; stop++) {
        setDialStop(app, stop);
        await addPage();
      }
      if (isTalk && (await showSolution(app, signal))) await addPage();
    }
    return isTalk ? await withTalkIntroAndSummary(capture, talkMinutes, slides) : slides;
  } finally {
    await restore(app, before).finally(() => (player.isStepping = false));
  }
}

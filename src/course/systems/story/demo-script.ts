/**
 * Converts a planned demo of a system into a script for the player. The plan lists "moments", which
 * are the simulated times that have a caption. The script has one step that plays up to each
 * moment, and a final step for the ending.
 */
import type { Script, ScriptState, ScriptStep } from '../../../app/player/script.ts';
import type { App } from '../../../app/state/app.ts';
import { isSameRun, SECOND } from '../../../engine/internal.ts';
import type { Micros, Run, DemoMoment, DemoPlan, Demo } from '../../../engine/internal.ts';

export interface PlannedDemo {
  readonly demo: Demo;
  readonly plan: DemoPlan;
}

/**
 * How long playback pauses at each step, so that the user can read the caption and look at the
 * picture.
 */
const READING_MS = 2500;
/**
 * Limits on the real time, in seconds, that playback takes from one step to the next. The speed is
 * normally chosen to take at most `usual`. A demo may ask for its own speed, which is used only if
 * it takes at most `most`.
 */
const SECONDS_BETWEEN = { usual: 3, most: 6 };
const SPEEDS = [1 / 100, 1 / 40, 1 / 20, 1 / 10, 1 / 4, 1 / 2, 1, 2, 4, 10, 20];
/**
 * The most simulated time that is played between two steps. If the gap is longer, its beginning is
 * skipped.
 */
const MAX_PLAYED_GAP: Micros = 60 * SECOND;

function speedOver(length: Micros, wanted: number | null): number {
  const seconds = length / SECOND;
  if (wanted !== null && seconds / wanted <= SECONDS_BETWEEN.most) return wanted;
  return SPEEDS.find((speed) => seconds / speed <= SECONDS_BETWEEN.usual) ?? SPEEDS.at(-1)!;
}

export const demoMomentsOf = ({ steps, end }: DemoPlan): DemoMoment[] => [...steps, end];

/**
 * Jumps to the step at `index` and pauses there. An index one past the last step means the demo's
 * ending.
 */
export function seekDemoStep({ player, actions }: App, plan: DemoPlan, index: number): void {
  player.goTo(index);
  actions.seekAndPause(demoMomentsOf(plan)[index]!.at);
}

/**
 * Skips to the step after the one at index `shown`. Does nothing if the player is still seeking, or
 * has already reached that step.
 */
export function skipToNextDemoStep(app: App, plan: DemoPlan, shown: number): void {
  const { isSeeking, playing, playhead, guided } = app.store.getState();
  const index = shown + 1;
  if (isSeeking || (guided!.index >= index && playhead === demoMomentsOf(plan)[index]!.at)) return;
  seekDemoStep(app, plan, index);
  app.actions.play(playing);
}

export function seekDemoTime({ player, actions }: App, plan: DemoPlan, time: Micros): void {
  player.goTo(demoMomentsOf(plan).findIndex(({ at }) => at >= time));
  actions.seekAndPause(time);
}

/**
 * Returns true if the user has changed the run or started a comparison, which ends the scripted
 * demo.
 */
const isTakenOver = (now: ScriptState, before: ScriptState, run: Run): boolean =>
  now.comparedRuns.length > before.comparedRuns.length ||
  (now.run !== before.run && !isSameRun(now.run, run));

export function demoScript(
  app: App,
  { demo, plan }: PlannedDemo,
  hooks: { readonly onWatched: () => void; readonly onExit: () => void },
): Script {
  const { store, actions, player } = app;
  const moments = demoMomentsOf(plan);
  const steps = moments.map(({ at, run, speed }, index): ScriptStep => {
    const previous = moments[index - 1];
    // If this step has a different run than the previous step, jump straight to its time instead of
    // playing up to it. Otherwise the previous caption would stay on screen during playback, over a
    // run that it does not describe.
    const from =
      previous && previous.run !== run
        ? at
        : Math.max(previous?.at ?? demo.from, at - MAX_PLAYED_GAP);
    return {
      id: String(index),
      start: { at: from },
      until: { at },
      pauseMs: index < plan.steps.length ? READING_MS : 0,
      isVerdict: at === plan.end.at,
      onEnter() {
        if (!isSameRun(store.getState().run, run)) actions.openRun(run, from);
        actions.setSpeed(at > from ? speedOver(at - from, speed) : 1);
      },
      onDone() {
        if (at === plan.end.at) hooks.onWatched();
      },
    };
  });
  return {
    kind: 'demo',
    id: demo.id,
    inputMode: 'free',
    steps: [
      ...steps,
      { id: 'ending', prompt: 'exit', isVerdict: true, onEnter: () => actions.play(false) },
    ],
    onStateChange(now, before) {
      const { index, prompt } = now.guided!;
      const { run, at } = moments[index] ?? plan.end;
      const { playhead } = now;
      if (isTakenOver(now, before, run)) return player.stop();
      if (prompt === 'exit' && now.playing && !before.playing) return player.goTo(0);
      // Keep the current step in sync when the playhead is moved from elsewhere, such as by Inspect
      // or the arrow keys.
      const isInStep = playhead >= (moments[index - 1]?.at ?? 0) && playhead <= at;
      if (isInStep || playhead === before.playhead || now.violationMoment !== null) return;
      if (playhead > plan.end.at) player.stop();
      else seekDemoTime(app, plan, playhead);
    },
    onExit() {
      actions.setSpeed('auto');
      hooks.onExit();
    },
  };
}

/**
 * Returns a script that holds a demo's run at its start, while the page introduces the demo or asks
 * for a prediction.
 */
export function openingQuestionScript(
  { player }: App,
  { demo, plan }: PlannedDemo,
  hooks: { readonly onPlay: () => void; readonly onExit: () => void },
): Script {
  const { run } = demoMomentsOf(plan)[0]!;
  return {
    kind: 'demo',
    id: demo.id,
    inputMode: 'free',
    steps: [{ id: 'question', start: { at: demo.from }, prompt: 'answer' }],
    onStateChange(now, before) {
      if (isTakenOver(now, before, run)) player.stop();
      else if (now.playing && !before.playing) hooks.onPlay();
    },
    onEnd: hooks.onPlay,
    onExit: hooks.onExit,
  };
}

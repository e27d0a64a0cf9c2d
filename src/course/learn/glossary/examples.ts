import { lessonControllerOf } from '../../lesson/lessons.ts';
import { builtInLesson } from '../../lesson/talks.ts';
import { openExampleRun, type ExampleRun } from './small-runs.ts';
import type { ShellContext } from '../../../ui/kit/context.ts';
import { storyControllerOf } from '../../systems/story/story.ts';

export type GlossaryExample =
  | { readonly lesson: string; readonly step: number }
  | { readonly system: string; readonly demoId: string }
  | ExampleRun;

/**
 * Opens a glossary term's example, which is a lesson step, a system's demo or a short scripted run.
 * `watch` is the caption to show with a scripted run.
 */
export function openGlossaryExample(
  shell: ShellContext,
  example: GlossaryExample,
  watch: string,
): void {
  const { app } = shell;
  if ('lesson' in example) {
    lessonControllerOf(app).start({
      lesson: builtInLesson(example.lesson)!,
      stepIndex: example.step,
    });
  } else if ('system' in example) {
    storyControllerOf(shell).openDemo(example.system, example.demoId);
  } else openExampleRun(app, example, watch);
}

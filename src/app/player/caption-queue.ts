import type { State } from '../state/state.ts';
import type { Step } from './script.ts';

/** Takes from `queue` the steps whose captions are due, and returns the caption to show. */
export function dueCaption(queue: Step[], state: State, current: string | null): string | null {
  const [step] = queue;
  if (!step || step.captionWhen?.(state) === false) return current;
  queue.shift();
  return step.captionWhen ? step.caption! : dueCaption(queue, state, step.caption!);
}

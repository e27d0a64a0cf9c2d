import { SECOND } from '../../../engine/internal.ts';
import { count } from '../../../ui/text/format.ts';
import { useApp } from '../../../ui/kit/context.ts';
import { useStory } from './use-story.ts';

/**
 * In free play, counts down the seconds until the demo's events begin. Free play starts earlier
 * than the demo does, and in some systems nothing happens during that gap. The countdown is shown
 * only if the system has a `countdown` text.
 */
export function Countdown() {
  const { demo, message } = useStory();
  const seconds = useApp(({ playhead }) =>
    Math.max(0, Math.ceil(((demo?.from ?? 0) - playhead) / SECOND)),
  );
  const template = message('countdown');
  if (!template || seconds === 0) return null;
  return (
    <p className="story-countdown" role="timer">
      {template.replace('#', count(seconds))}
    </p>
  );
}

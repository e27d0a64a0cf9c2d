/** The end of the beginner's path: what its lessons showed, and where to go from there. */
import { BEGINNER_PATH, NUMBERED } from '../../../store/lesson/talks.ts';
import { useActions } from '../../base/context.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { titleOf } from '../../told/lesson-text.ts';
import { Terms } from './card.tsx';
import { useLessonTongue, usePlayer } from './kit.ts';

const NEXT = NUMBERED[BEGINNER_PATH.length]!;

export function RecapPanel() {
  const tongue = useLessonTongue();
  const player = usePlayer();
  const actions = useActions();
  if (!tongue) return null;
  const { recap: says, lesson } = tongue.says;
  return (
    <Panel title={says.title}>
      <div className="learn-card">
        <p>{says.lead}</p>
        <Terms terms={says.points} />
      </div>
      <div className="panel-buttons learn-buttons learn-onward">
        <button type="button" className="button" onClick={() => actions.openPanel('interview')}>
          {says.interview}
        </button>
        <button
          type="button"
          className="button quiet"
          onClick={() => player.start({ lesson: NEXT, step: 0 })}
        >
          {lesson.next}: {titleOf(tongue, NEXT)}
        </button>
      </div>
    </Panel>
  );
}

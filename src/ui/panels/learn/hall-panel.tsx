/** For a class: a talk that a clicker leads through, the teacher's sheet, and the handout. */
import { useState } from 'react';
import type { Lesson } from '../../../engine/index.ts';
import { TALKS, stopsOf } from '../../../store/lesson/talks.ts';
import { useScreen, useShell } from '../../base/context.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { titleOf } from '../../told/lesson-text.ts';
import { enterRoom } from '../room/room.ts';
import { usePageAddress } from '../share/page-address.ts';
import { ReachNote } from '../share/reach-note.tsx';
import { Handout, Sheet } from './handout.tsx';
import { useLessonTongue, usePlayer, useProgress } from './kit.ts';
import './learn.css';

const wholeOf = (lesson: Lesson) => lesson.steps.map((_, step) => ({ lesson, step }));

export function HallPanel() {
  const tongue = useLessonTongue();
  const shell = useShell();
  const address = usePageAddress();
  const isOnWall = useScreen(({ room }) => room);
  const player = usePlayer();
  const { lesson, talk: running } = useProgress();
  // 0: the lesson that is open.
  const [talk, setTalk] = useState<number>(lesson ? running : 20);
  const [printed, setPrinted] = useState<{ readonly forTeacher: boolean } | null>(null);
  if (!tongue) return null;
  const { hall: says } = tongue.says;
  const stops = talk === 0 && lesson ? wholeOf(lesson) : stopsOf(talk);
  const choose = (minutes: number): void => {
    setTalk(minutes);
    // The answers that were printed are those of the other talk.
    setPrinted(null);
  };
  const start = (): void => {
    player.start(stops[0]!, talk);
    enterRoom(shell, () => talk > 0 && shell.app.actions.openPanel('intro'));
  };
  return (
    <Panel title={says.title}>
      <fieldset className="learn-lengths">
        <legend>{says.length}</legend>
        {[...TALKS, ...(lesson ? [0] : [])].map((n) => (
          <label key={n} className="choice">
            <input type="radio" name="talk" checked={n === talk} onChange={() => choose(n)} />
            {n === 0 ? titleOf(tongue, lesson!) : says.minutes({ n })}
          </label>
        ))}
      </fieldset>
      <p>{says.how}</p>
      <div className="panel-buttons learn-buttons">
        <button type="button" className="button" onClick={start}>
          {says.start}
        </button>
        {[false, true].map((forTeacher) => (
          <button
            key={String(forTeacher)}
            type="button"
            className="button quiet"
            onClick={() => setPrinted({ forTeacher })}
          >
            {forTeacher ? says.printOwn : says.print}
          </button>
        ))}
      </div>
      <ReachNote address={address} />
      {printed && <Handout {...{ tongue, talk, stops, asked: printed }} />}
      <p className="second">{says.before}</p>
      {talk > 0 && !isOnWall && <Sheet tongue={tongue} talk={talk} />}
    </Panel>
  );
}

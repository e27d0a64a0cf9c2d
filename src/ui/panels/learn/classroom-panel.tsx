import { useState } from 'react';
import type { Lesson } from '../../../engine/index.ts';
import { TALKS, stopsOf } from '../../../store/lesson/talks.ts';
import { useScreen, useShell } from '../../base/context.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { titleOf } from '../../text/lesson-text.ts';
import { Button, QuietButton } from '../../base/buttons.tsx';
import { Radio } from '../../base/inputs.tsx';
import { enterPresenterView } from '../presenter/presenter.ts';
import { usePageAddress } from '../share/page-address.ts';
import { ReachNote } from '../share/reach-note.tsx';
import { Handout, Sheet } from './handout.tsx';
import { useLessonTextContext, usePlayer, useProgress } from './kit.ts';
import './learn.css';

const wholeOf = (lesson: Lesson) => lesson.steps.map((_, step) => ({ lesson, step }));

export function ClassroomPanel() {
  const context = useLessonTextContext();
  const shell = useShell();
  const address = usePageAddress();
  const isPresenting = useScreen(({ room }) => room);
  const player = usePlayer();
  const { lesson, talk: running } = useProgress();
  // `talk` is the chosen presentation's length in minutes, or 0 to present the lesson that is currently open.
  const [talk, setTalk] = useState<number>(lesson ? running : 20);
  const [printed, setPrinted] = useState<{ readonly forTeacher: boolean } | null>(null);
  if (!context) return null;
  const { hall: text } = context.says;
  const stops = talk === 0 && lesson ? wholeOf(lesson) : stopsOf(talk);
  const choose = (minutes: number): void => {
    setTalk(minutes);
    // Discard the prepared handout, which was for the previously chosen presentation.
    setPrinted(null);
  };
  const start = (): void => {
    player.start(stops[0]!, talk);
    enterPresenterView(shell, () => talk > 0 && shell.app.actions.openPanel('intro'));
  };
  return (
    <Panel title={text.title}>
      <fieldset className="learn-lengths">
        <legend>{text.length}</legend>
        {[...TALKS, ...(lesson ? [0] : [])].map((n) => (
          <Radio key={n} name="talk" checked={n === talk} onChange={() => choose(n)}>
            {n === 0 ? titleOf(context, lesson!) : text.minutes({ n })}
          </Radio>
        ))}
      </fieldset>
      <p>{text.how}</p>
      <div className="panel-buttons learn-buttons">
        <Button onClick={start}>{text.start}</Button>
        {[false, true].map((forTeacher) => (
          <QuietButton key={String(forTeacher)} onClick={() => setPrinted({ forTeacher })}>
            {forTeacher ? text.printOwn : text.print}
          </QuietButton>
        ))}
      </div>
      <ReachNote address={address} />
      {printed && <Handout {...{ tongue: context, talk, stops, asked: printed }} />}
      <p className="second">{text.before}</p>
      {talk > 0 && !isPresenting && <Sheet tongue={context} talk={talk} />}
    </Panel>
  );
}

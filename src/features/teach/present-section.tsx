import { useState } from 'react';
import type { Lesson } from '../../engine/index.ts';
import { PageSection } from '../../kit/page.tsx';
import { useRunTitle } from '../../kit/use-run-title.ts';
import { TALKS, stopsOf } from '../../app/lesson/talks.ts';
import { Button, QuietButton } from '../../kit/buttons.tsx';
import { useApp, useScreen, useShell } from '../../kit/context.ts';
import { Radio } from '../../kit/inputs.tsx';
import { useLessonTextContext, useLessons, useProgress } from '../../views/lessons/kit.ts';
import { enterPresenterView } from './presenter/presenter.ts';
import { usePageAddress } from '../../views/share/page-address.ts';
import { ReachNote } from '../../views/share/reach-note.tsx';
import { titleOf } from '../../views/lessons/lesson-text.ts';
import type { LessonTextContext } from '../../views/lessons/lesson-text.ts';
import { Handout, Sheet } from './handout.tsx';
import { inOpening } from '../../app/player/guided.ts';
import { hasPanel } from '../../app/state/panels.ts';
import '../../views/lessons/learn.css';
import './teach.css';

/** What is presented: the open run or lesson, the opening, or a talk of so many minutes. */
type Subject = 'current' | 'opening' | number;

/** The talk whose handout is offered while the subject has none. */
const USUAL_TALK = 20;

export function PresentSection() {
  const context = useLessonTextContext();
  const shell = useShell();
  const { actions } = shell.app;
  const lessons = useLessons();
  const { lesson, talkMinutes } = useProgress();
  const runTitle = useRunTitle();
  const isOpening = useApp(inOpening);
  const [subject, setSubject] = useState<Subject>(
    isOpening ? 'opening' : (lesson && talkMinutes) || 'current',
  );
  if (!context) return null;
  const { hall: text } = context.text;
  const option = (value: Subject, name: string, hint: string) => (
    <Radio
      key={value}
      name="subject"
      checked={value === subject}
      onChange={() => setSubject(value)}
    >
      <span>
        <b>{name}</b> <small>{hint}</small>
      </span>
    </Radio>
  );
  const present = (): void => {
    const isTalk = typeof subject === 'number';
    actions.dismissNotice();
    if (isTalk) lessons.start(stopsOf(subject)[0]!, subject);
    else if (subject === 'opening') {
      actions.pushHistoryEntry();
      actions.startOpening();
    } else actions.openPanel(null);
    enterPresenterView(shell, () => isTalk && actions.openPanel('intro'));
  };
  // Talks and handouts are made of lessons.
  const hasLessons = hasPanel('learn');
  const handoutOf =
    typeof subject === 'number' ? subject : (subject === 'current' && lesson) || USUAL_TALK;
  return (
    <PageSection title={text.present} hint={text.presentHint}>
      <fieldset className="teach-subjects">
        <legend className="sr-only">{text.subject}</legend>
        {!isOpening &&
          option('current', text.current, lesson ? titleOf(context, lesson) : runTitle)}
        {option('opening', text.opening, text.openingHint)}
        {hasLessons &&
          TALKS.map((minutes) => option(minutes, text.minutes({ minutes }), text.talk))}
      </fieldset>
      <Button onClick={present}>{text.start}</Button>
      <p className="second">{text.how}</p>
      {/* The key discards a handout that was prepared for another subject. */}
      {hasLessons && <Notes key={subject} context={context} lessonOrTalk={handoutOf} />}
    </PageSection>
  );
}

function Notes({
  context,
  lessonOrTalk,
}: {
  readonly context: LessonTextContext;
  readonly lessonOrTalk: Lesson | number;
}) {
  const { hall: text } = context.text;
  const address = usePageAddress();
  const isPresenting = useScreen(({ isPresenterView }) => isPresenterView);
  const [printed, setPrinted] = useState<{ readonly forTeacher: boolean } | null>(null);
  const isTalk = typeof lessonOrTalk === 'number';
  const stops = isTalk
    ? stopsOf(lessonOrTalk)
    : lessonOrTalk.steps.map((_, stepIndex) => ({ lesson: lessonOrTalk, stepIndex }));
  const hint = isTalk
    ? `${text.talk}, ${text.minutes({ minutes: lessonOrTalk })}`
    : titleOf(context, lessonOrTalk);
  return (
    <details className="teach-notes">
      <summary>{text.notes}</summary>
      <p className="second">{hint}</p>
      <div className="panel-buttons learn-buttons">
        {[false, true].map((forTeacher) => (
          <QuietButton key={String(forTeacher)} onClick={() => setPrinted({ forTeacher })}>
            {forTeacher ? text.printOwn : text.print}
          </QuietButton>
        ))}
      </div>
      <ReachNote address={address} />
      {printed && (
        <Handout
          textContext={context}
          talkMinutes={isTalk ? lessonOrTalk : 0}
          stops={stops}
          printRequest={printed}
        />
      )}
      <p className="second">{text.before}</p>
      {/* Folded, because the notes hold the answers and this page may already be on the projector. */}
      {isTalk && !isPresenting && (
        <details className="teach-notes">
          <summary>{text.plan}</summary>
          <Sheet textContext={context} talkMinutes={lessonOrTalk} />
        </details>
      )}
    </details>
  );
}

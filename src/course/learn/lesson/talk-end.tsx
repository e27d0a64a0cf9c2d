import { useEffect, useRef } from 'react';
import { Button, QuietButton } from '../../../ui/kit/buttons.tsx';
import { useShell } from '../../../ui/kit/context.ts';
import { TalkSummary } from '../../lesson/views/definitions.tsx';
import { useLessonController, useLessonProgress } from '../../lesson/views/kit.ts';
import type { LessonTextProps } from '../../lesson/views/kit.ts';

/**
 * The last slide of a lecture. It summarises the lecture, and stays on screen while the audience
 * asks questions.
 */
export function LectureSummarySlide({ textContext }: LessonTextProps) {
  const { card, lesson: text } = textContext.text;
  const { app, screen } = useShell();
  const lessons = useLessonController();
  const { talkMinutes } = useLessonProgress();
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    if (!dialog.current!.open) dialog.current!.showModal();
    dialog.current!.focus();
  }, []);
  const leave = (): void => {
    lessons.leave();
    screen.setState({ isPresenterView: false });
  };
  return (
    <dialog
      ref={dialog}
      tabIndex={-1}
      className="panel talk-end"
      aria-labelledby="talk-end"
      onClose={() => app.player.back()}
    >
      <div className="panel-inside">
        <header role="none">
          <h2 id="talk-end">{card.theorem}</h2>
        </header>
        <TalkSummary textContext={textContext} minutes={talkMinutes} />
        <div className="panel-buttons learn-buttons">
          <QuietButton onClick={() => app.player.back()}>
            {textContext.words.buttons.back}
          </QuietButton>
          <Button onClick={leave}>{text.endTalk}</Button>
        </div>
      </div>
    </dialog>
  );
}

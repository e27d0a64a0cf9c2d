/**
 * Shows one practice question. The learner chooses an option, the simulated run plays, and then the
 * verdict and its explanation appear.
 */
import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type { ReadingValues } from '../../../engine/internal.ts';
import { personName, placeName } from '../../../ui/text/names.ts';
import { Button, QuietButton } from '../../../ui/kit/buttons.tsx';
import { useShell } from '../../../ui/kit/context.ts';
import { linkGlossaryTerms } from '../../../ui/kit/terms.tsx';
import type { PageTaskRunner } from '../../../worker/tasks/client.ts';
import { GoalStatusIcon } from '../../lesson/views/tick.tsx';
import { UnreachedLessonNote, LessonLink } from './lesson-link.tsx';
import { isSceneAtEnd } from './playback.ts';
import { sceneBeforeAnswer, measurementInputsOf, correctOptions } from './question.ts';
import type { QuestionOption, PracticeQuestion, QuestionTextContext } from './question.ts';
import { QuestionSceneView, useQuestionPlayback } from './scene-view.tsx';
import { generateQuestion } from './set.ts';
import type { QuestionRef } from './set.ts';
import type { QuizController } from './sitting.ts';
import type { PracticeMessages } from './text/en.ts';

/**
 * Simulates each option's run in a worker, and returns each run's readings (named measurements).
 * Returns null until they are ready, and 'failed' on an error.
 */
function useReadings(runner: PageTaskRunner, question: PracticeQuestion) {
  const [readings, setReadings] = useState<readonly ReadingValues[] | 'failed' | null>(null);
  useEffect(() => {
    runner.collect('lessonReadings', measurementInputsOf(question)).then(
      (results) => setReadings(results.flat()),
      () => setReadings('failed'),
    );
  }, [runner, question]);
  return readings;
}

/** Moves the focus to an element when it appears, so that a screen reader reads it and Tab goes on from there. */
const focusOnMount = (element: HTMLElement | null): void => element?.focus({ preventScroll: true });

export function PracticeQuestionView(props: {
  readonly text: PracticeMessages;
  readonly runner: PageTaskRunner;
  readonly control: QuizController;
  readonly asked: QuestionRef;
  readonly chosenId: string | undefined;
}) {
  const { text, asked, chosenId, control: sitting } = props;
  const { words } = useShell();
  const question = useMemo(() => generateQuestion(asked), [asked]);
  const wording: QuestionTextContext = {
    text,
    nameOf: (person) => personName(words, person),
    placeOf: (host) => placeName(words, host),
  };
  const readings = useReadings(props.runner, question);
  const chosen = question.options.find(({ id }) => id === chosenId);
  const [played, setPlayed] = useState(chosen);
  const playback = useQuestionPlayback((created) =>
    played ? created.showEnd(played.scene) : created.ask(sceneBeforeAnswer(question)),
  );
  const hasEnded = useStore(
    playback.app.store,
    (state) => !!played && isSceneAtEnd(state, played.scene),
  );
  const hasCrashed = useStore(playback.app.store, ({ fatalError }) => fatalError !== null);
  const measured = readings === 'failed' ? null : readings;
  const right = measured ? correctOptions(question, measured)[0] : undefined;
  const isJudged = hasEnded && right !== undefined;
  useEffect(() => {
    if (chosen && isJudged) sitting.answer({ option: chosen.id, isRight: chosen === right });
  }, [sitting, chosen, isJudged, right]);
  const play = (option: QuestionOption): void => {
    if (!chosen) sitting.choose(option.id);
    setPlayed(option);
    playback.play(option.scene);
  };
  const panel = () => {
    if (hasCrashed || (readings && !right)) return <p role="alert">{text.page.failed}</p>;
    if (!chosen || !played) return <Asking question={question} wording={wording} onChoose={play} />;
    if (!isJudged || !measured)
      return (
        <Playing
          question={question}
          wording={wording}
          played={played}
          onSkip={() => playback.showEnd(played.scene)}
        />
      );
    return (
      <Result
        question={question}
        wording={wording}
        chosen={chosen}
        played={played}
        right={right}
        readings={measured[question.options.indexOf(played)]!}
        onPlay={play}
        onNext={sitting.next}
      />
    );
  };
  return (
    <>
      <QuestionSceneView
        text={text}
        playback={playback}
        scene={played?.scene ?? sceneBeforeAnswer(question)}
        open={played ? undefined : question.chooses}
      />
      <div className="practice-panel">{panel()}</div>
    </>
  );
}

interface PanelProps {
  readonly question: PracticeQuestion;
  readonly wording: QuestionTextContext;
}

function Asking({
  question,
  wording,
  onChoose,
}: PanelProps & { readonly onChoose: (option: QuestionOption) => void }) {
  return (
    <>
      <div ref={focusOnMount} tabIndex={-1} className="practice-words">
        <UnreachedLessonNote text={wording.text} id={question.lesson} />
        <p>{linkGlossaryTerms(question.story(wording))}</p>
        <h3 id="practice-prompt">{question.prompt(wording)}</h3>
      </div>
      <fieldset className="practice-options" aria-labelledby="practice-prompt">
        {question.options.map((option) => (
          // Ignore the second click of a double click. Otherwise a double click on Next would
          // answer the following question by accident.
          <button
            key={option.id}
            type="button"
            onClick={({ detail }) => detail < 2 && onChoose(option)}
          >
            {option.label(wording)} {option.gloss && <small>{option.gloss(wording)}</small>}
          </button>
        ))}
      </fieldset>
    </>
  );
}

function Playing({
  question,
  wording,
  played,
  onSkip,
}: PanelProps & { readonly played: QuestionOption; readonly onSkip: () => void }) {
  const { sitting: text } = wording.text;
  const answer = played.label(wording);
  return (
    <>
      <div className="practice-words">
        <p>{question.story(wording)}</p>
        <h3>{question.prompt(wording)}</h3>
        <p className="practice-said">{question.chooses ? answer : text.youSaid({ answer })}</p>
      </div>
      <div className="practice-buttons">
        <QuietButton ref={focusOnMount} onClick={onSkip}>
          {text.skip}
        </QuietButton>
      </div>
    </>
  );
}

function Result(
  props: PanelProps &
    Readonly<Record<'chosen' | 'played' | 'right', QuestionOption>> & {
      readonly readings: ReadingValues;
      readonly onPlay: (option: QuestionOption) => void;
      readonly onNext: () => void;
    },
) {
  const { question, wording, chosen, played, right } = props;
  const { sitting: text } = wording.text;
  const labelOf = (option: QuestionOption) => ({ answer: option.label(wording) });
  // Choose another option whose run the learner can play for comparison. This is normally the
  // correct option. If the correct option's run is already on screen, take the next option in the
  // list.
  const { options } = question;
  const other = played === right ? options[(options.indexOf(right) + 1) % options.length]! : right;
  // If the run on screen belongs to a wrong option, put its explanation before the correct answer.
  // Otherwise the learner would take it for an explanation of the correct answer.
  const explainsMistake = chosen !== right && played.scene !== right.scene;
  const mistake = chosen === right ? undefined : chosen.mistake?.(wording);
  const whyRight = explainsMistake && played === chosen && question.whyRight?.(wording);
  const reason = question.why(wording, props.readings, played.scene).join(' ');
  const verdict = (
    <h3>
      {chosen === right && <GoalStatusIcon status="met" />}{' '}
      {text[chosen === right ? 'right' : 'answer'](labelOf(right))}
    </h3>
  );
  return (
    <>
      <div ref={focusOnMount} tabIndex={-1} className="practice-words" data-result>
        {!mistake && !whyRight && (
          <p className="practice-asked">
            {played === chosen ? question.prompt(wording) : text.otherRun(labelOf(played))}
          </p>
        )}
        {chosen !== right && (
          <p className="practice-said">
            <GoalStatusIcon status="wrong" label={wording.text.end.marks.wrong} />{' '}
            {text[question.chooses && played === chosen ? 'yourRun' : 'youSaid'](labelOf(chosen))}
            {mistake && <span className="practice-mistake">{mistake}</span>}
          </p>
        )}
        {!explainsMistake && verdict}
        <p>{linkGlossaryTerms(reason.replaceAll(' = ', '\u00a0=\u00a0'))}</p>
        {explainsMistake && verdict}
        {whyRight && <p>{whyRight}</p>}
        {chosen !== right && <LessonLink text={wording.text} id={question.lesson} />}
      </div>
      <div className="practice-buttons">
        <QuietButton onClick={() => props.onPlay(question.chooses ? other : played)}>
          {question.chooses ? text.see({ setting: other.label(wording) }) : text.replay}
        </QuietButton>
        <Button onClick={({ detail }) => detail < 2 && props.onNext()}>{text.next}</Button>
      </div>
    </>
  );
}

import { useEffect, useRef, useState } from 'react';
import { builtInLesson } from '../lesson/talks.ts';
import { pageLocationInUrl } from '../../app/state/page-place.ts';
import { useShell } from '../../ui/kit/context.ts';
import { useLazy } from '../../ui/kit/lazy.ts';
import { LearnPageLayout } from './learn-page.tsx';
import { linkGlossaryTerms } from '../../ui/kit/terms.tsx';
import { Button, QuietButton } from '../../ui/kit/buttons.tsx';
import { openSystem } from '../systems/story/open-system.ts';
import { SystemLinks } from './system-links.tsx';
import { useLessonTextContext, useLessonController } from '../lesson/views/kit.ts';
import type { LessonTextProps } from '../lesson/views/kit.ts';
import { INTERVIEW_ITEM, INTERVIEW_QUESTIONS } from '../content/chapters.ts';
import { markReachedEnd, rehearsedStorageKey } from '../path/marks.ts';
import { readProgressMark, writeProgressMark } from '../../app/persistence/marks.ts';
import { GoalStatusIcon } from '../lesson/views/tick.tsx';
import { ANNOUNCED_PROPS } from '../../ui/kit/announced.ts';

export type InterviewQuestionId = (typeof INTERVIEW_QUESTIONS)[number];

/** For each interview question, the system or the lesson step that demonstrates its answer. */
export const INTERVIEW_DEMOS: Readonly<
  Record<
    InterviewQuestionId,
    readonly [lesson: string, caption: string] | { readonly system: string }
  >
> = {
  example: ['boards', 'line'],
  shop: { system: 'flipkart' },
  eventual: ['always', 'repaired'],
  both: ['refuse', 'five'],
  acid: ['lock', 'sameInstant'],
  cassandra: { system: 'cassandra-india' },
  overlap: ['lock', 'overlap'],
  pacelc: ['sunny', 'price'],
  timeout: ['pending', 'tap'],
  failures: ['down', 'stopThem'],
  spanner: ['refuse', 'cutOff'],
  proof: ['beat', 'twoMachines'],
};

/**
 * For each interview question, the systems (scenarios modelled on real services) that illustrate
 * it.
 */
export const INTERVIEW_SYSTEMS: Readonly<
  Record<InterviewQuestionId, readonly { readonly system: string }[]>
> = {
  example: [{ system: 'trains' }, { system: 'monsoon-2023' }],
  shop: [{ system: 'flipkart' }, { system: 'irctc' }, { system: 'big-billion-days' }],
  eventual: [
    { system: 'merging' },
    { system: 'paytm' },
    { system: 'delivery' },
    { system: 'whatsapp' },
  ],
  both: [{ system: 'monsoon-2023' }, { system: 'adaptive' }],
  acid: [{ system: 'flipkart' }, { system: 'microservices' }],
  cassandra: [{ system: 'cassandra-india' }, { system: 'adaptive' }],
  overlap: [{ system: 'cassandra-india' }],
  pacelc: [{ system: 'edge' }, { system: 'whatif' }, { system: 'tiers' }],
  timeout: [{ system: 'upi' }, { system: 'upi-evening' }, { system: 'microservices' }],
  failures: [{ system: 'bank' }, { system: 'migration' }, { system: 'ledgers' }],
  spanner: [{ system: 'whatif' }],
  proof: [{ system: 'trains' }],
};

const ANSWER_SECONDS = 30;

/**
 * Loads the English questions and answers. They are offered in every language, because interviews
 * are mostly held in English.
 */
const loadEnglish = async () => (await import('./text/card/en.ts')).en.interview.questions;

/**
 * The page for rehearsing interview questions. An address such as `?interview=acid` opens that
 * question with its answer. The course marks this page as finished once every question has been
 * rehearsed.
 */
export function InterviewPage() {
  const context = useLessonTextContext();
  const { storage } = useShell().app;
  const [addressed] = useState(() => pageLocationInUrl('interview'));
  const readRehearsed = () =>
    INTERVIEW_QUESTIONS.filter((id) => readProgressMark(storage, rehearsedStorageKey(id)));
  const [rehearsed, setRehearsed] = useState(readRehearsed);
  if (!context) return null;
  const { interview: text } = context.text;
  const total = INTERVIEW_QUESTIONS.length;
  const rehearse = (questionId: InterviewQuestionId): void => {
    writeProgressMark(storage, rehearsedStorageKey(questionId));
    const all = readRehearsed();
    markReachedEnd(storage, INTERVIEW_ITEM, all.length === total);
    setRehearsed(all);
  };
  const done = rehearsed.length;
  return (
    <LearnPageLayout
      title={text.title}
      introduction={done > 0 ? text.progress({ done, total }) : text.means}
    >
      {INTERVIEW_QUESTIONS.map((asked) => (
        <InterviewQuestion
          key={asked}
          textContext={context}
          questionId={asked}
          addressed={Object.hasOwn(INTERVIEW_DEMOS, addressed) ? addressed : undefined}
          isRehearsed={rehearsed.includes(asked)}
          onRehearsed={() => rehearse(asked)}
        />
      ))}
    </LearnPageLayout>
  );
}

/**
 * Returns the seconds left on a question's timer, and a setter. The value is null before the timer
 * starts. At 0, the model answer is shown.
 */
function useCountdown(initial: number | null) {
  const [left, setLeft] = useState(initial);
  useEffect(() => {
    if (!left) return undefined;
    const timer = setTimeout(() => setLeft(left - 1), 1000);
    return () => clearTimeout(timer);
  }, [left]);
  return [left, setLeft] as const;
}

export function InterviewQuestion({
  textContext,
  questionId,
  isInChapter = false,
  addressed,
  isRehearsed = false,
  onRehearsed,
}: LessonTextProps & {
  readonly questionId: InterviewQuestionId;
  readonly isInChapter?: boolean;
  /** The id of the question that the page's address names, if any. */
  readonly addressed?: string | undefined;
  readonly isRehearsed?: boolean;
  /**
   * Called when the learner, having tried the question, confirms that they covered the points of
   * the model answer.
   */
  readonly onRehearsed?: () => void;
}) {
  const { interview: text } = textContext.text;
  const { app, language } = useShell();
  const [isEnglishShown, showEnglish] = useState(false);
  const english = useLazy(isEnglishShown ? loadEnglish : null, app.actions.reportPanelLoadFailure);
  const isAddressed = questionId === addressed;
  const [left, setLeft] = useCountdown(isAddressed ? 0 : null);
  const [isTried, setTried] = useState(false);
  const summary = useRef<HTMLElement>(null);
  useEffect(() => {
    if (!isAddressed) return;
    summary.current?.focus();
    summary.current?.scrollIntoView();
  }, [isAddressed]);
  const [question, answer] = text.questions[questionId];
  return (
    <details
      className="panel-row learn-fold"
      name="interview"
      open={!isInChapter && questionId === (addressed ?? 'example')}
    >
      <summary ref={summary}>
        {isInChapter && `${text.title}: `}
        {isRehearsed && <GoalStatusIcon status="met" label={text.rehearsed} />} <b>{question}</b>
      </summary>
      <p role="timer" className="learn-clock">
        {left !== null && left > 0 && text.left({ secondsLeft: left })}
      </p>
      <p {...ANNOUNCED_PROPS}>{left === 0 && linkGlossaryTerms(answer)}</p>
      <div {...ANNOUNCED_PROPS} lang="en">
        {isEnglishShown && english && language !== 'en' && (
          <p>
            <b>{english[questionId][0]}</b> {english[questionId][1]}
          </p>
        )}
      </div>
      <div className="panel-buttons learn-buttons">
        {onRehearsed && isTried && left === 0 && !isRehearsed && (
          <Button onClick={onRehearsed}>{text.covered}</Button>
        )}
        <button
          type="button"
          className={left === null ? 'button' : 'button quiet'}
          onClick={() => {
            setTried(true);
            setLeft(ANSWER_SECONDS);
          }}
        >
          {text.yourself}
        </button>
        <QuietButton aria-expanded={left === 0} onClick={() => setLeft(left === 0 ? null : 0)}>
          {text.ours}
        </QuietButton>
        {language !== 'en' && (
          <QuietButton aria-expanded={isEnglishShown} onClick={() => showEnglish(!isEnglishShown)}>
            {text.inEnglish}
          </QuietButton>
        )}
        <DemoButton questionId={questionId} label={text.show} />
      </div>
      <SystemLinks
        label={text.inSystems}
        ids={INTERVIEW_SYSTEMS[questionId].map(({ system }) => system)}
      />
    </details>
  );
}

function DemoButton(props: { readonly questionId: InterviewQuestionId; readonly label: string }) {
  const { app } = useShell();
  const lessons = useLessonController();
  const demo = INTERVIEW_DEMOS[props.questionId];
  const [id, key] = 'system' in demo ? [demo.system] : demo;
  const lesson = builtInLesson(id);
  const show = (): void => {
    if (lesson)
      lessons.start({ lesson, stepIndex: lesson.steps.findIndex((step) => step.caption === key) });
    else openSystem(app, id);
  };
  return <QuietButton onClick={show}>{props.label}</QuietButton>;
}

/**
 * The state of a sitting, which is a learner's attempt at one set of practice questions. For each
 * question of the set that is answered wrongly, a similar question is appended as a second try.
 */
import { createStore } from 'zustand/vanilla';
import { recordPracticeAnswer } from '../../lesson/practice-record.ts';
import { withNextSeed, followUpQuestion, questionTopic } from './set.ts';
import type { QuestionRef } from './set.ts';
import type { Storage } from '../../../app/state/storage.ts';

export interface QuizAnswer {
  readonly option: string;
  readonly isRight: boolean;
}

export interface QuizAttempt {
  /** The set's number if the questions came from a link, or null for a personal set. */
  readonly setNumber: number | null;
  /** The set's questions, followed by a second try for each question that was answered wrongly. */
  readonly questions: readonly QuestionRef[];
  /** The number of questions in the set itself, without the second tries. */
  readonly size: number;
  readonly answers: readonly QuizAnswer[];
  /**
   * The id of the option chosen for the current question. It is cleared once the run has played and
   * the answer is recorded.
   */
  readonly chosen?: string | undefined;
  /**
   * The index of the current question. It equals the number of questions once the attempt is over.
   */
  readonly index: number;
  readonly isOnScreen: boolean;
}

/**
 * Returns the attempt with `answer` recorded. A wrong first try appends a similar question as a
 * second try.
 */
export function withAnswer(sitting: QuizAttempt, answer: QuizAnswer): QuizAttempt {
  const { questions, answers, size, setNumber } = sitting;
  const asked = questions[answers.length]!;
  // Choose the question to ask as a second try after a wrong answer. A set with a `setNumber` is
  // shared as a link, and must always give the same second tries. So it uses `withNextSeed`, which
  // depends only on the missed question.
  const retry = () =>
    setNumber === null ? followUpQuestion(asked, questions) : withNextSeed(asked);
  const comesBack = !answer.isRight && answers.length < size;
  return {
    ...sitting,
    answers: [...answers, answer],
    chosen: undefined,
    questions: comesBack ? [...questions, retry()] : questions,
  };
}

export function createQuizController(storage: Storage) {
  const store = createStore<QuizAttempt | null>(() => null);
  const update = (change: Partial<QuizAttempt>) =>
    store.setState({ ...store.getState()!, ...change });
  return {
    store,
    start: (questions: readonly QuestionRef[], setNumber: number | null) =>
      update({
        setNumber,
        questions,
        size: questions.length,
        answers: [],
        chosen: undefined,
        index: 0,
        isOnScreen: true,
      }),
    choose: (chosen: string | undefined) => update({ chosen }),
    answer: (answer: QuizAnswer): void => {
      const { questions, answers, index } = store.getState()!;
      if (answers[index]) return;
      const asked = questions[index]!;
      recordPracticeAnswer(storage, asked.kind, answer.isRight, Date.now(), questionTopic(asked));
      update(withAnswer(store.getState()!, answer));
    },
    next: () => update({ index: store.getState()!.answers.length }),
    show: (isOnScreen: boolean) => update({ isOnScreen }),
  };
}

export type QuizController = ReturnType<typeof createQuizController>;

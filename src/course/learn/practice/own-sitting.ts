/**
 * Holds the learner's current attempt (a sitting) at a set of ten practice questions. It is saved
 * in the browser tab's storage, so that the learner can open a lesson or reload the page and then
 * continue.
 */
import { orNull } from '../../../app/my-work/library.ts';
import { readRunText, writeRunText } from '../../../app/persistence/saved.ts';
import { perApp } from '../../../app/state/per-app.ts';
import type { Storage } from '../../../app/state/storage.ts';
import { KINDS, setNumberIn } from './set.ts';
import { createSitting } from './sitting.ts';
import type { Sitting } from './sitting.ts';

const KEY = 'cap-local-practice-set';

const isValidSitting = ({ questions, answers, index, size }: Sitting): boolean =>
  questions.every(({ kind, seed }) => KINDS.includes(kind) && Number.isSafeInteger(seed)) &&
  answers.every(({ isRight }) => typeof isRight === 'boolean') &&
  answers.length <= questions.length &&
  [answers.length, answers.length - 1].includes(index) &&
  index >= 0 &&
  size <= questions.length;

/** Returns the saved attempt, or null if nothing is stored or the stored data is damaged. */
const storedSitting = (tab: Storage): Sitting | null =>
  orNull(() => {
    const { sitting, linked } = JSON.parse(readRunText(tab, KEY));
    // If the address now names a different question set, show that set's start page instead of the
    // saved attempt. The start page has a button to resume the attempt.
    const isOnScreen = sitting.isOnScreen === true && linked === setNumberIn(location.search);
    return isValidSitting(sitting) ? { ...sitting, isOnScreen } : null;
  });

export const sittingOf = perApp(({ storage, tabStorage }) => {
  const control = createSitting(storage);
  control.store.setState(storedSitting(tabStorage));
  control.store.subscribe((sitting) =>
    writeRunText(
      tabStorage,
      JSON.stringify({ sitting, linked: setNumberIn(location.search) }),
      KEY,
    ),
  );
  return control;
});

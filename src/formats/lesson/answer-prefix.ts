/**
 * The id prefix of the lessons that are generated from answers. An answer is a short scripted run
 * that demonstrates one subject, such as a common question or a bug. The prefix keeps these ids
 * distinct from those of ordinary lessons, such as `election`. Share links contain it, so it must
 * not change.
 */
export const ANSWER_LESSON_ID_PREFIX = 'q-';

/**
 * The prefix of the ids of lessons that answer a question. It keeps these ids distinct from those
 * of ordinary lessons, such as `election`. Share links contain the prefix, so it must not change.
 */
export const ANSWER_LESSON_ID_PREFIX = 'q-';

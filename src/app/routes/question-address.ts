/**
 * The query parameter that opens a scripted answer, as in `?question=ID`. The id names a question,
 * a safeguard, a bug or a database.
 */
const QUESTION_PARAMETER = 'question';

export const questionQuery = (id: string): string =>
  `${QUESTION_PARAMETER}=${encodeURIComponent(id)}`;

/**
 * Returns the question id in the URL, or null. The id stays in the URL for as long as the answer is
 * playing.
 */
export const questionIdInUrl = (): string | null =>
  new URLSearchParams(location.search).get(QUESTION_PARAMETER);

export function setQuestionIdInUrl(id: string | null): void {
  const address = new URL(location.href);
  const others = address.search
    .slice(1)
    .split('&')
    .filter((part) => part !== '' && part.split('=')[0] !== QUESTION_PARAMETER);
  address.search = [...others, ...(id ? [questionQuery(id)] : [])].join('&');
  history.replaceState(history.state, '', address);
}

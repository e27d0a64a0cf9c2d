import { answerOf } from '../../content/answers/list.ts';
import { currentLessonPlace } from '../player/guided.ts';
import type { App } from '../state/app.ts';

/** `?question=ID` opens an answer: to a question, or about a safeguard, a bug or a database. */
const QUESTION_PARAMETER = 'question';

export const questionQuery = (id: string): string =>
  `${QUESTION_PARAMETER}=${encodeURIComponent(id)}`;

/** The address keeps an answer for as long as its scene plays. */
export const addressedQuestion = (): string | null =>
  new URLSearchParams(location.search).get(QUESTION_PARAMETER);

export function setAddressedQuestion(id: string | null): void {
  const address = new URL(location.href);
  const others = address.search
    .slice(1)
    .split('&')
    .filter((part) => part !== '' && part.split('=')[0] !== QUESTION_PARAMETER);
  address.search = [...others, ...(id ? [questionQuery(id)] : [])].join('&');
  history.replaceState(history.state, '', address);
}

/** Keeps an answer's short address in the address bar for as long as its scene plays. */
export function followAnswers({ store }: App): void {
  let addressed: string | null = null;
  const follow = (): void => {
    const source = currentLessonPlace(store.getState())?.source;
    const id = (typeof source === 'string' && answerOf(source)?.id) || null;
    if (id !== addressed) setAddressedQuestion((addressed = id));
  };
  store.subscribe((now, before) => now.guided?.script !== before.guided?.script && follow());
  follow();
}

import { answerOf } from '../content/answers/list.ts';
import { currentLessonPlace } from '../../app/player/guided.ts';
import { setAddressedQuestion } from '../../app/routes/question-address.ts';
import type { App } from '../../app/state/app.ts';

/**
 * Keeps the short URL of a common question in the address bar while the scripted run that answers
 * the question is playing.
 */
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

import { findAnswerByLessonId } from '../content/answers/list.ts';
import { currentLessonPosition } from '../../app/player/guided.ts';
import { setQuestionIdInUrl } from '../../app/routes/question-address.ts';
import type { App } from '../../app/state/app.ts';

/**
 * Keeps a common question's short URL in the address bar while the lesson that answers it is
 * playing.
 */
export function syncAnswerUrl({ store }: App): void {
  let addressed: string | null = null;
  const follow = (): void => {
    const source = currentLessonPosition(store.getState())?.source;
    const id = (typeof source === 'string' && findAnswerByLessonId(source)?.id) || null;
    if (id !== addressed) setQuestionIdInUrl((addressed = id));
  };
  store.subscribe((now, before) => now.guided?.script !== before.guided?.script && follow());
  follow();
}

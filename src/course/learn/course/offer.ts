import type { App } from '../../../app/state/app.ts';
import { nextCourseItem } from '../../path/marks.ts';
import { openCourseItem } from '../../path/navigation.ts';
import { loadCourseText } from '../../path/text/load.ts';
import { loadCourseItemTitle } from './titles.ts';

/**
 * Shows a toast over the playground that offers the next item of the course. The toast disappears
 * when the user does something else.
 */
export async function offerNextCourseItem(app: App): Promise<void> {
  const { store, storage } = app;
  const next = nextCourseItem(storage);
  if (!next) return;
  const { language, ownRunId } = store.getState();
  const [text, title] = await Promise.all([
    loadCourseText(language),
    loadCourseItemTitle(next, language),
  ]);
  // Check the state again, because the user may have navigated elsewhere while the texts were
  // loading.
  const now = store.getState();
  if (now.panel !== null || now.guided || now.ownRunId !== ownRunId) return;
  if (now.notice && now.notice.key !== 'unfinished') return;
  const offer = { text: text.offer({ title }), accept: () => openCourseItem(app, next) };
  store.setState({ notice: { key: 'unfinished', parameters: {}, action: 'continue', offer } });
}

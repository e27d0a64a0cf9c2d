import { CHAPTERS, chapterNumberOf } from '../content/chapters.ts';
import type { CourseItem } from '../content/chapters.ts';
import { nextCourseItem } from './marks.ts';
import { useShell } from '../../ui/kit/context.ts';
import { useLazy } from '../../ui/kit/lazy.ts';
import { loadCourseText } from './text/load.ts';

/**
 * Returns a function that gives the label of the button at the end of a course item (`ending`).
 * That button leads to the next item.
 */
export function useNextItemLabel(): (ending: CourseItem) => string {
  const { app, words } = useShell();
  const text = useLazy(loadCourseText);
  return (ending) => {
    if (!text) return words.buttons.next;
    const next = nextCourseItem(app.storage, ending);
    if (!next) return text.toCourse;
    const number = chapterNumberOf(next);
    const isSameChapter =
      number === chapterNumberOf(ending) ||
      CHAPTERS[number - 1]!.optional.some(({ id }) => id === ending.id);
    return isSameChapter ? text.next[next.kind] : text.nextChapter({ number });
  };
}

import { lessonControllerOf } from '../lesson/lessons.ts';
import { parseLessonFile } from '../lesson/links.ts';
import type { WorkItemOpener } from '../../ui/kit/feature.ts';

/**
 * Lets the user open a lesson file from the My work page, like any other file. Lessons are never
 * saved in My work, so the members of this object that handle saved items do nothing.
 */
export const lessonFileOpener: WorkItemOpener = {
  kinds: [],
  open: () => 'unreadable',
  readFile: () => null,
  openOtherFile(app, _file, text) {
    const lesson = parseLessonFile(text);
    if (lesson.ok) lessonControllerOf(app).startFromFile(lesson.value);
    return lesson.ok;
  },
};

import { lessonControllerOf } from '../lesson/lessons.ts';
import { readLessonText } from '../lesson/links.ts';
import type { WorkItemOpener } from '../../ui/kit/feature.ts';

/**
 * Lets the My work page open a lesson file like any other file. Lessons are not saved in My work,
 * so the other members do nothing.
 */
export const lessonFileOpener: WorkItemOpener = {
  kinds: [],
  open: () => 'unreadable',
  readFile: () => null,
  openOtherFile(app, _file, text) {
    const lesson = readLessonText(text);
    if (lesson.ok) lessonControllerOf(app).startFromFile(lesson.value);
    return lesson.ok;
  },
};

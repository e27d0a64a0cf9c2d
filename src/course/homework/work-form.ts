import { findLinkFragments } from './formats/submissions.ts';
import { readTask, readTaskFile } from './formats/task.ts';
import type { WorkItemOpener } from '../../ui/kit/feature.ts';
import { getHomeworkController } from './state.ts';

/** Opens a homework task that is saved in My work, the user's list of saved items. */
export const homeworkWorkItemOpener: WorkItemOpener = {
  kinds: ['task'],
  open(app, item) {
    if (item && !readTask(item.text).ok) return 'unreadable';
    getHomeworkController(app).open(item);
    app.actions.openPanel('homework');
    return null;
  },
  readFile(text) {
    const file = readTaskFile(text);
    return file && { kind: 'task', title: file.title, text };
  },
  openInvalidFile: () => 'unreadable',
  openOtherFile(app, file, text) {
    const isTableOfLinks = /\.[ct]sv$/i.test(file.name) && findLinkFragments(text).length > 0;
    if (!isTableOfLinks && !/\.xlsx$/i.test(file.name)) return false;
    void getHomeworkController(app).gradeFile(file);
    app.actions.openPanel('homework');
    return true;
  },
};

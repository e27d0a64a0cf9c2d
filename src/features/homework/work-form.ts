import { readTask, readTaskFile } from '../../formats/homework/task.ts';
import type { WorkItemOpener } from '../../kit/feature.ts';
import { homeworkOf } from './state.ts';

export const workForm: WorkItemOpener = {
  kinds: ['task'],
  open(app, item) {
    if (item && !readTask(item.text).ok) return 'unreadable';
    homeworkOf(app).open(item);
    app.actions.openPanel('homework');
    return null;
  },
  readFile(text) {
    const file = readTaskFile(text);
    return file && { kind: 'task', title: file.title, text };
  },
  openInvalidFile: () => 'unreadable',
};

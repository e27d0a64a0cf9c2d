import type { App } from '../../app/state/app.ts';
import { pageQueryParameter } from '../../app/state/destinations.ts';
import { taskAddress } from './formats/task.ts';
import type { ShareablePageContent } from '../../ui/kit/feature.ts';
import { getHomeworkController } from './state.ts';

/** Returns what the Share dialog offers while the Homework page is open. */
export function homeworkShareContent(app: App): ShareablePageContent {
  const { task } = getHomeworkController(app).store.getState();
  const address = task && taskAddress(task);
  const [query = '', fragment = ''] = (address ?? `?${pageQueryParameter('homework')}`).split('#');
  return { kind: address ? 'task' : 'plain', link: { query, fragment } };
}

import type { App } from '../../app/state/app.ts';
import { openFile } from './open-file.ts';

const { dataset } = document.documentElement;

/**
 * Hides the drop hint when the drag leaves the window or is cancelled. In both cases
 * `relatedTarget` is null.
 */
function hideHintOnLeave({ relatedTarget }: DragEvent): void {
  if (relatedTarget === null) delete dataset['dropping'];
}

/**
 * Shows the drop hint while a file is being dragged (`file` is undefined), and opens the file once
 * it is dropped.
 */
export async function handleFileDrag(app: App, file: File | undefined): Promise<void> {
  if (!file) {
    dataset['dropping'] = '';
    // The listener is added on every drag event. That is harmless, because the browser ignores a
    // listener that is already registered.
    addEventListener('dragleave', hideHintOnLeave);
    return;
  }
  delete dataset['dropping'];
  await openFile(app, file);
}

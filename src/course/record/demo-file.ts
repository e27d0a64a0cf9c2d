import { parseRecordedDemo } from '../model.ts';
import type { RecordedDemo } from '../model.ts';
import { tryOrNull } from '../../app/my-work/library.ts';
import type { WorkContent } from '../../app/state/work.ts';

/**
 * Converts a recorded demo to the form in which it is saved in My work, the user's list of saved
 * items.
 */
export const demoWorkContent = (demo: RecordedDemo): WorkContent => ({
  kind: 'demo',
  title: demo.steps[0]!.caption.trim(),
  text: JSON.stringify({ version: 2, kind: 'demo', ...demo }),
});

export function parseDemoFile(text: string): RecordedDemo | null {
  const file = tryOrNull(() => JSON.parse(text) as Record<string, unknown>);
  return file?.['kind'] === 'demo' && file['version'] === 2 ? parseRecordedDemo(file) : null;
}

import { en } from '../../src/ui/text/en.ts';
import type { ToWorkerMessage } from '../../src/worker/shared/messages.ts';
import { expectHash, openRun, replayed, runOf } from './run-by-link.ts';
import { expect, test } from './steps/test.ts';

const AT = 15_000_000;
const crowded = (mode: 'cp' | 'ap') =>
  runOf(mode, { settings: [{ path: 'crowd.size', value: 200 }] });

test('switching the consistency mode and back reuses the web workers that have already simulated each mode', async ({
  page,
}) => {
  await page.addInitScript(() => {
    Object.defineProperty(navigator, 'hardwareConcurrency', { value: 2 });
    /** The consistency modes that each worker has loaded. */
    const hosted = new Map<Worker, Set<string>>();
    window.Worker = class extends Worker {
      override postMessage(message: ToWorkerMessage, transfer?: object): void {
        if (message.type === 'load') {
          hosted.set(
            this,
            (hosted.get(this) ?? new Set<string>()).add(message.checkpoint.run.mode!),
          );
          const modes = [...hosted.values()].map((all) => [...all].join('+'));
          document.documentElement.dataset['hosted'] = modes.join(' ');
        }
        super.postMessage(message, transfer as Transferable[]);
      }
    };
  });
  await openRun(page, crowded('cp'), AT);
  const root = page.locator('html');
  await expect(root).toHaveAttribute('data-hosted', 'cp ap');
  for (const mode of ['ap', 'cp'] as const) {
    await page.getByRole('radio', { name: en.rules[mode].plainName }).click();
    await expectHash(page, replayed(crowded(mode), AT).traceHash());
    await expect(root).toHaveAttribute('data-hosted', 'cp ap');
  }
});

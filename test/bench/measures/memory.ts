/** Heap size of the page and all its workers, after GC, at the end of the longest run. */
import type { CDPSession, Page } from 'playwright';
import { LIMITS } from '../../../src/engine/internal.ts';
import type { Micros, Mode } from '../../../src/engine/internal.ts';
import { waitUntilIdle, openLink, playground } from '../playground.ts';
import type { BuiltPage } from '../page.ts';
import type { Figures } from '../rows.ts';

/**
 * The simulated time at which to measure the heap with two workers running. The second worker precomputes another
 * consistency mode, and is stopped soon after this time because the history grows too long.
 */
const BOTH_UNTIL = 130_000_000;

/** Heap usage in bytes: JS objects, array buffers and browser objects such as DOM nodes. */
interface Heap {
  readonly usedSize: number;
  readonly backingStorageSize: number;
  readonly embedderHeapUsedSize: number;
}

type SendCommand = (
  method: 'HeapProfiler.collectGarbage' | 'Runtime.getHeapUsage',
) => Promise<unknown>;

async function megabytes(send: SendCommand): Promise<number> {
  await send('HeapProfiler.collectGarbage');
  const heap = (await send('Runtime.getHeapUsage')) as Heap;
  return (heap.usedSize + heap.backingStorageSize + heap.embedderHeapUsedSize) / 1e6;
}

async function workerSender(session: CDPSession, targetId: string): Promise<SendCommand> {
  const { sessionId } = await session.send('Target.attachToTarget', { targetId, flatten: false });
  return (method) =>
    new Promise((resolve, reject) => {
      const onMessage = ({ message }: { message: string }): void => {
        const { id, result } = JSON.parse(message) as { id?: number; result?: unknown };
        // Skip CDP events; only replies have an id.
        if (id === undefined) return;
        session.off('Target.receivedMessageFromTarget', onMessage);
        resolve(result);
      };
      session.on('Target.receivedMessageFromTarget', onMessage);
      const message = JSON.stringify({ id: 1, method });
      session.send('Target.sendMessageToTarget', { sessionId, message }).catch(reject);
    });
}

/** Heap sizes in MB: the main thread first, then each worker. */
async function heapsOf({ browser }: BuiltPage, page: Page): Promise<number[]> {
  const own = await page.context().newCDPSession(page);
  const heaps = [await megabytes((method) => own.send(method))];
  const session = await browser.newBrowserCDPSession();
  const { targetInfos } = await session.send('Target.getTargets');
  const workers = targetInfos.filter(({ type }) => type === 'worker');
  if (workers.length !== page.workers().length) throw new Error('not every worker was found');
  for (const { targetId } of workers)
    heaps.push(await megabytes(await workerSender(session, targetId)));
  await session.detach();
  return heaps;
}

async function heapsAt(built: BuiltPage, mode: Mode, playhead: Micros): Promise<number[]> {
  const page = await openLink(built, { run: playground('india', 'heavy', mode), playhead });
  await waitUntilIdle(page);
  const heaps = await heapsOf(built, page);
  await page.close();
  return heaps;
}

const sum = (heaps: readonly number[]): number => Math.round(heaps.reduce((a, b) => a + b));

export async function measurePage(built: BuiltPage): Promise<Figures> {
  const heaps = [
    await heapsAt(built, 'cp', BOTH_UNTIL),
    await heapsAt(built, 'cp', LIMITS.played),
    await heapsAt(built, 'ap', LIMITS.played),
  ];
  return { heapMB: Math.max(...heaps.map(sum)) };
}

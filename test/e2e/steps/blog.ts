/** Somebody's blog, on another origin than the app, with no script of its own. */
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Frame, Page } from '@playwright/test';

const TEXT = `<p style="height: 300px">${'A paragraph of the post. '.repeat(30)}</p>`;

export async function openBlog(page: Page, iframes: readonly string[]): Promise<void> {
  const html = `<!doctype html><meta name="viewport" content="width=device-width">
    <main style="max-width: 680px; margin: auto">${TEXT}${iframes.join(TEXT)}${TEXT.repeat(4)}</main>`;
  const server = createServer((_, response) =>
    response.writeHead(200, { 'content-type': 'text/html; charset=utf-8' }).end(html),
  );
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  // The app is at 127.0.0.1, so this is another site too, and its frames get a process of their own.
  await page.goto(`http://localhost:${(server.address() as AddressInfo).port}/`);
  server.close();
  server.closeAllConnections();
}

/** Scrolls the iframe with this index into the middle of the window. */
export async function frameInView(page: Page, index: number): Promise<Frame> {
  const iframe = page.locator('iframe').nth(index);
  // Unlike the wheel, `scrollIntoView` moves the point from which Tab goes on to behind the iframe.
  await iframe.evaluate((element) => {
    const { top, height } = element.getBoundingClientRect();
    scrollBy(0, top + (height - innerHeight) / 2);
  });
  const frame = (await (await iframe.elementHandle()).contentFrame())!;
  await frame.locator('.run-figure-line, main.stage[data-step=free]:not([data-blank])').waitFor();
  await afterFrames(page, 3);
  return frame;
}

export const afterFrames = (page: Page, count: number): Promise<void> =>
  page.evaluate(async (frames) => {
    for (let frame = 0; frame < frames; frame++) await new Promise(requestAnimationFrame);
  }, count);

interface Work {
  /** Animation frames that were asked for and have not come. A browser may hold back those of a hidden frame. */
  readonly awaitedFrames: Set<number>;
  /** Timers that fired, and messages to or from a worker. */
  tasks: number;
}

/** Call before any page loads. */
export async function countWork(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const work: Work = { awaitedFrames: new Set(), tasks: 0 };
    const ask = requestAnimationFrame;
    const cancel = cancelAnimationFrame;
    const Plain = Worker;
    const counted = (set: typeof setTimeout) => (callback: () => void, delay?: number) =>
      set(() => (work.tasks++, callback()), delay);
    Object.assign(window, {
      work,
      setTimeout: counted(window.setTimeout.bind(window)),
      setInterval: counted(window.setInterval.bind(window)),
      requestAnimationFrame(callback: FrameRequestCallback) {
        const handle = ask((now) => (work.awaitedFrames.delete(handle), callback(now)));
        work.awaitedFrames.add(handle);
        return handle;
      },
      cancelAnimationFrame: (handle: number) => (work.awaitedFrames.delete(handle), cancel(handle)),
      Worker: class extends Plain {
        constructor(...given: ConstructorParameters<typeof Worker>) {
          super(...given);
          this.addEventListener('message', () => work.tasks++);
        }
      },
    });
  });
}

const workOf = (frame: Frame) =>
  frame.evaluate(() => {
    const { awaitedFrames, tasks } = (window as unknown as { work: Work }).work;
    // A finite animation ends by itself, though a frame that is not drawn never learns of it.
    const animations = document
      .getAnimations()
      .filter(({ effect }) => effect?.getComputedTiming().endTime === Infinity);
    return { waiting: awaitedFrames.size + animations.length, tasks };
  });

/** For each frame, whether it does anything during half a second's worth of the blog's own frames. */
export async function areWorking(page: Page, frames: readonly Frame[]): Promise<boolean[]> {
  const before = await Promise.all(frames.map(workOf));
  await afterFrames(page, 30);
  const after = await Promise.all(frames.map(workOf));
  return after.map(({ waiting, tasks }, index) => waiting > 0 || tasks > before[index]!.tasks);
}

/** Whether any worker of the page simulates during that time. It schedules each slice through a message port. */
export async function isAnyWorkerBusy(page: Page): Promise<boolean> {
  const slices = () =>
    Promise.all(
      page.workers().map((worker) =>
        worker.evaluate(() => {
          const own = globalThis as { slices?: number };
          if (own.slices !== undefined) return own.slices;
          MessagePort.prototype.postMessage = new Proxy(
            Reflect.get(MessagePort.prototype, 'postMessage'),
            {
              apply: (post, port, given) => (own.slices!++, Reflect.apply(post, port, given)),
            },
          );
          return (own.slices = 0);
        }),
      ),
    );
  const before = await slices();
  await afterFrames(page, 30);
  return (await slices()).some((count, index) => count !== before[index]);
}

import type { Run } from '../../../src/library.ts';

const worker = new Worker(new URL('./hash.worker.ts', import.meta.url), { type: 'module' });

const hashOf = (run: Run): Promise<string> =>
  new Promise((resolve, reject) => {
    worker.addEventListener('message', ({ data }) => resolve(data), { once: true });
    worker.addEventListener('error', ({ message }) => reject(new Error(message)), { once: true });
    worker.postMessage(run, []);
  });

Object.assign(window, { hashOf });

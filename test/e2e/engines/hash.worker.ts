import type { Run } from '../../../src/library.ts';
import { hashOf } from './hash.ts';

declare const self: Worker;

self.addEventListener('message', ({ data }: MessageEvent<Run>) => {
  self.postMessage(hashOf(data), []);
});

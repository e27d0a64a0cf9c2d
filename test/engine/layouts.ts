import * as fc from 'fast-check';
import type { Run } from '../../src/library.ts';
import { runOf } from './runs.ts';

export const PLACES = {
  mumbai: ['nariman-point', 'worli', 'bkc', 'andheri', 'vashi'],
  india: ['mumbai', 'delhi', 'bengaluru'],
};

export const drawnCounts = (map: keyof typeof PLACES) =>
  fc.tuple(...PLACES[map].map(() => fc.nat(3))).filter((counts) => {
    const total = counts.reduce((a, b) => a + b);
    return total >= 1 && total <= 9;
  });

/** A run with light traffic on the layout `replicas`, or on the usual one if that is null. */
export const onLayout = (replicas: string | number | null, run: Partial<Run> = {}): Run =>
  runOf({
    ...run,
    settings: [
      { path: 'traffic', value: 'round' },
      ...(replicas === null ? [] : [{ path: 'replicas', value: replicas }]),
    ],
  });

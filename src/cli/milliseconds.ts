import type { Micros } from '../engine/internal.ts';

export const inMs = (micros: Micros | null): number | null =>
  micros === null ? null : micros / 1000;

import type { Micros } from '../engine/internal.ts';

export const microsToMs = (micros: Micros | null): number | null =>
  micros === null ? null : micros / 1000;

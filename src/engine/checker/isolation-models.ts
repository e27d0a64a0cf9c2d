import { ISOLATION_LEVELS } from './serial/anomalies.ts';

/**
 * The consistency models against which transactions can be checked. The names are those that the
 * Elle checker uses.
 */
export const ISOLATION_MODELS = [
  ...ISOLATION_LEVELS,
  'repeatable-read',
  'strong-serializable',
  'strong-snapshot-isolation',
  'strong-session-snapshot-isolation',
] as const;
export type IsolationModel = (typeof ISOLATION_MODELS)[number];

import { ISOLATION } from './serial/anomalies.ts';

/** The consistency models that transactions can be judged by, under Elle's names. */
export const ISOLATION_MODELS = [
  ...ISOLATION,
  'repeatable-read',
  'strong-serializable',
  'strong-snapshot-isolation',
  'strong-session-snapshot-isolation',
] as const;
export type IsolationModel = (typeof ISOLATION_MODELS)[number];

export * from './advice.ts';
export type { Alert } from './alerts.ts';
export * from './classes.ts';
export * from './goals.ts';
export type { ImpactCause } from './impact.ts';
export * from './incident.ts';
export * from './targets.ts';
export * from './verdicts.ts';
export { Watch } from './watch.ts';

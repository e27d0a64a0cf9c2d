/** Re-exports the dashboard metrics for the UI. */
export { latestPartition, overall, worstPlace } from '../../engine/index.ts';
export { metricsOf } from '../../worker/shared/metrics.ts';

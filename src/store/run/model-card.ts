/** A separate entry point, so that the model card can be lazy-loaded. */
export { scenarioModelCard } from '../../engine/index.ts';

/** Re-exports the engine's explanations of linearizability violations for the UI. */
export { explainAmong, explainViolation } from '../../engine/index.ts';

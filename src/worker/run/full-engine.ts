/**
 * A lazy-loaded chunk with the parts of the engine that the first run does not need: the scenario
 * validation schema and Dynamo.
 */
export { createSimulation } from '../../engine/internal.ts';

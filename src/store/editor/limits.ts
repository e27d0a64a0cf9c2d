/** Re-exports the engine's limits for the UI's number inputs. */
export { LIMITS } from '../../engine/index.ts';

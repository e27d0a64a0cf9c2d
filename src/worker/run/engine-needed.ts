/** Decides which of the engines in `engine.ts` a message needs. */
import {
  SECOND,
  interventionNeedsFullEngine,
  scenarioForRaftOnlyEngine,
} from '../../engine/internal.ts';
import type { ToWorkerMessage, UntimedIntervention } from '../shared/messages.ts';
import type { EngineName } from './engine.ts';

/** The longest simulated time that the worker can replay without a noticeable wait. */
const MAX_CHEAP_REPLAY = 10 * SECOND;

function engineForInterventions(interventions: readonly UntimedIntervention[]): EngineName {
  if (interventions.some(interventionNeedsFullEngine)) return 'full';
  return interventions.every(({ kind }) => kind === 'invoke') ? 'unmeasured' : 'measured';
}

function engineForLoad({
  checkpoint,
  defersMeasuring,
}: ToWorkerMessage & { type: 'load' }): EngineName {
  const { run, undone } = checkpoint;
  if (!scenarioForRaftOnlyEngine(run)) return 'full';
  // The undone interventions count too, since the user can redo them.
  const name = engineForInterventions([...run.interventions, ...undone.flat()]);
  return name === 'unmeasured' && !defersMeasuring ? 'measured' : name;
}

/** Returns the smallest engine that can handle the message. */
export function engineNeededBy(message: ToWorkerMessage): EngineName {
  if (message.type === 'load') {
    try {
      return engineForLoad(message);
    } catch {
      // The run is malformed, so download nothing. The worker reports the error when it loads the run.
      return 'unmeasured';
    }
  }
  if ('interventions' in message) return engineForInterventions(message.interventions);
  const readsEventLog = message.type === 'query' || (message.type === 'watch' && message.open);
  return readsEventLog ? 'measured' : 'unmeasured';
}

/**
 * Returns the engine to download for a message that must wait for one. A long run gets the full
 * engine at once. It would otherwise be simulated twice, because the worker replays its runs when a
 * larger engine arrives.
 */
export const engineToDownloadFor = (message: ToWorkerMessage): EngineName =>
  message.type === 'load' && message.checkpoint.playedUntil > MAX_CHEAP_REPLAY
    ? 'full'
    : engineNeededBy(message);

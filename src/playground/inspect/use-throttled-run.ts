/**
 * Provides the run's state to a metrics panel. Large runs update only once a second, because each update recounts all
 * operations.
 */
import { useRef } from 'react';
import type { State } from '../../app/state/state.ts';
import { useApp } from '../../ui/kit/context.ts';

type RunView = Pick<State, 'scenario' | 'summary' | 'run'>;

const LARGE_RUN_OPERATIONS = 2000;
/** Minimum time between updates for a large run, in wall-clock microseconds. */
const THROTTLE_MICROS = 1_000_000;

export function useThrottledRun(): RunView {
  const held = useRef<RunView | null>(null);
  return useApp((state) => {
    const { scenario, summary, run } = state;
    const last = held.current;
    if (last && last.summary === summary && last.run === run) return last;
    const same = last?.scenario === scenario && last.run === run && state.playing;
    const since = summary.time - (last?.summary.time ?? 0);
    const soon = since >= 0 && since < THROTTLE_MICROS * state.speed.multiplier;
    if (last && same && soon && summary.operations.length > LARGE_RUN_OPERATIONS) return last;
    return (held.current = { scenario, summary, run });
  });
}

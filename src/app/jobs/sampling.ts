/** Measures a list of runs in the batch worker. It can be stopped and later resumed where it left off. */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import { openTrial } from '../../worker/batch/client.ts';
import type { Sample, Sampled, FromTrial } from '../../worker/batch/messages.ts';
import { startTrial } from './trial.ts';

export type { Sample, Sampled };

export interface SamplingState {
  /** Results of the runs measured so far, in sample order. */
  readonly results: readonly Sampled[];
  readonly status: 'stopped' | 'running' | 'done' | 'failed';
}

export interface Sampling {
  readonly store: StoreApi<SamplingState>;
  readonly start: () => void;
  readonly stop: () => void;
}

export function createSampling(samples: readonly Sample[], open = openTrial): Sampling {
  const store = createStore<SamplingState>(() => ({ results: [], status: 'stopped' }));
  let close: (() => void) | null = null;
  const end = (status: SamplingState['status']): void => {
    close?.();
    close = null;
    store.setState({ status });
  };
  const start = (): void => {
    if (close) return;
    const left = samples.slice(store.getState().results.length);
    end(left.length === 0 ? 'done' : 'running');
    if (left.length === 0) return;
    const hear = (message: FromTrial): void => {
      if (message.kind !== 'sampled') return;
      const results = [...store.getState().results, message.values];
      store.setState({ results });
      if (results.length === samples.length) end('done');
    };
    close = startTrial(open, { kind: 'sample', samples: left }, hear, () => end('failed'));
  };
  return { store, start, stop: () => void (close && end('stopped')) };
}

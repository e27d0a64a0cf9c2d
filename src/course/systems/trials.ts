/** The runs of a system's exercise, measured ahead in a worker, and which of them the user has tried. */
import { createStore } from 'zustand/vanilla';
import type { DemoInput, Trial } from '../../engine/internal.ts';
import { focusOf } from '../../worker/shared/focus.ts';
import { createTaskRunner } from '../../worker/tasks/client.ts';

type Exercise = DemoInput['system']['exercise'];

interface TrialsState {
  readonly status: 'idle' | 'started' | 'failed';
  /** In the order of the options. */
  readonly results: readonly Trial[];
  readonly chosen: number;
  readonly tried: readonly number[];
  /** True once the user has asked for the answer. */
  readonly isRevealed: boolean;
}

/** The first option stands for the way things are, so that the question opens with a picture. */
const UNTRIED: TrialsState = {
  status: 'idle',
  results: [],
  chosen: 0,
  tried: [0],
  isRevealed: false,
};

/** The indexes of the options that meet the goal at the least price. */
export function answersAmong(results: readonly Trial[], price: string): number[] {
  const priceOf = ({ values }: Trial): number => values[price] ?? Infinity;
  const least = Math.min(...results.filter(({ passes }) => passes).map(priceOf));
  return results.flatMap((result, at) => (result.passes && priceOf(result) === least ? at : []));
}

/** `answers` is null until every option is measured. The question is settled once one was found or shown. */
export function verdictOn({ results, tried, isRevealed, status }: TrialsState, exercise: Exercise) {
  const answers =
    results.length === exercise?.options.length ? answersAmong(results, exercise.price) : null;
  return {
    answers,
    isSettled: isRevealed || status === 'failed' || tried.some((one) => answers?.includes(one)),
  };
}

export class Trials {
  readonly store = createStore<TrialsState>(() => UNTRIED);
  private readonly runner = createTaskRunner({ maxWorkers: 1 });

  measure(source: Omit<DemoInput, 'demo'>): void {
    const { store } = this;
    const { exercise, scenario } = source.system;
    if (!exercise || store.getState().status === 'started') return;
    store.setState({ status: 'started', results: [] });
    const { service, key } = focusOf(scenario);
    const inputs = exercise.options.map((option) => ({
      ...source,
      option,
      focus: { service, key },
    }));
    this.runner.start('trial', inputs, {
      onResult: (trial) => store.setState(({ results }) => ({ results: [...results, trial] })),
      onError: () => store.setState({ status: 'failed' }),
    });
  }

  choose(chosen: number): void {
    this.store.setState(({ tried }) => ({ chosen, tried: [...new Set([...tried, chosen])] }));
  }

  reveal(answer: number): void {
    this.store.setState({ chosen: answer, isRevealed: true });
  }

  /** Shows the answer, once it is measured. Returns false if the question was settled already. */
  settle(exercise: Exercise): boolean {
    const { answers, isSettled } = verdictOn(this.store.getState(), exercise);
    if (answers && !isSettled) this.reveal(answers[0] ?? 0);
    return !isSettled;
  }

  clear(): void {
    this.runner.stop();
    this.store.setState(UNTRIED);
  }
}

/**
 * A hook that asks a worker, for one system after another, whether that system could produce the
 * target history. The target holds the typed history's operations and their order, but not the
 * positions of their bars.
 *
 * Dragging a bar changes the history's text on every frame, but changes the target only when two
 * operations change order. Searches are therefore keyed by the target. A search starts after a
 * short debounce, and the answers for recent targets are cached and shown immediately.
 */
import { useEffect, useEffectEvent, useState } from 'react';
import { createTaskRunner } from '../../worker/tasks/client.ts';
import type {
  ReplicationSystem,
  SearchRelaxations,
  HistorySearchProgress,
  TargetHistory,
} from '../model.ts';

/**
 * The order in which the systems are searched. Fast searches come first, so that they do not wait
 * behind the slow quorum searches.
 */
const SEARCH_ORDER: readonly ReplicationSystem[] = ['cp', 'ap', 'primary', 'quorum', 'read-repair'];
const DEBOUNCE_MS = 150;
const MAX_REMEMBERED = 50;

type Answers = Readonly<Partial<Record<ReplicationSystem, HistorySearchProgress>>>;

/** Why a search ended early: the user stopped it, or it failed. */
export type Interruption = 'stopped' | 'failed';

const unansweredIn = (answers: Answers): ReplicationSystem[] =>
  SEARCH_ORDER.filter((system) => (answers[system]?.kind ?? 'searching') === 'searching');

/**
 * Returns each replication system's answer so far to whether it could produce `target`, and
 * functions that stop and resume the search.
 */
export function useSystemAnswers(target: TargetHistory, allows: SearchRelaxations) {
  const question = JSON.stringify([target, allows]);
  const [runner] = useState(() => createTaskRunner({ maxWorkers: 1, keepAlive: true }));
  const [known, setKnown] = useState<ReadonlyMap<string, Answers>>(new Map());
  const [interrupted, setInterrupted] = useState<{ question: string; why: Interruption } | null>(
    null,
  );
  const answers = known.get(question) ?? {};
  const interruption = interrupted?.question === question ? interrupted.why : null;
  const isComplete = unansweredIn(answers).length === 0;

  const remember = (
    asked: string,
    system: ReplicationSystem,
    progress: HistorySearchProgress,
  ): void =>
    setKnown((before) => {
      const others = [...before].filter(([other]) => other !== asked).slice(-MAX_REMEMBERED);
      return new Map(others).set(asked, { ...before.get(asked), [system]: progress });
    });

  const start = useEffectEvent((asked: string, onDone: () => void) => {
    const systems = unansweredIn(answers);
    runner.start(
      'searchHistory',
      systems.map((system) => ({ target, system, allows })),
      {
        onResult: (progress, index) => remember(asked, systems[index]!, progress),
        onDone,
        onError: () => setInterrupted({ question: asked, why: 'failed' }),
      },
    );
  });

  useEffect(() => {
    if (interruption) return undefined;
    let isBusy = false;
    const timer = setTimeout(() => {
      isBusy = true;
      start(question, () => (isBusy = false));
    }, DEBOUNCE_MS);
    return () => {
      clearTimeout(timer);
      // Stop the worker only if it is busy. An idle worker is kept, because starting a worker takes
      // longer than most searches.
      if (isBusy) runner.stop();
    };
  }, [runner, question, interruption]);
  useEffect(() => runner.stop, [runner]);

  return {
    answers,
    isComplete,
    interruption,
    stop: () => setInterrupted({ question, why: 'stopped' }),
    resume: () => setInterrupted(null),
  };
}

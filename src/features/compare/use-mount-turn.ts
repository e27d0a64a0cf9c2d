import { startTransition, useEffect, useState } from 'react';

/** Counts up to `last`, one step for each commit, so that heavy parts can each be mounted in a task of their own. */
export function useMountTurn(last: number): number {
  const [turn, setTurn] = useState(0);
  useEffect(() => {
    if (turn < last) startTransition(() => setTurn(turn + 1));
  }, [turn, last]);
  return turn;
}

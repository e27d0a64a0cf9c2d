/**
 * Remembers when requests last went wrong. With this, a verdict can say that it is about the past
 * when everybody's latest answer is right.
 */
import type { OutcomeCounter } from '../analysis/outcomes.ts';
import { RequestCursor } from '../measure/outcomes/cursor.ts';
import { finishOrDueTimeOf } from '../measure/outcomes/judge.ts';
import type { Micros } from '../model.ts';
import { resultOf } from './people.ts';
import type { PastTrouble } from './types.ts';

class TroubleTally {
  private readonly cursor = new RequestCursor();
  unansweredAt: Micros | null = null;
  wrongAnswers: PastTrouble['wrongAnswers'] = null;

  advance({ judge, includesRequest }: OutcomeCounter): void {
    this.cursor.advance(judge.source, (request) => {
      if (!includesRequest(request)) return;
      const outcome = judge.outcomeWhenSettled(request);
      const result = resultOf(outcome);
      const at = finishOrDueTimeOf(request);
      if (result === 'unanswered' && !judge.wasReplicaDown(request, outcome))
        this.unansweredAt = Math.max(this.unansweredAt ?? 0, at);
      if (result !== 'wrong') return;
      const { count = 0, latestAt = 0, areAllStale = true } = this.wrongAnswers ?? {};
      this.wrongAnswers = {
        count: count + 1,
        latestAt: Math.max(latestAt, at),
        areAllStale: areAllStale && outcome === 'staleRead',
      };
    });
  }
}

/** Each tally lives as long as its counter, which is replaced when the run goes back in time. */
const tallies = new WeakMap<OutcomeCounter, TroubleTally>();

export function pastTroubleOf(counter: OutcomeCounter, lostWrites: number): PastTrouble {
  const tally = tallies.get(counter) ?? new TroubleTally();
  tallies.set(counter, tally);
  tally.advance(counter);
  const { unansweredAt, wrongAnswers } = tally;
  const faultSince = counter.faults.latestFaultWindow(counter.judge.source.now)?.since ?? 0;
  return {
    unansweredAt: unansweredAt !== null && unansweredAt >= faultSince ? unansweredAt : null,
    wrongAnswers,
    lostWrites,
  };
}

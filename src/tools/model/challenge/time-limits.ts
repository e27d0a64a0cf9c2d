/**
 * Slows a fixed test run down for a Raft implementation with long timeouts. The runs' time limits
 * are tuned to the timeouts in the course's starter code, but an implementation with longer
 * timeouts is only slower, not incorrect.
 */
import { ms } from '../../../engine/scenario/common.ts';
import type { Run, Scenario } from '../../../engine/scenario/types.ts';
import { MAX_FAULT_FREE_TIMEOUT } from './calm.ts';
import { longestTimerDuration } from './explore/moves.ts';
import { playTrial } from './play.ts';
import type { TrialResult, ChallengeTrial } from './play.ts';

const COURSE_TIMEOUT = { min: ms(600), max: ms(1200) };

/**
 * Returns the factor by which to stretch the run's times for a protocol with long timeouts. The
 * factor is 1 unless the replicas' first timers are longer than the timeouts in the course's
 * starter code.
 */
export function slowdownFactorOf(run: Run): number {
  const started = playTrial({ run, steps: [], until: 1, goals: [], properties: [] });
  const timeout = longestTimerDuration(started, MAX_FAULT_FREE_TIMEOUT);
  return timeout > COURSE_TIMEOUT.max ? Math.ceil(timeout / COURSE_TIMEOUT.min) : 1;
}

export const missesTimeLimit = ({ failure }: TrialResult): boolean =>
  failure?.kind === 'unanswered' || failure?.kind === 'no-leader';

/** Returns the same trial with all its times and all clients' deadlines multiplied by `factor`. */
export function slowDownTrial(trial: ChallengeTrial, factor: number): ChallengeTrial {
  const { run, steps, until } = trial;
  const scenario = run.scenario as Scenario;
  const clients = scenario.clients.map((client) => ({
    ...client,
    deadline: client.deadline * factor,
  }));
  return {
    ...trial,
    run: { ...run, scenario: { ...scenario, clients } },
    steps: steps.map((step) =>
      step.map((intervention) => ({ ...intervention, at: intervention.at * factor })),
    ),
    ...(until !== undefined && { until: until * factor }),
  };
}

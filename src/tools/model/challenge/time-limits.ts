/** The fixed runs' time limits suit the course's timeouts. A Raft with longer ones is slower, but no less correct. */
import { ms } from '../../../engine/scenario/common.ts';
import type { Run, Scenario } from '../../../engine/scenario/types.ts';
import { TIMEOUT_MAX } from './calm.ts';
import { longestTimer } from './explore/moves.ts';
import { play } from './play.ts';
import type { Played, Trial } from './play.ts';

const COURSE_TIMEOUT = { min: ms(600), max: ms(1200) };

/** How many times as long the Raft may take, by the timers that its replicas set when they start. */
export function slowdownOf(run: Run): number {
  const started = play({ run, steps: [], until: 1, goals: [], properties: [] });
  const timeout = longestTimer(started, TIMEOUT_MAX);
  return timeout > COURSE_TIMEOUT.max ? Math.ceil(timeout / COURSE_TIMEOUT.min) : 1;
}

export const missesTimeLimit = ({ failure }: Played): boolean =>
  failure?.kind === 'unanswered' || failure?.kind === 'no-leader';

/** The same requests and faults, with every time and every client's deadline multiplied. */
export function slowed(trial: Trial, factor: number): Trial {
  const { run, steps, until } = trial;
  const scenario = run.scenario as Scenario;
  const clients = scenario.clients.map((client) => ({
    ...client,
    deadline: client.deadline * factor,
  }));
  return {
    ...trial,
    run: { ...run, scenario: { ...scenario, clients } },
    steps: steps.map((step) => step.map((one) => ({ ...one, at: one.at * factor }))),
    ...(until !== undefined && { until: until * factor }),
  };
}

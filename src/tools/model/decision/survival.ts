import { SECOND } from '../../../engine/model.ts';
import type { Scenario } from '../../../engine/scenario/types.ts';
import { longestRoundTripOf } from '../survival/reach.ts';
import type { SurvivalInput } from '../survival/table.ts';
import type { DecisionInput, DecisionLevel } from './decision.ts';
import { buildLevelRun } from './scenario.ts';
import { raftTimersOf } from './timers.ts';

/**
 * Returns the input for testing which failures one consistency level survives. The duration of each
 * simulated failure is derived from the protocol's timers, to keep it short.
 */
export function survivalInputForLevel(
  decision: DecisionInput,
  level: DecisionLevel,
): SurvivalInput {
  const { sites, deadline } = decision;
  const traffic = sites.map(({ rate }) => ({
    clientCount: Math.sign(rate),
    meanRequestInterval: 4 * deadline + SECOND,
  }));
  const run = buildLevelRun(decision, level, { traffic, keyCount: 1, readShare: 0 });
  const scenario = run.scenario as Scenario;
  const clients = scenario.clients.filter(({ workload }) => workload);
  const election = level === 'RAFT' ? 2000 * raftTimersOf(decision).electionMs : 0;
  return {
    run: { ...run, scenario: { ...scenario, clients } },
    goal: decision.survive,
    rates: sites.map(({ rate }, i) => [scenario.sites[i]!.id, rate]),
    timing: {
      warmUp: SECOND,
      shortest: SECOND + 2 * election,
      longest: 2 * SECOND + 8 * election + 5 * Math.max(deadline, 4 * longestRoundTripOf(scenario)),
    },
  };
}

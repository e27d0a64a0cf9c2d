/** Simulates Raft with metrics, checkers and the event log. See `engine.ts` for the three engines. */
import {
  composeSimulation,
  measuringObservers,
  raftOnlyEngineParts,
  resolveDefaultScenario,
} from '../../engine/internal.ts';
import { electionLookahead } from './election.ts';
import type { RunEngine } from './engine.ts';
import { paymentLookahead } from './payment.ts';
import { measureMetrics } from './run-figures.ts';
import { summarizeRun } from './summary.ts';

const parts = { ...raftOnlyEngineParts, measuring: measuringObservers };

export const measuredEngine: RunEngine = {
  createSimulation: (run) => composeSimulation(run, resolveDefaultScenario(run)!, parts),
  summarize: summarizeRun,
  pacingOf: (shown, ahead) => ({ ...electionLookahead(shown), ...paymentLookahead(shown, ahead) }),
  measureMetrics,
};

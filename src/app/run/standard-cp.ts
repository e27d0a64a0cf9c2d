/**
 * Restores standard Raft in a run whose settings or interventions have weakened CP's
 * linearizability guarantee.
 */
import type { Intervention, Run } from '../../engine/internal.ts';

/**
 * Matches the paths of all Raft settings except `raft.start`, which only selects the initial
 * leader.
 */
const CHANGES_RAFT = /^services\.[^.]+\.raft(?!\.start\b)(\.|$)/;

const isStandard = (intervention: Intervention): boolean => intervention.kind !== 'takeover';

function withStandardRaft(scenario: Run['scenario']): Run['scenario'] {
  if (typeof scenario === 'string') return scenario;
  const standard = structuredClone(scenario);
  for (const { raft } of Object.values(standard.services)) {
    delete raft?.reads;
    delete raft?.bug;
  }
  return { ...standard, timeline: standard.timeline.filter(isStandard) };
}

/** Returns the run without the settings and interventions that weaken standard Raft. */
export const withStandardCp = (run: Run): Run => ({
  ...run,
  scenario: withStandardRaft(run.scenario),
  settings: run.settings.filter(({ path }) => !CHANGES_RAFT.test(path)),
  interventions: run.interventions.filter(isStandard),
});

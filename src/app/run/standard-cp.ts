/** Takes a run that has given up CP's promise back to standard Raft. */
import type { Intervention, Run } from '../../engine/internal.ts';

/** `raft.start` only says which machine leads first. */
const CHANGES_RAFT = /^services\.[^.]+\.raft(?!\.start\b)(\.|$)/;

const isStandard = (one: Intervention): boolean => one.kind !== 'takeover';

function withStandardRaft(scenario: Run['scenario']): Run['scenario'] {
  if (typeof scenario === 'string') return scenario;
  const standard = structuredClone(scenario);
  for (const { raft } of Object.values(standard.services)) {
    delete raft?.reads;
    delete raft?.bug;
  }
  return { ...standard, timeline: standard.timeline.filter(isStandard) };
}

export const standardCp = (run: Run): Run => ({
  ...run,
  scenario: withStandardRaft(run.scenario),
  settings: run.settings.filter(({ path }) => !CHANGES_RAFT.test(path)),
  interventions: run.interventions.filter(isStandard),
});

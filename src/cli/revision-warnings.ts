/** Says what has changed for a link or saved run of an earlier engine revision. */
import { ENGINE_REVISION, resolveScenario, replayedDifferences } from '../engine/internal.ts';
import type { CliWords } from '../i18n/cli/index.ts';
import { revisionText } from '../i18n/revisions.ts';
import type { RunFile } from '../formats/scenario/run-file.ts';

export function revisionWarnings(
  { run, playhead, migrated }: Pick<RunFile, 'run' | 'playhead' | 'migrated'>,
  { problems }: CliWords,
): string[] {
  if (run.engineRevision >= ENGINE_REVISION) return [];
  const scenario = resolveScenario(run);
  if (!scenario.ok) return [];
  const differences = replayedDifferences(run, scenario.value, playhead ?? 0).join(' ');
  if (!migrated && differences === '') return [];
  return [revisionText(problems.revisions, { differences, migrated: migrated ? 1 : 0 })];
}

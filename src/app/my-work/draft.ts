/**
 * Reads and writes drafts. A draft is a topology or system that is saved in My work (the user's
 * library on this device), and that may have validation errors.
 */
import {
  LIMITS,
  isBoardRun,
  migrateScenario,
  scenarioProblems,
  parseDraftScenario,
  scenarioAsSaved,
  builtInSystem,
  systemFieldOf,
  systemOf,
  playedInterventions,
  applyResolutionToRun,
} from '../../engine/internal.ts';
import type { Problem, Run, Scenario } from '../../engine/internal.ts';
import { parseMigratedJson } from '../../formats/scenario/migrated-json.ts';
import { serializeSystemFile } from '../../formats/scenario/system-file.ts';
import { parseRunFile } from '../persistence/documents.ts';
import type { OpenRunResult } from '../persistence/documents.ts';
import type { TextFile } from '../state/state.ts';
import type { WorkLibrary } from '../state/work.ts';
import { scenarioToWorkContent } from './scenario-content.ts';

/**
 * Converts a run to a scenario, with the run's mode and settings applied and its interventions
 * added to the timeline. Returns null if the run is invalid.
 */
export function draftFromRun(run: Run): Scenario | null {
  const written = scenarioAsSaved(run);
  if (!written.ok) return null;
  // Sort the scenario's and the user's interventions by time. If two have the same time, the
  // scenario's comes first, because the sort is stable.
  const all = playedInterventions(written.value, applyResolutionToRun(run)).toSorted(
    (a, b) => a.at - b.at,
  );
  return { ...written.value, timeline: structuredClone(all), ...systemFieldIfAny(run.scenario) };
}

/**
 * Returns `{ system }` if the scenario belongs to a built-in or custom system, and otherwise an
 * empty object.
 */
export function systemFieldIfAny(scenario: Run['scenario']): Pick<Scenario, 'system'> {
  const system = systemFieldOf(scenario);
  const isSystem = typeof system === 'string' ? builtInSystem(system) : system;
  return isSystem && system ? { system } : {};
}

export const draftProblems = (draft: Scenario): readonly Problem[] => scenarioProblems(draft);

/**
 * Returns the draft as the text of a file. The JSON is indented, unless that would make the file
 * too large to load again.
 */
export function draftText(draft: Scenario): string {
  // Use the system file format only if the draft has no errors. That format leaves out any demo
  // that cannot run, so an error in the draft could cause a demo to be lost.
  const system =
    typeof draft.system === 'object' && draftProblems(draft).length === 0 && systemOf(draft);
  if (system) return serializeSystemFile(system.record);
  const readable = `${JSON.stringify(draft, null, 2)}\n`;
  return readable.length <= LIMITS.text ? readable : JSON.stringify(draft);
}

/** Parses a saved draft, allowing validation errors. Returns null if the text is not a draft. */
export function parseDraft(text: string): Scenario | null {
  if (text.length > LIMITS.text) return null;
  const read = parseMigratedJson(text, migrateScenario, (value) => ({ ok: true, value }));
  if (!read.ok) return null;
  // An empty number field holds NaN, which JSON stores as null. A scenario contains no other nulls,
  // so turn every null back into NaN.
  const filled = (_: string, value: unknown): unknown => value ?? Number.NaN;
  return parseDraftScenario(JSON.parse(JSON.stringify(read.value), filled));
}

/** Opens a file. If the file contains a custom topology, also saves the topology in My work. */
export async function openFileAndSaveTopology(
  file: TextFile,
  work: WorkLibrary,
): Promise<OpenRunResult> {
  const opened = await parseRunFile(file);
  const run = opened.ok && opened.link.run;
  const draft = run && typeof run.scenario !== 'string' && !isBoardRun(run) && draftFromRun(run);
  if (draft) work.add(scenarioToWorkContent(draft));
  return opened;
}

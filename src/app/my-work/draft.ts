/** Reads and writes a draft: a topology or system as My work keeps it, which may have errors. */
import {
  LIMITS,
  isBoardRun,
  migratedScenario,
  scenarioProblems,
  unfinishedScenario,
  writtenScenario,
  builtInSystem,
  systemFieldOf,
  systemOf,
  playedInterventions,
  playedRun,
} from '../../engine/internal.ts';
import type { Problem, Run, Scenario } from '../../engine/internal.ts';
import { readMigrated } from '../../formats/scenario/migrated-json.ts';
import { systemText } from '../../formats/scenario/system-file.ts';
import { openTextFile } from '../persistence/documents.ts';
import type { OpenResult } from '../persistence/documents.ts';
import type { TextFile } from '../state/state.ts';
import type { WorkLibrary } from '../state/work.ts';
import { scenarioContent } from './scenario-content.ts';

/** The run as a scenario, with its mode and settings applied and its interventions in the timeline. */
export function draftFromRun(run: Run): Scenario | null {
  const written = writtenScenario(run);
  if (!written.ok) return null;
  // The sort is stable, so the scenario's own entries come first at equal times.
  const all = playedInterventions(written.value, playedRun(run)).toSorted((a, b) => a.at - b.at);
  return { ...written.value, timeline: structuredClone(all), ...systemField(run.scenario) };
}

export function systemField(scenario: Run['scenario']): Pick<Scenario, 'system'> {
  const system = systemFieldOf(scenario);
  const isSystem = typeof system === 'string' ? builtInSystem(system) : system;
  return isSystem && system ? { system } : {};
}

export const problemsOf = (draft: Scenario): readonly Problem[] => scenarioProblems(draft);

/** The draft as file content. It is indented, unless that would make the file too large to load again. */
export function draftText(draft: Scenario): string {
  // A system file would leave out every demo that an error keeps from running.
  const own = typeof draft.system === 'object' && problemsOf(draft).length === 0 && systemOf(draft);
  if (own) return systemText(own.record);
  const readable = `${JSON.stringify(draft, null, 2)}\n`;
  return readable.length <= LIMITS.text ? readable : JSON.stringify(draft);
}

/** Parses a saved draft, allowing validation errors. Returns null if the text is not a draft. */
export function unfinishedDraft(text: string): Scenario | null {
  if (text.length > LIMITS.text) return null;
  const read = readMigrated(text, migratedScenario, (value) => ({ ok: true, value }));
  if (!read.ok) return null;
  // An emptied number field (NaN) is saved as null, which a scenario never contains otherwise.
  const filled = (_: string, value: unknown): unknown => value ?? Number.NaN;
  return unfinishedScenario(JSON.parse(JSON.stringify(read.value), filled));
}

/** Opens a file, and keeps it if it brings its own topology. */
export async function openAndSave(file: TextFile, work: WorkLibrary): Promise<OpenResult> {
  const opened = await openTextFile(file);
  const run = opened.ok && opened.link.run;
  const draft = run && typeof run.scenario !== 'string' && !isBoardRun(run) && draftFromRun(run);
  if (draft) work.add(scenarioContent(draft));
  return opened;
}

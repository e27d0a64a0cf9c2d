/**
 * Migrates stored data to the current format when it is read, before it is validated. No code
 * outside this folder knows the old names. A migration leaves current data unchanged, so it is safe
 * to run a migration twice.
 */
import {
  DECISION_RENAMES,
  DEMO_RENAMES,
  LESSON_RENAMES,
  RUN_RENAMES,
  SCENARIO_RENAMES,
  SYSTEM_RENAMES,
} from './old-names.ts';
import { applyRenames } from './rename.ts';
import type { RenameTable, AppliedRename } from './rename.ts';
import { migrateSharesInLesson, migrateSharesInRun, migrateSharesInScenario } from './shares.ts';

export type { AppliedRename };
/** Converts stored data to the current format, and calls `report` for each name that it changes. */
export type Migration = <T>(written: T, report?: (renaming: AppliedRename) => void) => T;

const migration =
  (table: RenameTable, then = <T>(data: T): T => data): Migration =>
  (written, report) =>
    then(applyRenames(written, table, report));

export const migrateScenario = migration(SCENARIO_RENAMES, migrateSharesInScenario);
export const migrateRun = migration(RUN_RENAMES, migrateSharesInRun);
export const migrateSystem = migration(SYSTEM_RENAMES);
export const migrateLesson = migration(LESSON_RENAMES, migrateSharesInLesson);
export const migrateDemo = migration(DEMO_RENAMES);
export const migrateDecision = migration(DECISION_RENAMES);

/**
 * Migrates stored data to the current format when it is read, before it is validated. No code
 * outside this folder knows the old names. A migration leaves current data unchanged, so it is safe
 * to run a migration twice.
 */
import { DECISION, DEMO, LESSON, RUN, SCENARIO, SYSTEM } from './old-names.ts';
import { renamed } from './rename.ts';
import type { Renames, Renaming } from './rename.ts';
import { lessonWithMergedShares, runWithMergedShares, scenarioWithMergedShares } from './shares.ts';

export type { Renaming };
export type Migration = <T>(written: T, report?: (renaming: Renaming) => void) => T;

const migration =
  (table: Renames, then = <T>(data: T): T => data): Migration =>
  (written, report) =>
    then(renamed(written, table, report));

export const migratedScenario = migration(SCENARIO, scenarioWithMergedShares);
export const migratedRun = migration(RUN, runWithMergedShares);
export const migratedSystem = migration(SYSTEM);
export const migratedLesson = migration(LESSON, lessonWithMergedShares);
export const migratedDemo = migration(DEMO);
export const migratedDecision = migration(DECISION);

import '../course/content/systems/index.ts';
import { batteryCommand } from './battery.ts';
import { challengeCommand } from './challenge.ts';
import { checkCommand } from './check.ts';
import { decideCommand } from './decide.ts';
import { defineCommand } from './define-command.ts';
import type { CliCommand } from './define-command.ts';
import { SCHEMA_DEFINITION } from './definitions/schema.ts';
import { exploreCommand } from './explore.ts';
import { exportCommand } from './export.ts';
import { gradeCommand } from './grade.ts';
import { scenarioJsonSchema } from './schema.ts';
import { serveCommand } from './serve.ts';
import { simulateCommand } from './simulate.ts';
import { swarmCommand } from './swarm.ts';
import { systemJsonSchema } from './system-schema.ts';
import { systemsCommand } from './systems.ts';

/**
 * Returns the package's commands, in the order in which the help lists them. `pageFolder` is the
 * folder of the built site.
 */
export const createCommands = (pageFolder: string): CliCommand[] => [
  serveCommand(pageFolder),
  exportCommand(pageFolder),
  simulateCommand,
  checkCommand,
  swarmCommand,
  exploreCommand,
  challengeCommand,
  batteryCommand,
  systemsCommand,
  decideCommand,
  gradeCommand,
  defineCommand(SCHEMA_DEFINITION, ({ values }) =>
    values.system ? systemJsonSchema() : scenarioJsonSchema(),
  ),
];

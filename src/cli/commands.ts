import '../course/content/systems/index.ts';
import { battery } from './battery.ts';
import { challenge } from './challenge.ts';
import { check } from './check.ts';
import { decide } from './decide.ts';
import { defineCommand } from './define-command.ts';
import type { CliCommand } from './define-command.ts';
import { SCHEMA } from './definitions/schema.ts';
import { explore } from './explore.ts';
import { exportCommand } from './export.ts';
import { grade } from './grade.ts';
import { scenarioJsonSchema } from './schema.ts';
import { serveCommand } from './serve.ts';
import { simulate } from './simulate.ts';
import { swarm } from './swarm.ts';
import { systemJsonSchema } from './system-schema.ts';
import { systems } from './systems.ts';

/**
 * Returns the package's commands, in the order in which the help lists them. `pageFolder` is the
 * folder of the built site.
 */
export const commandsFor = (pageFolder: string): CliCommand[] => [
  serveCommand(pageFolder),
  exportCommand(pageFolder),
  simulate,
  check,
  swarm,
  explore,
  challenge,
  battery,
  systems,
  decide,
  grade,
  defineCommand(SCHEMA, ({ values }) =>
    values.system ? systemJsonSchema() : scenarioJsonSchema(),
  ),
];

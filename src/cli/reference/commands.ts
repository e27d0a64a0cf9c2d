import { en } from '../text/en.ts';
import { BATTERY_DEFINITION } from '../definitions/battery.ts';
import { CHALLENGE_DEFINITION } from '../definitions/challenge.ts';
import { CHECK_DEFINITION } from '../definitions/check.ts';
import { DECIDE_DEFINITION } from '../definitions/decide.ts';
import { EXPLORE_DEFINITION } from '../definitions/explore.ts';
import { EXPORT_DEFINITION } from '../definitions/export.ts';
import { GRADE_DEFINITION } from '../definitions/grade.ts';
import { SCHEMA_DEFINITION } from '../definitions/schema.ts';
import { SERVE_DEFINITION } from '../definitions/serve.ts';
import { SIMULATE_DEFINITION } from '../definitions/simulate.ts';
import { SWARM_DEFINITION } from '../definitions/swarm.ts';
import { SYSTEMS_DEFINITION } from '../definitions/systems.ts';
import { HELP_OPTION, LANGUAGE_OPTION } from '../definitions/shared.ts';
import type { CommandDefinition, OptionDefinitions } from '../definitions/types.ts';
import { formatOptionFlags, optionHelpText } from '../help.ts';

/**
 * The commands that the manual documents. Only their definitions are imported, so that building the
 * manual does not bundle the implementations.
 */
const DEFINITIONS = [
  SERVE_DEFINITION,
  EXPORT_DEFINITION,
  SIMULATE_DEFINITION,
  CHECK_DEFINITION,
  SWARM_DEFINITION,
  EXPLORE_DEFINITION,
  CHALLENGE_DEFINITION,
  BATTERY_DEFINITION,
  SYSTEMS_DEFINITION,
  DECIDE_DEFINITION,
  GRADE_DEFINITION,
  SCHEMA_DEFINITION,
];

const optionLines = (options: OptionDefinitions): string[] =>
  Object.entries(options).map(
    ([name, option]) => `- \`${formatOptionFlags(name, option)}\`: ${optionHelpText(option)}.`,
  );

function section({
  name,
  argument,
  secondArgument,
  details,
  options,
  examples,
  exitCodes = {},
}: CommandDefinition): string {
  const codes = Object.entries(exitCodes).map(
    ([code, meaning]) => `**Exit code ${code}:** ${meaning}.`,
  );
  return [
    `## ${name}\n`,
    `${[en.commands[name], details, ...codes].filter(Boolean).join(' ')}\n`,
    '```text',
    ...examples.map(([purpose, line]) => {
      const [rest, comment] = line.split(/ +# /);
      return `cap-local ${name} ${rest}  # ${purpose}${comment ? `; ${comment}` : ''}`;
    }),
    '```\n',
    ...[argument, secondArgument].flatMap((positional) =>
      positional ? `- \`${positional.name}\`: ${positional.description}.` : [],
    ),
    ...optionLines(options),
    '',
  ].join('\n');
}

export const commandReferenceMarkdown = (): string =>
  [
    'Every command takes:\n',
    ...optionLines({ lang: LANGUAGE_OPTION, help: HELP_OPTION }),
    '',
    ...DEFINITIONS.map(section),
  ].join('\n');

import { en } from '../text/en.ts';
import { BATTERY } from '../definitions/battery.ts';
import { CHALLENGE } from '../definitions/challenge.ts';
import { CHECK } from '../definitions/check.ts';
import { DECIDE } from '../definitions/decide.ts';
import { EXPLORE } from '../definitions/explore.ts';
import { EXPORT } from '../definitions/export.ts';
import { GRADE } from '../definitions/grade.ts';
import { SCHEMA } from '../definitions/schema.ts';
import { SERVE } from '../definitions/serve.ts';
import { SIMULATE } from '../definitions/simulate.ts';
import { SWARM } from '../definitions/swarm.ts';
import { SYSTEMS } from '../definitions/systems.ts';
import { HELP_OPTION, LANGUAGE_OPTION } from '../definitions/shared.ts';
import type { CommandDefinition, OptionDefinitions } from '../definitions/types.ts';
import { flagsOf, optionText } from '../help.ts';

/**
 * The commands that the manual documents. Only their definitions are imported, so that building the
 * manual does not bundle the implementations.
 */
const DEFINITIONS = [
  SERVE,
  EXPORT,
  SIMULATE,
  CHECK,
  SWARM,
  EXPLORE,
  CHALLENGE,
  BATTERY,
  SYSTEMS,
  DECIDE,
  GRADE,
  SCHEMA,
];

const optionLines = (options: OptionDefinitions): string[] =>
  Object.entries(options).map(
    ([name, option]) => `- \`${flagsOf(name, option)}\`: ${optionText(option)}.`,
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

export const commandReference = (): string =>
  [
    'Every command takes:\n',
    ...optionLines({ lang: LANGUAGE_OPTION, help: HELP_OPTION }),
    '',
    ...DEFINITIONS.map(section),
  ].join('\n');

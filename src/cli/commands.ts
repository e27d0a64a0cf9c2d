import { CLI_WORDS } from '../i18n/cli/index.ts';
import { battery, batteryUsage } from './battery.ts';
import { check, checkUsage } from './check.ts';
import { decide, decideUsage } from './decide.ts';
import { languageOf, simulateUsage } from './options.ts';
import { scenarioJsonSchema } from './schema.ts';
import { systemJsonSchema } from './system-schema.ts';
import { simulate } from './simulate.ts';
import { swarm, swarmUsage } from './swarm.ts';
import { systems, systemsUsage } from './systems.ts';
import { UsageError } from './usage.ts';
import type { CommandResult, CommandPrefix } from './usage.ts';

export interface CliCommand {
  readonly usage: (invocation: CommandPrefix) => string;
  /** Resolves to the text for stdout; rejects with a `UsageError` for bad input. */
  readonly run: (
    argv: readonly string[],
    invocation: CommandPrefix,
  ) => Promise<string | CommandResult>;
}

export const isHelp = (word: string): boolean => word === '--help' || word === '-h';

const schemaUsage = (invocation: CommandPrefix): string =>
  `${invocation('schema')} [--system] [--help]`;

export const CLI_COMMANDS = {
  simulate: { usage: simulateUsage, run: simulate },
  check: { usage: checkUsage, run: check },
  swarm: { usage: swarmUsage, run: swarm },
  battery: { usage: batteryUsage, run: battery },
  systems: { usage: systemsUsage, run: systems },
  decide: { usage: decideUsage, run: decide },
  schema: {
    usage: schemaUsage,
    run: (argv, invocation) => {
      if (argv.some(isHelp)) return Promise.resolve(`${schemaUsage(invocation)}\n`);
      return Promise.resolve(argv.includes('--system') ? systemJsonSchema() : scenarioJsonSchema());
    },
  },
} satisfies Record<string, CliCommand>;

export function exitOnClosedPipe(): void {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
    process.exit(0);
  });
}

/**
 * Runs the command named by the first argument; only its result goes to stdout. Resolves to the exit code: 0, 2
 * for bad input, or the command's own code. Any exception is a bug.
 */
export async function runCommand(
  commands: Readonly<Record<string, CliCommand>>,
  [name = '', ...rest]: readonly string[],
  invocation: CommandPrefix,
): Promise<number> {
  try {
    const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
    if (command === undefined) {
      const validNames = Object.keys(commands).join(', ');
      throw new UsageError(
        CLI_WORDS[languageOf(rest)].usage.noCommand({ command: name, validNames }),
      );
    }
    const result = await command.run(rest, invocation);
    if (typeof result === 'string') {
      process.stdout.write(result);
      return 0;
    }
    process.stdout.write(result.text);
    if (result.stderr !== null) process.stderr.write(`${result.stderr}\n`);
    return result.exitCode;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    for (const line of [error.message, ...error.furtherMessages]) {
      process.stderr.write(`${line.replaceAll('\n', ' ')}\n`);
    }
    return 2;
  }
}

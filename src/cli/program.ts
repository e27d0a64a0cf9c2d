import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ProtocolError } from '../engine/internal.ts';
import { protocolProblemText } from '../ui/text/protocol-problem.ts';
import { CLI_WORDS } from './text/index.ts';
import { createCommanderOption } from './define-command.ts';
import type { CliCommand } from './define-command.ts';
import { LANGUAGE_OPTION } from './definitions/shared.ts';
import { formatUsageExample } from './help.ts';
import { languageFromArgs } from './options.ts';
import { createCommanderCommand, parseAndRun } from './parser.ts';
import type { CommandContext } from './parser.ts';
import { UsageError } from './usage.ts';
import type { InvocationFormatter } from './usage.ts';

interface Program {
  readonly commands: readonly CliCommand[];
  readonly defaultCommand?: string;
  readonly invocation: InvocationFormatter;
  /** The folder of package.json. */
  readonly root: string;
}

function programCommand({ commands, root }: Program, call: CommandContext) {
  const words = CLI_WORDS[call.language];
  const examples = commands
    .slice(0, 3)
    .map(({ definition: { name, examples } }) =>
      formatUsageExample(call.invocation(name), examples[0]!),
    );
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const program = createCommanderCommand('<command>', call)
    .usage('[options]')
    .description(words.help.about)
    .enablePositionalOptions()
    .version(version, '-v, --version', 'Print the version')
    .addOption(createCommanderOption('lang', LANGUAGE_OPTION, words))
    .helpCommand('help [command]', words.help.ofCommand)
    .addHelpText('after', ['', words.help.examples, ...examples].join('\n'));
  for (const { commandFor } of commands) program.addCommand(commandFor(call));
  return program;
}

/**
 * Rewrites the arguments so that they name a command, by inserting the default command or `--help`
 * where needed. Commander has its own default-command feature, but that would pass a misspelled
 * command name to the default command as an argument.
 */
function withCommand(argv: readonly string[], defaultCommand?: string): readonly string[] {
  const [first = '-', ...rest] = argv;
  if (first === 'help') return [...rest, '--help'];
  if (defaultCommand === undefined) return argv.length > 0 ? argv : ['--help'];
  const isForProgram = argv.some((word) => ['-h', '--help', '-v', '--version'].includes(word));
  return first.startsWith('-') && !isForProgram ? [defaultCommand, ...argv] : argv;
}

function exitOnClosedPipe(error: NodeJS.ErrnoException): void {
  if (error.code !== 'EPIPE') throw error;
  process.exit(0);
}

/**
 * Runs the command named by the first argument. Nothing but the command's result is written to
 * stdout. Resolves to the exit code: 0 on success, 2 for bad input, or a code that the command
 * defines. If this function throws, that is a bug.
 */
export async function runProgram(program: Program, argv: readonly string[]): Promise<number> {
  // Remove the listener before adding it, so that it is registered only once if a process runs
  // several commands.
  process.stdout.off('error', exitOnClosedPipe).on('error', exitOnClosedPipe);
  try {
    const result = await parseAndRun(
      (call) => programCommand(program, call),
      withCommand(argv, program.defaultCommand),
      program.invocation,
    );
    if (typeof result === 'string') {
      process.stdout.write(result);
      return 0;
    }
    process.stdout.write(result.text);
    if (result.stderr !== null) process.stderr.write(`${result.stderr}\n`);
    return result.exitCode;
  } catch (error) {
    if (error instanceof ProtocolError) {
      const { problems } = CLI_WORDS[languageFromArgs(argv)];
      process.stderr.write(`${protocolProblemText(problems, error.problem)}\n`);
      return 2;
    }
    if (!(error instanceof UsageError)) throw error;
    for (const line of [error.message, ...error.furtherMessages]) {
      process.stderr.write(`${line.replaceAll('\n', ' ')}\n`);
    }
    return 2;
  }
}

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ProtocolError } from '../engine/internal.ts';
import { protocolProblemText } from '../i18n/protocol-problem.ts';
import { CLI_WORDS } from '../i18n/cli/index.ts';
import type { CliCommand } from './define-command.ts';
import { programHelp } from './help.ts';
import { languageOf } from './options.ts';
import { withSuggestion } from './suggest.ts';
import { UsageError } from './usage.ts';
import type { CommandPrefix, CommandResult } from './usage.ts';

interface Program {
  readonly commands: readonly CliCommand[];
  readonly defaultCommand?: string;
  readonly invocation: CommandPrefix;
  /** The folder of package.json. */
  readonly root: string;
}

const isCommandName = (word?: string): word is string =>
  word !== undefined && !word.startsWith('-');

async function dispatch(
  program: Program,
  argv: readonly string[],
): Promise<string | CommandResult> {
  const { commands, defaultCommand, invocation, root } = program;
  const words = CLI_WORDS[languageOf(argv)];
  const definitions = commands.map(({ definition }) => definition);
  const [first, ...rest] = argv;
  if (first === 'help') return dispatch(program, [...rest, '--help']);
  if (!isCommandName(first)) {
    if (argv.includes('--help') || argv.includes('-h'))
      return programHelp(definitions, invocation, words);
    if (first === '--version' || first === '-v')
      return `${JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version}\n`;
    if (defaultCommand) return dispatch(program, [defaultCommand, ...argv]);
  }
  const command = commands.find(({ definition }) => definition.name === first);
  if (command) return command(rest, invocation);
  const names = [...definitions.map(({ name }) => name), 'help'];
  const message = words.usage.noCommand({ command: first ?? '', validNames: names.join(', ') });
  throw new UsageError(withSuggestion(message, first ?? '', [...names, '--version'], words));
}

function exitOnClosedPipe(error: NodeJS.ErrnoException): void {
  if (error.code !== 'EPIPE') throw error;
  process.exit(0);
}

/**
 * Runs the command named by the first argument; only its result goes to stdout. Resolves to the exit code: 0, 2
 * for bad input, or the command's own code. Any exception is a bug.
 */
export async function runProgram(program: Program, argv: readonly string[]): Promise<number> {
  // One process may run several commands, and needs the listener once.
  process.stdout.off('error', exitOnClosedPipe).on('error', exitOnClosedPipe);
  try {
    const result = await dispatch(program, argv);
    if (typeof result === 'string') {
      process.stdout.write(result);
      return 0;
    }
    process.stdout.write(result.text);
    if (result.stderr !== null) process.stderr.write(`${result.stderr}\n`);
    return result.exitCode;
  } catch (error) {
    if (error instanceof ProtocolError) {
      const { problems } = CLI_WORDS[languageOf(argv)];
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

/**
 * Wraps commander so that it never prints or exits. Help text is returned, and errors are thrown.
 */
import { Command, CommanderError } from 'commander';
import type { Language } from '../engine/internal.ts';
import { HELP_OPTION } from './definitions/shared.ts';
import { formatOptionFlags } from './help.ts';
import { languageFromArgs } from './options.ts';
import { UsageError } from './usage.ts';
import type { InvocationFormatter, CommandResult } from './usage.ts';

/**
 * The context of one invocation of the CLI. `write` collects help text, and `finish` receives the
 * command's result.
 */
export interface CommandContext {
  readonly language: Language;
  readonly invocation: InvocationFormatter;
  readonly write: (text: string) => void;
  readonly finish: (result: string | CommandResult) => void;
}

export const createCommanderCommand = (
  name: string,
  { invocation, write }: CommandContext,
): Command =>
  new Command(name)
    .exitOverride()
    .helpOption(formatOptionFlags('help', HELP_OPTION), HELP_OPTION.description)
    .configureOutput({ writeOut: write, writeErr: () => {} })
    .configureHelp({ commandUsage: (command) => `${invocation(name)} ${command.usage()}` });

/**
 * Parses `argv` and runs the command. Resolves to the command's result or to the help text, and
 * rejects with a `UsageError` if the arguments are invalid.
 */
export async function parseAndRun(
  commandFor: (call: CommandContext) => Command,
  argv: readonly string[],
  invocation: InvocationFormatter,
): Promise<string | CommandResult> {
  const language = languageFromArgs(argv);
  let help = '';
  let result: string | CommandResult = '';
  try {
    await commandFor({
      language,
      invocation,
      write: (text) => (help += text),
      finish: (own) => (result = own),
    }).parseAsync(argv, { from: 'user' });
    return result;
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.exitCode === 0) return help;
    throw new UsageError(error.message);
  }
}

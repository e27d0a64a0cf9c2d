/**
 * Wraps commander so that it never prints or exits. Help text is returned, and errors are thrown.
 */
import { Command, CommanderError } from 'commander';
import type { Language } from '../engine/internal.ts';
import { HELP_OPTION } from './definitions/shared.ts';
import { flagsOf } from './help.ts';
import { languageOf } from './options.ts';
import { UsageError } from './usage.ts';
import type { CommandPrefix, CommandResult } from './usage.ts';

/**
 * The context of one invocation of the CLI. `write` collects help text, and `finish` receives the
 * command's result.
 */
export interface Call {
  readonly language: Language;
  readonly invocation: CommandPrefix;
  readonly write: (text: string) => void;
  readonly finish: (result: string | CommandResult) => void;
}

export const newCommand = (name: string, { invocation, write }: Call): Command =>
  new Command(name)
    .exitOverride()
    .helpOption(flagsOf('help', HELP_OPTION), HELP_OPTION.description)
    .configureOutput({ writeOut: write, writeErr: () => {} })
    .configureHelp({ commandUsage: (command) => `${invocation(name)} ${command.usage()}` });

export async function parsed(
  commandFor: (call: Call) => Command,
  argv: readonly string[],
  invocation: CommandPrefix,
): Promise<string | CommandResult> {
  const language = languageOf(argv);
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

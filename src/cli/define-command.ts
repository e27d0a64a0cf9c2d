import { InvalidArgumentError, Option } from 'commander';
import type { Command } from 'commander';
import type { Language } from '../engine/internal.ts';
import { CLI_WORDS } from './text/index.ts';
import type { CliWords } from './text/index.ts';
import { COMMON_EXIT_CODES, LANGUAGE_OPTION } from './definitions/shared.ts';
import type { CommandDefinition, OptionDefinition, OptionValues } from './definitions/types.ts';
import { formatUsageExample, formatOptionFlags, optionHelpText, stripBackticks } from './help.ts';
import { parseChoice, parseIntegerOption } from './options.ts';
import { createCommanderCommand, parseAndRun } from './parser.ts';
import type { CommandContext } from './parser.ts';
import { npmRunInvocation } from './usage.ts';
import type { InvocationFormatter, CommandResult } from './usage.ts';

/** The parsed command line and the translations that a command's `run` function receives. */
export interface CommandInput<Definition extends CommandDefinition> {
  readonly values: OptionValues<Definition['options']>;
  /**
   * The positional arguments. Commander has already checked that none is missing and that there are
   * no extra arguments.
   */
  readonly positionals: readonly string[];
  readonly language: Language;
  readonly words: CliWords;
}

export interface CliCommand {
  /** Runs the command. Resolves to its output, or rejects with a `UsageError` for bad input. */
  (argv: readonly string[], invocation?: InvocationFormatter): Promise<string | CommandResult>;
  readonly definition: CommandDefinition;
  readonly commandFor: (call: CommandContext) => Command;
}

/**
 * Creates a command from its definition (arguments, options and help text) and the function that
 * runs it.
 */
export function defineCommand<Definition extends CommandDefinition>(
  definition: Definition,
  run: (
    input: CommandInput<Definition>,
  ) => string | CommandResult | Promise<string | CommandResult>,
): CliCommand {
  function commandFor(call: CommandContext): Command {
    const { language } = call;
    const command = buildCommand(definition, call);
    return command.action(async () => {
      const given = command.options
        .map((option) => [option.name(), command.getOptionValue(option.attributeName())])
        .filter(([, value]) => value !== undefined);
      const values = Object.fromEntries(given) as OptionValues<Definition['options']>;
      call.finish(
        await run({ values, positionals: command.args, language, words: CLI_WORDS[language] }),
      );
    });
  }
  const call = (argv: readonly string[], invocation = npmRunInvocation) =>
    parseAndRun(commandFor, argv, invocation);
  return Object.assign(call, { definition, commandFor });
}

function buildCommand(definition: CommandDefinition, call: CommandContext): Command {
  const { name, argument, secondArgument, details, options, examples, exitCodes } = definition;
  const words = CLI_WORDS[call.language];
  const command = createCommanderCommand(name, call)
    .summary(words.commands[name])
    .description(stripBackticks([words.commands[name], details].filter(Boolean).join('\n\n')));
  for (const positional of [argument, secondArgument])
    if (positional) command.argument(positional.name, stripBackticks(positional.description));
  for (const [flag, option] of Object.entries({ ...options, lang: LANGUAGE_OPTION }))
    command.addOption(createCommanderOption(flag, option, words));
  const help = command.createHelp();
  const codes = Object.entries({ ...COMMON_EXIT_CODES, ...exitCodes }).map(([code, meaning]) =>
    help.formatItem(code, 1, stripBackticks(meaning), help),
  );
  const shown = examples.map((example) => formatUsageExample(call.invocation(name), example));
  return command.addHelpText(
    'after',
    ['', words.help.examples, ...shown, '', words.help.exitCodes, ...codes].join('\n'),
  );
}

export function createCommanderOption(
  name: string,
  definition: OptionDefinition,
  words: CliWords,
): Option {
  const { value, choices, range, list, multiple, conflicts = [] } = definition;
  const option = new Option(
    formatOptionFlags(name, definition),
    stripBackticks(optionHelpText(definition)),
  );
  option.conflicts(conflicts.map((other) => new Option(`--${other}`).attributeName()));
  if (!value) return option;
  const itemOf = (text: string) => {
    if (range) return parseIntegerOption(words, `--${name}`, text, ...range);
    return choices ? parseChoice(words, `--${name}`, text, choices) : text;
  };
  return option.argParser<unknown>((text, earlier = []) => {
    // Reject a value that looks like an option. Commander accepts any next word as the value, so
    // `--history --json` would write a file called "--json".
    if (text.startsWith('--'))
      throw new InvalidArgumentError(words.usage.wantsValue({ option: `--${name}` }));
    if (!list && !multiple) return itemOf(text);
    // Strip a leading colon from list items, because people copy names from Jepsen, where they are
    // Clojure keywords such as `:serializable`.
    const items = list ? text.split(',').map((item) => item.trim().replace(/^:/, '')) : [text];
    return [...(multiple ? (earlier as unknown[]) : []), ...items.map(itemOf)];
  });
}

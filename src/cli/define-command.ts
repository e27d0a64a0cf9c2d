import { Command } from 'commander';
import type { Language } from '../engine/internal.ts';
import { CLI_WORDS } from '../i18n/cli/index.ts';
import type { CliWords } from '../i18n/cli/index.ts';
import { COMMON_OPTIONS } from './definitions/shared.ts';
import type { CommandDefinition, OptionDefinitions, OptionValues } from './definitions/types.ts';
import { commandHelp, flagsOf, usageOf } from './help.ts';
import { choice, languageOf } from './options.ts';
import { withSuggestion } from './suggest.ts';
import { NPM_RUN, UsageError } from './usage.ts';
import type { CommandPrefix, CommandResult } from './usage.ts';

export interface CommandInput<Definition extends CommandDefinition> {
  readonly values: OptionValues<Definition['options']>;
  readonly positionals: readonly string[];
  readonly language: Language;
  readonly words: CliWords;
  /** One line on how to call the command, for error messages. */
  readonly usageText: string;
}

export interface CliCommand {
  /** Resolves to the text for stdout; rejects with a `UsageError` for bad input. */
  (argv: readonly string[], invocation?: CommandPrefix): Promise<string | CommandResult>;
  readonly definition: CommandDefinition;
}

export function defineCommand<Definition extends CommandDefinition>(
  definition: Definition,
  run: (
    input: CommandInput<Definition>,
  ) => string | CommandResult | Promise<string | CommandResult>,
): CliCommand {
  const options: OptionDefinitions = { ...definition.options, ...COMMON_OPTIONS };
  const command = async (argv: readonly string[], invocation = NPM_RUN) => {
    const language = languageOf(argv);
    const words = CLI_WORDS[language];
    const [bare] = optionsWithoutValue(argv, options);
    if (bare !== undefined) throw new UsageError(words.usage.wantsValue({ option: bare }));
    const { values, operands, unknown } = parse(argv, options);
    if (unknown[0] !== undefined)
      throw new UsageError(unknownOptionText(unknown[0], options, words));
    choice(words, '--lang', String(values['lang'] ?? language), COMMON_OPTIONS.lang.choices);
    if (values['help']) return commandHelp(definition, invocation, words);
    if (!definition.argument && operands[0] !== undefined)
      throw new UsageError(words.usage.stray({ givenArgument: operands[0] }));
    return run({
      values: values as OptionValues<Definition['options']>,
      positionals: operands,
      language,
      words,
      usageText: `${usageOf(definition, invocation)}; ${words.usage.seeHelp}`,
    });
  };
  return Object.assign(command, { definition });
}

function parse(argv: readonly string[], options: OptionDefinitions) {
  const parser = new Command().helpOption(false);
  const values: Record<string, string | boolean | string[]> = {};
  for (const [name, option] of Object.entries(options)) {
    parser.option(flagsOf(name, option)).on(`option:${name}`, (value?: string) => {
      if (option.multiple) ((values[name] ??= []) as string[]).push(value!);
      else values[name] = value ?? true;
    });
  }
  return { values, ...parser.parseOptions([...argv]) };
}

/** Commander takes any next word as the value, so `--history --json` would write a file called "--json". */
function optionsWithoutValue(argv: readonly string[], options: OptionDefinitions): string[] {
  const words = argv.includes('--') ? argv.slice(0, argv.indexOf('--')) : argv;
  return words.filter((word, at) => {
    const next = words[at + 1];
    const takesValue = word.startsWith('--') && options[word.slice(2)]?.value !== undefined;
    return takesValue && (next === undefined || /^-\D/.test(next));
  });
}

function unknownOptionText(typed: string, options: OptionDefinitions, words: CliWords): string {
  const option = typed.split('=')[0]!;
  const known = Object.keys(options).map((name) => `--${name}`);
  return known.includes(option)
    ? words.usage.wantsNoValue({ option })
    : withSuggestion(words.usage.unknownOption({ option }), option, known, words);
}

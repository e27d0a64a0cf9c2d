import type { CliWords } from '../text/index.ts';

export interface OptionDefinition {
  /**
   * The placeholder for the option's value in the help, such as `FILE`. An option without a
   * placeholder is a boolean flag.
   */
  readonly value?: string;
  readonly short?: string;
  readonly description: string;
  /**
   * The default value, as shown in the help. The parser does not apply it: each command applies its
   * own defaults, because it needs to know whether the option was given.
   */
  readonly default?: string | number;
  readonly choices?: readonly string[];
  /** The inclusive bounds of the value. If they are set, the value is parsed as an integer. */
  readonly range?: readonly [min: number, max: number];
  /** True if the value is a comma-separated list. */
  readonly list?: boolean;
  /** True if the option may be repeated. */
  readonly multiple?: boolean;
  /** The names of the options that cannot be combined with this option. */
  readonly conflicts?: readonly string[];
}

export type OptionDefinitions = Readonly<Record<string, OptionDefinition>>;

/**
 * The definition from which a command's parser, help text and manual section are generated. In its
 * texts, backticks mark code.
 */
export interface CommandDefinition {
  /** The command's name, which is also the key of its translated summary. */
  readonly name: keyof CliWords['commands'];
  readonly argument?: { readonly name: string; readonly description: string };
  readonly secondArgument?: { readonly name: string; readonly description: string };
  readonly details?: string;
  readonly options: OptionDefinitions;
  readonly examples: readonly (readonly [purpose: string, commandArguments: string])[];
  /**
   * The descriptions of the command's exit codes. They extend or override the common ones: 0 for
   * success and 2 for bad input.
   */
  readonly exitCodes?: Readonly<Record<number, string>>;
}

type Item<Option> = Option extends { choices: readonly (infer Choice)[] }
  ? Choice
  : Option extends { range: unknown }
    ? number
    : Option extends { value: string }
      ? string
      : boolean;

/** The parsed values of a command's options, by name. An option that was not given is absent. */
export type OptionValues<Options extends OptionDefinitions> = {
  readonly [Name in keyof Options]?: Options[Name] extends { multiple: true } | { list: true }
    ? readonly Item<Options[Name]>[]
    : Item<Options[Name]>;
};

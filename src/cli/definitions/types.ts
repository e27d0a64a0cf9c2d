import type { CliWords } from '../../i18n/cli/index.ts';

export interface OptionDefinition {
  /** Placeholder of the option's value, such as `FILE`. An option without one is a flag. */
  readonly value?: string;
  readonly short?: string;
  readonly description: string;
  /** Shown in the help. The command applies it, since it must know whether the option was given. */
  readonly default?: string | number;
  readonly choices?: readonly string[];
  readonly multiple?: boolean;
}

export type OptionDefinitions = Readonly<Record<string, OptionDefinition>>;

/** The source of a command's parser, its help and its section of the manual. Backticks mark code. */
export interface CommandDefinition {
  /** Also the key of the command's translated summary. */
  readonly name: keyof CliWords['commands'];
  readonly argument?: { readonly name: string; readonly description: string };
  readonly secondArgument?: { readonly name: string; readonly description: string };
  readonly details?: string;
  readonly options: OptionDefinitions;
  readonly examples: readonly (readonly [purpose: string, commandArguments: string])[];
  /** The exit codes that mean more than success (0) or bad input (2). */
  readonly exitCodes?: Readonly<Record<number, string>>;
}

/** The options that were given, as typed. */
export type OptionValues<Options extends OptionDefinitions> = {
  readonly [Name in keyof Options]?: Options[Name] extends { multiple: true }
    ? readonly string[]
    : Options[Name] extends { value: string }
      ? string
      : boolean;
} & { readonly lang?: string };

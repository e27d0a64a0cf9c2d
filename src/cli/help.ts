/** Formats options and examples, for both the `--help` output and the manual. */
import type { OptionDefinition } from './definitions/types.ts';

export const formatOptionFlags = (name: string, { short, value }: OptionDefinition): string =>
  [short && `-${short},`, `--${name}`, value && `<${value}>`].filter(Boolean).join(' ');

/**
 * Returns an option's description, followed by notes in brackets, such as its choices and its
 * default.
 */
export function optionHelpText(option: OptionDefinition): string {
  const notes = [
    option.choices && `choices: ${option.choices.map((name) => `\`${name}\``).join(', ')}`,
    option.default !== undefined && `default: ${option.default}`,
    option.multiple && 'repeatable',
  ].filter(Boolean);
  return notes.length === 0 ? option.description : `${option.description} (${notes.join('; ')})`;
}

export const stripBackticks = (text: string): string => text.replaceAll('`', '');

export const formatUsageExample = (
  command: string,
  [purpose, rest]: readonly [string, string],
): string => `  # ${purpose}\n  ${command} ${rest}`;

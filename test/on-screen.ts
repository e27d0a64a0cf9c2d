/** What a screen should say, from the catalogues and from the run, so that a test repeats neither a label nor a number. */
const MARK = '\u{E000}';

/**
 * Matches a catalogue's sentence, whatever stands for its parameters that are not `known`. Only text can be left
 * open: a number may decide the sentence's form.
 */
export function anyOf<Parameters extends object>(
  sentence: (parameters: Parameters) => string,
  known: Partial<Parameters> = {},
): RegExp {
  const parameters = new Proxy(known, { get: (_, name) => Reflect.get(known, name) ?? MARK });
  const escaped = sentence(parameters as Parameters).replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  return new RegExp(escaped.replaceAll(/\s/g, '\\s').replaceAll(MARK, '.+'));
}

/** The numbers in a text, in their order, in any of the three languages. */
export const numbersIn = (text: string | null): number[] =>
  Array.from(text?.match(/\d+(,\d{2,3})*(\.\d+)?/g) ?? [], (one) =>
    Number(one.replaceAll(',', '')),
  );

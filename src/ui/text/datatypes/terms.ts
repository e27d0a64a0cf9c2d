/** Reads a system's own words for values, for changes, and for the read and write buttons. */
import { count } from '../format.ts';
import type { ValueSubject, TermTemplates, ValueKind } from './record.ts';

const counted =
  (template: string, format = count) =>
  (n: number) => {
    const forms = template.split('|');
    const form = forms.length > 2 ? forms[n] : n === 1 ? forms[0] : undefined;
    return (form ?? forms.at(-1)!).replace('#', format(n));
  };

/** Turns a system's templates, such as "# seat|# seats", into labels and formatting functions. */
export function compileTermTemplates({ value, write, read, noun, format }: TermTemplates) {
  const mapLabel = value ? counted(value, format) : undefined;
  // A `value` template with three or more forms gives each value its own name. Show that name on
  // the write button too, because the bare number would mean nothing to the user.
  const amount = value && value.split('|').length > 2 ? mapLabel : count;
  return {
    ...(mapLabel && { mapLabel }),
    ...(write && { buttonLabel: counted(write, amount) }),
    ...(read && { read }),
    ...(noun && { changeSingular: counted(noun)(1), changePlural: counted(noun)(2) }),
  };
}

export type ValueTerms = ReturnType<typeof compileTermTemplates>;

/**
 * Splits a subject into its kind of value and the system's own words for that value, if any.
 */
export const kindAndTermsOf = (subject: ValueSubject): readonly [ValueKind, ValueTerms] =>
  typeof subject === 'string' ? [subject, {}] : [subject.kind, compileTermTemplates(subject)];

import type { Messages } from '../../en.ts';

const FITS = 14;

/**
 * Creates a function that shortens a value for display. A long text is reduced to its last words. A
 * long list is reduced to its last item and a count of the other items.
 */
export const createValueShortener =
  (differ: string): Messages['map']['brief'] =>
  ({ as, items }) => {
    const text = items.join(as === 'lines' ? ' ' : ', ').trim();
    if (text.length <= FITS) return text;
    if (as === 'versions') return differ;
    if (as === 'list') {
      const more = items.length > 1 ? ` +${items.length - 1}` : '';
      return `${beginning(items.at(-1)!, FITS)}${more}`;
    }
    const sentences = text.split(/(?<=[.!?।])\s+/u);
    // If the text has several sentences, show only the first word of each of the last two.
    if (sentences.length > 1) return sentences.slice(-2).map(firstWord).join(' ');
    const parts = text.split(/\s+/u);
    while (parts.length > 1 && parts.join(' ').length > FITS) parts.shift();
    return `…${beginning(parts.join(' '), FITS)}`;
  };

const firstWord = (sentence: string): string => `${beginning(sentence.split(/\s/u)[0]!, 8, '')}…`;

/** Matches a trailing lone surrogate or zero-width joiner left by truncation. */
const TORN = /[\p{Cs}\u200d]+$/u;

/** Truncates text without separating a letter from its combining marks. */
function beginning(text: string, most: number, end = '…'): string {
  if (text.length <= most + 1) return text;
  const rest = /^\p{M}*/u.exec(text.slice(most))![0];
  return `${(text.slice(0, most) + rest).replace(TORN, '').trimEnd()}${end}`;
}

/** Renders the essay's paragraphs, whose lightweight markup is described in text/en.ts. */
import { Fragment } from 'react';
import type { ReactNode } from 'react';
import { linkGlossaryTerms } from '../../ui/kit/terms.tsx';

const MARKUP = /(\*\*[^*]+\*\*|\[[^\]]+\]\([^)]+\)|\{\w+\|[^}]+\})/;
const PARAGRAPH = /^(?:([CAP]): |(> ))?(.*)$/;

export const stripEssayMarkup = (paragraph: string): string =>
  PARAGRAPH.exec(paragraph)![3]!.replaceAll(/\*\*|\{\w+\||\}|\[|\]\([^)]+\)/g, '');

/**
 * Inserts non-breaking spaces, so that a line does not wrap between a number and "ms", or inside "R
 * + W > N".
 */
const withNonBreakingSpaces = (text: string): string =>
  text.replaceAll(/(\d) ms|R \+ W > N/g, (whole) => whole.replaceAll(' ', '\u00a0'));

function renderInlineMarkup(text: string): ReactNode[] {
  return withNonBreakingSpaces(text)
    .split(MARKUP)
    .map((part, index) => {
      if (index % 2 === 0) return <Fragment key={index}>{part}</Fragment>;
      if (part.startsWith('**')) return <strong key={index}>{part.slice(2, -2)}</strong>;
      const [first, second] = part.slice(1, -1).split(/\]\(|\|/);
      return part.startsWith('[') ? (
        <a key={index} href={second}>
          {first}
        </a>
      ) : (
        <b
          key={index}
          className="essay-name"
          data-name={first}
          data-initial={second!.match(/./u)![0]}
        >
          {second}
        </b>
      );
    });
}

/**
 * Renders paragraphs of the essay. Inside the app, technical terms also become links to the
 * glossary.
 */
export function EssayParagraphs({ paragraphs }: { readonly paragraphs: readonly string[] }) {
  return paragraphs.map((paragraph) => {
    const [, letter, quote, text = ''] = PARAGRAPH.exec(paragraph)!;
    const className = letter ? 'essay-definition' : quote && 'essay-theorem';
    return (
      <Fragment key={paragraph}>
        {linkGlossaryTerms(
          <p className={className} data-letter={letter}>
            {renderInlineMarkup(text)}
          </p>,
        )}
      </Fragment>
    );
  });
}

/** Renders a few Devanagari words as SVG outlines, so that they show even on a device with no Hindi font. */
import './drawn.css';

/** The id and width of each word's SVG outline. The outlines are in `devanagari.ts`. */
export const OUTLINED_WORDS = {
  हिन्दी: { id: 'drawn-hindi', width: 945 },
  'कैप लोकल': { id: 'drawn-cap-local', width: 2153 },
  अ: { id: 'drawn-a', width: 382 },
} as const;

const EM = 500;
const ABOVE = 450;
const BELOW = 200;
const KNOWN = new RegExp(`(${Object.keys(OUTLINED_WORDS).join('|')})`);

/** Renders `text`, drawing the Hindi words in `OUTLINED_WORDS` as SVG so they need no Hindi font. Screen readers get the text. */
export function TextWithHindiOutlines({ text }: { readonly text: string }) {
  return text.split(KNOWN).map((part, i) => {
    return part in OUTLINED_WORDS ? (
      <DrawnWord key={i} word={part as keyof typeof OUTLINED_WORDS} />
    ) : (
      part
    );
  });
}

function DrawnWord({ word }: { readonly word: keyof typeof OUTLINED_WORDS }) {
  const { id, width } = OUTLINED_WORDS[word];
  return (
    <>
      <span className="sr-only">{word}</span>
      <svg
        className="drawn"
        width={`${width / EM}em`}
        height={`${(ABOVE + BELOW) / EM}em`}
        viewBox={`0 ${-ABOVE} ${width} ${ABOVE + BELOW}`}
        aria-hidden="true"
        focusable="false"
      >
        <use href={`#${id}`} />
      </svg>
    </>
  );
}

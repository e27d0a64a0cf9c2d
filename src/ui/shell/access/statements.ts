/** Collects the text that components have marked for screen readers with `ui/kit/announced.ts`. */
import { ANNOUNCEMENT_ORDER } from '../../kit/announced.ts';
import { isElementVisible } from '../../kit/focus.ts';

/** One paragraph of text that is marked to be announced. */
export interface AnnouncedStatement {
  /** Identifies the statement. Statements with the same topic are announced only once. */
  readonly topic: string;
  readonly text: string;
  readonly language: string;
  readonly element: HTMLElement;
}

const LEFT_OUT = '[aria-hidden=true], [aria-live=off]';
const PARAGRAPH = 'p, div, li, tr, h2, h3, h4';

function textOf(node: Node): string {
  if (!(node instanceof Element)) return node.textContent?.replaceAll('\n', ' ') ?? '';
  const text = [...node.childNodes]
    .filter((child) => !(child instanceof Element) || (!child.matches(LEFT_OUT) && isDrawn(child)))
    .map(textOf)
    .join('');
  if (node.matches(PARAGRAPH)) return `\n${text}\n`;
  return node.matches('td, th, small, button') ? ` ${text} ` : text;
}

/**
 * Returns whether an element is rendered. Unlike `isElementVisible`, this is also true for an
 * element with `display: contents`, and for one that is hidden only because a full-screen page
 * covers it.
 */
const isDrawn = (element: Element): boolean =>
  !element.hasAttribute('hidden') && getComputedStyle(element).display !== 'none';

/**
 * Splits an element's text into one statement per paragraph, so that an unchanged paragraph is not
 * repeated when another paragraph changes.
 */
function statementsIn(element: HTMLElement): AnnouncedStatement[] {
  const { announced, announcedTopic } = element.dataset;
  const language = element.closest('[lang]')?.getAttribute('lang') ?? '';
  return (announced || textOf(element))
    .split('\n')
    .map((line) =>
      line
        .replaceAll(/\s+/g, ' ')
        .replaceAll(/ (?=[.,:;?।])/g, '')
        .trim(),
    )
    .filter((text) => text !== '')
    .map((text) => ({ topic: announcedTopic ?? text, text, language, element }));
}

const rankOf = ({ dataset }: HTMLElement): number =>
  ANNOUNCEMENT_ORDER.findIndex((order) => order === (dataset['announcedOrder'] ?? 'caption'));

/** Returns all marked statements on the page, in the order in which they should be spoken. */
export const statementsOnPage = (): AnnouncedStatement[] =>
  [...document.querySelectorAll<HTMLElement>('[data-announced]')]
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .flatMap(statementsIn);

export const isOnScreen = ({ element }: AnnouncedStatement): boolean => isElementVisible(element);

/**
 * Returns whether a statement is in an essay's figure that does not have the focus. Such a figure
 * starts playing when it is scrolled into view, and must not interrupt the reading.
 */
export const isInUnfocusedFigure = ({ element }: AnnouncedStatement): boolean =>
  element.closest('.essay figure')?.contains(document.activeElement) === false;

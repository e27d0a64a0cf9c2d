/**
 * Splits the manual's pages into passages, the units that a search returns. A passage is the text
 * under one heading.
 */

export interface Passage {
  readonly href: string;
  readonly page: string;
  /** The passage's heading. It is empty for the first passage of a page. */
  readonly heading: string;
  readonly text: string;
}

const ENTITIES: Readonly<Record<string, string>> = {
  '&amp;': '&',
  '&lt;': '<',
  '&gt;': '>',
  '&quot;': '"',
  '&#39;': "'",
};

const plainText = (html: string): string =>
  html
    .replaceAll(/<[^>]*>/g, '')
    .replaceAll(/&[#\w]+;/g, (entity) => ENTITIES[entity] ?? entity)
    .replaceAll(/\s+/g, ' ')
    .trim();

const HEADING = /<h\d id="([^"]*)">([^]*?)<\/h\d>/g;

/**
 * Splits a page into its passages. `html` must be a whole page of the manual, as `layout.ts` writes
 * it; any other page makes this function throw.
 */
export function passagesOf(href: string, html: string): Passage[] {
  const article = /<main>([^]*)<nav class="neighbours"/
    .exec(html)![1]!
    .replace(/<nav class="outline"[^]*?<\/nav>/, '');
  const headings = [...article.matchAll(HEADING)];
  const page = plainText(headings[0]![2]!);
  return headings.map(({ 0: whole, 1: id, 2: heading, index }, position) => ({
    href: position === 0 ? href : `${href}#${id}`,
    page,
    heading: position === 0 ? '' : plainText(heading!),
    text: plainText(article.slice(index + whole.length, headings[position + 1]?.index)),
  }));
}

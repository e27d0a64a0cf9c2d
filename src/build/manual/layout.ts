/**
 * Builds the HTML document around a page of the manual. The page is readable without JavaScript.
 * content-policy.ts adds the Content Security Policy later.
 */
import type { Article } from './markdown.ts';

export interface ManualPage extends Article {
  readonly href: string;
}

export interface ManualSection {
  readonly title: string;
  readonly pages: readonly ManualPage[];
}

const list = (items: readonly string[]): string =>
  `<ul>${items.map((item) => `<li>${item}</li>`).join('')}</ul>`;

const link = ({ href, title }: ManualPage, attributes = ''): string =>
  `<a href="${href}"${attributes}>${title}</a>`;

function contents(current: ManualPage, sections: readonly ManualSection[]): string {
  const entry = (page: ManualPage) => link(page, page === current ? ' aria-current="page"' : '');
  return sections.map(({ title, pages }) => `<p>${title}</p>${list(pages.map(entry))}`).join('');
}

function withOutline({ html, headings }: ManualPage): string {
  const links = headings
    .filter(({ depth }) => depth === 2)
    .map((heading) => `<a href="#${heading.id}">${heading.html}</a>`);
  if (links.length < 4) return html;
  const outline = `<nav class="outline" aria-label="On this page">${list(links)}</nav>`;
  return html.replace('</h1>', (end) => end + outline);
}

/**
 * Returns a page's full HTML. `moved` is the markup that redirects the page's old anchors (see
 * moved.ts).
 */
export function renderManualPage(
  page: ManualPage,
  sections: readonly ManualSection[],
  moved: string,
): string {
  const order = sections.flatMap(({ pages }) => pages);
  const index = order.indexOf(page);
  const previous = order[index - 1];
  const next = order[index + 1];
  return `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <title>${page.title}${index < 0 ? '' : ' · CAP Local manual'}</title>
    <link rel="icon" href="../icon.svg" />
    <link rel="stylesheet" href="manual.css" />
    <script type="module" src="search.js"></script>
  </head>
  <body>
    <header>
      <a href="./"><img src="../icon.svg" alt="" />Manual: contents</a>
      <a href="../">Open CAP Local</a>
      <div class="search" role="search">
        <input type="search" aria-label="Search the manual" placeholder="Search (Ctrl+K)" aria-keyshortcuts="Control+K Meta+K" maxlength="100" autocomplete="off" />
        <div class="search-results"><p role="status"></p><ul></ul></div>
      </div>
    </header>
    <main>
      ${withOutline(page)}
      <nav class="neighbours" aria-label="Previous and next page">
        ${previous ? link(previous, ' rel="prev"') : ''}${next ? link(next, ' rel="next"') : ''}
      </nav>
    </main>
    <nav class="contents" aria-label="Contents">${contents(page, sections)}</nav>
    ${moved}
  </body>
</html>
`;
}

/**
 * Converts the Markdown in src/docs into the files of the site's manual/ folder. The build fails on
 * a dead link, and on a page that is missing from the table of contents.
 */
import { posix } from 'node:path';
import { layout } from './layout.ts';
import type { Page, Section } from './layout.ts';
import { renderArticle } from './markdown.ts';
import { movedLinks, movedPage } from './moved.ts';
import type { Moves } from './moved.ts';

export const DOCS = 'src/docs';
const CONTENTS = 'README.md';
const STYLES = ['src/ui/kit/fonts.css', 'src/ui/kit/tokens.css', 'src/build/manual/manual.css'];

export interface Sources {
  /** The names of the Markdown files in `DOCS`. */
  readonly pages: readonly string[];
  /** Reads a file by its path in the repository, or throws. */
  readonly read: (path: string) => Buffer;
  /** The Markdown that replaces each `<!-- generated: NAME -->`. */
  readonly generated: Readonly<Record<string, string>>;
  readonly moves: Moves;
}

/** Replaces each `<!-- generated: NAME -->` comment with the generated Markdown of that name. */
export const withGenerated = (markdown: string, generated: Sources['generated']): string =>
  markdown.replaceAll(/^<!-- generated: (.*) -->$/gm, (_, name: string) => {
    if (generated[name] === undefined) throw new Error(`Nothing generates ${name}`);
    return generated[name];
  });

const hrefOf = (name: string): string =>
  name === CONTENTS ? './' : name.replace(/\.md$/, '.html');

/**
 * Parses the table of contents into sections. Each heading starts a section, and each list item
 * begins with a link to a page. Throws if a page is not listed.
 */
function sectionsOf(contents: string, pages: ReadonlyMap<string, Page>): Section[] {
  const [, ...parts] = contents.split(/^## /m);
  const sections = parts.map((part) => ({
    title: part.split('\n')[0]!,
    pages: Array.from(part.matchAll(/^- \[.*?\]\((.*?)\)/gm), ([, name]) => pages.get(name!)!),
  }));
  for (const [name, page] of pages) {
    if (name !== CONTENTS && !sections.some((section) => section.pages.includes(page)))
      throw new Error(`${DOCS}/${CONTENTS} does not list ${name}`);
  }
  return sections;
}

export function manualFiles({
  pages: names,
  read,
  generated,
  moves,
}: Sources): Map<string, string | Buffer> {
  const files = new Map<string, string | Buffer>();
  const pageLinks: { from: string; href: string }[] = [];
  const textOf = (name: string): string =>
    withGenerated(String(read(`${DOCS}/${name}`)), generated);

  /**
   * Adds a linked file to the output and returns its URL. Files in public/ are not added, because
   * Vite already copies them to the site's root.
   */
  function include(path: string): string {
    const body = read(path);
    if (path.startsWith('public/')) return path.replace('public', '..');
    const name = path.startsWith(`${DOCS}/`) ? path.slice(DOCS.length + 1) : posix.basename(path);
    files.set(name, body);
    return name;
  }

  function resolve(from: string, href: string): string {
    if (!/^#|\.md(#|$)/.test(href)) return include(posix.join(DOCS, href));
    pageLinks.push({ from, href });
    return href.replace(/^[^#]+/, hrefOf);
  }

  const pages = new Map<string, Page>();
  for (const name of names) {
    const article = renderArticle(textOf(name), (href) => resolve(name, href));
    pages.set(name, { ...article, href: hrefOf(name) });
  }
  for (const { from, href } of pageLinks) {
    const [name, anchor] = href.split('#');
    const target = pages.get(name || from);
    if (!target || (anchor && !target.headings.some(({ id }) => id === anchor)))
      throw new Error(`${DOCS}/${from} links to ${href}, which is not in the manual`);
  }

  const sections = sectionsOf(textOf(CONTENTS), pages);
  for (const [name, page] of pages)
    files.set(
      name === CONTENTS ? 'index.html' : page.href,
      layout(page, sections, movedLinks(moves[page.href])),
    );
  for (const [href, anchors] of Object.entries(moves))
    if (!files.has(href) && href !== './') files.set(href, movedPage(anchors));
  const styles = STYLES.map((path) => String(read(path))).join('\n');
  files.set(
    'manual.css',
    styles.replaceAll(/[^']+\.woff2/g, (font) =>
      include(`${font.startsWith('@') ? 'node_modules' : 'src/ui/kit'}/${font}`),
    ),
  );
  return files;
}

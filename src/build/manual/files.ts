/**
 * Converts the Markdown in src/docs into the files of the site's manual/ folder. The build fails on
 * a dead link, and on a page that is missing from the table of contents.
 */
import { posix } from 'node:path';
import { renderManualPage } from './layout.ts';
import type { ManualPage, ManualSection } from './layout.ts';
import { renderArticle } from './markdown.ts';
import { renderRedirectLinks, renderRedirectPage } from './moved.ts';
import type { ManualRedirects } from './moved.ts';

export const DOCS_FOLDER = 'src/docs';
const CONTENTS = 'README.md';
const STYLES = ['src/ui/kit/fonts.css', 'src/ui/kit/tokens.css', 'src/build/manual/manual.css'];

export interface ManualSources {
  /** The names of the Markdown files in `DOCS_FOLDER`. */
  readonly pages: readonly string[];
  /** Reads a file by its path in the repository, or throws. */
  readonly read: (path: string) => Buffer;
  /** The Markdown that replaces each `<!-- generated: NAME -->`. */
  readonly generated: Readonly<Record<string, string>>;
  readonly moves: ManualRedirects;
}

/** Replaces each `<!-- generated: NAME -->` comment with the generated Markdown of that name. */
export const insertGeneratedSections = (
  markdown: string,
  generated: ManualSources['generated'],
): string =>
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
function sectionsOf(contents: string, pages: ReadonlyMap<string, ManualPage>): ManualSection[] {
  const [, ...parts] = contents.split(/^## /m);
  const sections = parts.map((part) => ({
    title: part.split('\n')[0]!,
    pages: Array.from(part.matchAll(/^- \[.*?\]\((.*?)\)/gm), ([, name]) => pages.get(name!)!),
  }));
  for (const [name, page] of pages) {
    if (name !== CONTENTS && !sections.some((section) => section.pages.includes(page)))
      throw new Error(`${DOCS_FOLDER}/${CONTENTS} does not list ${name}`);
  }
  return sections;
}

/** Returns the content of every file in the site's manual/ folder, by file name. */
export function buildManualFiles({
  pages: names,
  read,
  generated,
  moves,
}: ManualSources): Map<string, string | Buffer> {
  const files = new Map<string, string | Buffer>();
  const pageLinks: { from: string; href: string }[] = [];
  const textOf = (name: string): string =>
    insertGeneratedSections(String(read(`${DOCS_FOLDER}/${name}`)), generated);

  /**
   * Adds a linked file to the output and returns its URL. Files in public/ are not added, because
   * Vite already copies them to the site's root.
   */
  function include(path: string): string {
    const body = read(path);
    if (path.startsWith('public/')) return path.replace('public', '..');
    const name = path.startsWith(`${DOCS_FOLDER}/`)
      ? path.slice(DOCS_FOLDER.length + 1)
      : posix.basename(path);
    files.set(name, body);
    return name;
  }

  function resolve(from: string, href: string): string {
    if (!/^#|\.md(#|$)/.test(href)) return include(posix.join(DOCS_FOLDER, href));
    pageLinks.push({ from, href });
    return href.replace(/^[^#]+/, hrefOf);
  }

  const pages = new Map<string, ManualPage>();
  for (const name of names) {
    const article = renderArticle(textOf(name), (href) => resolve(name, href));
    pages.set(name, { ...article, href: hrefOf(name) });
  }
  for (const { from, href } of pageLinks) {
    const [name, anchor] = href.split('#');
    const target = pages.get(name || from);
    if (!target || (anchor && !target.headings.some(({ id }) => id === anchor)))
      throw new Error(`${DOCS_FOLDER}/${from} links to ${href}, which is not in the manual`);
  }

  const sections = sectionsOf(textOf(CONTENTS), pages);
  for (const [name, page] of pages)
    files.set(
      name === CONTENTS ? 'index.html' : page.href,
      renderManualPage(page, sections, renderRedirectLinks(moves[page.href])),
    );
  for (const [href, anchors] of Object.entries(moves))
    if (!files.has(href) && href !== './') files.set(href, renderRedirectPage(anchors));
  const styles = STYLES.map((path) => String(read(path))).join('\n');
  files.set(
    'manual.css',
    styles.replaceAll(/[^']+\.woff2/g, (font) =>
      include(`${font.startsWith('@') ? 'node_modules' : 'src/ui/kit'}/${font}`),
    ),
  );
  return files;
}

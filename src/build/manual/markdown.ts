/** Renders one page of Markdown, with the same anchors as on GitHub. */
import Slugger from 'github-slugger';
import { Marked, Renderer } from 'marked';

interface Heading {
  readonly depth: number;
  readonly id: string;
  readonly html: string;
}

/** One Markdown file rendered to HTML, without the site's header and navigation. */
export interface Article {
  readonly title: string;
  readonly html: string;
  readonly headings: readonly Heading[];
}

/**
 * Renders Markdown to HTML and collects its headings. `resolve` maps the target of each relative
 * link or image to its URL on the site.
 */
export function renderArticle(markdown: string, resolve: (href: string) => string): Article {
  const slugger = new Slugger();
  const headings: Heading[] = [];
  const marked = new Marked({
    walkTokens: (token) => {
      if ((token.type === 'link' || token.type === 'image') && !/^https?:/.test(token.href))
        token.href = resolve(token.href);
    },
    renderer: {
      heading({ depth, text, tokens }) {
        const id = slugger.slug(text);
        const html = this.parser.parseInline(tokens);
        headings.push({ depth, id, html });
        return `<h${depth} id="${id}">${html}</h${depth}>\n`;
      },
      // Escape raw HTML. Otherwise a placeholder such as <file> would be parsed as a tag and
      // disappear.
      html: ({ text }) => text.replaceAll('<', '&lt;'),
      image(token) {
        return `<a href="${token.href}">${Renderer.prototype.image.call(this, token)}</a>`;
      },
      // Make tables and code blocks focusable, so that keyboard users can scroll them sideways.
      table(token) {
        const kind = token.header[0]?.text === 'Field' ? 'table fields' : 'table';
        return `<div class="${kind}" tabindex="0">${Renderer.prototype.table.call(this, token)}</div>\n`;
      },
      code(token) {
        return Renderer.prototype.code.call(this, token).replace('<pre>', '<pre tabindex="0">');
      },
    },
  });
  const html = marked.parse(markdown, { async: false });
  return { title: headings[0]?.html ?? '', html, headings };
}

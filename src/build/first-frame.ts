/** Prerenders the first frame into index.html and inlines the CSS, so the page shows with no script or extra request. */
import { dirname } from 'node:path/posix';
import react from '@vitejs/plugin-react';
import { runnerImport } from 'vite';
import type { Plugin } from 'vite';

/** Markup shown before any script runs, prerendered from the app's own components. */
interface FirstFrameModule {
  firstFrame(): string;
  /**
   * Returns the markup of the map's outlines. When the app starts, React replaces the markup of
   * `firstFrame` but keeps the outlines, so the two are rendered separately.
   */
  outlines(): string;
  readonly head: {
    readonly title: string;
    readonly description: string;
    readonly preview: string;
    readonly noScript: string;
  };
}

/** Stubs out CSS imports while prerendering; the styles come from the bundle. */
const withoutStyles: Plugin = {
  name: 'without-styles',
  enforce: 'pre',
  resolveId: (id) => (id.endsWith('.css') ? '\0without-styles' : null),
  load: (id) => (id === '\0without-styles' ? '' : null),
};

/**
 * Moves inline `style` attributes into stylesheet rules, because the CSP forbids such attributes. A
 * rule has a lower CSS priority than an inline style, so another rule could override it. That does
 * not happen here, because no other rule sets the same properties.
 */
export function extractInlineStyles(frame: string) {
  const found: string[] = [];
  const markup = frame.replaceAll(/ style="([^"]*)"/g, (_, style: string) => {
    if (!found.includes(style)) found.push(style);
    return ` data-styled="${found.indexOf(style)}"`;
  });
  return { markup, rules: found.map((style, i) => `[data-styled="${i}"]{${style}}`).join('') };
}

export function firstFramePlugin(): Plugin {
  return {
    name: 'first-frame',
    transformIndexHtml: {
      order: 'post',
      async handler(html, { bundle }) {
        const { module } = await runnerImport<FirstFrameModule>('./src/ui/shell/first-frame.tsx', {
          configFile: false,
          logLevel: 'error',
          plugins: [react(), withoutStyles],
        });
        let styles = '';
        let page = html;
        for (const file of Object.values(bundle ?? {})) {
          // Inline only the stylesheets that index.html links to. The stylesheet of the Hindi font
          // is not linked there, and stays a separate file.
          const link = new RegExp(`<link([^>]*href="[./]*${file.fileName}"[^>]*)>`);
          if (file.type !== 'asset' || !file.fileName.endsWith('.css') || !link.test(page))
            continue;
          // Disable the inlined stylesheet's `<link>` element instead of removing it. Lazy-loaded
          // chunks request any stylesheet that has no such element, and an enabled element would
          // fetch the file itself.
          page = page.replace(link, '<link disabled$1>');
          // Rewrite the stylesheet's URLs, which were relative to its own folder, to be relative to
          // the page.
          styles += String(file.source).replaceAll('url(./', `url(./${dirname(file.fileName)}/`);
          delete bundle?.[file.fileName];
        }
        const frame = extractInlineStyles(module.firstFrame());
        return page
          .replaceAll('<!--title-->', () => module.head.title)
          .replaceAll('<!--description-->', () => module.head.description)
          .replace('<!--preview-->', () => module.head.preview)
          .replace('<!--styles-->', () => `<style>${styles}${frame.rules}</style>`)
          .replace('<!--no-script-->', () => `<p class="no-script">${module.head.noScript}</p>`)
          .replace('<!--outlines-->', () => module.outlines())
          .replace('<!--first-frame-->', () => frame.markup);
      },
    },
  };
}

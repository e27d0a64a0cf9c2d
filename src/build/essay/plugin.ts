/**
 * Builds the essay as a static page in the site's cap/ folder. The development server has no such
 * page, and shows the essay inside the app instead.
 */
import type { Plugin, ResolvedConfig, Rolldown } from 'vite';
import { PUBLIC_URL_VARIABLE, parsePublicUrl, withPublicUrl } from '../public-url.ts';
import { essayHtml } from './layout.ts';
import { renderEssay } from './render.ts';
import type { RenderedEssay } from './render.ts';

/**
 * Removes the `@font-face` rules from a stylesheet, because the essay's page already declares its
 * fonts.
 */
const withoutFonts = (css: string): string => css.replaceAll(/@font-face\{[^}]*\}/g, '');

export function essayPlugin(): Plugin {
  let config: ResolvedConfig;
  let rendering: Promise<RenderedEssay>;
  return {
    name: 'essay',
    configResolved: (resolved) => {
      config = resolved;
    },
    buildStart() {
      if (config.command !== 'build') return;
      // Render the essay in parallel with the app's build. The empty `catch` only prevents an
      // unhandled rejection. A failure is still reported later, when `generateBundle` awaits the
      // result.
      rendering = renderEssay(config);
      rendering.catch(() => undefined);
    },
    generateBundle: {
      // Run after the app's index.html is generated, because the essay copies its import map.
      order: 'post',
      async handler(_, bundle) {
        const rendered = await rendering;
        const entry = Object.values(bundle)
          .filter((file) => file.type === 'chunk')
          .find(({ facadeModuleId }) => facadeModuleId?.endsWith('index.html'))!;
        const styles = this.emitFile({
          type: 'asset',
          name: 'essay.css',
          source: withoutFonts(rendered.styles),
        });
        const appPage = bundle['index.html'] as Rolldown.OutputAsset;
        const app = {
          importMap: /<script type="importmap">(.*?)<\/script>/.exec(String(appPage.source))![1]!,
          script: entry.fileName,
          figureStyles: `../${this.getFileName(styles)}`,
          inlinedStyles: [...entry.viteMetadata!.importedCss],
        };
        const url = parsePublicUrl(process.env[PUBLIC_URL_VARIABLE] ?? '');
        for (const page of rendered.pages) {
          const fileName = `cap/${page.address || 'index.html'}`;
          const html = Buffer.from(essayHtml(page, rendered, app));
          const source = String(url === null ? html : withPublicUrl(fileName, html, url));
          this.emitFile({ type: 'asset', fileName, source });
        }
        for (const { fileName, source } of rendered.fonts)
          this.emitFile({ type: 'asset', fileName: `cap/${fileName}`, source });
      },
    },
    configureServer: ({ middlewares }) => {
      middlewares.use('/cap/', (_, response) =>
        response.writeHead(302, { Location: '/?cap' }).end(),
      );
    },
  };
}

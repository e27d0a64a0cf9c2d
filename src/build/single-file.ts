/** `vite build --mode single` inlines scripts, workers and fonts into one HTML file that opens without a server. */
import { readFileSync } from 'node:fs';
import type { Plugin, UserConfig } from 'vite';

export const SINGLE_FILE_MODE = 'single';
const NAME = 'cap-local.html';

/** Matches `new Worker(new URL('./x.worker.ts', import.meta.url), …)`, which must be inlined. */
const WORKER = /new Worker\(new URL\('(\.[\w./-]+)', import\.meta\.url\), \{[^}]*\}\)/;
const TRUSTED = '/src/worker/base/trusted.ts';
const PUBLIC_FILE_LINK = /href="([\w.-]+\.(?:txt|json))"/g;

const dataUrl = (type: string, file: string): string =>
  `data:${type};base64,${readFileSync(new URL(`../../public/${file}`, import.meta.url), 'base64')}`;

export const singleFileConfig: UserConfig = {
  publicDir: false,
  worker: { format: 'iife' },
  build: {
    outDir: 'dist-single',
    sourcemap: false,
    chunkImportMap: false,
    assetsInlineLimit: Number.MAX_SAFE_INTEGER,
    cssCodeSplit: false,
    modulePreload: false,
    rolldownOptions: { output: { codeSplitting: false } },
  },
};

export function singleFilePlugin(): Plugin {
  return {
    name: 'single-file',
    enforce: 'pre',
    transform(code, id) {
      // Make Vite's inline-worker wrapper use the Trusted Types `Worker`, like the rest of the app.
      if (id.endsWith('?worker&inline'))
        return { code: `import { Worker } from '${TRUSTED}';\n${code}`, map: null };
      const worker = WORKER.exec(code)?.[1];
      const text = code.replace(
        PUBLIC_FILE_LINK,
        (_, file: string) => `download="${file}" href="${dataUrl('text/plain', file)}"`,
      );
      if (worker === undefined) return text === code ? null : { code: text, map: null };
      const inline = `import InlineWorker from '${worker}?worker&inline';\n`;
      return { code: inline + text.replace(WORKER, 'new InlineWorker({ name })'), map: null };
    },
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        const page = bundle['index.html'];
        if (page?.type !== 'asset') throw new Error('the page was not built');
        let html = String(page.source);
        for (const [name, file] of Object.entries(bundle)) {
          if (file.type !== 'chunk') continue;
          const tag = new RegExp(`<script[^>]*src="[./]*${name}"[^>]*></script>`);
          if (!tag.test(html)) throw new Error(`${name} would be a file of its own`);
          const script = file.code.replaceAll('</script', '<\\/script');
          html = html
            .replace(tag, '')
            .replace('</body>', () => `<script type="module">${script}</script></body>`);
          delete bundle[name];
        }
        html = html
          .replace(/ *<link rel="(apple-touch-icon|manifest)"[^>]*>\n/g, '')
          // Drop the link preview tags: a standalone file has no URL to preview.
          .replace(/ *<meta (property|name)="(og|twitter):[^>]*>\n/g, '')
          .replace('./icon.svg', () => dataUrl('image/svg+xml', 'icon.svg'));
        delete bundle['index.html'];
        this.emitFile({ type: 'asset', fileName: NAME, source: html });
      },
    },
  };
}

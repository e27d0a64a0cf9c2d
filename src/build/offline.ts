/** Builds the service worker, injecting the list of files, their hash and the workers' CSP. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Plugin } from 'vite';
import type { OfflineFile } from '../worker/shared/offline.ts';
import { WORKER_POLICY } from './content-policy.ts';

const WORKER = 'sw.js';
/**
 * Returns true if a file must be left out of the offline cache. These files are left out:
 * - The service worker and `importmap.json`. They are fetched to detect a newer build, so they must
 *   come from the server.
 * - Source maps and link preview images.
 * - The JSON settings of the recorded histories, which are already bundled into the page's code.
 */
const isLeftOut = (name: string): boolean =>
  [WORKER, 'importmap.json'].includes(name) ||
  name.endsWith('.map') ||
  /^recordings\/.*\.json$/.test(name) ||
  name.endsWith('preview.png');

/**
 * Matches the files that are cached only once the user has opened them. The app works without them:
 * for example, it can show the essay at `?cap` without the pages in cap/.
 */
const CACHED_ON_USE =
  /^(cap|recordings)\/|^manual\/.*\.(webp|woff2)$|\.schema\.json$|^icon-512|^assets\/(strip-types|essay)-/;
/**
 * Matches the manual's two pages about the command line. Like the files in `CACHED_ON_USE`, they
 * are cached only once the user has opened them. Precaching them would push the offline cache over
 * its budget of 2.5 MB.
 */
const REFERENCE = /^manual\/(commands|json)\.html$/;
/**
 * Patterns for the names of the chunks that the playground (the app's main screen) does not load.
 * These chunks belong to the other pages, the task and checker workers, and the sandbox.
 */
const REST_CHUNKS = [
  // `(?![.])` leaves out the translations `textbook.*` and `tools.*`, which opening a link can load.
  'inspect|my-work|editor|whiteboard|ladder|textbook(?![.])',
  // `course(?=[.])` matches only translation chunks such as `course.en`. It must not match the code
  // chunk `course`, which the playground needs in order to show real-world systems.
  'course(?=[.])|course-tasks|learn|lesson|figures|traffic-figures',
  'practice|cap|library|databases|ask',
  'teach|homework|grading|workbook|make-slides|sections',
  'tools(?![.])|tool-tasks|layout|operate|plans|guarantees|histories|judge',
  'laboratory|experiments|challenges|protocols|code',
  'check|tasks|prepare|sandbox|emscripten|ffi|module',
];
/**
 * Matches the files that the playground does not need: the chunks in `REST_CHUNKS`, and the files
 * in folders other than assets/, such as the manual.
 */
const REST = new RegExp(`^(?!assets/).*/|^assets/(${REST_CHUNKS.join('|')})[.-]`);

/**
 * For each language, a pattern for the files that no other language needs. The `en` pattern
 * excludes the chunk `operate.en`, because the Hindi translations import that chunk too.
 */
const LANGUAGES = Object.entries({
  en: /^assets\/(?!operate)\w+\.en-/,
  'hi-Latn': /^assets\/\w+\.hi-latn-/,
  hi: /^assets\/(\w+\.hi-(?!latn-)|.*devanagari)/,
});

/**
 * The size in bytes below which an HTML page is embedded in the service worker instead of being
 * fetched.
 */
const MAX_EMBEDDED_PAGE_BYTES = 2500;

const offlineFile = (name: string, body: Buffer): OfflineFile => ({
  url: `./${name}`.replace(/\/index\.html$/, '/'),
  digest: name.startsWith('assets/')
    ? null
    : createHash('sha256').update(body).digest('hex').slice(0, 12),
  bytes: gzipSync(body).length,
  ...(name.endsWith('.html') && body.length < MAX_EMBEDDED_PAGE_BYTES && { html: body.toString() }),
  part:
    CACHED_ON_USE.test(name) || REFERENCE.test(name)
      ? 'seen'
      : REST.test(name)
        ? 'rest'
        : 'playground',
  language: LANGUAGES.find(([, names]) => names.test(name))?.[0] ?? null,
});

/**
 * Sets `part` to `playground` for every file that a playground chunk imports, directly or
 * indirectly, even if the file matches `REST`.
 */
function withImports(files: readonly OfflineFile[], folder: string): OfflineFile[] {
  const urls = new Set(files.map(({ url }) => url));
  const needed = new Set(files.flatMap(({ url, part }) => (part === 'playground' ? url : [])));
  for (const url of needed) {
    if (!url.endsWith('.js') || !urls.has(url)) continue;
    const code = readFileSync(join(folder, url), 'utf8');
    for (const [, name] of code.matchAll(/(?:from|import)"\.\/([^"]+)"/g))
      needed.add(`./assets/${name}`);
  }
  return files.map((file) => (needed.has(file.url) ? { ...file, part: 'playground' } : file));
}

export function offlinePlugin(): Plugin {
  let folder = '';
  return {
    name: 'offline',
    apply: 'build',
    configResolved: ({ root, build }) => {
      folder = resolve(root, build.outDir);
    },
    buildStart() {
      this.emitFile({ type: 'chunk', id: 'src/worker/base/offline.worker.ts', fileName: WORKER });
    },
    closeBundle: {
      order: 'post',
      sequential: true,
      handler: () => {
        // Skip if the build failed and wrote no files: an error thrown here would hide the real cause.
        if (!existsSync(join(folder, WORKER))) return;
        const files = readdirSync(folder, { recursive: true, withFileTypes: true })
          .filter((entry) => entry.isFile())
          .map((entry) => join(entry.parentPath, entry.name).slice(folder.length + 1))
          .map((name) => name.replaceAll('\\', '/'))
          .filter((name) => !isLeftOut(name))
          .toSorted()
          .map((name) => offlineFile(name, readFileSync(join(folder, name))));
        const list = JSON.stringify(withImports(files, folder));
        const version = createHash('sha256').update(list).digest('hex').slice(0, 16);
        const page = readFileSync(join(folder, 'index.html'), 'utf8');
        const importMap = /<script type="importmap">(.*?)<\/script>/.exec(page)![1];
        const worker = join(folder, WORKER);
        const text = readFileSync(worker, 'utf8')
          .replaceAll('PAGE_FILES', () => list)
          .replaceAll('IMPORT_MAP', () => JSON.stringify(importMap))
          .replaceAll('WORKER_POLICY', JSON.stringify(WORKER_POLICY))
          .replaceAll('PAGE_VERSION', JSON.stringify(version));
        writeFileSync(worker, text);
      },
    },
  };
}

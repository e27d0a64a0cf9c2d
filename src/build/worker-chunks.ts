/**
 * Builds the workers' script as a chunk of the page's build. By default Vite would bundle the
 * worker separately, and users would download the engine twice. Vite's chunks normally rely on the
 * page's import map and on `document`. A worker has neither, so this plugin also removes those
 * dependencies from the chunks that workers load.
 */
import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import type { Plugin, Rolldown } from 'vite';

const ENTRY = 'src/worker/entry/engine.worker.ts';
const ENTRY_URL = "new URL('../entry/engine.worker.ts', import.meta.url)";

/**
 * Matches the position before the source map comment, or the end of the file if there is no such
 * comment.
 */
const CODE_END = /\n(?=\/\/# sourceMappingURL=)|$/;

/**
 * Matches the chunks that the page's entry script already imports. Preloading them is pointless, so
 * they are removed from Vite's preload lists to keep the entry script small.
 */
const LOADED = /^(?:rolldown-runtime|common|react|words)-/;

type Chunks = Record<string, Rolldown.RenderedChunk>;

/** The names of the files that a worker may load. */
function loadedByWorker(chunks: Chunks): Set<string> {
  const entry = Object.values(chunks).find(({ facadeModuleId }) => facadeModuleId?.endsWith(ENTRY));
  const names = new Set([entry!.fileName]);
  for (const name of names)
    for (const next of [...chunks[name]!.imports, ...chunks[name]!.dynamicImports]) names.add(next);
  return names;
}

/**
 * Returns import statements for the chunks that the chunk `name` needs only indirectly. With these
 * statements, a worker can request all those chunks at once. Otherwise it would discover them one
 * round trip after another.
 *
 * The statements are appended after the chunk's code, so the order of execution and the source map
 * stay the same.
 */
function indirectImports(chunks: Chunks, name: string): string {
  const direct = new Set(chunks[name]!.imports);
  const all = new Set(direct);
  for (const known of all) for (const next of chunks[known]!.imports) all.add(next);
  return [...all]
    .slice(direct.size)
    .map((file) => `import"./${basename(file)}";\n`)
    .join('');
}

export function workerChunksPlugin(): Plugin {
  let entry = '';
  const codes = new Map<string, string>();
  const names = new Set<string>();
  return {
    name: 'worker-chunks',
    apply: 'build',
    enforce: 'pre',
    config: () => ({
      build: {
        // Give an empty preload list to the chunks that workers load (`names`). Preloading adds
        // `<link>` elements to the document, and a worker has no document.
        modulePreload: {
          resolveDependencies: (_, files, { hostId, hostType }) => {
            if (names.has(hostId)) return [];
            return hostType === 'html'
              ? files
              : files.filter((file) => !LOADED.test(basename(file)));
          },
        },
      },
    }),
    buildStart() {
      entry = this.emitFile({ type: 'chunk', id: ENTRY, preserveSignature: false });
    },
    transform: {
      filter: { code: ENTRY_URL },
      handler: (code) => ({
        code: code.replace(ENTRY_URL, `import.meta.resolve(import.meta.ROLLUP_FILE_URL_${entry})`),
        map: null,
      }),
    },
    renderChunk(code, { fileName }, _, { chunks }) {
      if (loadedByWorker(chunks).has(fileName)) codes.set(fileName, code);
    },
    // Make each worker chunk's hash depend on the code of all worker chunks. After hashing,
    // `generateBundle` writes hashed file names into these chunks' imports. So a change in one
    // chunk also changes the chunks that import it, and they need new hashes too.
    augmentChunkHash({ fileName }) {
      if (!codes.has(fileName)) return undefined;
      return createHash('sha256')
        .update([...codes.values()].toSorted().join())
        .digest('hex');
    },
    generateBundle: {
      order: 'pre',
      handler(_, bundle) {
        const chunks = bundle as Record<string, Rolldown.OutputChunk>;
        const { source } = bundle['importmap.json'] as Rolldown.OutputAsset;
        const { imports } = JSON.parse(String(source)) as { imports: Record<string, string> };
        const fileOf = (stable: string) => basename(imports[`./assets/${stable}`] ?? stable);
        for (const name of loadedByWorker(chunks)) {
          names.add(name);
          // Chunks import each other by stable names, which the page's import map translates to
          // real file names. A worker has no import map, so write the real names into its chunks. A
          // real name is as long as its stable name, so the source map stays valid.
          chunks[name]!.code = chunks[name]!.code.replaceAll(/(?<=["`]\.\/)[\w.-]+\.js/g, fileOf);
          chunks[name]!.code = chunks[name]!.code.replace(
            CODE_END,
            `\n${indirectImports(chunks, name)}`,
          );
        }
      },
    },
  };
}

/**
 * Adds a script to index.html that preloads the files for the first screen.
 *
 * Vite preloads only a chunk's static imports, and other files are discovered late. A page is
 * requested once the app has started, and its translations only once its own code runs. A worker
 * discovers its chunks one round trip after another. On a slow network, the connection would be
 * idle during each of those steps.
 *
 * The script only warms the browser's cache. If it misses a file, the page is slower but still
 * works.
 */
import type { Plugin, Rolldown } from 'vite';

/**
 * For each page, the chunks that its first screen needs, without their imports and styles. They are
 * requested in this order. The chunk names are defined in
 * `chunks.ts`. The key is the page's query parameter, as in `?whiteboard`.
 */
const PAGE_CHUNKS: Readonly<Record<string, readonly string[]>> = {
  whiteboard: [
    'whiteboard',
    'whiteboard.en',
    'page.en',
    'engine.worker',
    'tasks.worker',
    'whiteboard-tasks',
  ],
  history: ['ladder', 'ladder.en', 'textbook.en'],
  learn: ['learn', 'course.en', 'whiteboard.en'],
  systems: ['gallery', 'systems.en', 'page.en'],
  // Background downloads begin once a page is drawn, so the worker for its map must arrive first.
  practice: ['full-engine', 'engine.worker', 'practice', 'practice.en', 'page.en', 'signs'],
  library: ['library', 'course.en', 'learn.en', 'whiteboard.en', 'kit.en'],
  cap: ['cap', 'learn.en', 'figures.en', 'playground.en', 'page.en', 'signs'],
  glossary: ['learn', 'learn.en'],
  databases: ['databases', 'learn.en', 'kit.en'],
  interview: ['learn', 'course.en'],
  teach: ['teach', 'course.en', 'learn.en'],
  homework: ['homework', 'course.en', 'learn.en', 'whiteboard.en'],
  decide: ['layout', 'layout.en', 'kit.en'],
  operate: ['layout', 'layout.en', 'kit.en'],
  ask: [
    'ask',
    'ask.en',
    'course.en',
    'learn.en',
    'whiteboard.en',
    'ladder.en',
    'textbook.en',
    'panels.en',
    'playground.en',
    'kit.en',
    'systems.en',
    'practice.en',
  ],
  tools: ['kit'],
  check: ['histories'],
  build: ['editor', 'tools.en', 'kit.en', 'page.en'],
  lab: ['laboratory', 'tools.en'],
  code: ['protocols', 'tools.en'],
  work: ['my-work', 'tools.en', 'page.en', 'kit.en'],
};

/** The chunks of the screens that show a run on the map. */
const RUN_CHUNKS = {
  /** The app's guided introduction. */
  opening: ['engine.worker'],
  /** A new run on the map of Mumbai, up to its first cut. */
  playground: [
    'engine.worker',
    'measures',
    'playground',
    'playground.en',
    'page.en',
    'signs',
    'keys',
  ],
  /** Any other run, such as a link's or a saved one. */
  run: ['engine.worker', 'full-engine'],
};

/**
 * Returns the source of the preload script. `screens` lists each screen's files by their positions
 * in `files`.
 *
 * The script in index.html sets the class `returning` if the opening will not play, and the attribute
 * `data-hindi` if the user does not read English.
 *
 * Downloads share the bandwidth, so a screen's files would delay the entry script. They therefore
 * wait for React, which arrives shortly before that script. The app then starts while they download.
 * The opening needs only the worker, and requests it at once.
 */
const script = (screens: object, files: readonly string[], reactFile: string): string => `{
const files = ${JSON.stringify(files)};
const screens = ${JSON.stringify(screens)};
const { classList, dataset } = document.documentElement;
const query = new URLSearchParams(location.search);
const named = ${JSON.stringify([...Object.keys(PAGE_CHUNKS), 'playground'])}.find((address) => query.has(address));
const screen = classList.contains('returning') ? (named ?? 'run') : 'opening';
const preload = () => {
  for (const position of screens[screen]) {
    const href = files[position];
    if ('hindi' in dataset && href.includes('.en-')) continue;
    const kind = href.endsWith('.css') ? { rel: 'preload', as: 'style', crossOrigin: '' } : { rel: 'modulepreload' };
    document.head.append(Object.assign(document.createElement('link'), kind, { href }));
  }
};
if (screen === 'opening') preload();
else import('./${reactFile}').then(preload, preload);
}`;

export function preloadsPlugin(): Plugin {
  return {
    name: 'preloads',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler(_, { bundle = {}, chunk: entry }) {
        const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
        const chunksNamed = (wanted: string) => chunks.filter(({ name }) => name === wanted);
        /** Returns the files of the chunks and their imports. The largest come first, as they take longest. */
        function filesOf(roots: readonly Rolldown.OutputChunk[]): Set<string> {
          const found = new Set(roots);
          for (const { imports } of found)
            for (const next of imports) found.add(bundle[next] as Rolldown.OutputChunk);
          return new Set(
            [...found]
              .toSorted((a, b) => b.code.length - a.code.length)
              .flatMap(({ fileName, viteMetadata }) => [
                fileName,
                ...(viteMetadata?.importedCss ?? []),
              ]),
          );
        }
        const atStart = filesOf([entry!]);
        const files: string[] = [];
        const positionOf = (file: string): number =>
          files.includes(file) ? files.indexOf(file) : files.push(file) - 1;
        const screens = Object.fromEntries(
          Object.entries({ ...PAGE_CHUNKS, ...RUN_CHUNKS }).map(([screen, names]) => [
            screen,
            [
              ...new Set(names.flatMap((name) => [...filesOf(chunksNamed(name))])).difference(
                atStart,
              ),
            ].map(positionOf),
          ]),
        );
        const reactFile = chunksNamed('react')[0]!.fileName;
        return [{ tag: 'script', injectTo: 'body', children: script(screens, files, reactFile) }];
      },
    },
  };
}

/** Adds the manual to the site at manual/, in the build and on the development server. */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import type { Plugin, Rolldown } from 'vite';
import { contentTypeOf } from '../content-types.ts';
import { DOCS_FOLDER, buildManualFiles } from './files.ts';
import type { ManualSources } from './files.ts';
import { generateReferenceSections } from './generate.ts';

export const readManualSources = (
  root: string,
  generated: ManualSources['generated'],
): ManualSources => ({
  pages: readdirSync(join(root, DOCS_FOLDER)).filter((name) => name.endsWith('.md')),
  read: (path) => readFileSync(join(root, path)),
  generated,
  moves: JSON.parse(
    readFileSync(join(root, DOCS_FOLDER, 'moved.json'), 'utf8'),
  ) as ManualSources['moves'],
});

const SCRIPTS = new Map([
  ['search.js', 'src/build/manual/search/search-box.ts'],
  ['moved.js', 'src/build/manual/follow-move.ts'],
]);

/**
 * Bundles one of the manual's scripts. They are bundled separately from the app, so that the manual
 * and the app do not load each other's code.
 */
async function script(root: string, name: string): Promise<string> {
  const input = join(root, SCRIPTS.get(name)!);
  const { output } = (await build({
    configFile: false,
    root,
    logLevel: 'warn',
    build: { write: false, target: 'es2023', rolldownOptions: { input } },
  })) as Rolldown.RolldownOutput;
  return output[0].code;
}

export function manualPlugin(): Plugin {
  let root = '';
  return {
    name: 'manual',
    configResolved: (config) => {
      root = config.root;
    },
    async generateBundle() {
      const files = buildManualFiles(
        readManualSources(root, await generateReferenceSections(root)),
      );
      for (const name of SCRIPTS.keys()) files.set(name, await script(root, name));
      for (const [name, source] of files)
        this.emitFile({ type: 'asset', fileName: `manual/${name}`, source });
    },
    configureServer: ({ middlewares }) => {
      let generated: ManualSources['generated'] | undefined;
      async function fileCalled(name: string) {
        generated ??= await generateReferenceSections(root);
        return buildManualFiles(readManualSources(root, generated)).get(name);
      }
      middlewares.use(({ url = '' }, response, next) => {
        const path = /^\/manual\/([^?]*)/.exec(url)?.[1];
        if (path === undefined) return next();
        const name = path || 'index.html';
        // Files are rendered on every request, so that a reload shows edits. The generated sections
        // update only when the server restarts.
        const send = (body: string | Buffer | undefined): void => {
          if (body === undefined) response.writeHead(404).end('Not found\n');
          else response.writeHead(200, { 'Content-Type': contentTypeOf(name) }).end(body);
        };
        if (SCRIPTS.has(name)) script(root, name).then(send, next);
        else fileCalled(name).then(send, next);
      });
    },
  };
}

/** Adds the manual to the site at manual/, in the build and on the development server. */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { contentTypeOf } from '../content-types.ts';
import { DOCS, manualFiles } from './files.ts';
import type { Sources } from './files.ts';

export const sourcesIn = (root: string): Sources => ({
  pages: readdirSync(join(root, DOCS)).filter((name) => name.endsWith('.md')),
  read: (path) => readFileSync(join(root, path)),
});

export function manual(): Plugin {
  let root = '';
  return {
    name: 'manual',
    configResolved: (config) => {
      root = config.root;
    },
    generateBundle() {
      for (const [name, source] of manualFiles(sourcesIn(root)))
        this.emitFile({ type: 'asset', fileName: `manual/${name}`, source });
    },
    configureServer: ({ middlewares }) => {
      middlewares.use(({ url = '' }, response, next) => {
        const path = /^\/manual\/([^?]*)/.exec(url)?.[1];
        if (path === undefined) return next();
        const name = path || 'index.html';
        // Rendered for each request, so that a reload shows an edit.
        const body = manualFiles(sourcesIn(root)).get(name);
        if (body === undefined) response.writeHead(404).end('Not found\n');
        else response.writeHead(200, { 'Content-Type': contentTypeOf(name) }).end(body);
      });
    },
  };
}

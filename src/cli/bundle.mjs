import { join } from 'node:path';
import { build } from 'vite';

/** Bundles `entries`, which are sources by the names of their outputs, into `folder`. `output` is Rolldown's option. */
export async function bundle(root, entries, folder, output = { codeSplitting: false }) {
  const input = Object.entries(entries).map(([name, path]) => [name, join(root, path)]);
  await build({
    configFile: false,
    root,
    logLevel: 'silent',
    publicDir: false,
    ssr: { noExternal: true, external: ['vite', 'playwright'] },
    build: {
      ssr: true,
      outDir: folder,
      emptyOutDir: true,
      target: 'node26',
      minify: false,
      rolldownOptions: {
        input: Object.fromEntries(input),
        // The declarations carry the documentation.
        output: { entryFileNames: '[name].mjs', comments: { jsdoc: false }, ...output },
      },
    },
  });
}

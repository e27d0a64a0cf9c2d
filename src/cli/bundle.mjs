import { join } from 'node:path';
import { build } from 'vite';

/**
 * Bundles the entry points into `folder`. `entries` maps each output's name to its source file, and
 * `output` holds Rolldown's output options.
 */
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
        // Strip JSDoc comments from the bundle, since the .d.ts files already contain them.
        output: { entryFileNames: '[name].mjs', comments: { jsdoc: false }, ...output },
      },
    },
  });
}

import { join } from 'node:path';
import { build } from 'vite';

export async function bundle(root, name, folder) {
  await build({
    configFile: false,
    root,
    logLevel: 'silent',
    publicDir: false,
    ssr: { noExternal: true, external: ['vite', 'playwright'] },
    build: {
      ssr: join(root, 'src', 'cli', `${name}.ts`),
      outDir: folder,
      emptyOutDir: true,
      target: 'node20',
      minify: false,
      rolldownOptions: { output: { entryFileNames: `${name}.mjs`, codeSplitting: false } },
    },
  });
}

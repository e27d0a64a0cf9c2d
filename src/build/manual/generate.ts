/**
 * Generates the manual's reference sections. The generator is part of the CLI's sources, and this
 * file bundles it and runs the bundle. Importing the generator directly would load the whole engine
 * every time Vite reads its config.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'vite';
import type { ManualSources } from './files.ts';

export async function generateReferenceSections(root: string): Promise<ManualSources['generated']> {
  const folder = mkdtempSync(join(tmpdir(), 'cap-local-reference-'));
  try {
    await build({
      configFile: false,
      root,
      logLevel: 'error',
      publicDir: false,
      ssr: { noExternal: true },
      build: {
        ssr: 'src/cli/reference/index.ts',
        outDir: folder,
        rolldownOptions: { output: { entryFileNames: 'index.mjs', codeSplitting: false } },
      },
    });
    const { generateManualSections } = (await import(
      pathToFileURL(join(folder, 'index.mjs')).href
    )) as {
      generateManualSections: () => ManualSources['generated'];
    };
    return generateManualSections();
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

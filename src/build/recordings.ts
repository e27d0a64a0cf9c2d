/**
 * Provides the module `virtual:recordings`. A recording is an operation history captured from a
 * real database. This plugin checks each recording at build time, and puts its statistics and
 * timeline data into the module. The page can then draw all recordings without downloading their
 * histories.
 */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { runnerImport } from 'vite';
import type { Plugin } from 'vitest/config';

const ID = 'virtual:recordings';
const RESOLVED = `\0${ID}`;

const pathOf = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url));

interface Checker {
  readonly measureRecording: (text: string) => object;
  readonly measureRecordingWaits: (text: string) => object;
  readonly findAnomalyExample: (text: string) => object | null;
}

async function analyseRecordings(folder: string): Promise<object[]> {
  const { module } = await runnerImport<Checker>(
    pathOf('src/tools/histories/formats/recording.ts'),
    {
      configFile: false,
      logLevel: 'error',
    },
  );
  const names = existsSync(folder) ? readdirSync(folder).toSorted() : [];
  return names
    .filter((name) => name.endsWith('.jsonl'))
    .map((name) => {
      const id = name.replace(/\.jsonl$/, '');
      const read = (extension: string) => readFileSync(`${folder}/${id}.${extension}`, 'utf8');
      try {
        return {
          id,
          ...(JSON.parse(read('json')) as object),
          ...module.measureRecording(read('jsonl')),
          ...module.measureRecordingWaits(read('jsonl')),
          offence: module.findAnomalyExample(read('jsonl')),
        };
      } catch (error) {
        throw new Error(`${name}: ${String(error)}`, { cause: error });
      }
    });
}

export function recordingsPlugin(): Plugin {
  let all: Promise<object[]> | undefined;
  return {
    name: 'recordings',
    // Disable Vitest's module cache for the virtual module, because the cache does not track the
    // recording files that it is built from.
    configureVitest: ({ defineCacheKeyGenerator }) =>
      defineCacheKeyGenerator(({ id }) => (id === RESOLVED ? false : undefined)),
    resolveId: (id) => (id === ID ? RESOLVED : null),
    async load(id) {
      if (id !== RESOLVED) return null;
      all ??= analyseRecordings(pathOf('public/recordings'));
      return `export default JSON.parse(${JSON.stringify(JSON.stringify(await all))});`;
    },
  };
}

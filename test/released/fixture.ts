import { readFileSync } from 'node:fs';

/** Reads a file that a release wrote. These files stand for users' data, so they are never updated. */
export const released = (name: string, release: 'edbeb77c' | '1b45c7b0a' = 'edbeb77c'): string =>
  readFileSync(new URL(`${release}/${name}`, import.meta.url), 'utf8').trim();

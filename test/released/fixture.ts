import { readFileSync } from 'node:fs';

type Release =
  | 'edbeb77c'
  | '1b45c7b0a'
  | '3ac960a0f'
  | '9108219be'
  | 'ea1cbd0e4'
  | '9bbed7905'
  | '92705343b';

/** Reads a file that a release wrote. These files stand for users' data, so they are never updated. */
export const released = (name: string, release: Release = 'edbeb77c'): string =>
  readFileSync(new URL(`${release}/${name}`, import.meta.url), 'utf8').trim();

import { readFileSync } from 'node:fs';

/** Reads a file that release `edbeb77c` wrote. These files stand for users' data, so they are never updated. */
export const released = (name: string): string =>
  readFileSync(new URL(`edbeb77c/${name}`, import.meta.url), 'utf8').trim();

import { readFileSync } from 'node:fs';

type Release =
  | 'edbeb77c'
  | '1b45c7b0a'
  | '3ac960a0f'
  | '9108219be'
  | 'ea1cbd0e4'
  | '9bbed7905'
  | '92705343b'
  | '00d30214f'
  | '346ab3613';

/** Reads a file that a release wrote. These files stand for users' data, so they are never updated. */
export const released = (name: string, release: Release = 'edbeb77c'): string =>
  readFileSync(new URL(`${release}/${name}`, import.meta.url), 'utf8').trim();

const NEW_NAMES = {
  '\\.says"': '.outcome"',
  '\\.sees"': '.lastRead"',
  '\\.told"': '.confirmed"',
  '\\.taken"': '.debited"',
  '\\.shows"': '.value"',
  '"deciding"': '"readableReplicas"',
  '"contradictions"': '"violations"',
};

/** A release's results, as they are printed today. */
export const withNewNames = (json: string) =>
  JSON.parse(
    Object.entries(NEW_NAMES).reduce(
      (text, [old, name]) => text.replace(new RegExp(old, 'g'), name),
      json,
    ),
  );

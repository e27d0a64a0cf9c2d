import { PUBLIC_URL_OPTION } from './shared.ts';
import type { CommandDefinition } from './types.ts';

export const EXPORT_DEFINITION = {
  name: 'export',
  argument: { name: '<folder>', description: 'Where to write the site; created if missing' },
  details:
    'The site works from any sub-path. An earlier export in the folder is updated; no other file is replaced or deleted.',
  options: PUBLIC_URL_OPTION,
  examples: [
    ['Write the site for a course’s web space', 'site --public-url https://example.org/cap/'],
  ],
} as const satisfies CommandDefinition;

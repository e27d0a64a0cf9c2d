import type { CommandDefinition } from './types.ts';

export const SCHEMA = {
  name: 'schema',
  details:
    'It describes every field. Name it under `$schema` in your file, and an editor completes and explains the fields.',
  options: { system: { description: 'Print the schema of system files instead' } },
  examples: [['Save the schema for your editor', '> scenario.schema.json']],
  // As released, `schema --json` and the like exit with 0.
  ignoresUnknown: true,
} as const satisfies CommandDefinition;

import type { CommandDefinition } from './types.ts';

export const SCHEMA_DEFINITION = {
  name: 'schema',
  details:
    'It describes every field. Name it under `$schema` in your file, and an editor completes and explains the fields.',
  options: { system: { description: 'Print the schema of system files instead' } },
  examples: [['Save the schema for your editor', '> scenario.schema.json']],
} as const satisfies CommandDefinition;

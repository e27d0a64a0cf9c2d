import { expect, test } from 'vitest';
import { createCommands } from '../../../src/cli/commands.ts';
import { generateManualSections } from '../../../src/cli/reference/index.ts';
import { scenarioFieldDescriptions } from '../../../src/cli/text/schema.ts';
import { enumValueDescriptions } from '../../../src/cli/text/schema-values.ts';
import {
  readingFieldDescriptions,
  systemFieldDescriptions,
} from '../../../src/cli/text/system-schema.ts';

const { commands, scenario, system } = generateManualSections();
const tables = `${scenario}\n${system}`.replaceAll('\\', '').replaceAll('\u00a0', ' ');

test('the reference has every command with all its options, in the order of the help', () => {
  const sections = commands!.split(/^## /m).slice(1);
  for (const [at, { definition }] of createCommands('dist').entries()) {
    expect(sections[at]).toMatch(new RegExp(`^${definition.name}\n`));
    for (const option of Object.keys(definition.options))
      expect(sections[at]).toContain(`- \`--${option}`);
  }
});

test('the field tables have every description of a field or value', () => {
  const missing = [
    scenarioFieldDescriptions,
    systemFieldDescriptions,
    readingFieldDescriptions,
    ...Object.values(enumValueDescriptions),
  ]
    .flatMap((catalogue) => Object.entries(catalogue))
    .filter(([, text]) => !tables.includes(text));
  // A demo's action refers to the timeline's table, and its own description names these three.
  expect(missing.map(([path]) => path)).toEqual([
    'action.name',
    'action.strategy',
    'action.factor',
  ]);
});

test.each([
  ['a time’s range with units', /`duration` \|.* Required\. \| 1 µs to 24 h \|/],
  ['a list’s limit', /`hosts` \| See \[Hosts\].* list of 1 to 64 \|/],
  [
    'the kinds that need a field',
    /`pairs` \|.* Required for `block`, `unblock`, `hold`, `release`\./,
  ],
  ['the fields of a kind, by their plain names', /`invoke` \|.* Fields: `client`, `request`\./],
  ['optional fields as such', /`transfer` \|.* `host`, optional `hosts`\./],
])('the field tables give %s', (_, row) => expect(tables).toMatch(row));

test('the field tables leave out older names', () => {
  expect(tables).not.toMatch(/`(remoteExtra|tries|darkAfter|say)`/);
});

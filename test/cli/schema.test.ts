import { Ajv2020 } from 'ajv/dist/2020.js';
import * as fc from 'fast-check';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { scenarioJsonSchema } from '../../src/cli/schema.ts';
import { systemJsonSchema } from '../../src/cli/system-schema.ts';
import { BUILT_IN } from '../../src/course/content/systems/index.ts';
import { LIMITS, SWITCHABLE_MODES } from '../../src/engine/internal.ts';
import { respelledScenario } from '../../src/engine/run/respell.ts';
import { parseScenario } from '../../src/engine/scenario/schema.ts';
import { scenarioFieldDescriptions, scenarioFieldTitles } from '../../src/cli/text/schema.ts';
import {
  readingFieldDescriptions,
  systemFieldDescriptions,
} from '../../src/cli/text/system-schema.ts';
import { RICH } from '../formats/link/rich.ts';
import { command } from './command.ts';
import { forAll } from '../for-all.ts';

const published = readFileSync(
  new URL('../../public/scenario.schema.json', import.meta.url),
  'utf8',
);
// Strict mode, except `strictTypes`: some types in the schema depend on a `kind` field.
const validate = new Ajv2020({ strict: true, strictTypes: false }).compile(
  JSON.parse(published) as object,
);

test('the published schema equals the generated one and the output of the schema command', async () => {
  expect(published).toBe(scenarioJsonSchema());
  expect(await command(['schema'])).toEqual({ code: 0, stdout: published, stderr: '' });
});

/** Without the closing quote, since the meanings of a field's values may follow. */
const quoted = (text: string): string => JSON.stringify(text).slice(0, -1);

test('the published schema includes every title and description from the message catalogue', () => {
  const texts = [
    ...Object.values(scenarioFieldDescriptions),
    ...Object.values(scenarioFieldTitles),
  ];
  expect(texts.filter((text) => !published.includes(quoted(text)))).toEqual([]);
});

/** Lists the properties that lack a sentence of three words or more. */
function undescribed(node: unknown, path = '#'): string[] {
  if (typeof node !== 'object' || node === null) return [];
  const { properties = {} } = node as { properties?: Record<string, { description?: string }> };
  return [
    ...Object.entries(properties)
      .filter(([, { description = '' }]) => !/ .+ .+\.$/.test(description))
      .map(([name]) => `${path}/properties/${name}`),
    // `allOf` defines no property: it only forbids giving a field under both of its names.
    ...Object.entries(node).flatMap(([key, part]) =>
      key === 'allOf' ? [] : undescribed(part, `${path}/${key}`),
    ),
  ];
}

test.each([
  ['scenario', scenarioJsonSchema],
  ['system', systemJsonSchema],
])('every property of the %s schema has a description', (_, schema) => {
  expect(undescribed(JSON.parse(schema()))).toEqual([]);
});

test('the check for descriptions finds a nested property without one', () => {
  const properties = { a: {}, b: { description: 'Id of a place.' } };
  expect(undescribed({ oneOf: [{ items: { properties } }] })).toEqual([
    '#/oneOf/0/items/properties/a',
  ]);
});

test('the system schema uses every description of its catalogue', () => {
  const schema = systemJsonSchema();
  const texts = [
    ...Object.values(systemFieldDescriptions),
    ...Object.values(readingFieldDescriptions),
  ];
  expect(texts.filter((text) => !schema.includes(quoted(text)))).toEqual([]);
});

test.each([...BUILT_IN, RICH].map((scenario) => [scenario.name, scenario] as const))(
  '%s passes both the JSON Schema and the engine’s validator',
  (_, scenario) => {
    validate(scenario);
    expect(validate.errors ?? []).toEqual([]);
    expect(parseScenario(scenario).ok).toBe(true);
  },
);

test('the schema accepts times written with units in a file that refers to the schema', () => {
  const text = JSON.stringify(RICH).replaceAll(
    /"(at|deadline|duration|min)":(\d+)/g,
    '"$1":"$2 us"',
  );
  const scenario = { $schema: 'scenario.schema.json', ...(JSON.parse(text) as object) };
  expect(text).toContain('"deadline":"1000000 us"');
  validate(scenario);
  expect(validate.errors ?? []).toEqual([]);
});

test('every time field in the schema also accepts a string with a unit', () => {
  const longest = [LIMITS.duration, LIMITS.latency, LIMITS.timer].join('|');
  const [, ...after] = JSON.stringify(JSON.parse(published)).split(
    new RegExp(`"maximum":(?:${longest})\\b`),
  );
  expect(after.length).toBeGreaterThan(50);
  expect(after.filter((text) => !text.startsWith('},{"$ref":"#/$defs/time"}'))).toEqual([]);
});

test('the JSON Schema agrees with the engine’s validator, except on errors that it cannot express', async () => {
  const fields = (value: unknown, path: string[] = []): string[][] =>
    typeof value !== 'object' || value === null
      ? []
      : Object.entries(value).flatMap(([name, part]) => [
          [...path, name],
          ...fields(part, [...path, name]),
        ]);
  const paths = fields(RICH);
  // Invalid and boundary values to put in each field. `[]` is omitted, since the engine accepts it as an empty object.
  const change = fc.constantFrom<unknown>(undefined, null, -1, 0.5, 'x', '', {}, true, 1e9);
  // Engine validation errors that JSON Schema cannot express, so the two may disagree on them.
  const beyond = /unknown-(reference|field)|duplicate|contradicts|unreachable|too-|out-of-range/;
  await forAll(1_000, fc.constantFrom(...paths), change, (path, value) => {
    const draft = structuredClone(RICH) as unknown as Record<string, unknown>;
    const parent = path
      .slice(0, -1)
      .reduce((at, name) => at[name] as Record<string, unknown>, draft);
    parent[path.at(-1)!] = value;
    const data: unknown = JSON.parse(JSON.stringify(draft));
    const valid = validate(data);
    // The schema describes files, whose omitted fields get defaults.
    const parsed = parseScenario(valid ? respelledScenario(data) : data);
    if (parsed.ok) expect(valid, path.join('.')).toBe(true);
    else if (valid) {
      const { kind, path: field } = parsed.problem;
      // Whether these have a default depends on the rest of the file.
      const isUnderivable =
        kind === 'missing' && /^(clients|hosts)\.\d+\.(site|host|service)$/.test(field);
      if (!isUnderivable && !/^strategies\..*\.value$/.test(field))
        expect(kind, field).toMatch(beyond);
    }
  });
});

test.each(SWITCHABLE_MODES)('the descriptions in cli/text/schema.ts name the mode %s', (mode) => {
  for (const field of ['mode', 'timeline[].mode'])
    expect(scenarioFieldDescriptions[field]).toContain(mode);
});

import { Ajv2020 } from 'ajv/dist/2020.js';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { withGenerated } from '../../../src/build/manual/files.ts';
import { aliasTable } from '../../../src/cli/reference/aliases.ts';
import { readLessonText } from '../../../src/app/lesson/links.ts';
import { openText } from '../../../src/app/persistence/documents.ts';
import { simulate } from '../../../src/cli/simulate.ts';
import { mumbai, DEFAULT_DECISION } from '../../../src/engine/internal.ts';
import {
  DECISION_ALIASES,
  LESSON_ALIASES,
  READING_ALIASES,
  SYSTEM_ALIASES,
} from '../../../src/formats/scenario/alias-tables.ts';
import type { Aliases } from '../../../src/formats/scenario/aliases.ts';
import { readDecisionFile } from '../../../src/formats/scenario/decision-file.ts';
import { firstRun, readRunFile } from '../../../src/formats/scenario/run-file.ts';
import { EXAMPLE, lessonOf } from '../../engine/lesson/example.ts';
import { released } from '../../released/fixture.ts';

const source = (path: string): string =>
  readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
const textOf = (data: object): string => JSON.stringify(data, null, 2);
const lineWith = (text: string, part: string): number =>
  text.split('\n').findIndex((line) => line.includes(part)) + 1;

const scenarioWith = (service: object, rest: object = {}) => ({
  ...mumbai,
  services: { main: { ...mumbai.services['main'], ...service } },
  ...rest,
});
const message = {
  kind: 'message',
  at: '1 s',
  message: { class: 'beat', between: ['worli', 'bkc'] },
};
const answer = { kind: 'answer', at: '2 s', client: 'asha' };

function runOf(text: string) {
  const read = readRunFile(text);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.file.run;
}

const PLAIN = scenarioWith(
  { raft: { leaderSearchTimeout: '50 ms' }, dynamo: { maxAge: '5 s', rawTimestamps: true } },
  {
    crossRegionDelay: 5,
    timeline: [
      { ...message, action: 'drop' },
      { ...answer, replyValue: 7 },
    ],
    strategies: { phones: [{ path: 'services.main.dynamo.timestampSource', value: 'client' }] },
  },
);
const RELEASED = scenarioWith(
  { raft: { gather: '50 ms' }, dynamo: { darkAfter: '5 s', bareClock: true } },
  {
    remoteExtra: 5,
    timeline: [
      { ...message, deed: 'drop' },
      { ...answer, tells: 7 },
    ],
    strategies: { phones: [{ path: 'services.main.dynamo.stamp', value: 'client' }] },
  },
);
const PLAIN_SYSTEM = released('system.json')
  .replace('"tries":', '"demos":')
  .replaceAll('"say":', '"caption":')
  .replaceAll('"try.', '"demo.');

test('plain names, in any letter case, give the same run as released names', () => {
  const run = runOf(textOf(RELEASED));
  expect(runOf(textOf(PLAIN))).toEqual(run);
  expect(runOf(textOf(PLAIN).replace('maxAge', 'MAXAGE'))).toEqual(run);
  expect(runOf(textOf({ ...run, scenario: PLAIN }))).toEqual(run);
});

test('a system file may say demos, in its text keys too', () => {
  expect(PLAIN_SYSTEM).toContain('"demo.');
  expect(runOf(PLAIN_SYSTEM)).toEqual(runOf(released('system.json')));
});

test('names that the user chose are never taken for aliases', () => {
  const { initial } = mumbai.services['main']!;
  const own = scenarioWith({ initial: { ...initial, action: 1, deed: 2 } });
  expect(runOf(textOf(own)).scenario).toEqual(own);
  const system = released('system.json').replace(/"en": *\{/, '$& "demo.x": "a", "try.x": "b",');
  expect(JSON.stringify(runOf(system))).toContain('"demo.x":"a","try.x":"b"');
});

test('a lesson’s fields, readings and placeholders resolve to their released names', () => {
  const lesson = lessonOf(EXAMPLE.replace('"asha.confirmed"', '"extraWriteMs"'));
  expect(lesson.steps[3]!.exercise).toMatchObject({
    hands: 4,
    goal: [
      ['asha.taken', 'is', 400],
      ['dearerMs', 'is', 200],
    ],
  });
  expect(lesson.words!.en!['notTaken']).toContain('{ravi.sees}');
  expect(lessonOf(textOf(lesson))).toEqual(lesson);
});

test('a decision file takes plain names for its hours', () => {
  const text = textOf({ ...DEFAULT_DECISION, hours: { siteIsolated: 9 } });
  expect(readDecisionFile(text)).toMatchObject({ value: { hours: { off: 9 } } });
});

test.each([
  [
    'timeline.0.deed',
    'action',
    readRunFile,
    textOf(PLAIN).replace('"drop"', '"drop",\n"deed": "drop"'),
  ],
  ['demos', 'tries', readRunFile, PLAIN_SYSTEM.replace('"demos"', '"tries": [],\n$&')],
  [
    'steps.3.exercise.hands',
    'maxInterventions',
    readLessonText,
    EXAMPLE.replace('"hint"', '"hands": 1, $&'),
  ],
  [
    'hours.siteLost',
    'lost',
    readDecisionFile,
    textOf({ ...DEFAULT_DECISION, hours: { lost: 1, siteLost: 1 } }),
  ],
])('%s beside %s is refused with its line', (path, other, read, text) => {
  const line = lineWith(text, `"${path.split('.').at(-1)}":`);
  expect(read(text)).toMatchObject({
    problem: { kind: 'contradicts', path, parameters: { with: other, how: 'either', line } },
  });
});

test.each([
  ['action', 'deed'],
  ['deed', 'action'],
])('an error in %s names it, though another entry says %s', (wrong, right) => {
  const text = textOf({
    ...mumbai,
    timeline: [
      { ...message, [right]: 'drop' },
      { ...message, [wrong]: 'eat' },
    ],
  });
  expect(readRunFile(text)).toMatchObject({
    problem: { path: `timeline.1.${wrong}`, parameters: { line: lineWith(text, '"eat"') } },
  });
});

test('an error in a field that only shares a released name keeps that name', () => {
  const text = textOf({ version: 1, scenario: PLAIN, readings: { deed: 'x' } });
  expect(readRunFile(text)).toMatchObject({ problem: { path: 'readings.deed' } });
});

test('a missing field is called by its plain name', () => {
  expect(readRunFile(textOf({ ...mumbai, timeline: [message] }))).toMatchObject({
    problem: { kind: 'missing', path: 'timeline.0.action' },
  });
});

test('a lesson’s error names both fields, or the reading, as written', () => {
  expect(readLessonText(EXAMPLE.replace('"1.2 s"', '"9 s"'))).toMatchObject({
    problem: {
      path: 'steps.0.interventions.2.after',
      parameters: { with: 'duration', line: lineWith(EXAMPLE, '"1.2 s"') },
    },
  });
  expect(readLessonText(EXAMPLE.replace('asha.debited', 'usha.debited'))).toMatchObject({
    problem: { parameters: { id: 'usha.debited' } },
  });
});

test.each(['maxAge', 'darkAfter'])(
  'a setting’s error says %s, in a file and in --set',
  async (name) => {
    const path = `services.main.dynamo.${name}`;
    const text = textOf({ ...firstRun('mumbai'), settings: [{ path, value: -1 }] });
    expect(openText(text)).toMatchObject({
      notice: { parameters: { kind: 'out-of-range', field: path } },
    });
    await expect(simulate(['mumbai', '--set', `${path}=-1`])).rejects.toThrow(path);
  },
);

test('a warning names the field as written', () => {
  const text = textOf({ ...mumbai, crossRegionDelay: 5 });
  expect(openText(text)).toMatchObject({
    warning: { parameters: { name: 'crossRegionDelay', line: lineWith(text, 'crossRegionDelay') } },
  });
});

test('--print-scenario writes released names', async () => {
  const argv = ['mumbai', '--set', 'services.main.dynamo.maxAge=5s', '--print-scenario'];
  expect(await simulate(argv)).toMatchObject({
    text: expect.stringContaining('"darkAfter": 5000000'),
  });
});

test('the JSON Schemas take either name, but neither both nor none', () => {
  const ajv = new Ajv2020({ strict: true, strictTypes: false });
  for (const name of ['scenario.schema.json', 'system.schema.json'])
    ajv.addSchema(JSON.parse(source(`public/${name}`)) as object, name);
  const invalid = [{}, { action: 'drop', deed: 'drop' }, { deed: 'eat' }].map((fields) => ({
    ...mumbai,
    timeline: [{ ...message, ...fields }],
  }));
  expect(
    [PLAIN, RELEASED, { ...PLAIN, remoteExtra: 5 }, ...invalid].map((file) =>
      ajv.validate('scenario.schema.json', file),
    ),
  ).toEqual([true, true, false, false, false, false]);
  for (const text of [PLAIN_SYSTEM, released('system.json')])
    expect(ajv.validate('system.schema.json', JSON.parse(text))).toBe(true);
});

test('the manual lists every alias beside its released name', () => {
  const pairsIn = ({ fields = {}, itemAliases }: Aliases): string[][] => [
    ...Object.entries(fields).flatMap(([name, field]) => [
      ...(field.alias ? [[field.alias, name]] : []),
      ...pairsIn(field),
    ]),
    ...(itemAliases ? pairsIn(itemAliases) : []),
  ];
  const page = withGenerated(source('src/docs/formats.md'), { aliases: aliasTable() }).replaceAll(
    ' ',
    '',
  );
  const pairs = [
    ...[SYSTEM_ALIASES, LESSON_ALIASES, DECISION_ALIASES].flatMap(pairsIn),
    ...READING_ALIASES,
  ];
  expect(pairs.filter(([alias, name]) => !page.includes(`\`${alias}\`|\`${name}\``))).toEqual([]);
});

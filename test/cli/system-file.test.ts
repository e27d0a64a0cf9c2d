import { Ajv2020 } from 'ajv/dist/2020.js';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { RunReport } from '../../src/cli/report.ts';
import { BUILT_IN_SYSTEMS } from '../../src/course/content/systems/index.ts';
import { loadSystemText } from '../../src/course/content/systems/load-text.ts';
import { systemOf } from '../../src/engine/internal.ts';
import { assignAtPath } from '../../src/engine/scenario/assign.ts';
import { TRAINS_SYSTEM } from '../../src/course/content/systems/trains/index.ts';
import { readRunFile } from '../../src/formats/scenario/run-file.ts';
import { serializeSystemFile } from '../../src/formats/scenario/system-file.ts';
import { decodeLink, encodeLink } from '../../src/formats/link/link.ts';
import { command, commandJson } from './command.ts';
import { scratchFolder } from './scratch.ts';
import { isSmall, sample, sized } from '../tiers.ts';

const { put } = scratchFolder();

const saved = (text: string): string => put('system.json', text);

const TEXT = await loadSystemText('trains', 'en');

function readSystemFile(text: string) {
  const read = readRunFile(text);
  return read.ok ? systemOf(read.file.run.scenario)?.record : read;
}

const published = (name: string): string =>
  readFileSync(new URL(`../../public/${name}.schema.json`, import.meta.url), 'utf8');
const validate = new Ajv2020({ strict: true, strictTypes: false, strictTuples: false })
  .addSchema(JSON.parse(published('scenario')) as object, 'scenario.schema.json')
  .compile(JSON.parse(published('system')) as object);

/** A story for the tests to damage, with one of each thing that can be referred to. */
const STORY: Partial<typeof TRAINS_SYSTEM> = {
  scoreboard: [{ reading: 'reads' }],
  chapters: [{ id: 'cut', columns: [{ reading: 'reads', goal: ['reads', '>=', 1] }] }],
  demos: [
    {
      id: 'wait',
      from: 0,
      view: { service: 'boards', key: 'expected' },
      steps: [
        { after: 0, action: { kind: 'cut', fibres: ['dadar-andheri'] } },
        {
          after: 300_000,
          action: { kind: 'invoke', client: 'kabir', request: { kind: 'check', key: 'expected' } },
          caption: 'name',
        },
      ],
    },
    { id: 'guess', from: 0, steps: [{ when: [['reads', '>=', 1]] }] },
    { id: 'say-how-old', from: 0, steps: [{ action: { kind: 'strategy', name: 'say-how-old' } }] },
  ],
  endings: [{ if: [['reads', 'is', 0]], caption: 'name' }],
  preview: { variant: 'cut' },
};

function edited(changes: Record<string, unknown>, story?: typeof STORY): string {
  const file = JSON.parse(
    serializeSystemFile({ ...TRAINS_SYSTEM, ...story, text: { en: TEXT } }),
  ) as object;
  for (const [path, value] of Object.entries(changes)) assignAtPath(file, path, value as never);
  return JSON.stringify(file, null, 2);
}

test.each(sample(BUILT_IN_SYSTEMS, ({ scenario }, index) => isSmall(scenario) && index % 2 === 0))(
  'the system $scenario.name survives a round trip through a file, and through a share link, unchanged',
  async (system) => {
    const { name } = system.scenario;
    const [en, hinglish, hi] = await Promise.all(
      (['en', 'hi-Latn', 'hi'] as const).map((language) => loadSystemText(name, language)),
    );
    const text = serializeSystemFile({
      ...system,
      text: { en: en!, 'hi-Latn': hinglish!, hi: hi! },
    });
    expect(readSystemFile(text)).toEqual({ ...system, text: { en, 'hi-Latn': hinglish, hi } });
    validate(JSON.parse(text));
    expect(validate.errors ?? []).toEqual([]);

    // Test with the Hindi text, which makes the longest share link of all the languages.
    const read = readRunFile(serializeSystemFile({ ...system, text: { hi: hi! } }));
    const encoded = read.ok ? encodeLink({ run: read.file.run, playhead: 0 }) : read;
    const link = encoded.ok ? decodeLink(encoded.value) : encoded;
    const opened = link.ok ? systemOf(link.value.run.scenario)?.record : link;
    expect(opened).toEqual({ ...system, text: { hi } });
  },
);

test('the published system schema equals the output of `schema --system`', async () => {
  expect((await command(['schema', '--system'])).stdout).toBe(published('system'));
  for (const path of ['demos.0.steps.0.action.kind', 'readings.reads.measure', 'scenario.duration'])
    expect(validate(JSON.parse(edited({ [path]: 'wrong' }, STORY))), path).toBe(false);
});

test.each([
  ['scenario.version', true],
  ['scenario.detectionDelay', true],
  ['demos.0.from', true],
  ['readings.reads.unit', true],
  ['scenario.sites', false],
  ['demos.0.steps', false],
])(
  'the published schema and the reader agree on whether %s may be left out',
  (path, isOptional) => {
    const text = edited({ [path]: undefined });
    expect([validate(JSON.parse(text)), readRunFile(text).ok]).toEqual([isOptional, isOptional]);
  },
);

test('--print includes a system’s text in the selected language, or in all three languages', async () => {
  const languages = async (...more: string[]) =>
    Object.keys(JSON.parse((await command(['systems', 'trains', '--print', ...more])).stdout).text);
  expect(await languages('--lang', 'hi')).toEqual(['hi']);
  expect(await languages('--all-languages')).toEqual(['en', 'hi-Latn', 'hi']);
});

test('reports all unknown names in a system file at once, each with its line and the valid choices', () => {
  const text = edited({ 'demos.0.host': 'pune', 'text.en': { ...TEXT, 'end.mixed': '{runs}' } });
  const lineOf = (part: string) => text.split('\n').findIndex((line) => line.includes(part)) + 1;
  const hosts = TRAINS_SYSTEM.scenario.hosts.map(({ id }) => id).join(', ');
  expect(readSystemFile(text)).toMatchObject({
    problem: { path: 'demos.0.host', parameters: { line: lineOf('pune'), choices: hosts } },
    otherProblems: [
      { path: 'text.en.end.mixed', parameters: { line: lineOf('{runs}'), id: 'runs' } },
    ],
  });
});

test('markup, bidi control characters and the key `__proto__` in a system file are treated as plain text', () => {
  const name = '<img src=x onerror=alert(1)> \u200fمرحبا';
  const text = edited({ 'text.en.name': name }).replace('"en": {', '"en": { "__proto__": "x",');
  expect(readSystemFile(text)).toMatchObject({ text: { en: { name } } });
});

test('when a system file uses comments, units and mixed case, it parses the same as the canonical file', () => {
  const typed = edited({ 'readings.north-ok.from': '20.5 s', 'readings.north-ok.measure': 'OK' });
  const read = readSystemFile(`// Mine\n${typed.replace('"claims"', '"Claims"')}`);
  expect(read).toMatchObject({
    readings: TRAINS_SYSTEM.readings,
    claims: TRAINS_SYSTEM.claims,
  });
});

const OK = { measure: 'ok' };
const sum = (...of: object[]) => ({ op: 'plus', of });
const named = (reading: object) => ({ 'readings.x': { ...reading, unit: 'count' } });
const POLL = { reading: 'x', equals: 0, every: 1000 };

test.each<[string, string, Record<string, unknown>]>([
  ['unknown-field', 'scenario.colour', { 'scenario.colour': 1 }],
  ...Object.entries({
    'choices.0': 'pray',
    'scoreboard.0.reading': 'runs',
    'views.0.key': 'runs',
    'demos.0.view.service': 'runs',
    'demos.0.steps.0.action.fibres.0': 'rope',
    'demos.0.steps.1.action.client': 'nobody',
    'demos.0.steps.1.action.request.key': 'runs',
    'demos.0.steps.1.caption': 'toString',
    'demos.2.steps.0.action.name': 'pray',
    'endings.0.if.0.0': 'runs',
    'endings.0.if.0.2': 'runs',
    'chapters.0.columns.0.goal.0': 'runs',
    'demos.1.chapter': 'flood',
    'demos.1.strategy': 'pray',
    'demos.1.variant': 'flood',
    'demos.1.steps.0.when.0.0': 'runs',
    'preview.variant': 'flood',
    'readings.reads.stage': 'debit',
    'text.en.name': '{constructor}',
  }).map(([path, id]): [string, string, Record<string, unknown>] => [
    'unknown-reference',
    path,
    { [path]: id },
  ]),
  ['unknown-reference', 'readings.reads.calls', { 'readings.reads.calls': ['take'] }],
  [
    'unknown-reference',
    'grid.rows.0',
    { grid: { rows: ['x'], columns: ['cut'], cell: ['reads'] } },
  ],
  [
    'unknown-reference',
    'sliders.0.steps.0.settings',
    {
      sliders: [
        { id: 'a', steps: [{ id: 'b', settings: [{ path: 'hosts.pune.queue', value: 1 }] }] },
      ],
    },
  ],
  [
    'contradicts',
    'grid.at',
    { grid: { rows: ['wait'], columns: ['cut'], cell: ['reads'], at: '24 h' } },
  ],
  [
    'out-of-range',
    'endings.0.if.0.2',
    { 'readings.ok': { ...OK, unit: 'count' }, 'endings.0.if.0.2': 'ok' },
  ],
  ['contradicts', 'demos.0.steps.1.after', { 'demos.0.steps.0.after': '1 s' }],
  ['too-large', 'text.en.name', { 'text.en.name': 'x'.repeat(601) }],
  ['out-of-range', 'text.en.name', { 'text.en.name': '\u001b[2J' }],
  ['out-of-range', 'text.en.name', { 'text.en.name': 'a\u202eb' }],
  ['wrong-type', 'readings.x.measure', named({ measure: 'speed' })],
  ['missing', 'readings.x.percentile', named({ measure: 'latency' })],
  ['unknown-field', 'readings.x.site', named({ measure: 'stored', site: 'dadar' })],
  ['unknown-reference', 'readings.x.of.1.site', named(sum(OK, { ...OK, site: ['dadar', 'pune'] }))],
  ['unknown-reference', 'readings.x.strategy', named({ ...OK, strategy: 'pray' })],
  ['too-large', 'readings.x.of', named({ op: 'ratio', of: [OK, OK, OK] })],
  ['too-large', 'readings.x', named(sum(OK, sum(...Array.from({ length: 32 }, () => OK))))],
  ['unknown-reference', 'claims.0.reading', { 'claims.0.reading': 'constructor' }],
  ['unknown-reference', 'claims.0.variant', { 'claims.0.variant': 'flood' }],
  ['unknown-reference', 'claims.0.strategy', { 'claims.0.strategy': 'pray' }],
  ['unknown-reference', 'claims.0.at.reading', { 'claims.0.at': POLL }],
  ['contradicts', 'claims.0.at', { ...named({ ...OK, strategy: 'wait' }), 'claims.0.at': POLL }],
  ['contradicts', 'claims.0.at', { ...named({ ...OK, mode: 'ap' }), 'claims.0.at': POLL }],
  ['contradicts', 'claims.0.at', { 'claims.0.at': '61 s' }],
  ['contradicts', 'claims.0.range.0', { 'claims.0.range': [2, 1] }],
  ['duplicate', 'claims.1.id', { 'claims.1.id': TRAINS_SYSTEM.claims[0]!.id }],
  ['unknown-reference', 'variants.cut.only.site', { 'variants.cut.only.site': 'pune' }],
  [
    'unknown-reference',
    'variants.cut.timeline.0.fibres.0',
    { 'variants.cut.timeline.0.fibres.0': 'x' },
  ],
  [
    'unknown-reference',
    'variants.cut.settings.0.path',
    { 'variants.cut.settings': [{ path: 'hosts.pune.queue', value: 1 }] },
  ],
  [
    'wrong-type',
    'variants.cut.settings.clients',
    { 'variants.cut.settings': [{ path: 'clients', value: 1 }] },
  ],
])(
  'the error for an invalid system file includes a line number (error %s, field %s)',
  (kind, path, changes) => {
    expect(readSystemFile(edited(changes, STORY))).toMatchObject({
      problem: { kind, path, parameters: { line: expect.any(Number) } },
    });
  },
);

test('when a built-in system is printed to a file, that file yields the same measurements', async () => {
  const name = sized('trains', 'upi');
  const path = saved((await command(['systems', name, '--print'])).stdout);
  const rows = async (what: string) =>
    (await commandJson<object[]>('systems', what, '--runs', '1')).map((row) => ({
      ...row,
      text: '',
    }));
  expect(await rows(path)).toEqual(await rows(name));
});

test('the `systems` command exits with 1 if a custom metric in a system file is outside its expected range', async () => {
  const claims = [{ id: 'none', reading: 'x', range: [0, 0] }];
  const path = saved(edited({ ...named({ measure: 'unanswered' }), claims, freePlay: undefined }));
  const { readings, link } = await commandJson<RunReport>('simulate', path);
  expect((await commandJson<RunReport>('simulate', link!)).readings).toEqual(readings);
  expect(readings['x']).toBeGreaterThan(0);
  const { code, stdout } = await command(['systems', path, '--runs', '1', '--json']);
  expect(JSON.parse(stdout)).toMatchObject([{ id: 'none', mean: readings['x'], holds: false }]);
  expect(code).toBe(1);
});

test.each(['systems', 'simulate'])(
  'the `%s` command reports the line of an error in a system file and exits with 2',
  async (name) => {
    const text = edited(named({ ...OK, site: 'pune' }));
    const line = text.split('\n').findIndex((one) => one.includes('pune')) + 1;
    const { code, stderr } = await command([name, saved(text)]);
    expect(stderr).toContain(`line ${line}: readings.x.site: there is no site called “pune”.`);
    expect(code).toBe(2);
  },
);

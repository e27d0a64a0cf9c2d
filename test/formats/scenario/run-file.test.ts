import { describe, expect, test } from 'vitest';
import { BUILT_IN } from '../../../src/course/content/systems/index.ts';
import { LIMITS, mumbai, parseScenario } from '../../../src/engine/internal.ts';
import type { Scenario } from '../../../src/engine/internal.ts';
import { decodeFileText } from '../../../src/formats/scenario/decode.ts';
import { readJson } from '../../../src/formats/scenario/json.ts';
import { readRunFile } from '../../../src/formats/scenario/run-file.ts';
import { LANGUAGE_CHOICES } from '../../../src/ui/text/load.ts';
import { loadProblemMessages } from '../../../src/ui/text/problems/load.ts';
import { problemText } from '../../../src/ui/text/problems.ts';
import { RICH } from '../../formats/link/rich.ts';
import { isSmall, sized } from '../../tiers.ts';

/** Contains non-ASCII characters, whose bytes differ between encodings. */
const NOTED: Scenario = {
  ...RICH,
  invariants: [{ name: 'converged', guaranteedIn: ['ap'], note: 'São Paulo – Málaga' }],
};
const CLEAN = JSON.stringify(NOTED, null, 2);

const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);
const utf16 = (text: string, isLittle: boolean): Uint8Array => {
  const view = new DataView(new ArrayBuffer(2 * text.length));
  for (let i = 0; i < text.length; i++) view.setUint16(2 * i, text.charCodeAt(i), isLittle);
  return new Uint8Array(view.buffer);
};
/** Encodes as Windows-1252. In these tests, only the en dash is encoded differently than in Latin-1. */
const windows = (text: string): Uint8Array =>
  Uint8Array.from(text, (letter) => (letter === '–' ? 0x96 : letter.charCodeAt(0)));

async function scenarioIn(bytes: Uint8Array): Promise<unknown> {
  const read = readRunFile(await decodeFileText(bytes));
  return read.ok ? read.file.run.scenario : read.problem;
}

describe('the encoding and formatting of a scenario file', () => {
  test.each([
    ['as plain UTF-8', utf8(CLEAN)],
    ['with a byte order mark', utf8(`\ufeff${CLEAN}`)],
    ['in UTF-16LE', utf16(`\ufeff${CLEAN}`, true)],
    ['in UTF-16BE', utf16(`\ufeff${CLEAN}`, false)],
    ['in UTF-16LE without a byte order mark', utf16(CLEAN, true)],
    ['in UTF-16BE without a byte order mark', utf16(CLEAN, false)],
    ['in Windows-1252', windows(CLEAN)],
    ['with CRLF line endings', utf8(CLEAN.replaceAll('\n', '\r\n'))],
    ['with CR line endings', utf8(CLEAN.replaceAll('\n', '\r'))],
    ['with non-breaking spaces as indentation', utf8(CLEAN.replaceAll('  ', '\u00a0\u202f'))],
    ['with trailing commas', utf8(CLEAN.replaceAll(/\n( *[}\]])/g, ',\n$1'))],
    ['with comments', utf8(`// ours\n# and theirs\n${CLEAN.replace(',', ', /* a\nb */')}`)],
    ['in a Markdown code fence', utf8(`\`\`\`json\n${CLEAN}\n\`\`\`\n`)],
    ['inside a chat reply', utf8(`Here you are:\n\n~~~\n${CLEAN}\n~~~\nIt has [5] places.`)],
    ['with only a closing code fence', utf8(`${CLEAN}\n\`\`\``)],
    ['with a field repeated with the same value', utf8(CLEAN.replace('{', '{"version":1,'))],
    ['with a `$schema` field', utf8(CLEAN.replace('{', '{"$schema":"x.json",'))],
  ])(
    'the parsed scenario does not depend on how the file is encoded or formatted: %s',
    async (_, bytes) => {
      expect(await scenarioIn(bytes)).toEqual(NOTED);
    },
  );
});

const FLAWED: readonly (readonly [text: string, why: string, line: number, column: number])[] = [
  ['', 'empty', 1, 1],
  [' \n', 'empty', 1, 1],
  ['version: 1\nname: x', 'beginning', 1, 1],
  ['"version": 1', 'beginning', 1, 1],
  ['{"a": 1,\n "b": [1, 2', 'cut-off', 2, 12],
  ['{"a": 1,\n "b": "x', 'cut-off', 2, 7],
  ['{"a": [1,\n2}', 'closing', 2, 2],
  ['{"a": 1}\n{"b": 2}', 'more', 2, 1],
  ['{"a": 1\n "b": 2}', 'comma', 1, 8],
  ['{"a" 1}', 'colon', 1, 6],
  ['{"a": 1,, "b": 2}', 'nothing', 1, 9],
  ['{“a”: 1}', 'curly-quotes', 1, 2],
  ["{'a': 1}", 'single-quotes', 1, 2],
  ['"{""a"": 1}"', 'doubled-quotes', 1, 4],
  ['{""a"": 1}', 'doubled-quotes', 1, 4],
  ['{"a": "he "said" so"}', 'inner-quotes', 1, 12],
  ['{"a": "x\n, "b": 1}', 'open-quotes', 1, 7],
  ['{"a": 1} /* b', 'open-comment', 1, 10],
  ['{a: 1}', 'bare-name', 1, 2],
  ['{"a": 15 ms}', 'bare-unit', 1, 10],
  ['{"a": 15,000}', 'number', 1, 7],
  ['{"a": 0,05}', 'number', 1, 7],
  ['{"a": 007}', 'number', 1, 7],
  ['{"a": +5}', 'number', 1, 7],
  ['{"a": NaN}', 'word', 1, 7],
  ['{"a": None, "b": 1}', 'word', 1, 7],
  ['{"a": "C:\\data"}', 'escape', 1, 7],
];

describe('parsing a scenario file with malformed JSON', () => {
  test.each(FLAWED)(
    'rejects %j and reports the error’s cause, line and column',
    async (text, why, line, column) => {
      const read = readRunFile(text);
      expect(read).toMatchObject({
        ok: false,
        problem: { kind: 'not-json', parameters: { why, line, column } },
      });
      if (read.ok) return;
      for (const { id } of LANGUAGE_CHOICES) {
        const { kind, parameters } = read.problem;
        const message = problemText(await loadProblemMessages(id), { kind, field: '', parameters });
        expect(message).not.toMatch(/undefined|\[object/);
        expect(message).not.toBe((await loadProblemMessages(id))['not-json']);
      }
    },
  );

  test('the test inputs cover every kind of syntax error for which the app has an error message', async () => {
    const { flaws } = await loadProblemMessages('en');
    expect(new Set(FLAWED.map(([, why]) => why))).toEqual(new Set(Object.keys(flaws)));
  });

  test('deeply nested brackets are rejected as too large without overflowing the stack', () => {
    const deep = '['.repeat(LIMITS.text / 2);
    for (const text of [deep, `${deep}x`, `{"a": ${deep}`]) {
      expect(readJson(text)).toMatchObject({ problem: { kind: 'too-large' } });
    }
  });
});

test('when a field appears twice, the last value wins, as in `JSON.parse`, and the duplicate is reported', () => {
  const twice = CLEAN.replace('"duration"', '"duration": 1000, "seed": 1, "duration"');
  const json = readJson(twice);
  expect(json.ok && json.value.duplicatePaths).toEqual(['duration']);
  expect(json.ok && json.value.value).toEqual({ ...(JSON.parse(CLEAN) as object), seed: 1 });
  expect(readJson('{"a": [{"b": 1, "b": 1}]}')).toMatchObject({ value: { duplicatePaths: [] } });
});

test('a scenario file may omit the `cuts` and `timeline` fields', () => {
  const { cuts: _, timeline: __, ...plain } = mumbai;
  const parsed = parseScenario(plain);
  expect(parsed.ok && parsed.value).toEqual({ ...mumbai, cuts: [], timeline: [] });
});

describe('validation errors in a scenario file', () => {
  const lines = CLEAN.split('\n');
  const lineOf = (text: string): number => lines.findIndex((line) => line.includes(text)) + 1;
  const problemIn = (text: string) => {
    const read = readRunFile(text);
    return read.ok ? null : [read.problem.path, read.problem.parameters['line']];
  };

  test('an error gives the line of the invalid, unknown or missing field', () => {
    const first = CLEAN.indexOf('"latency"');
    const line = CLEAN.slice(0, first).split('\n').length;
    const unknown = CLEAN.replace('"latency"', '"latencies": 1,\n"latency"');
    expect(problemIn(unknown)).toEqual(['fibres.0.latencies', line]);
    expect(problemIn(CLEAN.replace('"latency"', '"delay"'))).toEqual([
      'fibres.0.latency',
      lineOf('"fibres"') + 1,
    ]);
    expect(problemIn(CLEAN.replace('"duration"', '"duration": -5, "x"'))).toEqual([
      'duration',
      lineOf('"duration"'),
    ]);
  });

  test('all errors in a file are reported at once', () => {
    const wrong = CLEAN.replace('"duration"', '"length"').replace('"latency"', '"delay"');
    const read = readRunFile(wrong);
    const problems = read.ok ? [] : [read.problem, ...(read.otherProblems ?? [])];
    expect(new Set(problems.map(({ kind, path }) => `${path} ${kind}`))).toEqual(
      new Set([
        'duration missing',
        'length unknown-field',
        'fibres.0.latency missing',
        'fibres.0.delay unknown-field',
      ]),
    );
    const run = {
      scenario: JSON.parse(wrong) as unknown,
      settings: [],
      seed: 1,
      interventions: [],
    };
    const inRun = readRunFile(JSON.stringify(run, null, 1));
    expect(!inRun.ok && inRun.otherProblems?.map(({ path }) => path)).toContain('scenario.length');
  });

  test('an error in a saved simulation run’s JSON file gives the line of the invalid field', () => {
    const run = { scenario: 'mumbai', settings: [], seed: 1, interventions: [], engineRevision: 2 };
    const text = JSON.stringify({ ...run, seed: -1 }, null, 1);
    expect(problemIn(text)).toEqual(['seed', 4]);
  });
});

describe('scenario times written with a unit, such as “15 ms”', () => {
  const within = (value: unknown): unknown => {
    const parsed = parseScenario({ ...RICH, detectionDelay: value });
    return parsed.ok ? parsed.value.detectionDelay : parsed.problem.kind;
  };

  test.each([
    ['15 ms', 15_000],
    ['2 s', 2_000_000],
    ['1.5s', 1_500_000],
    ['1.1 s', 1_100_000],
    ['1,5 s', 1_500_000],
    ['0,125 s', 125_000],
    ['30000 us', 30_000],
    ['500 µs', 500],
    ['500\u00a0μs', 500],
    ['0.5 min', 30_000_000],
    ['0.001 h', 3_600_000],
  ])('a time with a unit is converted to microseconds: %s', (text, micros) => {
    expect(within(text)).toBe(micros);
  });

  test.each([
    ['15000', 'wrong-type'],
    ['15', 'wrong-type'],
    ['ms', 'wrong-type'],
    ['15 Ms', 'wrong-type'],
    // Rejected as ambiguous: it could mean 1.5 or 1500 seconds.
    ['1,500 s', 'wrong-type'],
    ['0.5 us', 'out-of-range'],
    ['0.0001 ms', 'out-of-range'],
    ['2 h', 'out-of-range'],
    ['-1 ms', 'out-of-range'],
  ])('the scenario parser rejects a malformed or out-of-range time: “%s”', (text, kind) => {
    expect(within(text)).toBe(kind);
  });

  test('writing a time as a string with the unit `us` gives the same scenario as the bare number', () => {
    let times = 0;
    const tried = new Set<string>();
    // Skip scenarios with many clients: they cover no new fields, and the file is reparsed for every number.
    for (const scenario of [...BUILT_IN.filter(isSmall), RICH]) {
      const again = (value: unknown, path: readonly string[]): void => {
        if (typeof value === 'object' && value !== null) {
          for (const [name, part] of Object.entries(value)) again(part, [...path, name]);
          return;
        }
        // Skip the strategies: their values are parsed only when a strategy is chosen.
        if (typeof value !== 'number' || path[0] === 'strategies') return;
        // The items of a list have one schema, so CI tries each field in one of them.
        const field = path.join('.').replaceAll(/\b\d+\b/g, '*');
        if (sized(tried.has(field), false)) return;
        tried.add(field);
        const draft = structuredClone(scenario) as unknown;
        const parent = path
          .slice(0, -1)
          .reduce((at, name) => Reflect.get(at as object, name), draft);
        Reflect.set(parent as object, path.at(-1)!, `${value} us`);
        const parsed = parseScenario(draft);
        if (!parsed.ok) return;
        times++;
        expect(parsed.value, path.join('.')).toEqual(scenario);
      };
      again(scenario, []);
    }
    expect(times).toBeGreaterThan(100);
  });

  test('a time with a unit is also converted to microseconds in a run’s settings', () => {
    const settings = [
      { path: 'clients.asha.deadline', value: '250 ms' },
      { path: 'services.main.read', value: 'ALL' },
    ];
    const run = { scenario: 'mumbai', settings, seed: 1, interventions: [], engineRevision: 2 };
    const read = readRunFile(JSON.stringify(run));
    expect(read.ok && read.file.run.settings).toEqual([
      { path: 'clients.asha.deadline', value: 250_000 },
      settings[1],
    ]);
  });
});

test('a scenario may give a constant latency as a plain duration, such as “12 ms”', () => {
  const written = (latency: unknown): unknown => {
    const [first, ...others] = NOTED.fibres;
    return { ...NOTED, fibres: [{ ...first, latency }, ...others] };
  };
  const clean = parseScenario(written({ kind: 'constant', micros: 12_000 }));
  expect(clean.ok).toBe(true);
  for (const latency of ['12 ms', '12000 us', 12_000]) {
    expect(parseScenario(written(latency))).toEqual(clean);
  }
  expect(parseScenario(written('soon'))).toMatchObject({
    ok: false,
    problem: { path: 'fibres.0.latency', parameters: { expected: 'time' } },
  });
});

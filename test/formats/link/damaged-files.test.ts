/** Tests corrupted scenario files: each rejection must name the field and leave the current run as is. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { BUILT_IN } from '../../../src/course/content/systems/index.ts';
import { LIMITS, resolveScenario } from '../../../src/engine/internal.ts';
import { parseScenario, scenarioProblems } from '../../../src/engine/scenario/schema.ts';
import { parseRunFileText } from '../../../src/app/persistence/documents.ts';
import { rejectedInputText } from '../../../src/ui/wording/problem-text.ts';
import { en as says } from '../../../src/ui/text/editor/en.ts';
import { en } from '../../../src/ui/text/en.ts';
import { en as problems } from '../../../src/ui/text/problems/en.ts';
import { openAppHarness } from '../../app/app-harness.ts';
import { RICH } from './rich.ts';
import { sized } from '../../tiers.ts';
import { CHARACTERS } from '../../limits.ts';

const FILES = sized(70, 2_000);
const SHAPE = new Set(['wrong-type', 'out-of-range', 'missing', 'unknown-field']);

type Data = Record<string, unknown>;
/** `upi-evening` is skipped: it is just `upi` plus many background clients. */
const VALID_SCENARIOS = [...BUILT_IN.filter(({ name }) => name !== 'upi-evening'), RICH];

function pathsOf(value: unknown, path: readonly string[] = []): string[][] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, part]) => {
    const here = [...path, name];
    return [here, ...pathsOf(part, here)];
  });
}

function parentOf(root: unknown, path: readonly string[]): Data {
  return path.slice(0, -1).reduce((at, name) => at[name] as Data, root as Data);
}

const nested = (depth: number): string => '['.repeat(depth) + ']'.repeat(depth);
const NASTY = [
  'null',
  '-1',
  '-0.5',
  '1e308',
  '1e999',
  '""',
  '"NaN"',
  '{"__proto__":{"x":1}}',
  '{"constructor":{"prototype":1}}',
  '[{}]',
  `"${'x'.repeat(50_000)}"`,
  nested(3_000),
  `[${Array.from({ length: 10_000 }, (_, i) => `{"id":"r${i}","site":"bkc"}`).join(',')}]`,
];

/** A corrupted file. `at` is the path of the corrupted field, or null for byte-level corruption. */
interface Damaged {
  readonly text: string;
  readonly at: string | null;
}

const share = fc.double({ min: 0, max: 1, noNaN: true, maxExcluded: true });
const validScenario = fc.constantFrom(...VALID_SCENARIOS);
const chosenPath = (scenario: unknown, where: number): string[] => {
  const paths = pathsOf(scenario);
  return paths[Math.floor(where * paths.length)]!;
};

const inBytes: fc.Arbitrary<Damaged> = fc
  .tuple(
    validScenario,
    fc.array(
      fc.tuple(fc.constantFrom('flip', 'cut off', 'drop', 'repeat'), share, fc.nat({ max: 7 })),
      { minLength: 1, maxLength: 3 },
    ),
  )
  .map(([scenario, corruptions]) => {
    let bytes = Buffer.from(JSON.stringify(scenario));
    for (const [how, where, bit] of corruptions) {
      const at = Math.floor(where * bytes.length);
      if (how === 'flip' && at < bytes.length) bytes[at]! ^= 1 << bit;
      if (how === 'cut off') bytes = bytes.subarray(0, at);
      if (how === 'drop') bytes = Buffer.concat([bytes.subarray(0, at), bytes.subarray(at + 1)]);
      if (how === 'repeat') bytes = Buffer.concat([bytes.subarray(0, at), bytes]);
    }
    return { text: bytes.toString('utf8'), at: null };
  });

const inOneField: fc.Arbitrary<Damaged> = fc
  .tuple(
    validScenario,
    share,
    fc.oneof(
      fc.constantFrom('drop', 'unknown', 'twice'),
      fc.constantFrom(...NASTY).map((json) => ({ json })),
    ),
  )
  .map(([scenario, where, how]) => {
    // Copy through JSON, because built-in scenarios share some objects between fields.
    const draft = JSON.parse(JSON.stringify(scenario)) as Data;
    const path = chosenPath(draft, where);
    const parent = parentOf(draft, path);
    const name = path.at(-1)!;
    const at = path.join('.');
    if (how === 'drop') {
      if (Array.isArray(parent)) parent.splice(Number(name), 1);
      else delete parent[name];
      // Removing one setting from a preset can invalidate the others, so accept an error anywhere in that preset.
      const isSetting = path[0] === 'strategies' && path.length === 3;
      return { text: JSON.stringify(draft), at: isSetting ? path.slice(0, -1).join('.') : at };
    }
    if (how === 'twice' && Array.isArray(parent)) {
      parent.push(parent[Number(name)]);
      return { text: JSON.stringify(draft), at: path.slice(0, -1).join('.') };
    }
    if (how === 'unknown' || how === 'twice') {
      draft['colour'] = 'red';
      return { text: JSON.stringify(draft), at: 'colour' };
    }
    const mark = '@@here@@';
    parent[name] = mark;
    return { text: JSON.stringify(draft).replace(`"${mark}"`, () => how.json), at };
  });

const related = (a: string, b: string): boolean =>
  `${a}.`.startsWith(`${b}.`) || `${b}.`.startsWith(`${a}.`);

test(`among ${FILES.toLocaleString('en')} corrupted scenario files, the error for each rejected file names the bad field`, async () => {
  const harness = openAppHarness();
  harness.app.actions.skipOpening();
  harness.until(({ summary }) => summary.time > 0);
  harness.app.actions.play(false);
  harness.frame();
  const before = harness.state();
  let refusals = 0;
  await fc.assert(
    fc.property(fc.oneof(inBytes, inOneField), ({ text, at }) => {
      const opened = parseRunFileText(text);
      if (opened.ok) {
        // Some corruptions leave the file valid; `resolveScenario` must then accept it too.
        expect(resolveScenario(opened.link.run).ok).toBe(true);
        return;
      }
      refusals += 1;
      const { kind, field, why, line } = opened.notice.parameters;
      if (kind !== 'too-large') expect(line).toBeGreaterThan(0);
      if (at !== null && SHAPE.has(String(kind))) {
        expect(related(String(field), at), `${kind} ${field}, damaged at ${at}`).toBe(true);
      }
      harness.app.actions.openFile(text);
      const { notice, run, scenario, fatalError, summary } = harness.state();
      expect(notice).toEqual(opened.notice);
      const sentence = rejectedInputText({ words: en, text: says, problems }, opened.notice);
      if (kind === 'not-json') expect(Object.keys(problems.flaws)).toContain(why);
      else expect(sentence).toContain(String(field || problems.whole));
      expect(sentence.length).toBeLessThan(CHARACTERS.problem);
      expect({ run, scenario, trouble: fatalError, slice: summary }).toEqual({
        run: before.run,
        scenario: before.scenario,
        trouble: null,
        slice: before.summary,
      });
      expect(Object.hasOwn(Object.prototype, 'x')).toBe(false);
    }),
    { numRuns: FILES },
  );
  expect(refusals).toBeGreaterThan(FILES * 0.6);
  harness.app.actions.play(true);
  harness.until(({ playhead }) => playhead > before.playhead);
  harness.app.stop();
});

describe('the list of all validation problems in a draft scenario', () => {
  test('is empty exactly when the scenario parses, and otherwise includes the parser’s error', async () => {
    await fc.assert(
      fc.property(inOneField, ({ text }) => {
        const data: unknown = JSON.parse(text);
        const all = scenarioProblems(data);
        const parsed = parseScenario(data);
        expect(all.length === 0).toBe(parsed.ok);
        if (!parsed.ok) expect(all).toContainEqual(parsed.problem);
      }),
      { numRuns: FILES },
    );
  });

  test('includes every invalid field, and the first dangling reference of each kind', () => {
    const fibre = { ...RICH.fibres[0]!, loss: 2, latency: { kind: 'constant', micros: 0 } };
    const shape = { ...RICH, duration: -1, fibres: [fibre, ...RICH.fibres.slice(1)] };
    expect(scenarioProblems(shape).map(({ path }) => path)).toEqual([
      'duration',
      'fibres.0.latency.micros',
      'fibres.0.loss',
    ]);
    const without = { ...RICH, sites: RICH.sites.slice(1) };
    expect(scenarioProblems(without).map(({ kind, path }) => `${kind} ${path}`)).toEqual([
      'unknown-reference fibres.0.a',
      'unknown-reference hosts.0.site',
      'unknown-reference clients.0.site',
    ]);
  });
});

const many = <T>(length: number, make: (i: number) => T): T[] =>
  Array.from({ length }, (_, i) => make(i));
const main = RICH.services['main']!;
const ABSURD: readonly (readonly [what: string, file: object, kind: string, field: string])[] = [
  [
    '10,000 hosts',
    { ...RICH, hosts: many(10_000, (i) => ({ id: `h${i}`, site: 'bkc' })) },
    'too-large',
    'hosts',
  ],
  [
    '10,000 replicas of a service',
    { ...RICH, services: { main: { ...main, hosts: many(10_000, () => 'bkc') } } },
    'too-large',
    'services.main.hosts',
  ],
  [
    'a replication factor of one million',
    { ...RICH, services: { main: { ...main, dynamo: { n: 1_000_000 } } } },
    'out-of-range',
    'services.main.dynamo.n',
  ],
  [
    'negative latency',
    { ...RICH, fibres: [{ ...RICH.fibres[0], latency: { kind: 'constant', micros: -5 } }] },
    'out-of-range',
    'fibres.0.latency.micros',
  ],
  [
    'zero latency',
    { ...RICH, fibres: [{ ...RICH.fibres[0], latency: { kind: 'uniform', min: 0, max: 0 } }] },
    'out-of-range',
    'fibres.0.latency.min',
  ],
  [
    'a network link from a site to itself',
    { ...RICH, fibres: [{ ...RICH.fibres[0], b: RICH.fibres[0]!.a }, ...RICH.fibres.slice(1)] },
    'contradicts',
    'fibres.0.b',
  ],
  [
    'a network link to an unknown site',
    { ...RICH, fibres: [{ ...RICH.fibres[0], b: 'atlantis' }] },
    'unknown-reference',
    'fibres.0.b',
  ],
  [
    'a host that names itself as its site',
    { ...RICH, hosts: [{ id: 'ouroboros', site: 'ouroboros' }] },
    'unknown-reference',
    'hosts.0.site',
  ],
  [
    'two sites with the same id',
    { ...RICH, sites: [...RICH.sites, RICH.sites[0]] },
    'duplicate',
    'sites.5.id',
  ],
  [
    'a client of an unknown service named `constructor`',
    { ...RICH, clients: [{ ...RICH.clients[0], service: 'constructor' }] },
    'unknown-reference',
    'clients.0.service',
  ],
  ['a duration of 1e300', { ...RICH, duration: 1e300 }, 'out-of-range', 'duration'],
  ['a 400,000-character name', { ...RICH, name: 'x'.repeat(400_000) }, 'out-of-range', 'name'],
  [
    'a timeline of 5,000 events',
    { ...RICH, timeline: many(5_000, () => RICH.timeline[2]) },
    'too-large',
    'timeline',
  ],
  [
    'a crash of an unknown host',
    { ...RICH, timeline: [{ kind: 'crash', at: 5, host: 'atlantis' }] },
    'unknown-reference',
    'timeline.0.host',
  ],
  [
    'heartbeats every millisecond among 64 replicas',
    {
      ...RICH,
      clients: [],
      timeline: [],
      cuts: [],
      crowd: undefined,
      hosts: many(64, (i) => ({ id: `h${i}`, site: 'bkc' })),
      services: {
        main: {
          mode: 'ap',
          hosts: many(64, (i) => `h${i}`),
          initial: {},
          dynamo: { heartbeat: 1000 },
        },
      },
    },
    'too-busy',
    'services.main.dynamo.heartbeat',
  ],
];

describe('opening an invalid scenario file', () => {
  test.each(ABSURD)(
    'a file with %s is rejected, and the error gives the field’s path',
    (_, file, kind, field) => {
      expect(parseRunFileText(JSON.stringify(file))).toMatchObject({
        ok: false,
        notice: { key: 'file', parameters: { kind, field } },
      });
    },
  );

  test('a deeply nested latency mixture is rejected as too large', () => {
    const deep = (depth: number): string =>
      depth === 0
        ? '{"kind":"constant","micros":1}'
        : `{"kind":"mixture","parts":[{"weight":1,"of":${deep(depth - 1)}}]}`;
    const text = JSON.stringify({ ...RICH, crossRegionDelay: '@' }).replace('"@"', deep(2_000));
    const opened = parseRunFileText(text);
    expect(opened).toMatchObject({ ok: false, notice: { parameters: { kind: 'too-large' } } });
    expect(opened.ok ? '' : opened.notice.parameters['field']).toMatch(/^crossRegionDelay\./);
    expect(text.length).toBeLessThan(LIMITS.text);
  });

  test('a __proto__ key is rejected and does not pollute Object.prototype', () => {
    const text = JSON.stringify(RICH).replace('{', '{"__proto__":{"polluted":true},');
    const opened = parseRunFileText(text);
    expect(opened.ok).toBe(false);
    expect(Object.hasOwn(Object.prototype, 'polluted')).toBe(false);
  });
});

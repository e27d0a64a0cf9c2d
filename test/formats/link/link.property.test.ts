import * as fc from 'fast-check';
import { migrateRun } from '../../../src/engine/migrations/index.ts';
import { deflateSync } from 'fflate';
import { readFileSync, readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { DataKind } from '../../../src/engine/datatypes/record.ts';
import { DATA_KINDS } from '../../../src/engine/datatypes/index.ts';
import { builtIn } from '../../../src/engine/run/built-in.ts';
import { parseRun } from '../../../src/engine/scenario/schema.ts';
import { resolveScenario } from '../../../src/engine/run/resolve.ts';
import { ENGINE_REVISION } from '../../../src/engine/scenario/types.ts';
import type { Intervention, Run, Scenario } from '../../../src/engine/scenario/types.ts';
import { toBase64Url } from '../../../src/formats/link/bytes.ts';
import { MAX_LINK_BRANCHES, MAX_COMPARED_RUNS } from '../../../src/formats/link/others.ts';
import {
  LINK_LENGTH_MAX,
  LINK_DEFAULTS,
  decodeLink,
  encodeLink,
} from '../../../src/formats/link/link.ts';
import type { LinkContent } from '../../../src/formats/link/link.ts';
import { forAll } from '../../for-all.ts';
import { pay, runOf, valueOf } from '../../engine/runs.ts';
import { sized } from '../../tiers.ts';

const mumbai = builtIn('mumbai')!;
const fibres = mumbai.fibres.map((fibre) => fibre.id);
const hosts = mumbai.hosts.map((host) => host.id);

const time = fc.integer({ min: 1, max: 60_000_000 });
const someFibres = fc.uniqueArray(fc.constantFrom(...fibres), { minLength: 1, maxLength: 7 });
const host = fc.constantFrom(...hosts);
const amount = fc.integer({ min: 1, max: 10_000 });
const request = fc.oneof(
  fc.constant({ kind: 'check' as const, key: 'wallet' }),
  fc.record({
    kind: fc.constant('change'),
    key: fc.constant('wallet'),
    change: fc.oneof(
      fc.record({ kind: fc.constant('pay'), amount }),
      fc.record({ kind: fc.constant('add'), amount: fc.integer({ min: -99, max: 99 }) }),
    ),
  }),
);
const intervention: fc.Arbitrary<Intervention> = fc
  .oneof(
    fc.record({ kind: fc.constant('cut'), at: time, fibres: someFibres }),
    fc
      .tuple(
        time,
        someFibres,
        fc.array(fc.integer({ min: 0, max: 1000 }), { minLength: 7, maxLength: 7 }),
      )
      .map(([at, ids, where]) => ({
        kind: 'cut' as const,
        at,
        fibres: ids,
        where: where.slice(0, ids.length),
      })),
    fc.record({ kind: fc.constant('heal'), at: time, fibres: someFibres }),
    fc.record({ kind: fc.constantFrom('crash', 'restart'), at: time, host }),
    fc.record({
      kind: fc.constant('invoke'),
      at: time,
      client: fc.constantFrom('asha', 'ravi'),
      request,
    }),
    fc.record({
      kind: fc.constantFrom('block', 'unblock', 'hold', 'release'),
      at: time,
      pairs: fc.uniqueArray(fc.tuple(host, host), {
        minLength: 1,
        maxLength: 6,
        selector: (pair) => pair.join(),
      }),
    }),
    fc.record({ kind: fc.constantFrom('pause', 'resume'), at: time, host }),
    fc.record({
      kind: fc.constant('skew'),
      at: time,
      host,
      offset: fc.integer({ min: -3_600_000_000, max: 3_600_000_000 }),
    }),
    fc.oneof(
      fc.record({
        kind: fc.constant('set'),
        at: time,
        path: fc.constantFrom(...fibres.map((id) => `fibres.${id}.loss`)),
        value: fc.integer({ min: 0, max: 1_000_000 }).map((millionths) => millionths / 1_000_000),
      }),
      fc.record({
        kind: fc.constant('set'),
        at: time,
        path: fc.constantFrom('fibres.harbour.extra', 'fibres.airoli.extra', 'hosts.bkc.disk'),
        value: fc.integer({ min: 0, max: 60_000_000 }),
      }),
    ),
    fc.record({ kind: fc.constant('storm'), at: time, fibres: someFibres, duration: time }),
    fc.record({
      kind: fc.constant('members'),
      at: time,
      service: fc.constant('main'),
      hosts: fc.subarray([...hosts], { minLength: 1 }),
    }),
    fc.record({
      kind: fc.constant('switch'),
      at: time,
      service: fc.constant('main'),
      mode: fc.constantFrom('cp', 'ap', 'tunable'),
    }),
    fc
      .tuple(time, fc.constantFrom({}, { replyValue: 0 }, { replyValue: -5 }))
      .map(([at, answer]) => ({ kind: 'answer' as const, at, client: 'ravi', ...answer })),
    fc.record({
      kind: fc.constant('move'),
      at: time,
      client: fc.constantFrom('asha', 'ravi'),
      host,
    }),
  )
  .filter((each) => !('pairs' in each) || each.pairs.every(([from, to]) => from !== to));
const inOrder = (list: readonly Intervention[]): Intervention[] =>
  list.toSorted((a, b) => a.at - b.at);
const setting = fc.constantFrom(
  { path: 'services.main.read', value: 'ONE' },
  { path: 'fibres.harbour.loss', value: 0.125 },
  { path: 'services.main.dynamo.hintedHandoff', value: false },
);
const own: Scenario = { ...mumbai, name: 'my-own', duration: 5_000_000 };
const run: fc.Arbitrary<Run> = fc.record(
  {
    scenario: fc.constantFrom<Run['scenario']>('mumbai', own),
    mode: fc.constantFrom('cp', 'ap', 'tunable'),
    settings: fc.array(setting, { maxLength: 3 }),
    seed: fc.maxSafeNat(),
    interventions: fc.array(intervention, { maxLength: 12 }).map(inOrder),
    engineRevision: fc.integer({ min: 1, max: 99 }),
  },
  { requiredKeys: ['scenario', 'settings', 'seed', 'interventions', 'engineRevision'] },
);
const moment = fc.integer({ min: 0, max: 86_400_000_000 });
const text = fc.option(fc.string({ minLength: 1, maxLength: 80, unit: 'binary-ascii' }));
/** Generates a second run: either a fork of `first` (a prefix of its interventions plus new ones) or an unrelated run. */
const otherOf = (first: Run): fc.Arbitrary<Run> => {
  const { engineRevision, interventions } = first;
  const fork = fc
    .tuple(fc.nat(interventions.length), fc.array(intervention, { maxLength: 3 }))
    .map(([prefixLength, list]) => [...interventions.slice(0, prefixLength), ...inOrder(list)]);
  return fc.oneof(
    fork.map((list) => ({ ...first, interventions: inOrder(list) })),
    run.map((any) => ({ ...any, engineRevision })),
  );
};
const link: fc.Arbitrary<LinkContent> = run.chain((first) =>
  fc.record({
    run: fc.constant(first),
    playhead: moment,
    prefixHash: fc.option(fc.integer({ min: 0, max: 2 ** 32 - 1 })),
    firstContradiction: fc.option(time),
    language: fc.option(fc.constantFrom('en', 'hi-Latn', 'hi')),
    branches: fc.array(
      fc.record({ name: text, run: otherOf(first), leftAt: moment, shownUntil: moment }),
      { maxLength: 3 },
    ),
    comparedRuns: fc.array(otherOf(first), { maxLength: MAX_COMPARED_RUNS }),
    title: text,
    lesson: fc.constantFrom(null, { source: 'pending', step: 3, talkMinutes: 20 }),
    playing: fc.boolean(),
    lock: fc.constantFrom('none', 'play'),
    shown: fc.constantFrom(null, { service: 'main', key: 'wallet' }),
  }),
);

const encoded = (value: LinkContent): string => valueOf(encodeLink(value));

/** Builds a large but realistic share link with `count` user actions, alternating network cuts and payments. */
function busy(count: number): LinkContent {
  const interventions: Intervention[] = Array.from({ length: count }, (_, i) =>
    i % 2 === 0
      ? {
          kind: 'cut',
          at: 3_141_593 * (i + 1),
          fibres: ['mahim-causeway', 'dadar-sion-rail', 'harbour'],
          where: [417 + i, 268 + i, 731 - i],
        }
      : pay(3_141_593 * (i + 1) + 271_828, 'asha', 400),
  );
  return {
    ...LINK_DEFAULTS,
    run: runOf({ mode: 'tunable', seed: 3_735_928_559, interventions }),
    playhead: 48_123_457,
    prefixHash: 4_023_233_417,
    firstContradiction: 14_312_907,
    language: 'hi-Latn',
  };
}

test('operations and their fields keep the positions by which links name them: add new ones at the end', () => {
  const operations = Object.entries<DataKind>(DATA_KINDS).flatMap(([kind, { acts = [] }]) =>
    acts.map(
      ({ name, fields }, at) =>
        `${kind} ${at}: ${name}(${fields.map((field) => field.name).join(', ')})`,
    ),
  );
  expect(operations.toSorted()).toMatchInlineSnapshot(`
    [
      "payments 0: pay-to(to, amount)",
      "saga 0: pay-to(to, amount)",
      "set 0: add(item)",
      "set 1: remove(item)",
      "text 0: insert(at, text)",
      "text 1: remove(at, count)",
      "text 2: write(text)",
      "two-phase 0: pay-to(to, amount)",
    ]
  `);
});

describe('encoding and decoding a share link', () => {
  test('any content is decoded exactly as it was encoded', async () => {
    await forAll(sized(100, 200), link, (value) => {
      expect(decodeLink(encoded(value))).toEqual({ ok: true, value });
    });
  });

  test('an encoded link uses only the characters A-Z a-z 0-9 - _ after its version prefix', () => {
    expect(encoded(busy(7))).toMatch(/^1\.[A-Za-z0-9_-]+$/);
  });

  test('a link’s fragment decodes on its own, after a `#`, and inside a full URL', () => {
    const fragment = encoded(busy(2));
    for (const text of [fragment, `#${fragment}`, `https://example.org/a/?b=1#${fragment}\n`]) {
      expect(decodeLink(text)).toEqual({ ok: true, value: busy(2) });
    }
  });

  test('for a built-in scenario, the link fits in 240 characters with 5 user actions, and in 2,000 with 20', async () => {
    expect(encoded(busy(5)).length).toBeLessThanOrEqual(240);
    expect(encoded(busy(20)).length).toBeLessThanOrEqual(2000);
    const worst = await fc.sample(fc.array(intervention, { minLength: 20, maxLength: 20 }), {
      numRuns: 50,
      seed: 4,
    });
    for (const interventions of worst) {
      const value = { ...busy(0), run: { ...busy(0).run, interventions } };
      expect(encoded(value).length).toBeLessThanOrEqual(2000);
      const five = { ...value.run, interventions: interventions.slice(0, 5) };
      expect(encoded({ ...value, run: five }).length).toBeLessThanOrEqual(240);
    }
  });

  test('decoding ignores extra fields appended by a newer release of the app', () => {
    const tuple = [0, 1, 0, 7, 0, 0, ENGINE_REVISION, 0, ...Array<0>(10).fill(0), { later: true }];
    const fragment = `1.${toBase64Url(deflateSync(Buffer.from(JSON.stringify(tuple))))}`;
    expect(decodeLink(fragment)).toMatchObject({
      ok: true,
      value: { run: { seed: 7, mode: 'cp' } },
    });
  });

  test('a share link stays short with several branches and compared runs, by storing only how they differ from the main run', () => {
    const { run: first, playhead } = busy(5);
    const comparedRuns: Run[] = [
      { ...first, mode: 'cp' },
      { ...first, mode: 'ap' },
    ];
    const branches = first.interventions.map(({ at }, i) => ({
      name: null,
      run: { ...first, interventions: first.interventions.slice(0, i) },
      leftAt: at,
      shownUntil: playhead,
    }));
    expect(encoded({ ...busy(5), comparedRuns, branches }).length).toBeLessThanOrEqual(240);
  });

  test('encoding fails if the compared runs are too many or invalid, or if the title is too long', () => {
    const { run: first } = busy(2);
    const comparedRuns = Array<Run>(MAX_COMPARED_RUNS + 1).fill(first);
    expect(encodeLink({ ...busy(2), comparedRuns })).toMatchObject({
      problem: { field: 'compare' },
    });
    expect(encodeLink({ ...busy(2), title: 'x'.repeat(81) })).toMatchObject({
      problem: { kind: 'too-large', field: 'title' },
    });
    const lost = { ...first, scenario: 'pune' };
    expect(encodeLink({ ...busy(2), comparedRuns: [first, lost] })).toMatchObject({
      problem: { kind: 'unknown-reference', field: 'compare.1.scenario' },
    });
  });

  test('encoding fails if the run names an unknown scenario', () => {
    const lost: Run = { ...busy(0).run, scenario: 'pune' };
    expect(encodeLink({ ...busy(0), run: lost })).toMatchObject({
      ok: false,
      problem: { kind: 'unknown-reference', field: 'scenario' },
    });
  });
});

describe('share links from earlier releases', () => {
  const folder = new URL('./saved/', import.meta.url);
  const names = readdirSync(folder).filter((name) => name.endsWith('.link'));

  test('at least two links from earlier releases are kept as fixtures', () =>
    expect(names.length).toBeGreaterThanOrEqual(2));

  test.each(names)(
    'an old share link still decodes to the content saved in its JSON fixture: %s',
    (name) => {
      const fragment = readFileSync(new URL(name, folder), 'utf8');
      const { compare: comparedRuns = [], ...recorded } = JSON.parse(
        readFileSync(new URL(name.replace('.link', '.json'), folder), 'utf8'),
      );
      const branches = recorded.branches?.map((branch) => ({
        ...branch,
        run: migrateRun(branch.run),
      }));
      expect(decodeLink(fragment)).toEqual({
        ok: true,
        value: {
          ...LINK_DEFAULTS,
          ...recorded,
          run: migrateRun(recorded.run),
          ...(branches && { branches }),
          comparedRuns: comparedRuns.map((run) => migrateRun(run)),
        },
      });
    },
  );
});

describe('decoding a corrupt share link', () => {
  const wrap = (json: string): string => `1.${toBase64Url(deflateSync(Buffer.from(json)))}`;
  /** Builds a share link that is valid except that its `branches` or `compare` field holds the raw `json`. */
  const other = (part: 'branches' | 'compare', json: string): string =>
    wrap(`[0,1,0,1,[5,1,0,0],0,1,0,0,${part === 'compare' ? `0,${json}` : json}]`);
  const COMPARED_SETTING = 'compare.0.services.main.red';

  test.each([
    ['', 'not-a-link', ''],
    ['hello', 'not-a-link', ''],
    ['2.abc', 'unknown-version', ''],
    ['1.', 'damaged', ''],
    ['1.a b', 'damaged', ''],
    ['1.AAAA', 'damaged', ''],
    [encoded(busy(5)).slice(0, 60), 'damaged', ''],
    [`1.${'A'.repeat(LINK_LENGTH_MAX)}`, 'too-large', ''],
    [wrap('{}'), 'damaged', ''],
    [wrap('[0'), 'damaged', ''],
    [wrap('[99,0,0,1,0,0,1]'), 'unknown-reference', 'scenario'],
    [wrap('["mumbai",0,0,1,0,0,1]'), 'wrong-type', 'scenario'],
    [wrap('[{"version":1},0,0,1,0,0,1]'), 'missing', 'scenario.name'],
    [wrap('[0,7,0,1,0,0,1]'), 'unknown-reference', 'mode'],
    [wrap('[0,1,5,1,0,0,1]'), 'wrong-type', 'settings'],
    [wrap('[0,1,[["services.main.red",1]],1,0,0,1]'), 'unknown-field', 'services.main.red'],
    [wrap('[0,1,0,-4,0,0,1]'), 'out-of-range', 'seed'],
    [wrap('[0,1,0,1,[0,5,9999999],0,1]'), 'damaged', 'interventions'],
    [wrap('[0,1,0,1,[0,5,1,77],0,1]'), 'damaged', 'interventions'],
    [wrap('[0,1,0,1,[0,0,1,1],0,1]'), 'out-of-range', 'interventions.0.at'],
    [wrap('[0,1,0,1,"x",0,1]'), 'wrong-type', 'interventions'],
    [wrap('[0,1,0,1,0,-1,1]'), 'out-of-range', 'playhead'],
    [wrap('[0,1,0,1,0,0]'), 'missing', 'engineRevision'],
    [other('compare', '7'), 'wrong-type', 'compare'],
    [other('compare', '[7]'), 'wrong-type', 'compare.0'],
    [other('compare', '[[],[],[]]'), 'too-large', 'compare'],
    [other('compare', '[[],[2]]'), 'out-of-range', 'compare.1.interventions'],
    [other('compare', '[[0,[5,1,77]]]'), 'damaged', 'compare.0.interventions'],
    [other('compare', '[[0,0,9]]'), 'unknown-reference', 'compare.0.mode'],
    [other('compare', '[[0,0,0,[["services.main.red",1]]]]'), 'unknown-field', COMPARED_SETTING],
    [other('compare', '[[0,0,0,0,-9]]'), 'out-of-range', 'compare.0.seed'],
    [other('compare', '[[0,0,0,0,0,99]]'), 'unknown-reference', 'compare.0.scenario'],
    [
      other(
        'branches',
        `[${Array<string>(MAX_LINK_BRANCHES + 1)
          .fill('[]')
          .join()}]`,
      ),
      'too-large',
      'branches',
    ],
    [other('branches', '[[-1]]'), 'out-of-range', 'branches.0.leftAt'],
    [other('branches', '[[0,"x"]]'), 'wrong-type', 'branches.0.shownUntil'],
    [other('branches', '[[0,0,{}]]'), 'wrong-type', 'branches.0.name'],
    [wrap('[0,1,0,1,0,0,1,0,0,0,0,99]'), 'out-of-range', 'shown'],
    [wrap('[0,1,0,1,0,0,1,0,0,0,0,0,0,0,2]'), 'out-of-range', 'lock'],
    [wrap('[0,1,0,1,0,0,1,0,0,0,0,0,0,0,0,[]]'), 'wrong-type', 'title'],
    [wrap(`[0,1,0,1,0,0,1,0,0,0,0,0,0,0,0,"${'x'.repeat(81)}"]`), 'too-large', 'title'],
    [wrap('[0,1,0,1,0,0,1,0,0,0,0,0,0,0,0,0,2]'), 'out-of-range', 'playing'],
  ])(
    'the decoder rejects a corrupt link and reports the kind of error and its field: “%s” (kind “%s”, field “%s”)',
    (text, kind, field) => {
      expect(decodeLink(text)).toMatchObject({ ok: false, problem: { kind, field } });
    },
  );

  test('a compression bomb is rejected because its inflated size is too large', () => {
    const bomb = `1.${toBase64Url(deflateSync(new Uint8Array(11_000_000)))}`;
    expect(bomb.length).toBeLessThan(LINK_LENGTH_MAX);
    expect(decodeLink(bomb)).toMatchObject({ problem: { kind: 'too-large' } });
  });

  const DAMAGED = sized(300, 10_000);
  test(`each of ${DAMAGED.toLocaleString('en')} damaged links decodes to an error or a valid run`, async () => {
    const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.#% é';
    const damage = fc.array(
      fc.record({
        how: fc.constantFrom('change', 'drop', 'insert', 'cut off', 'repeat'),
        where: fc.double({ min: 0, max: 1, noNaN: true }),
        letter: fc.constantFrom(...alphabet.split('')),
      }),
      { minLength: 1, maxLength: 4 },
    );
    let problems = 0;
    await forAll(DAMAGED, link, damage, (value, corruptions) => {
      let text = encoded(value);
      for (const { how, where, letter } of corruptions) {
        const at = Math.floor(where * text.length);
        if (how === 'change') text = text.slice(0, at) + letter + text.slice(at + 1);
        if (how === 'drop') text = text.slice(0, at) + text.slice(at + 1);
        if (how === 'insert') text = text.slice(0, at) + letter + text.slice(at);
        if (how === 'cut off') text = text.slice(0, at);
        if (how === 'repeat') text = text.slice(0, at) + text;
      }
      const decoded = decodeLink(text);
      if (!decoded.ok) {
        problems++;
        expect(decoded.problem.kind).toMatch(/^[a-z-]+$/);
        return;
      }
      expect(parseRun(decoded.value.run).ok).toBe(true);
      expect(resolveScenario(decoded.value.run).ok).toBe(true);
    });
    expect(problems).toBeGreaterThan(DAMAGED / 2);
  }, 240_000);

  test('a share link whose payload is an arbitrary JSON array decodes to an error or a valid run', async () => {
    const tuple = fc.array(fc.oneof(fc.jsonValue(), fc.integer({ min: 0, max: 9 })), {
      maxLength: 16,
    });
    await forAll(500, tuple, (value) => {
      const decoded = decodeLink(wrap(JSON.stringify(value)));
      if (decoded.ok) expect(resolveScenario(decoded.value.run).ok).toBe(true);
    });
  });
});

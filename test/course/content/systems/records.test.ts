import { describe, expect, test } from 'vitest';
import { BUILT_IN_SYSTEMS } from '../../../../src/course/content/systems/index.ts';
import { loadSystemText } from '../../../../src/course/content/systems/load-text.ts';
import {
  resolveScenario,
  TOPICS,
  allScoreboardColumns,
  chaptersOf,
  validateSystem,
  endingTextKeysOf,
  readingsInTemplate,
} from '../../../../src/engine/internal.ts';
import type { SystemRecord, SystemText, Demo } from '../../../../src/engine/internal.ts';
import { readingNamesIn as readingsOfConditions } from '../../../../src/engine/reading/conditions.ts';
import { runOfSystem as runOfSetup } from '../../../../src/engine/systems/runs.ts';
import { TRAINS_SYSTEM } from '../../../../src/course/content/systems/trains/index.ts';
import { en } from '../../../../src/ui/text/page/outcomes/en.ts';
import { withDefaultReadingLabels } from '../../../../src/ui/text/scoreboard.ts';
import { runOf } from '../../../engine/runs.ts';

function missingIn(system: SystemRecord, text: SystemText): string[] {
  const { scenario, demos = [], views = [], grid } = system;
  const scoreboard = allScoreboardColumns(system);
  const choices = [system, ...views].flatMap((one) => one.choices ?? []);
  const endings = [system, ...demos].flatMap((one) => one.endings ?? []);
  const steps = demos.flatMap((demo) => demo.steps);
  const keys = Object.keys(withDefaultReadingLabels(en, system.readings, text));
  const after = (prefix: string): string[] =>
    keys.filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length));
  const run = runOf({ scenario, seed: 1 });
  const resolved = resolveScenario(run);
  const { services, hosts } = resolved.ok ? resolved.value : scenario;
  const conditions = [
    ...endings.flatMap((ending) => ending.if ?? []),
    ...scoreboard.flatMap(({ must }) => (must ? [must] : [])),
  ];
  const references: [what: string, named: readonly string[], known: readonly string[]][] = [
    [
      'text',
      [
        'name',
        'about',
        ...demos.flatMap(({ id }) => [
          `demo.${id}`,
          `demo.${id}.${'question' in text ? 'rule' : 'see'}`,
        ]),
        ...(system.chapters?.[1] ? system.chapters.map(({ id }) => `chapter.${id}`) : []),
        ...[...steps, ...endings].flatMap(({ caption }) => caption ?? []),
        ...after('said.').map((n) => `measured.${n}`),
        ...scoreboard.map(({ reading }) => `reading.${reading}`),
      ],
      keys,
    ],
    [
      'reading',
      [
        ...Object.values(text).flatMap(readingsInTemplate),
        ...readingsOfConditions(conditions),
        ...[...scoreboard, ...system.claims].map(({ reading }) => reading),
        ...(grid?.cell ?? []),
        ...scoreboard.flatMap(({ related = [] }) => related),
        ...after('reading.').map((key) => key.split('.')[0]!),
      ],
      Object.keys(system.readings),
    ],
    ['claim', after('claim.'), system.claims.map(({ id }) => id)],
    [
      'strategy',
      [
        ...choices.filter((choice) => !['cp', 'ap', 'tunable', 'default'].includes(choice)),
        ...steps.flatMap(({ action }) => (action?.kind === 'strategy' ? [action.name] : [])),
      ],
      Object.keys(scenario.strategies ?? {}),
    ],
    ['host', demos.flatMap(({ host }) => host ?? []), hosts.map(({ id }) => id)],
    [
      'view',
      [...views, ...demos.flatMap(({ view }) => view ?? [])].map(
        ({ service, key }) => `${service}/${key}`,
      ),
      Object.entries(services).flatMap(([id, { initial }]) =>
        Object.keys(initial).map((key) => `${id}/${key}`),
      ),
    ],
  ];
  return references.flatMap(([what, named, known]) =>
    [...new Set(named)].filter((name) => !known.includes(name)).map((name) => `${what} ${name}`),
  );
}

const placeholdersOf = (text: SystemText) =>
  Object.fromEntries(
    Object.entries(text).map(([key, template]) => [
      key,
      [...new Set(readingsInTemplate(template))].sort(),
    ]),
  );

/** A sentence that ends where its verb should follow, or that says a person is cut when their network is. */
const CLIPPED =
  /(ko mana|jawab nahi|dono safal|ka wait|Wahi cut|को मना|जवाब नहीं|दोनों सफल|वही कट)[.।,;]|(Asha|Kabir|Meera|Ravi|Divya) kat[ai] hai|(आशा|कबीर|मीरा|रवि|दिव्या) (कटा|कटी) है/i;

describe.each(BUILT_IN_SYSTEMS)('the built-in system $scenario.name', (system) => {
  const { name } = system.scenario;

  test('the system is plain JSON: it is unchanged by a round trip through JSON.stringify', () => {
    expect(JSON.parse(JSON.stringify(system))).toStrictEqual(system);
  });

  test('has a `topic` field that names one of the gallery’s topics', () => {
    expect(TOPICS).toContain(system.topic);
  });

  test.each(['hi-Latn', 'hi'] as const)(
    'has the same message keys and placeholders in the language %s as in English',
    async (language) => {
      const [english, other] = await Promise.all([
        loadSystemText(name, 'en'),
        loadSystemText(name, language),
      ]);
      expect(placeholdersOf(other)).toEqual(placeholdersOf(english));
    },
  );

  test('the system refers to nothing that is undefined, such as a missing text or metric', async () => {
    expect(missingIn(system, await loadSystemText(name, 'en'))).toEqual([]);
  });

  test('passes the checks of a system file', () => {
    expect(validateSystem({ version: 1, ...system }, false).problems).toEqual([]);
  });

  test('compares the strategies of a table on the same machines, with the same customers', () => {
    const conditionsOf = (demo: Demo) => {
      const resolved = resolveScenario(runOfSetup(system, demo, 1));
      if (!resolved.ok) throw new Error(`${demo.id} has no valid scenario`);
      const { hosts, clients } = resolved.value;
      return {
        machines: hosts.map(({ id, serviceMicros, disk }) => [id, serviceMicros, disk]),
        customers: clients.map(({ id, workload: one }) => [
          id,
          one?.start,
          one?.gapMin,
          one?.gapMax,
        ]),
      };
    };
    for (const { demos } of chaptersOf(system))
      for (const demo of demos)
        expect(conditionsOf(demo), demo.id).toEqual(conditionsOf(demos[0]!));
  });

  test('tells its story in Hindi and Hinglish without the clipped forms of a headline', async () => {
    for (const language of ['hi-Latn', 'hi'] as const) {
      const story = Object.entries(await loadSystemText(name, language)).filter(([key]) =>
        /^(say\.|end\.|demo\..*\.(\d|rule)$)|question$/.test(key),
      );
      expect(story.filter(([, sentence]) => CLIPPED.test(sentence))).toEqual([]);
    }
  });

  test('ends a demo that has a rule on at most two numbers', async () => {
    const text = await loadSystemText(name, 'en');
    const endings = (system.demos ?? [])
      .filter(({ id }) => `demo.${id}.rule` in text)
      .flatMap((demo) => demo.endings ?? []);
    expect(endings.filter(({ caption }) => readingsInTemplate(text[caption]!).length > 2)).toEqual(
      [],
    );
  });
});

test('validating a system reports references to hosts, keys, metrics and texts that do not exist', async () => {
  const planted: Demo = {
    id: 'wait',
    from: 0,
    host: 'moon',
    view: { service: 'boards', key: 'price' },
    steps: [{ after: 0, action: { kind: 'strategy', name: 'pray' }, caption: 'demo.wait.9' }],
    endings: [{ if: [['luck', 'is', 0]], caption: 'end.mixed' }],
  };
  const text = { ...(await loadSystemText('trains', 'en')), why: '{fate}', 'claim.gone': 'Gone' };
  expect(missingIn({ ...TRAINS_SYSTEM, demos: [planted] }, text)).toEqual([
    'text demo.wait.9',
    'reading fate',
    'reading luck',
    'claim gone',
    'strategy pray',
    'host moon',
    'view boards/price',
  ]);
});

describe('the message shown at the end of a system’s run', () => {
  const endings = [
    { if: [['n', '>=', 2]], caption: 'many', continues: true },
    { if: [['n', '>=', 1]], caption: 'some' },
    { caption: 'none' },
  ] as const;
  const tried: Demo = {
    id: 'a',
    from: 0,
    steps: [],
    endings: [{ if: [['n', 'is', 1]], caption: 'own' }],
  };

  test.each([
    [0, ['none']],
    [null, ['none']],
    [1, ['some']],
    [2, ['many', 'some']],
  ])('the message is chosen by the value of a metric of the run (value: %s)', (n, keys) => {
    expect(endingTextKeysOf({ endings }, undefined, { n })).toEqual(keys);
  });

  test('a demo’s own closing message replaces the system’s default one, but only if its condition holds', () => {
    expect(endingTextKeysOf({ endings }, tried, { n: 1 })).toEqual(['own']);
    expect(endingTextKeysOf({ endings }, tried, { n: 0 })).toEqual(['none']);
    expect(endingTextKeysOf({}, tried, { n: 0 })).toEqual([]);
  });
});

// @everyday
import { expect, test } from 'vitest';
import { parseLessonFile } from '../../src/course/lesson/links.ts';
import { parseDraft } from '../../src/app/my-work/draft.ts';
import { parseRunFileText } from '../../src/app/persistence/documents.ts';
import { simulateCommand } from '../../src/cli/simulate.ts';
import {
  migrateDecision,
  migrateDemo,
  migrateLesson,
  migrateRun,
  migrateScenario,
  migrateSystem,
} from '../../src/engine/migrations/index.ts';
import { parseLessonDraft } from '../../src/course/model/lesson/migrate-draft.ts';
import { compress, toBase64Url } from '../../src/formats/link/bytes.ts';
import { DICTIONARY_1 } from '../../src/formats/link/dictionary.ts';
import { decodeLink } from '../../src/formats/link/link.ts';
import { newRunOf, readRunFile } from '../../src/formats/scenario/run-file.ts';
import { createSimulation, mumbai, parseRun, parseScenario } from '../../src/library.ts';
import { EXAMPLE } from '../course/model/lesson/example.ts';

/** In the data below, `old>new` stands for a name before and since version 1.0.0. */
const PAIR = /(\w*)>(\w+)/g;
const textOf = (data: object, name: '$1' | '$2'): string =>
  JSON.stringify(data, null, 1).replace(PAIR, name);
const oldOf = (data: object) => JSON.parse(textOf(data, '$1'));
const newOf = (data: object) => JSON.parse(textOf(data, '$2'));
const lineWith = (text: string, part: string): number =>
  text.split('\n').findIndex((line) => line.includes(part)) + 1;

const message = { class: 'beat', between: ['worli', 'bkc'] };
const timeline = [
  { kind: 'invoke', at: 1, client: 'asha', 'act>request': { kind: 'check', key: 'wallet' } },
  { kind: 'message', at: 2, 'deed>action': 'drop', message },
  { kind: 'answer', at: 3, client: 'asha', 'tells>replyValue': 7 },
];
const settings = [{ path: 'services.main.dynamo.stamp>timestampSource', value: 'client' }];
const { main } = mumbai.services;
const VALID_SCENARIO = {
  ...mumbai,
  'remoteExtra>crossRegionDelay': 5000,
  services: { main: { ...main, dynamo: { 'darkAfter>maxAge': 5_000_000 } } },
  timeline,
  strategies: { phones: settings },
};

const caption = { 'say>caption': 'try>demo.one.1' };
const sliders = [{ steps: [{ settings }] }];
const system = {
  'tries>demos': [
    {
      steps: [...timeline, { settings }].map((action) => ({ ...caption, action })),
      endings: [caption],
    },
  ],
  exercise: { options: [{ settings }], timeline },
  'teaches>topic': 'partitions',
  prediction: { options: [caption] },
  predictions: [{ options: [caption] }],
  endings: [caption, { 'say>caption': 'demo>own_demo.one' }],
  sliders,
  views: [{ sliders }],
  variants: { act: { settings, timeline } },
  text: { en: { 'try>demo.one': 'A demo', 'demo>own_demo.one': 'The author’s own key' } },
};
const scenario = {
  'remoteExtra>crossRegionDelay': 5,
  services: {
    age: {
      initial: { deed: 1, act: 2 },
      keys: { pay: { flow: { calls: { debit: { act: 'take' } } } } },
      checks: { 'most>maxChecks': 3 },
      raft: { 'age>reportsStaleness': true, 'gather>leaderSearchTimeout': 1, maxAge: 2 },
      dynamo: {
        'age>reportsStaleness': true,
        'darkAfter>maxAge': 1,
        'bareClock>rawTimestamps': true,
        'stamp>timestampSource': 'client',
      },
    },
  },
  timeline,
  invariants: [{ 'promisedIn>guaranteedIn': ['cp'] }],
  strategies: {
    say: [...settings, { path: 'timeline.pay.act>request.key' }, { path: 'services.age.read' }],
  },
  system: { ...system, timeline, variantOf: { timeline, system } },
};
const run = { scenario, settings, interventions: timeline };
const readings = [
  'asha.says>outcome',
  'before.asha.sees>lastRead',
  'asha.told>confirmed',
  'asha.taken>debited',
  'bkc.shows>value',
  'deciding>readableReplicas',
  'before.contradictions>violations',
  'dearerMs>extraWriteMs',
  'faultless>correctPairs',
];
const conditions = readings.map((name) => [name, 'is', name]);
const captioned = [{ if: conditions, 'say>caption': 'a' }];
const played = { 'acts>interventions': timeline, 'plays>duration': 1 };
const step = {
  'say>caption': 'say',
  'again>restart': true,
  run,
  'starts>startsAt': 1,
  gate: 'hand>press',
  ...played,
  'holds>assertions': conditions,
  figure: { kind: 'tries', 'say>title': 'a', shows: [] },
  bet: {
    'ask>question': 'a',
    options: [{ if: conditions, 'say>label': 'a', 'reply>feedback': 'b', 'why>explanation': 'c' }],
  },
  exercise: {
    goal: conditions,
    'may>allowed': ['rule>changeMode', 'cut'],
    'hands>maxInterventions': 1,
    misses: captioned,
    pauses: captioned,
    notes: captioned,
    'offers>buttons': timeline,
    'space>settings': [{ 'say>label': 'a', ...settings[0] }],
    'answers>capProof': true,
    solution: { settings, ...played },
  },
};
const sentence = `${readings.map((name) => `{${name}}`).join(' ')} It {says} so.`;
const hours = { 'off>siteIsolated': 1, 'apart>pairPartitioned': 2, 'lost>siteLost': 3, slow: 4 };

test.each([
  ['a scenario', migrateScenario, scenario],
  ['a run', migrateRun, run],
  ['a system', migrateSystem, { ...system, scenario }],
  ['a decision', migrateDecision, { hours }],
  ['a demo', migrateDemo, { run, steps: [{ run, interventions: timeline, goal: conditions }] }],
  [
    'a lesson',
    migrateLesson,
    { run, 'starts>startsAt': 1, 'words>text': { hi: { say: sentence } }, steps: [step] },
  ],
] as const)(
  'in %s, each old field is renamed in its place, and no name that a user chose',
  (_, migrate, data) => {
    const [before, after] = (['$1', '$2'] as const).map((side) =>
      textOf(data, side).replaceAll('own_demo', 'own.demo'),
    );
    for (const text of [before!, after!])
      expect(JSON.stringify(migrate(JSON.parse(text)), null, 1)).toBe(after);
  },
);

test('a version 1 draft of a lesson keeps the feedback of each option', () => {
  const reading = 'asha.says>outcome';
  const bet = { reading, 'ask>question': 'a', 'replies>feedback': { [`${reading},is,ok`]: 'b' } };
  const draft = {
    title: '',
    'acts>steps': { 5: { 'say>caption': 'c', bet } },
    task: { 'say>caption': 'd', goals: [{ reading, is: 'is' }] },
    closing: '',
  };
  expect(parseLessonDraft(oldOf(draft))).toEqual(newOf(draft));
});

const RUN = { ...newRunOf(VALID_SCENARIO as never), settings, interventions: timeline };

test.each<[string, object, (data: object) => unknown]>([
  ['parseScenario', VALID_SCENARIO, parseScenario],
  ['parseRun', RUN, parseRun],
  ['a scenario file', VALID_SCENARIO, (data) => parseRunFileText(JSON.stringify(data))],
  ['a run file', RUN, (data) => parseRunFileText(JSON.stringify(data))],
  ['a draft', VALID_SCENARIO, (data) => ({ ok: true, ...parseDraft(JSON.stringify(data)) })],
  [
    'a link',
    [VALID_SCENARIO, 0, settings.map(Object.values), 1, 0, 0, RUN.engineRevision],
    (data) => decodeLink(`1.${toBase64Url(compress(JSON.stringify(data), DICTIONARY_1))}`),
  ],
])('%s reads old names as it reads the new ones', (_, data, read) => {
  const expected = read(newOf(data));
  expect(JSON.stringify(expected)).toContain('"crossRegionDelay":5000');
  expect(read(oldOf(data))).toEqual(expected);
});

test('--set takes an old name in any letter case, and the output has the new one', async () => {
  const argv = ['mumbai', '--set', 'services.main.dynamo.DARKAFTER=5s', '--print-scenario'];
  expect(await simulateCommand(argv)).toMatchObject({
    text: expect.stringContaining('"maxAge": 5000000'),
  });
});

test('createSimulation answers an old field with its new name', () => {
  const interventions = oldOf(timeline);
  expect(() => createSimulation({ ...newRunOf('mumbai'), interventions })).toThrow(
    'interventions.0.act: act is now called request',
  );
});

test('an error below an old name has the line on which it was written', () => {
  const text = textOf(VALID_SCENARIO, '$1').replace('"check"', '"chock"');
  expect(readRunFile(text)).toMatchObject({
    problem: { path: 'timeline.0.request.kind', parameters: { line: lineWith(text, 'chock') } },
  });
});

test('a field that is given under both names is refused, with the line of the old one', () => {
  const text = EXAMPLE.replace('"hint"', '"hands": 1,\n$&');
  expect(parseLessonFile(text)).toMatchObject({
    problem: { path: 'steps.3.exercise.hands', parameters: { line: lineWith(text, '"hands"') } },
  });
});

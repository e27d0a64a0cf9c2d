import { expect, test } from 'vitest';
import { BUILT_IN } from '../../../src/course/content/systems/index.ts';
import { systemOf } from '../../../src/engine/internal.ts';
import { newRunOf, readRunFile } from '../../../src/formats/scenario/run-file.ts';
import { systemTextWarnings } from '../../../src/formats/scenario/text-warnings.ts';
import { unusedFieldWarnings } from '../../../src/formats/scenario/unused-fields.ts';
import { ms, outcomes, resolved, simulated } from '../runs.ts';

const shop = { mode: 'cp', initial: { till: 500 } };
const SHORT = {
  version: 1,
  name: 'shop',
  duration: '5 s',
  sites: [
    { id: 'pune', lon: 73.86, lat: 18.52 },
    { id: 'nagpur', lon: 79.09, lat: 21.15 },
  ],
  fibres: [{ a: 'pune', b: 'Nagpur', latency: '8 ms' }],
  hosts: [{ id: 'pune' }, { id: 'db', site: 'nagpur' }],
  services: { shop },
  clients: [
    { id: 'web', site: 'Nagpur', workload: { gapMin: '300 ms' } },
    { id: 'app', host: 'pune', deadline: '3 s', key: 'till' },
  ],
};

function opened(data: object) {
  const read = readRunFile(JSON.stringify(data));
  if (!read.ok) throw new Error(`${read.problem.kind} ${read.problem.path}`);
  return read.file;
}

test('a file without boilerplate runs with the documented defaults', () => {
  const { run } = opened(SHORT);
  expect(resolved(run)).toMatchObject({
    detectionDelay: ms(200),
    fibres: [{ id: 'pune-nagpur' }],
    services: { shop: { hosts: ['pune', 'db'] } },
    clients: [
      {
        host: 'db',
        deadline: ms(1000),
        access: { micros: ms(1) },
        workload: { gapMax: ms(300), keys: ['till'], payMax: 1 },
      },
      { site: 'pune', service: 'shop', deadline: ms(3000) },
    ],
  });
  expect(outcomes(simulated(run)).slice(0, 10)).toEqual(Array(10).fill('ok'));
  expect(unusedFieldWarnings(run)).toEqual([]);
});

test.each([
  ['missing clients.0.service', { services: { shop, other: shop } }],
  ['missing clients.0.host', { services: { shop: { ...shop, hosts: ['pune'] } } }],
  ['missing hosts.0.site', { hosts: [{ id: 'db' }] }],
  ['unknown-reference clients.0.host', { clients: [{ id: 'a', host: 'poona' }] }],
  ['unknown-field clients.0.dedline', { clients: [{ id: 'a', host: 'pune', dedline: '2 s' }] }],
])('no default hides the problem %s', (problem, change) => {
  expect(() => opened({ ...SHORT, ...change })).toThrow(problem);
});

test('a system’s readings take their units from their measures', () => {
  const rto = { measure: 'longestOutage' };
  const readings = {
    rto,
    up: { measure: 'availability' },
    ok: { measure: 'ok' },
    sum: { op: 'plus', of: [1, rto] },
  };
  const { run } = opened({ version: 1, scenario: { ...SHORT, version: undefined }, readings });
  expect(Object.values(systemOf(run.scenario)!.record.readings).map(({ unit }) => unit)).toEqual([
    'ms',
    'share',
    'count',
    'ms',
  ]);
});

const withShop = (more: object) => ({ services: { shop: { ...shop, ...more } } });
const withClient = (more: object) => ({ clients: [{ id: 'a', host: 'pune', ...more }] });
const unusedIn = (change: object) =>
  unusedFieldWarnings(opened({ ...SHORT, ...change }).run).map(({ path }) => path);

test.each([
  ['services.shop.write', withShop({ write: 'ALL' })],
  ['services.shop.raft', withShop({ mode: 'ap', raft: { preVote: false } })],
  ['services.shop.nakamoto', withShop({ switchable: true, nakamoto: { confirmations: 1 } })],
  ['services.shop.raft.driftBound', withShop({ raft: { driftBound: 5 } })],
  [
    'services.shop.dynamo.hintWindow',
    withShop({ mode: 'ap', dynamo: { hintedHandoff: false, hintWindow: '1 s' } }),
  ],
  ['clients.0.retryAfter', withClient({ retryAfter: '100 ms' })],
  ['clients.0.workload.start', withClient({ workload: { start: '9 s' } })],
  ['hosts.1', { ...withClient({}), ...withShop({ hosts: ['pune'] }) }],
])('%s gets a warning where it has no effect', (path, change) => {
  expect(unusedIn(change)).toEqual([path]);
});

test('a field that a mode button or a strategy can bring into effect gets no warning', () => {
  const strategies = { fast: [{ path: 'services.shop.mode', value: 'ap' }] };
  expect(unusedIn(withShop({ write: 'ALL', switchable: true }))).toEqual([]);
  expect(unusedIn({ ...withShop({ write: 'ALL' }), strategies })).toEqual([]);
});

test('no built-in scenario has a field without effect', () => {
  expect(
    BUILT_IN.flatMap(({ name }) =>
      unusedFieldWarnings(newRunOf(name)).map(({ path }) => `${name} ${path}`),
    ),
  ).toEqual([]);
});

test('text that the page would never show gets a warning', () => {
  const text = {
    en: { 'value.shop.till': '# box|# boxes', 'choice.fast': 'Fast', 'measured.1': 'No.' },
  };
  const strategies = { fast: [{ path: 'services.shop.mode', value: 'ap' }] };
  const warned = (change: object, more = {}) => {
    const { run, json } = opened({
      version: 1,
      scenario: { ...SHORT, strategies, ...change },
      text,
      ...more,
    });
    return systemTextWarnings(run, json).map(({ parameters }) => parameters['name']);
  };
  expect(warned({})).toEqual(Object.keys(text.en));
  expect(warned(withShop({ keys: { till: { kind: 'counter' } } }), { choices: ['fast'] })).toEqual([
    'measured.1',
  ]);
});

test('the default workload leaves a longest chain time to confirm its payments', () => {
  const { run } = opened({
    ...SHORT,
    duration: '90 s',
    ...withShop({ mode: 'longest-chain' }),
    ...withClient({ workload: { readShare: 0 } }),
  });
  expect(outcomes(simulated(run)).slice(0, 2)).toEqual(['ok', 'ok']);
});

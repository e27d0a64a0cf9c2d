import { expect, test } from 'vitest';
import { builtIn, parseScenario } from '../../src/engine/index.ts';
import type { ProblemKind, Scenario } from '../../src/engine/index.ts';
import { openLoop } from './scenarios.ts';

const ACCESS = { kind: 'constant', micros: 1000 } as const;
const BACKWARDS = { kind: 'uniform', min: 9, max: 3 } as const;
const crowd = {
  size: 10,
  balance: 500,
  access: ACCESS,
  deadline: 1_000_000,
  gapMin: 2_000_000,
  gapMax: 4_000_000,
  start: 0,
  readShare: 0.5,
  payMin: 10,
  payMax: 100,
};
const way = { from: 'worli', to: 'bkc', latency: ACCESS };
const workload = openLoop(2_000_000, 4_000_000, { readShare: 0.5, payMin: 10, payMax: 100 });
const follows = { client: 'ravi', after: 1000 };

type Case = readonly [ProblemKind, string, (draft: Scenario) => void];

const CASES: readonly Case[] = [
  ['unknown-reference', 'clients.0.site', (s) => (s.clients[0]!.site = 'pune')],
  ['contradicts', 'clients.0.lon', (s) => delete s.clients[0]!.lat],
  [
    'unknown-reference',
    'clients.0.workload.keys.1',
    (s) => (s.clients[0]!.workload = { ...workload, keys: ['wallet', 'purse'] }),
  ],
  [
    'contradicts',
    'clients.0.workload.weights',
    (s) => (s.clients[0]!.workload = { ...workload, weights: [1, 2] }),
  ],
  ['contradicts', 'clients.0.follows', (s) => Object.assign(s.clients[0]!, { workload, follows })],
  [
    'unknown-reference',
    'clients.0.follows.client',
    (s) => (s.clients[0]!.follows = { ...follows, client: 'meera' }),
  ],
  ['unknown-reference', 'fibres.0.b', (s) => (s.fibres[0]!.b = 'pune')],
  ['contradicts', 'fibres.0.reverse.min', (s) => (s.fibres[0]!.reverse = BACKWARDS)],
  ['contradicts', 'fibres.0.classes.copy.min', (s) => (s.fibres[0]!.classes = { copy: BACKWARDS })],
  ['contradicts', 'hosts.1.disk.min', (s) => (s.hosts[1]!.disk = BACKWARDS)],
  ['unknown-reference', 'paths.0.from', (s) => (s.paths = [{ ...way, from: 'pune' }])],
  ['unknown-reference', 'paths.1.to', (s) => (s.paths = [way, { ...way, to: 'pune' }])],
  ['contradicts', 'paths.0.to', (s) => (s.paths = [{ ...way, to: way.from }])],
  ['duplicate', 'paths.1', (s) => (s.paths = [way, way])],
  ['contradicts', 'paths.0.latency.min', (s) => (s.paths = [{ ...way, latency: BACKWARDS }])],
  ['contradicts', 'cuts.0.where', (s) => (s.cuts[0]!.where = [500])],
  ['unknown-reference', 'crowd.service', (s) => (s.crowd = { ...crowd, service: 'other' })],
  [
    'unknown-reference',
    'crowd.at.0.site',
    (s) => (s.crowd = { ...crowd, at: [{ site: 'pune', host: 'bkc' }] }),
  ],
  [
    'unknown-reference',
    'crowd.at.0.host',
    (s) => (s.crowd = { ...crowd, at: [{ site: 'bkc', host: 'pune' }] }),
  ],
  ['too-large', 'crowd.size', (s) => (s.crowd = { ...crowd, size: 256 })],
  ['contradicts', 'crowd.payMin', (s) => (s.crowd = { ...crowd, payMin: 200 })],
  [
    'unknown-reference',
    'services.main.raft.start.pune',
    (s) => (s.services['main']!.raft = { start: { pune: { log: [1] } } }),
  ],
  [
    'contradicts',
    'services.main.raft.start.bkc.log.2',
    (s) => (s.services['main']!.raft = { start: { bkc: { log: [1, 3, 2] } } }),
  ],
  [
    'contradicts',
    'services.main.raft.start.bkc.term',
    (s) => (s.services['main']!.raft = { start: { bkc: { term: 2, log: [1, 3] } } }),
  ],
  [
    'unknown-reference',
    'services.main.raft.members.1',
    (s) => (s.services['main']!.raft = { members: ['bkc', 'pune'] }),
  ],
  [
    'contradicts',
    'services.main.dynamo.perRegion',
    (s) => (s.services['main']!.dynamo = { perRegion: 1, n: 3 }),
  ],
  [
    'too-many-copies',
    'services.main.dynamo.perRegion',
    (s) => (s.services['main']!.dynamo = { perRegion: 6 }),
  ],
];

test.each(CASES)('reports the problem %s at %s', (kind, path, change) => {
  const draft = structuredClone(builtIn('mumbai')!);
  expect(parseScenario(draft)).toMatchObject({ ok: true });
  change(draft);
  expect(parseScenario(draft)).toMatchObject({ ok: false, problem: { kind, path } });
});

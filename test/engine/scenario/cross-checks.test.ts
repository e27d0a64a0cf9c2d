import { expect, test } from 'vitest';
import { builtIn, parseScenario } from '../../../src/engine/internal.ts';
import type { ProblemKind, Scenario } from '../../../src/engine/internal.ts';
import { openLoop } from '../scenarios.ts';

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

type Edit = (draft: Scenario) => void;

const client = (fields: object) => (s: Scenario) => Object.assign(s.clients[0]!, fields);
const main = (fields: object) => (s: Scenario) => Object.assign(s.services['main']!, fields);
const withCrowd = (fields: object) => (s: Scenario) => (s.crowd = { ...crowd, ...fields });

/** Edits that make a scenario invalid, indexed by the expected error: first its kind, then its field path. */
const EDITS: Partial<Record<ProblemKind, Record<string, Edit>>> = {
  'unknown-reference': {
    'clients.0.site': client({ site: 'pune' }),
    'clients.0.workload.keys.1': client({ workload: { ...workload, keys: ['wallet', 'purse'] } }),
    'clients.0.follows.client': client({ follows: { ...follows, client: 'meera' } }),
    'fibres.0.b': (s) => (s.fibres[0]!.b = 'pune'),
    'paths.0.from': (s) => (s.paths = [{ ...way, from: 'pune' }]),
    'paths.1.to': (s) => (s.paths = [way, { ...way, to: 'pune' }]),
    'crowd.service': withCrowd({ service: 'other' }),
    'crowd.at.0.site': withCrowd({ at: [{ site: 'pune', host: 'bkc' }] }),
    'crowd.at.0.host': withCrowd({ at: [{ site: 'bkc', host: 'pune' }] }),
    'services.main.raft.start.pune': main({ raft: { start: { pune: { log: [1] } } } }),
    'services.main.raft.members.1': main({ raft: { members: ['bkc', 'pune'] } }),
  },
  contradicts: {
    'clients.0.lon': (s) => delete s.clients[0]!.lat,
    'clients.0.workload.weights': client({ workload: { ...workload, weights: [1, 2] } }),
    'clients.0.follows': client({ workload, follows }),
    'fibres.0.reverse.min': (s) => (s.fibres[0]!.reverse = BACKWARDS),
    'fibres.0.classes.copy.min': (s) => (s.fibres[0]!.classes = { copy: BACKWARDS }),
    'hosts.1.disk.min': (s) => (s.hosts[1]!.disk = BACKWARDS),
    'paths.0.to': (s) => (s.paths = [{ ...way, to: way.from }]),
    'paths.0.latency.min': (s) => (s.paths = [{ ...way, latency: BACKWARDS }]),
    'cuts.0.where': (s) => (s.cuts[0]!.where = [500]),
    'crowd.payMin': withCrowd({ payMin: 200 }),
    'services.main.raft.start.bkc.log.2': main({ raft: { start: { bkc: { log: [1, 3, 2] } } } }),
    'services.main.raft.start.bkc.term': main({
      raft: { start: { bkc: { term: 2, log: [1, 3] } } },
    }),
    'services.main.dynamo.perRegion': main({ dynamo: { perRegion: 1, n: 3 } }),
  },
  duplicate: { 'paths.1': (s) => (s.paths = [way, way]) },
  'too-large': { 'crowd.size': withCrowd({ size: 256 }) },
  'too-many-copies': { 'services.main.dynamo.perRegion': main({ dynamo: { perRegion: 6 } }) },
};

const CASES = Object.entries(EDITS).flatMap(([kind, edits]) =>
  Object.entries(edits).map(([path, edit]) => [kind, path, edit] as const),
);

test.each(CASES)(
  'scenario validation reports fields that are inconsistent with each other: error %s at %s',
  (kind, path, change) => {
    const draft = structuredClone(builtIn('mumbai')!);
    expect(parseScenario(draft)).toMatchObject({ ok: true });
    change(draft);
    expect(parseScenario(draft)).toMatchObject({ ok: false, problem: { kind, path } });
  },
);

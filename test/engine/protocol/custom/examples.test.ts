import { beforeAll, expect, test } from 'vitest';
import { BUILT_IN } from '../../../../src/course/content/systems/index.ts';
import {
  INJECTABLE_BUGS,
  DEFAULT_PROFILE,
  modelReportOf,
  valueRulesOfScenario,
} from '../../../../src/engine/internal.ts';
import { profileForCustomProtocol } from '../../../../src/tools/model.ts';
import { modelReportOfRun } from '../../../../src/library.ts';
import { checkSwarmSeed } from '../../../../src/tools/model/swarm/swarm.ts';
import { loadSandbox } from '../../../../src/engine/protocol/custom/load.ts';
import { generateSwarmRun } from '../../../../src/tools/model/swarm/draw.ts';
import { LINK_DEFAULTS, decodeLink, encodeLink } from '../../../../src/formats/link/link.ts';
import { edited, example, runOf, simulate } from './protocols.ts';
import { isSmall, oneIn, sample, sized } from '../../../tiers.ts';

beforeAll(loadSandbox);

const BLIND = [{ path: 'clients.customer-*.workload.blind', value: true }];

test.each([
  ['gossip', 'payments', 1, 'violated'],
  ['primary-backup', 'payments', 0.865, 'ok'],
  ['abd', 'blind writes', 0.865, 'ok'],
  ['abd', 'payments', 0.865, 'violated'],
])('%s.js with %s answers %d of the island cut, and is %s', (name, load, share, verdict) => {
  const simulation = simulate(
    runOf(example(name), { settings: load === 'payments' ? [] : BLIND }),
    60,
  );
  const ended = simulation.history.filter(({ outcome }) => outcome !== null);
  const measures = simulation.measures();
  expect(ended.filter(({ outcome }) => outcome === 'ok').length / ended.length).toBeCloseTo(
    share,
    2,
  );
  expect(measures.verdict).toBe(verdict);
  expect(measures.violations.filter(({ wrongValue }) => wrongValue)).toEqual([]);
  if (load === 'payments') expect(measures.lostWrites.length > 0).toBe(verdict === 'violated');
});

test.each(['gossip', 'primary-backup', 'abd', 'raft'])(
  '%s.js has the same hash from a keyframe and from a link',
  (name) => {
    const run = runOf(example(name));
    const straight = simulate(run, 2);
    const keyframe = straight.clone();
    straight.runUntil(3_000_000);
    keyframe.runUntil(3_000_000);
    expect(keyframe.traceHash()).toBe(straight.traceHash());
    const link = encodeLink({ ...LINK_DEFAULTS, run });
    const opened = decodeLink(link.ok ? link.value : '');
    expect(opened.ok && simulate(opened.value.run, 3).traceHash()).toBe(straight.traceHash());
  },
);

test('a mode replays the run under a built-in protocol', () => {
  const run = { ...runOf(example('gossip')), mode: 'cp' as const };
  expect(simulate(run, 3).traceHash()).toBe(simulate({ ...run, settings: [] }, 3).traceHash());
});

test.each(sized([1], [1, 251, 501, 751]))('raft.js passes drawn runs from seed %d', (first) => {
  const profile = profileForCustomProtocol(example('raft'));
  for (let seed = first; seed < first + sized(2, 250); seed++)
    expect(checkSwarmSeed(seed, profile)?.property, `seed ${seed}`).toBeUndefined();
});

test('raft.js loses no write, although it applies several in one event', () => {
  expect(simulate(runOf(example('raft')), 14).measures().lostWrites).toEqual([]);
});

test('drawn runs catch a Raft that commits without a majority', () => {
  const profile = profileForCustomProtocol(edited(example('raft'), '[node.majority - 1]', '[0]'));
  expect(
    Array.from({ length: 30 }).some((_, seed) => checkSwarmSeed(seed, profile, 'linearizable')),
  ).toBe(true);
});

test('the built-in protocols give no wrong amount or decline', () => {
  const profiles = [DEFAULT_PROFILE, ...INJECTABLE_BUGS.map(({ profile }) => profile)];
  const runs = [
    ...sample(BUILT_IN, isSmall).map(({ name }) => ({
      ...runOf(''),
      scenario: name,
      settings: [],
    })),
    ...sample(profiles, oneIn(3)).flatMap((profile) =>
      Array.from({ length: sized(1, 10) }, (_, seed) => generateSwarmRun(seed, profile)),
    ),
  ];
  for (const run of runs)
    expect(
      simulate(run, 40)
        .measures()
        .violations.filter(({ wrongValue }) => wrongValue),
    ).toEqual([]);
});

test('a primary that declines everything is not linearizable, live or offline', () => {
  const source = edited(
    example('primary-backup'),
    'node.apply(request, node.get(request.key))',
    'node.get(request.key)',
  );
  const simulation = simulate(runOf(source), 2);
  const { linearizable, sequential } = modelReportOfRun(simulation).rungs;
  for (const { verdict } of [simulation.measures(), linearizable, sequential])
    expect(verdict).toBe('violated');
});

test('a wrong amount in the history of the built-in Raft is found', () => {
  const { history, scenario } = simulate({ ...runOf(''), settings: [] }, 2);
  const verdictOf = (records: typeof history) =>
    modelReportOf(records, { valueRules: valueRulesOfScenario(scenario) }).rungs.linearizable
      .verdict;
  const at = history.findIndex(({ data }) => data !== undefined);
  expect(verdictOf(history)).toBe('ok');
  expect(verdictOf(history.with(at, { ...history[at]!, data: 1 }))).toBe('violated');
});

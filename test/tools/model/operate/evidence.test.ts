/** The incident report names no cause, and promises no cure, that the run's own events contradict. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { cliWordingFor } from '../../../../src/cli/incident.ts';
import { isAnswered } from '../../../../src/engine/internal.ts';
import {
  adviceFromReruns,
  alternativeRunsFor,
  simulateIncident,
} from '../../../../src/tools/model.ts';
import type { Intervention, Run, Scenario, RunObserver } from '../../../../src/engine/internal.ts';
import type { ImpactCause } from '../../../../src/tools/model.ts';
import { adviceText } from '../../../../src/tools/reports/operate/wording.ts';
import { readRunFile } from '../../../../src/formats/scenario/run-file.ts';
import { forAll } from '../../../for-all.ts';
import { sized } from '../../../tiers.ts';
import { SECOND, blockage, ms, outage, partition, simulated } from '../../../engine/runs.ts';

const until = 8 * SECOND;
const FROM = 2 * SECOND;
const TO = 6 * SECOND;

/** Sites that are all linked, each with a replica and a client. The first leads. */
function scenarioOf(hosts: string[], service: object, timeline: readonly object[], seed = 1): Run {
  const { raft = {}, ...rest } = service as { raft?: object };
  const workload = { gapMin: '300ms', readShare: 0.3 };
  const scenario = {
    version: 1,
    name: 'evidence',
    duration: until,
    sites: hosts.map((id, i) => ({ id, lon: 73 + i, lat: 20 + i * i * 0.3 })),
    fibres: hosts.flatMap((a, i) => hosts.slice(i + 1).map((b) => ({ a, b, latency: '4ms' }))),
    hosts: hosts.map((id) => ({ id })),
    services: {
      main: {
        initial: { k: 90_000 },
        mode: 'cp',
        raft: { start: { a: { elapsed: '1s' } }, ...raft },
        ...rest,
      },
    },
    clients: hosts.map((host) => ({ id: `app-${host}`, host, deadline: '250ms', workload })),
    timeline: (timeline as Intervention[]).toSorted((x, y) => x.at - y.at),
  };
  const read = readRunFile(JSON.stringify(scenario));
  if (!read.ok) throw new Error(JSON.stringify(read));
  return { ...read.file.run, seed };
}

const THREE = ['a', 'b', 'c'];
const FIVE = [...THREE, 'd', 'e'];
const incidentOf = (run: Run) => simulateIncident({ run, until })!;
const reasonsIn = (run: Run) => incidentOf(run).causes.map(({ reason }) => reason);
const loss = (fibre: string, value: number, from = FROM, to = TO) => [
  { kind: 'set', at: from, path: `fibres.${fibre}.loss`, value },
  { kind: 'set', at: to, path: `fibres.${fibre}.loss`, value: 0 },
];
const deafTo = (others: string[], host: string, from = FROM, to = TO) =>
  blockage(
    others.map((other) => [other, host]),
    from,
    to,
  );
const takeover = (host: string, at: number) => ({ kind: 'takeover', at, service: 'main', host });

test('a leader that hears no majority and stays is not taken for an election', () => {
  const run = scenarioOf(FIVE, { raft: { checkQuorum: false } }, deafTo(['c', 'd', 'e'], 'a'));
  expect(reasonsIn(run)).toContain('leader-without-majority');
  expect(reasonsIn(run)).not.toContain('election');
});

test('the wait for an election timeout is not called an election', () => {
  const raft = { electionTimeoutMin: '30s', electionTimeoutMax: '40s' };
  const start = { a: { elapsed: '40s' } };
  const run = scenarioOf(THREE, { raft: { ...raft, start } }, outage('a', FROM, until));
  expect(reasonsIn(run).toSorted()).toEqual(['no-leader', 'replica-down']);
});

test.each(['cp', 'tunable'])('under %s, total loss raises no false alarm, like a block', (mode) => {
  const lossy = incidentOf(scenarioOf(THREE, { mode }, [...loss('a-c', 1), ...loss('b-c', 1)]));
  expect(lossy.alerts.map(({ name }) => name)).toContain('suspicion');
  expect(lossy.kpis.falseAlarms).toBe(0);
  expect(lossy.causes.map(({ reason }) => reason)).toContain('no-quorum');
});

test('no time is leaderless while an old primary leads on beside a promoted one', () => {
  const faults = [...partition(['a-b', 'a-c'], FROM, TO), takeover('c', 4 * SECOND)];
  const run = scenarioOf(THREE, { raft: { members: ['a'] } }, faults);
  expect(incidentOf(run)).toMatchObject({ longestLeaderless: 0, splitBrains: [{}] });
});

test('a takeover of a replica that is down is not blamed for lost writes', () => {
  const faults = [
    ...outage('b', SECOND, 2 * until),
    ...outage('a', TO, 2 * until),
    ...blockage([['a', 'c']], FROM, TO),
  ];
  const promotions = [takeover('b', TO + ms(100)), takeover('c', TO + ms(500))];
  const raft = { members: ['a'] };
  const { harmfulPromotions } = incidentOf(scenarioOf(THREE, { raft }, [...faults, ...promotions]));
  expect(harmfulPromotions).toMatchObject([{ host: 'c', harm: 'lost-writes' }]);
});

function runsOn(hosts: string[], services: fc.Arbitrary<object>): fc.Arbitrary<Run> {
  const others = (one: string) => hosts.filter((id) => id !== one);
  const link = (x: string, y: string) => [x, y].toSorted().join('-');
  const faults: ((one: string, other: string, from: number, to: number) => readonly object[])[] = [
    (one, _, from, to) => outage(one, from, to),
    (one, _, from, to) => deafTo(others(one), one, from, to),
    (one, other, from, to) => deafTo([other], one, from, to),
    (one, _, from, to) =>
      blockage(
        others(one).map((id) => [one, id]),
        from,
        to,
      ),
    (one, _, from, to) =>
      partition(
        others(one).map((id) => link(one, id)),
        from,
        to,
      ),
    (one, other, from, to) => loss(link(one, other), 1, from, to),
    (one, _, from) => [takeover(one, from)],
  ];
  const fault = fc
    .tuple(
      fc.constantFrom(...faults),
      // The first host leads, so it is hit most.
      fc.oneof(fc.constant(['a', 'b']), fc.shuffledSubarray(hosts, { minLength: 2, maxLength: 2 })),
      fc.integer({ min: 1500, max: 4000 }),
      fc.integer({ min: 200, max: 3000 }),
    )
    .map(([make, [one, other], at, length]) => make(one, other, ms(at), ms(at + length)));
  return fc
    .tuple(
      services,
      fc.array(fault, { minLength: 1, maxLength: 3 }),
      fc.integer({ min: 1, max: 999 }),
    )
    .map(([service, drawn, seed]) => {
      const hasLog = !('mode' in service);
      const timeline = (drawn.flat() as Intervention[]).filter(
        (one) => hasLog || one.kind !== 'takeover',
      );
      return scenarioOf(hosts, service, timeline, seed);
    });
}

const raft = fc.record({
  raft: fc.record(
    {
      checkQuorum: fc.boolean(),
      preVote: fc.boolean(),
      reads: fc.constantFrom('read-index', 'local'),
    },
    { requiredKeys: ['checkQuorum', 'preVote'] },
  ),
});
const primary = fc.constant({ raft: { members: ['a'] } });
const levels = fc
  .constantFrom('QUORUM', 'ALL', 'SERIAL')
  .map((level) => ({ mode: 'tunable', read: level, write: level }));
const services = fc.oneof(
  { weight: 5, arbitrary: raft },
  { weight: 1, arbitrary: primary },
  { weight: 1, arbitrary: levels },
);
const drawnRun = fc.noBias(fc.oneof(runsOn(THREE, services), runsOn(FIVE, services)));

/** Replays a run, and lists its notes and dropped messages. `leads` is the replicas that led after each step. */
function traceOf(run: Run) {
  const events: { at: number; kind: string }[] = [];
  const leads = [{ at: 0, count: 0 }];
  const observers = (replicas): RunObserver[] => {
    const look = (at: number): void => {
      const all = replicas().filter(
        (one) => one.state && one.protocol.facts(one.state).role === 'leader',
      );
      if (all.length !== leads.at(-1)!.count) leads.push({ at, count: all.length });
    };
    return [
      {
        noted: (at, _, { kind }) => void events.push({ at, kind }),
        died: ({ death }) => void events.push({ at: death!.at, kind: death!.why }),
        resent: ({ death, sentAt }) => void events.push({ at: death?.at ?? sentAt, kind: 'loss' }),
        stepped: look,
        crashed: look,
      },
    ];
  };
  return { events, leads, simulation: simulated(run, until, { observers }) };
}

/** The longest election timeout, for which a candidacy stays open. */
const CAMPAIGN = ms(300);
/** A write can be confirmed this long after its leader was lost. */
const ANSWER_TRIP = ms(20);
const NETWORK = ['cut', 'block', 'loss', 'resent', 'down'];

function hasEvidence({ reason, firstAt, lastAt }: ImpactCause, trace: ReturnType<typeof traceOf>) {
  const { events, leads, simulation } = trace;
  const seen = (kinds: string[], before = 0, after = 0) =>
    events.some(
      ({ at, kind }) => kinds.includes(kind) && at >= firstAt - before && at <= lastAt + after,
    );
  const counts = leads
    .filter(({ at }, i) => at <= lastAt && (leads[i + 1]?.at ?? Infinity) >= firstAt)
    .map(({ count }) => count);
  const { timeline } = simulation.scenario;
  const began = (kinds: string[]) =>
    timeline.some(({ at, kind }) => kinds.includes(kind) && at <= lastAt);
  const hasFault = began(['cut', 'block', 'crash', 'set']);
  const { staleReads, lostWrites, violations } = simulation.measures();
  const evidence: Partial<Record<typeof reason, boolean>> = {
    election: seen(['became-candidate'], CAMPAIGN, CAMPAIGN),
    'leader-without-majority': Math.max(...counts) > 0 && (hasFault || began(['takeover'])),
    'no-leader': counts.includes(0),
    'leader-unknown': Math.max(...counts) > 0,
    'leader-unreachable': Math.max(...counts) > 0 && hasFault,
    'no-quorum': hasFault,
    'replica-down': began(['crash']),
    'messages-lost': seen(['loss', 'resent', 'cut'], 2 * SECOND),
    undetected: seen(NETWORK),
    'false-suspicion': events.some(
      ({ at, kind }) => at <= lastAt && /suspected|lost-leader|stepped-down/.test(kind),
    ),
    contention: seen(['paxos-lost']),
    'short-timeout': simulation.history.some((one) => one.why === 'timed-out'),
    'stale-read': staleReads > 0,
    'lost-write': lostWrites.length > 0,
    violation: violations.length > 0,
    unknown: true,
  };
  return evidence[reason];
}

test('over drawn faults, each cause has its event in the trace, and a leaderless time has no writes', async () => {
  const named = new Set<string>();
  await forAll(sized(25, 1500), drawnRun, (run) => {
    const incident = incidentOf(run);
    const trace = traceOf(run);
    for (const cause of incident.causes) {
      named.add(cause.reason);
      expect(hasEvidence(cause, trace), `${cause.reason} from ${cause.firstAt}`).toBe(true);
    }
    for (const { at } of incident.harmfulPromotions)
      expect(trace.events).toContainEqual({ at, kind: 'took-over' });
    // No fault here only slows a replica down, so every suspicion has a reason, unless a promotion upset the terms.
    if (!trace.events.some(({ kind }) => kind === 'took-over') && trace.leads.length <= 2)
      expect(incident.kpis.falseAlarms).toBe(0);
    const writes = trace.simulation.history.filter((one) => one.op.f !== 'read' && isAnswered(one));
    const silences = [...writes.map((write) => write.invokedAt), until].map(
      (at, i, all) => (writes[i]?.finishedAt ?? at) - (all[i - 1] ?? 0),
    );
    expect(incident.longestLeaderless ?? 0).toBeLessThanOrEqual(
      Math.max(...silences) + ANSWER_TRIP,
    );
  });
  expect([...named]).toEqual(
    expect.arrayContaining([
      'election',
      'leader-without-majority',
      'leader-unreachable',
      'lost-write',
    ]),
  );
}, 1_800_000);

/** From the strongest to the weakest. Raft with local reads still orders its writes. */
function strengthOf({ services: { main } }: Scenario): number {
  if (main!.mode === 'cp') return main!.raft?.reads === 'local' ? 2 : 3;
  return main!.write === 'SERIAL' ? 3 : Number(main!.mode === 'tunable');
}

test('over drawn faults, an advice names a guarantee exactly if it is weaker', async () => {
  let weaker = 0;
  await forAll(sized(4, 300), drawnRun, (run) => {
    const { scenario } = simulated(run, 0);
    const before = incidentOf(run);
    const reruns = alternativeRunsFor(run, scenario);
    const results = reruns.map((rerun) => simulateIncident({ run: rerun.run, until }));
    for (const advice of adviceFromReruns(before, reruns, results)) {
      const isWeaker = strengthOf(simulated(advice.run, 0).scenario) < strengthOf(scenario);
      const { text } = adviceText(cliWordingFor('en'), before, advice);
      expect(text.includes('given up'), `${advice.id}: ${text}`).toBe(isWeaker);
      weaker += Number(isWeaker);
    }
  });
  expect(weaker).toBeGreaterThan(0);
}, 1_800_000);

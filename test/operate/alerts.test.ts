/** Recounts the alerts of random runs naively, from a second simulation that has none of their observers. */
import { expect, test } from 'vitest';
import { DEFAULT_PROFILE, createSimulation, sidesOf } from '../../src/engine/index.ts';
import type { OperationRecord, Run, Simulation } from '../../src/engine/index.ts';
import { THRESHOLDS, TICK, Watch, incidentOf } from '../../src/engine/internal.ts';
import type { AlertName, Incident, Thresholds } from '../../src/engine/internal.ts';
import { drawRun } from '../../src/engine/swarm/draw.ts';
import { ISLAND, SECOND, ms, runOf } from '../engine/runs.ts';

/** The few everyday seeds include a false alarm, and a lag under Raft. */
const [FIRST, RUNS] = process.env['PROVE'] ? [1, 100] : [13, 6];
const UNTIL = 45 * SECOND;

type Span = [raised: number, cleared: number | null];

function spansWhere(holds: (time: number) => boolean): Span[] {
  const spans: Span[] = [];
  for (let time = TICK; time <= UNTIL; time += TICK) {
    const isOpen = spans.at(-1)?.[1] === null;
    if (holds(time) === isOpen) continue;
    if (isOpen) spans.at(-1)![1] = time;
    else spans.push([time, null]);
  }
  return spans;
}

const spansOf = ({ alerts }: Incident, name: AlertName): Span[] =>
  alerts.filter((alert) => alert.name === name).map(({ raised, cleared }) => [raised, cleared]);

function recount({ history }: Simulation, violations: readonly number[], limits: Thresholds) {
  const isRecent = (at: number, time: number): boolean => at <= time && at > time - limits.window;
  const shareReaches = (all: readonly OperationRecord[], outcomes: string[], limit: number) =>
    spansWhere((time) => {
      const recent = all.filter((one) => one.outcome !== null && isRecent(one.finishedAt, time));
      return (
        recent.filter(({ outcome }) => outcomes.includes(outcome!)).length / recent.length >= limit
      );
    });
  return {
    errors: shareReaches(history, ['failed', 'unknown'], limits.errors),
    refusedWrites: shareReaches(
      history.filter(({ op }) => op.f !== 'read'),
      ['failed'],
      limits.refusedWrites,
    ),
    violation: spansWhere(
      (time) => violations.filter((at) => isRecent(at, time)).length >= limits.violation,
    ),
  };
}

/** Replays the run up to each suspicion of Dynamo's failure detector, and looks whether there was a fault. */
function dynamoSuspicions(run: Run, { notes, scenario }: Simulation) {
  const again = createSimulation(run, { measured: false });
  const { hosts } = scenario.services['main']!;
  const crashes = scenario.timeline.filter((one) => one.kind === 'crash');
  return notes
    .filter(({ note }) => note.kind === 'suspected')
    .map(({ time, slot, note }) => {
      again.runUntil(time);
      const [by, of] = [hosts[slot]!, hosts[note['replica'] as number]!];
      const { blocked, held } = again.faults;
      const cut = scenario.fibres.filter((_, at) => again.cuts[at]! >= 0).map(({ id }) => id);
      const { up, paused } = again.replicas[note['replica'] as number]!;
      const isTrue =
        !up ||
        paused ||
        [...blocked, ...held].some((pair) => pair.includes(by) && pair.includes(of)) ||
        !sidesOf(scenario, cut).some((side) => side.hosts.includes(by) && side.hosts.includes(of));
      const heard = notes.find(
        (one) =>
          one.time >= time &&
          one.slot === slot &&
          one.note.kind === 'alive-again' &&
          one.note['replica'] === note['replica'],
      );
      const crash = crashes.find(({ at, host }) => at > time && host === by);
      return { time, until: Math.min(heard?.time ?? Infinity, crash?.at ?? Infinity), isTrue };
    });
}

/** Under Raft: a replica is behind since the first second at which another had applied more than it has at any since. */
function raftLag(run: Run, limit: number): Span[] {
  const again = createSimulation(run, { measured: false });
  const seconds = Array.from({ length: UNTIL / SECOND + 1 }, (_, second) => {
    again.runUntil(second * SECOND);
    const running = again.replicas.filter(({ state, outdated }) => state && !outdated);
    const compared = running.length > 1 ? running : [];
    return new Map(compared.map(({ slot }) => [slot, again.facts(slot)!.lastApplied]));
  });
  return spansWhere((time) => {
    const past = seconds.slice(0, Math.floor(time / SECOND) + 1);
    return [...past.at(-1)!.keys()].some((slot) =>
      past.some((then, second) => {
        const furthest = Math.max(...then.values());
        const isOld = (past.length - 1 - second) * SECOND >= limit;
        return (
          isOld &&
          then.has(slot) &&
          past.slice(second).every((later) => (later.get(slot) ?? -1) < furthest)
        );
      }),
    );
  });
}

/** Raft's notes show when a suspicion begins but not when it ends, so this checks only that alerts are raised. */
function expectRaftSuspicions({ notes }: Simulation, spans: readonly Span[], seed: number): void {
  const tickOf = ({ time }: { time: number }): number => Math.ceil(time / TICK) * TICK;
  const stepDowns = notes.filter(
    ({ note }) => note['why'] === 'lost-majority' && note.kind === 'stepped-down',
  );
  const campaigns = notes.filter(({ note }) => note.kind.endsWith('-candidate'));
  const losses = notes.filter(({ note }) => note.kind === 'lost-leader');
  const timeouts = campaigns.filter(
    ({ time, slot, note }) =>
      note.kind === 'became-pre-candidate' &&
      losses.some((one) => one.time === time && one.slot === slot),
  );
  const missed = [...stepDowns, ...timeouts]
    .map(tickOf)
    .filter(
      (tick) => !spans.some(([raised, cleared]) => raised <= tick && tick < (cleared ?? Infinity)),
    );
  const possible = new Set([...stepDowns, ...campaigns, ...losses].map(tickOf));
  const groundless = spans.filter(([raised]) => !possible.has(raised));
  expect({ missed, groundless }, `seed ${seed}`).toEqual({ missed: [], groundless: [] });
}

test(
  `in ${RUNS} random runs, alerts are raised and cleared when a recount says so`,
  { timeout: 600_000 },
  () => {
    const seen = { alerts: 0, suspicions: 0, falseAlarms: 0, raftLags: 0, raftSuspicions: 0 };
    for (let seed = FIRST; seed < FIRST + RUNS; seed++) {
      const run = drawRun(seed, DEFAULT_PROFILE);
      const edited = {
        ...THRESHOLDS,
        errors: 0.2,
        refusedWrites: 0.3,
        violation: 2,
        lag: 2 * SECOND,
        window: 2 * SECOND,
      };
      const limits = seed % 2 === 0 ? edited : THRESHOLDS;
      const incident = incidentOf(new Watch(run).runUntil(UNTIL), limits);
      const simulation = createSimulation(run, { notes: true, chronicle: false });
      simulation.runUntil(UNTIL);
      const violations = simulation.measures().violations.map(({ time }) => time);
      for (const [name, spans] of Object.entries(recount(simulation, violations, limits)))
        expect(spansOf(incident, name as AlertName), `${name}, seed ${seed}`).toEqual(spans);
      expect(incident.classes, `seed ${seed}`).toMatchObject({ bug: 0, unexplained: 0 });
      seen.alerts += incident.alerts.length;
      const { services, timeline } = run.scenario;
      if (timeline.some(({ kind }) => kind === 'switch') || Object.keys(services).length > 1)
        continue;
      if (services['main']!.mode === 'cp') {
        const [lags, raised] = [raftLag(run, limits.lag), spansOf(incident, 'suspicion')];
        expect(spansOf(incident, 'lag'), `lag, seed ${seed}`).toEqual(lags);
        expectRaftSuspicions(simulation, raised, seed);
        seen.raftLags += lags.length;
        seen.raftSuspicions += raised.length;
        continue;
      }
      const suspicions = dynamoSuspicions(run, simulation);
      const during = (time: number) =>
        suspicions.filter(
          (one) => one.time <= time && (one.until > time || one.time > time - TICK),
        );
      const spans = spansWhere((time) => during(time).length > 0);
      expect(spansOf(incident, 'suspicion'), `seed ${seed}`).toEqual(spans);
      const untrue = spans.filter(([raised, cleared]) =>
        suspicions.every(
          ({ time, isTrue }) => !isTrue || time <= raised - TICK || time > (cleared ?? UNTIL),
        ),
      );
      expect(incident.kpis.falseAlarms, `seed ${seed}`).toBe(untrue.length);
      seen.suspicions += spans.length;
      seen.falseAlarms += untrue.length;
    }
    if (process.env['PROVE']) console.info(seen);
    expect(Math.min(...Object.values(seen))).toBeGreaterThan(0);
  },
);

const crowded = (mode: 'cp' | 'ap', interventions: Run['interventions']): Incident =>
  incidentOf(
    new Watch(
      runOf({ mode, interventions, settings: [{ path: 'crowd.size', value: 10 }] }),
    ).runUntil(15 * SECOND),
  );

test.each(['cp', 'ap'] as const)(
  'under %s, replicas are behind from 5 s after a cut until its repair',
  (mode) => {
    const incident = crowded(mode, [
      { kind: 'cut', at: 2 * SECOND, fibres: ISLAND },
      { kind: 'heal', at: 11 * SECOND, fibres: ISLAND },
    ]);
    const [[raised, cleared] = [], ...others] = spansOf(incident, 'lag');
    expect(others).toEqual([]);
    expect([7 * SECOND, 8 * SECOND]).toContain(raised);
    expect([12 * SECOND, 13 * SECOND]).toContain(cleared);
  },
);

test('a leader that is only slow is suspected in a false alarm', () => {
  const links = ['coast-road', 'western-line', 'sion-panvel-bridge', 'airoli', ...ISLAND];
  const { kpis, suspicions } = crowded(
    'cp',
    links.map((id) => ({
      kind: 'set',
      at: 3 * SECOND,
      path: `fibres.${id}.extra`,
      value: ms(400),
    })),
  );
  expect(kpis.falseAlarms).toBeGreaterThan(0);
  expect(suspicions.filter(({ faultSince }) => faultSince !== null)).toEqual([]);
});

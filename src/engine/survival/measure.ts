/** Measures one row of the table: runs each failure of a family as a branch of one run with probes. */
import { scenarioModelCard } from '../analysis/model-card.ts';
import { NoTrace } from '../kernel/no-trace.ts';
import { SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import { createSimulation } from '../run/create.ts';
import { placesIn } from '../scenario/failures.ts';
import type { FailureDomain } from '../scenario/failures.ts';
import { modePreset } from '../scenario/presets.ts';
import type { Scenario } from '../scenario/types.ts';
import { LIMITS } from '../validation/limits.ts';
import { ProbeDriver, isExhausted } from './driver.ts';
import { destroysSite, failuresOf, faultsOf, repairsOf, sampleOf } from './failures.ts';
import { ArrivalLog, heldOnlyBy, lostCountIn, probedServicesOf } from './losses.ts';
import { withProbes } from './probes.ts';
import type { Probe } from './probes.ts';
import { reachUnder } from './reach.ts';
import { losesWrites, stopsWrites } from './table.ts';
import type { Failure, FailureFamily, FailureOutcome } from './table.ts';
import type { SurvivalRow, SurvivalSubject } from './table.ts';
import { writingOf } from './writing.ts';

type FamilyTask = SurvivalSubject & { readonly family: FailureFamily };
type Timing = NonNullable<SurvivalSubject['timing']>;

const INTERVAL: Micros = SECOND / 4;
const WRITES_A_SECOND = 12;
const RESTART_AFTER: Micros = SECOND;
const FAILURE_MAX: Micros = 180 * SECOND;

/** Long enough for Cassandra's failure detector, a few elections and a few requests that time out. */
function timingOf({ clients, services }: Scenario): Timing {
  const waits = [
    ...clients.map(({ deadline }) => deadline),
    ...Object.values(services).map(({ raft }) => 2 * (raft?.electionTimeoutMax ?? 0)),
  ];
  const longest = Math.min(FAILURE_MAX, 25 * SECOND + 3 * Math.max(...waits));
  return { warmUp: 5 * SECOND, shortest: 15 * SECOND, longest };
}

function timeoutsOf(scenario: Scenario): SurvivalRow['timeouts'] {
  const configs = scenarioModelCard(scenario).services.map(
    ({ config }) => config as { electionTimeoutMin?: Micros; suspectAfter?: Micros },
  );
  return {
    client: Math.max(0, ...scenario.clients.map(({ deadline }) => deadline)),
    election: Math.max(...configs.map((one) => one.electionTimeoutMin ?? 0)),
    detector: Math.max(...configs.map((one) => one.suspectAfter ?? 0)),
  };
}

/** The time between a probe's writes. */
function intervalOf(probes: readonly Probe[], { longest }: Timing): Micros {
  // Payments, messages and the like pile up in their key, which has a size limit.
  const pilesUp = probes.some(
    ({ write }) => write.kind === 'change' && write.change.kind === 'act',
  );
  // The worst case is replayed from a timeline, which must hold every write of its three phases.
  const toFit = (3.5 * longest * probes.length) / LIMITS.timeline;
  const toBeQuick = Math.min(longest / 12, (probes.length * SECOND) / WRITES_A_SECOND);
  return Math.ceil(Math.max(pilesUp ? 2 * SECOND : INTERVAL, toFit, toBeQuick));
}

/** Of a site's probes, the one whose confirmed write stays there alone for longest. */
function mostExposedIn(calm: ProbeDriver, log: ArrivalLog, site?: FailureDomain): Probe {
  const own = calm.probes.filter(({ place }) => place === site?.id);
  if (own.length < 2) return own[0] ?? calm.probes[0]!;
  const windows = own.map((probe) => {
    const trial = calm.branch();
    trial.stopAtAnswer(probe);
    return heldOnlyBy(trial.simulation, log, site!.hosts).window;
  });
  return own[windows.indexOf(Math.max(...windows))]!;
}

const holdsMajority = ({ simulation, probes }: ProbeDriver, { hosts }: FailureDomain): boolean =>
  probes.some(({ client: { service }, write: { key } }) => {
    if (modePreset(simulation.mode(service)).agreesBy !== 'log') return false;
    const [voters = []] = simulation.deciders(service, key, hosts);
    return 2 * voters.filter((host) => hosts.includes(host)).length > voters.length;
  });

function tryFailure(calm: ProbeDriver, log: ArrivalLog, failure: Failure, timing: Timing) {
  const { scenario } = calm.simulation;
  const places = placesIn(scenario);
  const hit = places.find(({ id }) => id === failure.sites[0]);
  const isFinal = destroysSite(failure);
  const away = isFinal || failure.kind === 'cut-off' ? hit!.id : undefined;

  const exposed = mostExposedIn(calm, log, hit);
  const driver = calm.branch();
  const { simulation } = driver;
  driver.stopAtAnswer(exposed);
  const destroyed = isFinal ? heldOnlyBy(simulation, log, hit!.hosts) : null;
  const at = simulation.now + 1;
  const faults = faultsOf(scenario, failure, at);
  const repair = (): void => {
    driver.apply(repairsOf(faults, simulation.now + 1));
    driver.reach = reachUnder(scenario, []);
  };
  driver.apply(faults);
  driver.reach = reachUnder(scenario, faults);
  if (isFinal) driver.probes = driver.probes.filter(({ place }) => place !== away);
  if (failure.kind === 'restart') {
    driver.write(at + RESTART_AFTER);
    repair();
  }

  const since = simulation.now;
  // A system that keeps falling over must not pass in a good moment.
  const quiet = timing.shortest / 3;
  driver.write(
    since + timing.shortest,
    since + timing.longest,
    (probe) => probe.place === away || driver.isSteady(probe, since, quiet),
  );
  const steady = driver.probes.filter((probe) => driver.isSteady(probe, since, quiet));
  const placeOf = (host: string): string => places.find(({ hosts }) => hosts.includes(host))!.id;
  let writing = writingOf(driver, steady, away, since, placeOf);

  const wasExhausted = simulation.history.some(isExhausted);

  let recovers: boolean | null = null;
  if (!isFinal) {
    // A machine that resumes serves the write that it was sent. Racing that would be a conflict, not the failure's loss.
    if (failure.kind === 'paused') driver.rest();
    if (failure.kind !== 'restart') repair();
    if (failure.kind === 'paused') driver.rest();
    const { now } = simulation;
    driver.write(now + quiet, now + timing.longest, (probe) => driver.isSteady(probe, now));
    const recovered = driver.probes.filter((probe) => driver.isSteady(probe, now));
    recovers = recovered.length === driver.probes.length;
    if (!recovers && !stopsWrites(writing))
      writing = writingOf(driver, recovered, undefined, now, placeOf);
  }
  const outcome: FailureOutcome = {
    failure,
    ...writing,
    recovers,
    lostWrites: lostCountIn(simulation, destroyed?.writes ?? null),
    destroyedWrites: destroyed?.writes.length ?? 0,
    holdsMajority: isFinal && holdsMajority(calm, hit!),
    lossWindow: destroyed?.window ?? 0,
  };
  return { outcome, wasExhausted, at, timeline: driver.script, duration: simulation.now };
}

const harmsOf = (one: FailureOutcome): number[] => [
  Number(stopsWrites(one)),
  stopsWrites(one) ? -one.writingSites.length : 0,
  Number(losesWrites(one)),
  one.stoppedSites.length,
  one.lossWindow === 0 ? one.lostWrites : 0,
  one.lossWindow,
  one.resumesAfter,
];

function worstFirst(a: FailureOutcome, b: FailureOutcome): number {
  const others = harmsOf(b);
  return (
    harmsOf(a)
      .map((harm, i) => others[i]! - harm)
      .find(Boolean) ?? 0
  );
}

export const measureFamily = (task: FamilyTask): SurvivalRow => measureWith(task, []);

/** The probes named in `patient` wait longer than the clients do. */
function measureWith(task: FamilyTask, patient: readonly string[]): SurvivalRow {
  const { run, probes, coversAllData } = withProbes(task.run, patient);
  const all = failuresOf(run.scenario, task.family);
  const row = {
    family: task.family,
    total: all.length,
    coversAllData,
    outcomes: [],
    timeouts: timeoutsOf(run.scenario),
    writeLatency: null,
    replay: null,
  };
  if (probes.length === 0 || all.length === 0) return row;

  const timing = (patient.length === 0 && task.timing) || timingOf(run.scenario);
  const log = new ArrivalLog();
  const simulation = createSimulation(run, {
    chronicle: false,
    trace: new NoTrace(),
    observers: () => [log],
  });
  const calm = new ProbeDriver(simulation, probes, intervalOf(probes, timing));
  calm.write(timing.warmUp, timing.longest, (probe) => calm.isSteady(probe, 0));
  if (!probes.some((probe) => calm.isSteady(probe, 0))) return row;
  // A site without clients need not meet their deadline, if it cannot even with no failure.
  const late = probes.filter((probe) => !probe.hasClients && !calm.isSteady(probe, 0));
  if (late.length > 0 && patient.length === 0)
    return measureWith(
      task,
      late.map(({ client }) => client.id),
    );
  calm.probes = probes.filter((probe) => !late.includes(probe));

  const reachesAll =
    probedServicesOf(simulation, log).length === Object.keys(run.scenario.services).length;
  const trials = (task.family === task.goal ? all : sampleOf(run.scenario, task.family, all))
    .map((failure) => tryFailure(calm, log, failure, timing))
    .sort((a, b) => worstFirst(a.outcome, b.outcome));
  const { at, timeline, duration } = trials[0]!;
  return {
    ...row,
    coversAllData:
      coversAllData &&
      late.length === 0 &&
      reachesAll &&
      !trials.some(({ wasExhausted }) => wasExhausted),
    writeLatency: calm.slowestWrite(),
    outcomes: trials.map(({ outcome }) => outcome),
    replay: { run: { ...run, scenario: { ...run.scenario, timeline, duration } }, at },
  };
}

/** Finds the highest write rate at which a consistency level answers 99% of writes in time. */
import { sum } from 'd3-array';
import { isAnswered } from '../../../engine/history/history.ts';
import { SECOND } from '../../../engine/model.ts';
import type { Micros } from '../../../engine/model.ts';
import { createSimulation } from '../../../engine/run/create.ts';
import { resolveScenario } from '../../../engine/run/resolve.ts';
import { serviceMicrosOf } from './decision.ts';
import type { DecisionInput, DecisionLevel } from './decision.ts';
import { percentilesOf } from './grid.ts';
import { latencyMsOf } from './measure.ts';
import { homeSitesOf } from './placement.ts';
import { buildLevelRun, replicaSitesOf } from './scenario.ts';
import { WORKLOAD_CLIENTS_MAX, keyCountForTraffic, totalRequestRate } from './traffic.ts';

const IN_TIME = 0.99;
const FIRST_RATE = 30;
const BISECTIONS = 4;
const FROM = 3 * SECOND;
const TO = 7 * SECOND;
/** Interval between samples of the hosts' queues. A prime, so that it does not align with any timer. */
const SAMPLE_INTERVAL: Micros = 1999;
/**
 * The utilisation at which a machine counts as overloaded. Below it, missed deadlines may only mean that the load test
 * has too few clients.
 */
const SATURATED = 0.8;

export interface LoadTestPoint {
  /** Writes sent per second. `answered` is the number per second answered within the deadline. */
  readonly offered: number;
  readonly answered: number;
  /**
   * True if the level sustains this rate: at least 99% of the writes were answered within the
   * deadline.
   */
  readonly holds: boolean;
  /** The p99 latency of the answered writes, in ms. */
  readonly p99: number | null;
  /**
   * The index of the data centre that has the busiest machine. `replica` is that machine's number
   * within the data centre, counted from 1. `busy` is the machine's utilization.
   */
  readonly site: number;
  readonly replica: number;
  readonly busy: number;
}

/**
 * Simulates a consistency level at `offered` writes per second. Returns null if that rate exceeds
 * the simulator's limits.
 */
function loadAt(
  decision: DecisionInput,
  level: DecisionLevel,
  offered: number,
): LoadTestPoint | null {
  const { sites, deadline } = decision;
  const total = sum(sites, ({ rate }) => rate);
  // Spread the load over as many clients as the limit allows; with only a few, requests would arrive in bursts.
  const maxClients = Math.min(WORKLOAD_CLIENTS_MAX, 2 * offered * Math.max(1, deadline / SECOND));
  const coordinators = homeSitesOf(decision).map((home) => sites[home]!.replicas);
  const spare = maxClients - sum(coordinators, Number);
  const traffic = sites.map(({ rate }, i) => {
    const replicas = coordinators[i]!;
    const clients = replicas * (1 + Math.max(0, Math.floor((spare * rate) / total / replicas)));
    const meanRequestInterval = Math.min(
      60 * SECOND,
      (clients * SECOND * total) / (offered * rate),
    );
    return { clientCount: rate === 0 ? 0 : clients, meanRequestInterval };
  });
  const serviceMicros = serviceMicrosOf(decision);
  const shape = {
    traffic,
    keyCount: keyCountForTraffic(traffic),
    readShare: 0,
    serviceMicros,
    endTime: TO,
  };
  const run = buildLevelRun(decision, level, shape);
  if (!resolveScenario(run).ok) return null;
  const simulation = createSimulation(run, { measured: false });
  const working = simulation.scenario.hosts.map(() => 0);
  for (let at = FROM; at < TO; at += SAMPLE_INTERVAL) {
    simulation.runUntil(at);
    simulation.queues.forEach((length, host) => (working[host]! += Math.min(1, length)));
  }
  simulation.runUntil(TO + deadline);
  const sent = simulation.history.filter(({ invokedAt }) => invokedAt >= FROM);
  const answered = sent.filter(isAnswered);
  const share = answered.length / Math.max(1, sent.length);
  const busy = Math.max(...working) / Math.ceil((TO - FROM) / SAMPLE_INTERVAL);
  // Find the requests that a client abandoned early in order to send its next request. They
  // indicate too few clients, not overload.
  const cutShort = sent.filter(
    (request) => request.outcome === 'unknown' && request.deadline - request.invokedAt < deadline,
  );
  const holds = share >= IN_TIME;
  if (!holds && busy < SATURATED && answered.length + cutShort.length >= IN_TIME * sent.length)
    return null;
  const machines = replicaSitesOf(simulation.scenario).map((site, i, all) => ({
    site,
    replica: i - all.indexOf(site) + 1,
  }));
  return {
    offered,
    answered: share * totalRequestRate(traffic),
    holds,
    p99: percentilesOf(answered.map(latencyMsOf)).p99,
    ...machines[working.indexOf(Math.max(...working))]!,
    busy,
  };
}

/**
 * Searches for the highest sustainable write rate, and yields each measurement. It doubles the rate
 * until the level cannot keep up, and then bisects.
 */
export function* measureLoad({
  decision,
  level,
}: {
  readonly decision: DecisionInput;
  readonly level: DecisionLevel;
}): Generator<LoadTestPoint> {
  let held = 0;
  let failed = Infinity;
  for (let left = BISECTIONS; left > 0;) {
    if (failed < Infinity) left--;
    const rate = failed < Infinity ? (held + failed) / 2 : 2 * held || FIRST_RATE;
    const point = loadAt(decision, level, rate);
    if (point) yield point;
    if (point?.holds) held = rate;
    else failed = rate;
  }
}

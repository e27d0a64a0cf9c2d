/** Scales the user's real traffic down to a sample that is cheap to simulate. */
import { sum } from 'd3-array';
import { SECOND } from '../../../engine/model.ts';
import type { Micros } from '../../../engine/model.ts';
import { LIMITS } from '../../../engine/validation/limits.ts';
import { totalRateOf } from './decision.ts';
import type { DecisionInput } from './decision.ts';
import { homeSitesOf } from './placement.ts';

/**
 * The ids of the clients without a workload, which the user can operate when a run is opened on the
 * map.
 */
export const MANUAL_CLIENT_IDS = ['meera', 'kabir', 'divya'];
/**
 * The most clients that can generate traffic. The rest of a scenario's limit is reserved for the
 * clients that the user operates.
 */
export const WORKLOAD_CLIENTS_MAX = LIMITS.clients - MANUAL_CLIENT_IDS.length;
/** Simulated traffic is scaled down to this many requests per second per active data centre, on average. */
const MEAN_RATE_MAX = 10;
/** Minimum simulated requests per second per data centre, so that a quiet one yields enough samples. */
const RATE_MIN = 3;
/**
 * The largest factor by which the simulated traffic may be increased. Busy keys are normally
 * simulated by using fewer keys. More traffic is needed if even a single simulated key would be
 * quieter than a real key.
 */
const GROWTH_MAX = 4;
const KEYS_MAX = 1000;

/**
 * The clients of one data centre. A client sends one request at a time, so `meanRequestInterval` must exceed the
 * request deadline.
 */
export interface SiteTraffic {
  readonly clientCount: number;
  readonly meanRequestInterval: Micros;
}

export const totalRequestRate = (traffic: readonly SiteTraffic[]): number =>
  sum(
    traffic,
    ({ clientCount, meanRequestInterval }) => (clientCount * SECOND) / meanRequestInterval,
  );

const wholeKeys = (keys: number): number =>
  Math.max(1, Math.min(KEYS_MAX, Math.ceil(keys - 0.001)));

/** Returns the number of keys at which each key gets a request about every 2 s. */
export const keyCountForTraffic = (traffic: readonly SiteTraffic[]): number =>
  wholeKeys(2 * totalRequestRate(traffic));

function trafficOf(decision: DecisionInput, growth: number): SiteTraffic[] {
  const { sites, deadline } = decision;
  const homes = homeSitesOf(decision);
  const active = sites.filter(({ rate }) => rate > 0).length;
  const scale = Math.min(1, (MEAN_RATE_MAX * active) / totalRateOf(decision));
  const shortest = 1.2 * deadline;
  return sites.map(({ rate }, i) => {
    if (rate === 0) return { clientCount: 0, meanRequestInterval: shortest };
    const { replicas } = sites[homes[i]!]!;
    const wanted = growth * Math.max(RATE_MIN, rate * scale);
    const even = replicas * Math.ceil((wanted * shortest) / SECOND / replicas - 1e-9);
    const clientCount = Math.min(even, Math.floor(WORKLOAD_CLIENTS_MAX / active));
    return {
      clientCount,
      meanRequestInterval: Math.round(Math.max(shortest, (clientCount * SECOND) / wanted)),
    };
  });
}

/**
 * Returns the simulated traffic and number of keys. They are scaled together, because conflicts
 * depend on the request rate per key.
 */
export function scaleTrafficForSimulation(decision: DecisionInput): {
  traffic: SiteTraffic[];
  keys: number;
} {
  const usual = trafficOf(decision, 1);
  if (decision.keys === undefined) return { traffic: usual, keys: keyCountForTraffic(usual) };
  const keyRate = totalRateOf(decision) / decision.keys;
  // Simulate as many keys as it takes for each key to get its real request rate (`keyRate`). That
  // number is usually a fraction. So round it down, and scale the traffic by the same factor.
  const exact = totalRequestRate(usual) / keyRate;
  const keys = wholeKeys(Math.floor(exact + 0.001));
  const growth = exact > KEYS_MAX ? 1 : Math.min(GROWTH_MAX, keys / exact);
  return { traffic: Math.abs(growth - 1) < 0.001 ? usual : trafficOf(decision, growth), keys };
}

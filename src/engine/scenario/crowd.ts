/**
 * Expands a scenario's `crowd` setting into open-loop background clients and shared wallets. The Zipf weights for
 * picking wallets are integers, so all JavaScript engines give the same run.
 */
import { power } from '../kernel/exact-math.ts';
import type { Key } from '../model.ts';
import type { ClientSettings, Crowd, Scenario, ClientPlace } from './types.ts';

/** The Zipf weight of the most popular wallet. It is large so that the other weights can be rounded to integers. */
const WEIGHT_FIRST = 1_000_000;

const crowdClient = (index: number): string => `crowd-${index + 1}`;

const crowdWallet = (index: number): Key => `family-${index + 1}`;

/**
 * Returns the number of wallets that the background clients share: `keys` if it is set, or else one
 * wallet per two clients.
 */
export function walletCount({ size, keys }: Pick<Crowd, 'size' | 'keys'>): number {
  return size === 0 ? 0 : (keys ?? Math.ceil(size / 2));
}

/** Returns the wallets that the background clients share, the most popular first. */
export const crowdWallets = (crowd: Crowd): Key[] =>
  Array.from({ length: walletCount(crowd) }, (_, index) =>
    index === 0 && crowd.key !== undefined ? crowd.key : crowdWallet(index),
  );

/**
 * Returns Zipf weights, in which the weight of rank r is proportional to 1 / r^skew. No weight is
 * below 1.
 */
export function zipfWeights(count: number, skew: number): number[] {
  return Array.from({ length: count }, (_, index) =>
    Math.max(1, Math.round(WEIGHT_FIRST / power(index + 1, skew))),
  );
}

/**
 * Returns the id of the service that the background clients use, which defaults to the scenario's
 * first service.
 */
export const crowdServiceIdOf = ({ services }: Pick<Scenario, 'services'>, crowd: Crowd): string =>
  crowd.service ?? Object.keys(services)[0]!;

/**
 * Returns the sites and hosts to which background clients are assigned in rotation. The default is
 * every host of the service.
 */
function crowdPlaces(scenario: Scenario, crowd: Crowd): ClientPlace[] {
  if (crowd.at !== undefined) return crowd.at;
  const siteOf = new Map(scenario.hosts.map(({ id, site }) => [id, site]));
  const hosts = scenario.services[crowdServiceIdOf(scenario, crowd)]?.hosts ?? [];
  return hosts.map((host) => ({ site: siteOf.get(host) ?? host, host }));
}

/**
 * Returns the scenario with its `crowd` setting expanded into clients and wallets. Expanding a
 * second time changes nothing.
 */
export function expandCrowd(scenario: Scenario): Scenario {
  const { crowd } = scenario;
  if (crowd === undefined || crowd.size === 0) return scenario;
  const used = crowdServiceIdOf(scenario, crowd);
  const service = scenario.services[used]!;
  const keys = crowdWallets(crowd);
  const absent = keys.filter((key) => !Object.hasOwn(service.initial, key));
  const wallets = Object.fromEntries(absent.map((key) => [key, crowd.balance]));
  const taken = new Set(scenario.clients.map(({ id }) => id));
  const added = customers(scenario, crowd, keys).filter(({ id }) => !taken.has(id));
  return {
    ...scenario,
    services: {
      ...scenario.services,
      // Add the new wallets after the existing keys. Share links refer to keys by position, so the
      // existing keys must not move.
      [used]: { ...service, initial: { ...service.initial, ...wallets } },
    },
    clients: crowd.first ? [...added, ...scenario.clients] : [...scenario.clients, ...added],
  };
}

function customers(scenario: Scenario, crowd: Crowd, keys: Key[]): ClientSettings[] {
  const places = crowdPlaces(scenario, crowd);
  const service = crowdServiceIdOf(scenario, crowd);
  const { access, deadline, gapMin, gapMax, start, end } = crowd;
  // All background clients share one workload object, to save memory.
  const workload = {
    kind: 'open-loop' as const,
    gapMin,
    gapMax,
    start,
    ...(end !== undefined && { end }),
    keys,
    weights: zipfWeights(keys.length, crowd.skew ?? 0),
    readShare: crowd.readShare,
    payMin: crowd.payMin,
    payMax: crowd.payMax,
  };
  const clients = Array.from({ length: crowd.size }, (_, index) => ({
    id: crowdClient(index),
    ...places[index % places.length]!,
    service,
    access,
    deadline,
    workload,
  }));
  if (!crowd.turns) return clients;
  const { gap, amounts } = crowd.turns;
  const payers = clients.filter(
    (client) => client === clients.find(({ site }) => site === client.site),
  );
  const round = payers.length * gap;
  return clients.map((client) => {
    const turn = payers.indexOf(client);
    if (turn < 0) return client;
    const amount = amounts[turn % amounts.length]!;
    // The payers take turns, one every `gap`. Pay halfway through the turn, so that payments do not
    // coincide with faults, which are scripted at times such as whole seconds.
    const timing = { phase: turn * gap + Math.floor(gap / 2), gapMin: round, gapMax: round };
    const payment = { readShare: 0, payMin: amount, payMax: amount };
    return { ...client, workload: { ...workload, ...timing, ...payment } };
  });
}

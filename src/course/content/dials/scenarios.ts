/**
 * The scenarios of the dials (interactive figures). Latencies are constant, so that an outcome
 * changes only when the user moves a control.
 */
import { baseScenario } from '../classics/builders.ts';
import { ms } from '../../../engine/scenario/common.ts';
import { MUMBAI_SITES, mumbai } from '../../../engine/scenario/library/mumbai.ts';
import type { Fibre, Scenario } from '../../../engine/scenario/types.ts';

const constant = (millis: number) => ({ kind: 'constant', micros: ms(millis) }) as const;

const fibre = (a: string, b: string, millis: number): Fibre => ({
  id: `${a}-${b}`,
  a,
  b,
  latency: constant(millis),
});

const sitesOf = (ids: readonly string[]) =>
  ids.map((id) => MUMBAI_SITES.find((site) => site.id === id)!);

const WALLET = mumbai.services['main']!;

/**
 * Serves as both the request deadline and the maximum election timeout. It is long enough for the
 * highest cable latency that the user can select.
 */
const TIMEOUT = ms(2000);
const QUIET_DYNAMO = { heartbeat: ms(250), suspectAfter: ms(5000), antiEntropyInterval: 0 };

/**
 * Returns a scenario whose replicas form a chain, with the client Ravi at the first replica and the
 * client Asha at the last. `cables` and `access` are latencies in ms.
 */
function inRow(name: string, hosts: string[], cables: readonly number[], access: number): Scenario {
  const fibres = cables.map((millis, index) => fibre(hosts[index]!, hosts[index + 1]!, millis));
  const raft = {
    electionTimeoutMin: TIMEOUT / 2,
    electionTimeoutMax: TIMEOUT,
    start: { [hosts[1]!]: { elapsed: TIMEOUT } },
  };
  return {
    ...baseScenario(name, sitesOf(hosts), fibres),
    services: { main: { ...WALLET, hosts, raft, dynamo: QUIET_DYNAMO } },
    clients: mumbai.clients.map((client) => ({
      ...client,
      access: constant(access),
      deadline: TIMEOUT,
    })),
  };
}

const THREE = ['andheri', 'bkc', 'nariman-point'];

export const THREE_REPLICA_SCENARIO = inRow('many-copies', THREE, [42, 12], 8);

const SHORT_ROW = inRow('one-copy', THREE, [20, 16], 8);

/** A scenario in which both clients use the same single replica. */
export const ONE_REPLICA_SCENARIO: Scenario = {
  ...SHORT_ROW,
  hosts: [{ id: 'bkc', site: 'bkc' }],
  services: { main: { ...WALLET, hosts: ['bkc'] } },
  clients: SHORT_ROW.clients.map((client) => ({ ...client, host: 'bkc' })),
};

export const TWO_REPLICA_SCENARIO = inRow('two-copies', ['andheri', 'nariman-point'], [30], 12);
export const scenarioWithCableLatency = (millis: number) =>
  inRow('distance', THREE, [millis, millis], 1.5);

const FIVE = inRow(
  'quorums',
  ['andheri', 'vashi', 'bkc', 'worli', 'nariman-point'],
  [40, 40, 40, 40],
  1,
);

/**
 * A chain of five replicas, with the client Ravi at one end and the client Asha at the other.
 * Messages travel slowly towards Asha, and quickly towards Ravi. So Asha's read reaches every
 * replica in less time than Ravi's write needs for a single hop.
 */
export const ASYMMETRIC_LATENCY_SCENARIO: Scenario = {
  ...FIVE,
  fibres: FIVE.fibres.map((original) => ({ ...original, reverse: constant(1) })),
};

const COORDINATORS = { ravi: 'vashi', asha: 'borivali', meera: 'worli' };
const BORIVALI = { id: 'borivali', lon: 72.8567, lat: 19.2307 };

/**
 * A scenario with N = 3, W = 3 and R = 2. As in the lesson `strict-quorum`, each client has its own
 * coordinator, which stores no data.
 */
export const STRICT_QUORUM_SCENARIO: Scenario = {
  ...baseScenario(
    'second-read',
    [...sitesOf([...THREE, 'vashi', 'worli']), BORIVALI],
    [
      ...THREE.map((host) => fibre('vashi', host, 8)),
      fibre('borivali', 'andheri', 14),
      fibre('borivali', 'bkc', 10),
      fibre('worli', 'bkc', 14),
      fibre('worli', 'nariman-point', 10),
    ],
  ),
  services: {
    main: {
      ...WALLET,
      mode: 'tunable',
      hosts: [...THREE, ...Object.values(COORDINATORS)],
      read: 2,
      write: 3,
      dynamo: { ...QUIET_DYNAMO, n: 3, coordinator: 'outside' },
    },
  },
  clients: Object.entries(COORDINATORS).map(([id, host]) => ({
    id,
    site: host,
    host,
    service: 'main',
    key: 'wallet',
    access: constant(0.1),
    deadline: TIMEOUT,
  })),
};

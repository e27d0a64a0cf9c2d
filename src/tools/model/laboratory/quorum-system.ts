/**
 * An idealized quorum system, as research papers model it: each replica is one hop from the
 * coordinator, with no processing time, disk, repair or failures. One client writes and others read
 * back.
 */
import { SECOND } from '../../../engine/model.ts';
import type { Micros } from '../../../engine/model.ts';
import type { DynamoScenarioSettings } from '../../../engine/protocol/dynamo/settings-schema.ts';
import type {
  ClassLatencies,
  ClientSettings,
  LatencySpec,
  Scenario,
} from '../../../engine/scenario/types.ts';

/** The longest allowed timer, used to disable timers that must not fire during a run. */
const NEVER = 3600 * SECOND;
/**
 * The time between writes, which is longer than the slowest message takes. Idle time costs nothing
 * to simulate.
 */
const GAP = 10 * SECOND;

export interface QuorumSystem {
  readonly name: string;
  readonly replicationFactor: number;
  readonly readQuorum: number;
  readonly writeQuorum: number;
  /** One-way latency between coordinator and replica. `latencyByClass` overrides it by message class. */
  readonly latency: LatencySpec;
  readonly latencyByClass?: ClassLatencies;
  readonly fanout: 'all' | 'random-quorum';
  /** One entry per reading client: how long it waits after a write is acknowledged before it reads, in µs. */
  readonly readAfter: readonly Micros[];
  readonly writeCount: number;
}

const SILENT: DynamoScenarioSettings = {
  coordinator: 'outside',
  hintedHandoff: false,
  antiEntropyInterval: 0,
  hintInterval: NEVER,
  heartbeat: NEVER,
  suspectAfter: NEVER,
  writeTimeout: GAP - 1000,
  readTimeout: GAP - 1000,
};

export function quorumSystemScenario(system: QuorumSystem): Scenario {
  const {
    name,
    replicationFactor: replicaCount,
    readQuorum,
    writeQuorum,
    latency,
    latencyByClass,
    fanout,
    readAfter,
    writeCount,
  } = system;
  const replicas = Array.from({ length: replicaCount }, (_, index) => `copy-${index + 1}`);
  const places = ['coordinator', ...replicas];
  const duration = (writeCount + 1) * GAP;
  const client = {
    site: 'coordinator',
    service: 'main',
    host: 'coordinator',
    access: { kind: 'constant', micros: 1 },
    deadline: GAP - 1000,
  } as const satisfies Partial<ClientSettings>;
  return {
    version: 1,
    name,
    duration,
    detectionDelay: 0,
    sites: places.map((id, index) => ({ id, lon: 72 + index / 10, lat: 19 })),
    fibres: replicas.map((id) => ({
      id: `to-${id}`,
      a: 'coordinator',
      b: id,
      latency,
      ...(latencyByClass && { classes: latencyByClass }),
    })),
    hosts: places.map((id) => ({ id, site: id })),
    services: {
      main: {
        mode: 'tunable',
        hosts: places,
        initial: { wallet: 0 },
        read: readQuorum,
        write: writeQuorum,
        readRepair: 'off',
        dynamo: { ...SILENT, readFanout: fanout, writeFanout: fanout },
      },
    },
    clients: [
      { id: 'writer', ...client, workload: writingOf(duration) },
      ...readAfter.map((after, index) => ({
        id: `reader-${index + 1}`,
        ...client,
        follows: { client: 'writer', after },
      })),
    ],
    cuts: [],
    timeline: [],
  };
}

const writingOf = (duration: Micros): ClientSettings['workload'] & object => ({
  kind: 'open-loop',
  gapMin: GAP,
  gapMax: GAP,
  start: 0,
  end: duration - GAP,
  keys: ['wallet'],
  readShare: 0,
  payMin: 1,
  payMax: 1_000_000,
  blind: true,
});

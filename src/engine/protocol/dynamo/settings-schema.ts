import * as v from 'valibot';
import { fieldConflictFailure } from '../../validation/checks.ts';
import type { ValidationFailure } from '../../validation/checks.ts';
import {
  integerInRange,
  microsInRange,
  timerSchema,
  timerOrOffSchema,
} from '../../validation/fields.ts';
import { LIMITS } from '../../validation/limits.ts';
import { validationFailure } from '../../validation/problem.ts';
import type { AreTypesIdentical } from '../../validation/same-type.ts';
import type { Micros } from '../../model.ts';
import type { ProtocolSetup } from '../record.ts';
import { DYNAMO_BUGS } from './types.ts';
import type { DynamoBug, Percentile } from './types.ts';
import { validatePaxosSettings } from './paxos/check.ts';
import { coordinatorOnlyReplicas } from './resolve-config.ts';

/** A scenario's Dynamo settings. Defaults are in config.ts; times are in microseconds. */
export interface DynamoScenarioSettings {
  /** The replication factor. By default, every replica stores every key. */
  n?: number;
  /**
   * The replication factor in each region, to be set instead of `n` (Cassandra's
   * NetworkTopologyStrategy).
   */
  perRegion?: number;
  hintedHandoff?: boolean;
  hintInterval?: Micros;
  /**
   * When a replica hands off its hints (writes that it keeps for an unreachable replica). With
   * `interval`, it does so only on a timer. With `return` (the default), it also does so as soon as
   * the other replica is back up.
   */
  handOffAt?: 'return' | 'interval';
  hintWindow?: Micros;
  antiEntropyInterval?: Micros; // 0 disables anti-entropy.
  /** How long a coordinator waits for acknowledgements. */
  writeTimeout?: Micros;
  readTimeout?: Micros;
  /** A replica that is silent for this long is suspected to be down. */
  suspectAfter?: Micros;
  /**
   * How a replica detects unresponsive peers. If true, it keeps one timer per peer, and restarts
   * the timer on every message from that peer. The peer is suspected when its timer fires. If
   * false, the replica checks all peers whenever it sends its heartbeats.
   */
  suspectByTimer?: boolean;
  heartbeat?: Micros;
  timestampSource?: 'coordinator' | 'client';
  /**
   * If true, a coordinator timestamps a write from its clock alone. If the coordinator already
   * stores a version with a later timestamp, the new write then loses to that version.
   */
  rawTimestamps?: boolean;
  /**
   * If true, a replica forgets its last issued timestamp when it restarts. If its clock was set
   * back, new writes then get older timestamps than earlier writes. Cassandra behaves this way,
   * because it keeps that timestamp only in memory (`ClientState.lastTimestampMicros`).
   */
  volatileTimestamps?: boolean;
  /**
   * If true, an update of a CRDT reads only the coordinator's own replica, as a counter update does
   * in Cassandra.
   */
  localUpdates?: boolean;
  /**
   * Which replica coordinates a request. With `any-replica` (the default), it is the replica that
   * the client contacts. With `member`, it is one of the key's owners. With `outside`, it is the
   * contacted host, which then stores no data.
   */
  coordinator?: 'member' | 'any-replica' | 'outside';
  /**
   * How long a read or a blocking read repair waits before trying more replicas. If this is absent
   * or 0, no more replicas are tried. A string such as "99p" (from "50p" to "99.9p") means that
   * percentile of the coordinator's recent read latencies.
   */
  speculativeRetry?: Micros | Percentile;
  /** How long a read or a write waits before asking every replica that has not answered. Absent or 0 means never. */
  hedgeAfter?: Micros;
  /**
   * Which replicas to contact. `all` contacts every live replica. `quorum` contacts just enough
   * replicas, nearest first. `random-quorum` contacts just enough, chosen at random for each
   * operation. The default is `quorum` for reads and `all` for writes.
   */
  readFanout?: 'all' | 'quorum' | 'random-quorum';
  writeFanout?: 'all' | 'quorum' | 'random-quorum';
  /**
   * When the commit log is synced. With `batch` (the default), a write is synced before it is
   * acknowledged. With `periodic`, it is synced later, so a crash may lose acknowledged writes.
   */
  commitLog?: 'batch' | 'periodic';
  /** Sync interval of a periodic commit log. */
  commitLogInterval?: Micros; // Default: 10 s, as in Cassandra.
  /**
   * If true, each reply says how stale its data can be at most. This requires every replica to store every key, and
   * makes replicas sync to disk before each acknowledgement.
   */
  reportsStaleness?: boolean;
  /** A replica refuses reads and updates if its data may be older than this. Absent means no limit. */
  maxAge?: Micros;
  /**
   * The longest time that a Paxos proposer waits after losing to a higher ballot. The actual wait
   * is random. If this is absent, the backoff is exponential, and measured in round trips.
   */
  contentionBackoff?: Micros;
  /**
   * How long Paxos keeps trying new ballots for a request, counted from the request's arrival. If
   * this is absent, Paxos keeps trying until `writeTimeout`.
   */
  contentionTimeout?: Micros;
  /**
   * What a Paxos coordinator does if only a minority accepts its proposal: it tries again (the
   * default), or answers `unknown`.
   */
  partialAccept?: 'retry' | 'unknown';
  bug?: DynamoBug;
}

const percentile = v.pipe(
  v.string(),
  v.regex(/^[5-9]\d(\.\d)?p$/, 'patience'),
) as v.GenericSchema<Percentile>;
const fanout = v.picklist(['all', 'quorum', 'random-quorum']);

export const dynamoSettingsSchema = v.strictObject({
  n: v.exactOptional(integerInRange(1, LIMITS.hosts)),
  perRegion: v.exactOptional(integerInRange(1, LIMITS.hosts)),
  hintedHandoff: v.exactOptional(v.boolean()),
  hintInterval: v.exactOptional(timerSchema),
  handOffAt: v.exactOptional(v.picklist(['return', 'interval'])),
  hintWindow: v.exactOptional(microsInRange(0, LIMITS.duration)),
  antiEntropyInterval: v.exactOptional(timerOrOffSchema),
  writeTimeout: v.exactOptional(timerSchema),
  readTimeout: v.exactOptional(timerSchema),
  suspectAfter: v.exactOptional(timerSchema),
  suspectByTimer: v.exactOptional(v.boolean()),
  heartbeat: v.exactOptional(timerSchema),
  timestampSource: v.exactOptional(v.picklist(['coordinator', 'client'])),
  localUpdates: v.exactOptional(v.boolean()),
  rawTimestamps: v.exactOptional(v.boolean()),
  volatileTimestamps: v.exactOptional(v.boolean()),
  coordinator: v.exactOptional(v.picklist(['member', 'any-replica', 'outside'])),
  speculativeRetry: v.exactOptional(v.union([timerOrOffSchema, percentile], 'patience')),
  hedgeAfter: v.exactOptional(timerOrOffSchema),
  readFanout: v.exactOptional(fanout),
  writeFanout: v.exactOptional(fanout),
  commitLog: v.exactOptional(v.picklist(['batch', 'periodic'])),
  commitLogInterval: v.exactOptional(timerSchema),
  reportsStaleness: v.exactOptional(v.boolean()),
  maxAge: v.exactOptional(timerSchema),
  contentionBackoff: v.exactOptional(timerSchema),
  contentionTimeout: v.exactOptional(timerSchema),
  partialAccept: v.exactOptional(v.picklist(['retry', 'unknown'])),
  bug: v.exactOptional(v.picklist(DYNAMO_BUGS)),
});

true satisfies AreTypesIdentical<
  v.InferOutput<typeof dynamoSettingsSchema>,
  DynamoScenarioSettings
>;

/**
 * Rejects the staleness settings (`reportsStaleness`, `maxAge`) unless every host stores every key,
 * which staleness tracking requires.
 */
function checkStalenessSettings(
  { settings, hosts }: ProtocolSetup,
  path: string,
): ValidationFailure | null {
  const { reportsStaleness, maxAge, n, perRegion, coordinator } =
    settings as DynamoScenarioSettings;
  const boundSetting =
    reportsStaleness === true ? 'reportsStaleness' : maxAge !== undefined && 'maxAge';
  const partialSetting =
    (perRegion !== undefined && 'perRegion') ||
    (n !== undefined && n < hosts.length && 'n') ||
    (coordinator === 'outside' && 'coordinator');
  if (boundSetting === false || partialSetting === false) return null;
  return fieldConflictFailure(
    `${path}.dynamo.${boundSetting}`,
    'either',
    `${path}.dynamo.${partialSetting}`,
  );
}

const tooMany = (path: string, level: number, of: number): ValidationFailure =>
  validationFailure('too-many-copies', path, { level, of });

export function validateDynamoSettings(
  setup: ProtocolSetup,
  path: string,
): ValidationFailure | null {
  const { n, perRegion } = setup.settings as DynamoScenarioSettings;
  const outside = coordinatorOnlyReplicas(setup);
  const regions = setup.regions().filter((_, replica) => !outside.includes(replica));
  if (regions.length === 0)
    return fieldConflictFailure(`${path}.dynamo.coordinator`, 'nobody-keeps', `${path}.hosts`);
  if (perRegion !== undefined) {
    if (n !== undefined)
      return fieldConflictFailure(`${path}.dynamo.perRegion`, 'either', `${path}.dynamo.n`);
    const fewest = Math.min(...hostsPerRegion(regions).values());
    if (perRegion > fewest) return tooMany(`${path}.dynamo.perRegion`, perRegion, fewest);
  }
  const replicaCount =
    perRegion === undefined ? (n ?? regions.length) : perRegion * hostsPerRegion(regions).size;
  if (replicaCount > regions.length)
    return tooMany(`${path}.dynamo.n`, replicaCount, regions.length);
  const aged = checkStalenessSettings(setup, path);
  if (aged) return aged;
  for (const field of ['read', 'write'] as const) {
    const level = setup[field];
    if (typeof level === 'number' && level > replicaCount) {
      return tooMany(`${path}.${field}`, level, replicaCount);
    }
  }
  return validatePaxosSettings(setup, path);
}

export function hostsPerRegion(regions: readonly string[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const region of regions) counts.set(region, (counts.get(region) ?? 0) + 1);
  return counts;
}

/**
 * The safety and liveness properties that random runs check for the Dynamo-style protocol. Most
 * properties hold only under certain settings. In each property, the function `given` says whether
 * it applies to a run, and the function `holds` checks it.
 */

import { INITIAL_STAMP, compareStamps } from '../../../../engine/causality/stamp.ts';
import type { Stamp } from '../../../../engine/causality/stamp.ts';
import { judgeLinearizable } from '../../../../engine/checker/search/judge.ts';
import { freshnessTimeOf } from '../../../../engine/history/as-of.ts';
import { recordedEventsOf } from '../../../../engine/history/recorded-events.ts';
import type { RecordedEvent } from '../../../../engine/history/recorded.ts';
import { INITIAL_VERSION_ID } from '../../../../engine/model.ts';
import type { Key, VersionId } from '../../../../engine/model.ts';
import { quorumRequirementFor } from '../../../../engine/protocol/dynamo/levels.ts';
import type { QuorumRequirement } from '../../../../engine/protocol/dynamo/levels.ts';
import { regionLookupFor } from '../../../../engine/protocol/dynamo/placement.ts';
import {
  minQuorumOverlap,
  preferenceListForConfig,
} from '../../../../engine/protocol/dynamo/quorum-math.ts';
import type { DynamoJournalRecord } from '../../../../engine/protocol/dynamo/types.ts';
import { resolveDynamoConfig } from '../../../../engine/protocol/dynamo/resolve-config.ts';
import type { DynamoScenarioSettings } from '../../../../engine/protocol/dynamo/settings-schema.ts';
import { protocolSetup } from '../../../../engine/scenario/protocol-setup.ts';
import { hasCrdtKeys } from '../../../../engine/scenario/kinds.ts';
import type { Simulation } from '../../../../engine/simulation/simulation.ts';
import type { ConsistencyLevelName } from '../../../../engine/scenario/types.ts';
import { countMissingCrdtUpdates } from '../../../../engine/money/missing.ts';
import { isAvailableAfterRecovery, propertyBuildersFor } from '../property.ts';
import type { SwarmConditions, SwarmObservation, SwarmProperty } from '../property.ts';

const dynamoSettings = ({ service }: SwarmConditions): DynamoScenarioSettings =>
  service.settings.dynamo ?? {};

/**
 * Returns true if read-your-writes and monotonic reads held for every client. The other session
 * guarantees are not checked, because other clients' writes may arrive out of order.
 */
const ownWritesStayed = ({ simulation }: SwarmObservation): boolean =>
  simulation.scenario.clients.every((_, client) => {
    const session = simulation.session(client);
    const broken = session['read-your-writes'].violations + session['monotonic-reads'].violations;
    return broken === 0;
  });

const noSkew = ({ scenario, faults }: SwarmConditions): boolean =>
  !faults.has('skew') &&
  scenario.hosts.every(
    ({ clockOffset = 0, clockDrift = 0 }) => clockOffset === 0 && clockDrift === 0,
  );
const noRetries = ({ scenario }: SwarmConditions): boolean =>
  scenario.clients.every(({ retries = 0 }) => retries === 0);

/**
 * Returns true if no client resends on timeout, so that each reply belongs to the client's last
 * attempt.
 */
const noResends = ({ scenario }: SwarmConditions): boolean =>
  scenario.clients.every(({ retryAfter }) => retryAfter === undefined);

function refusedHadNoEffect({ simulation }: SwarmObservation): boolean {
  return simulation.history.every(({ seen }) => {
    const made = seen && simulation.operation(seen.id);
    return made?.outcome !== 'failed';
  });
}

/**
 * Returns true if, once an update has completed, no later read returns the version that the update
 * replaced.
 */
function replacedWhatTheySaw({ simulation }: SwarmObservation): boolean {
  const replacedAt = new Map<string, number>();
  const named = (key: Key, version: VersionId): string => `${key}/${version}`;
  for (const { op, outcome, seen, finishedIndex } of simulation.history) {
    if (op.f !== 'update' || outcome !== 'ok' || !seen) continue;
    const name = named(op.key, seen.id);
    replacedAt.set(name, Math.min(finishedIndex, replacedAt.get(name) ?? Infinity));
  }
  return simulation.history.every(({ op, outcome, seen, invokedIndex }) => {
    if (op.f !== 'read' || outcome !== 'ok' || !seen) return true;
    return invokedIndex < (replacedAt.get(named(op.key, seen.id)) ?? Infinity);
  });
}

/**
 * Returns, for each version, the distinct timestamps that coordinators assigned to it, in ascending
 * order.
 */
function stampsByVersion({ replicas }: Simulation): ReadonlyMap<VersionId, readonly Stamp[]> {
  const dates = new Map<VersionId, readonly Stamp[]>();
  for (const { journal } of replicas) {
    for (const record of journal as readonly DynamoJournalRecord[]) {
      if (record.kind !== 'applied') continue;
      const { value, stamp } = record.version;
      const known = dates.get(value.id) ?? [];
      const isKnown = known.some((date) => compareStamps(date, stamp) === 0);
      if (!isKnown) dates.set(value.id, [...known, stamp].toSorted(compareStamps));
    }
  }
  return dates;
}

/**
 * Returns true if every write took effect with only one timestamp. A retry that was applied again
 * would add a second timestamp.
 */
const tookEffectOnce = ({ simulation }: SwarmObservation): boolean =>
  [...stampsByVersion(simulation).values()].every(({ length }) => length === 1);

/**
 * Returns true if reads never went back in time: once a read has completed, no later read returns
 * an older version.
 */
function neverWentBack({ simulation }: SwarmObservation): boolean {
  const dates = stampsByVersion(simulation);
  const reads = simulation.history.filter(({ op, outcome }) => op.f === 'read' && outcome === 'ok');
  const over = reads.toSorted((a, b) => a.finishedIndex - b.finishedIndex);
  const newest = new Map<Key, Stamp>();
  let next = 0;
  return reads.every(({ op: { key }, seen, invokedIndex }) => {
    for (; over[next]!.finishedIndex < invokedIndex; next++) {
      const { op, seen: returned } = over[next]!;
      const [date = INITIAL_STAMP] = dates.get(returned!.id) ?? [];
      if (compareStamps(date, newest.get(op.key) ?? INITIAL_STAMP) > 0) newest.set(op.key, date);
    }
    // Look up the timestamp (`date`) of the version that was read. A retried write can have
    // several, so use the newest. An older one could make a fresh read look stale.
    const date = dates.get(seen!.id)?.at(-1) ?? INITIAL_STAMP;
    return compareStamps(date, newest.get(key) ?? INITIAL_STAMP) >= 0;
  });
}

/** Returns true if no read was staler than the bound that it reported. */
function withinReportedStaleness({ simulation }: SwarmObservation): boolean {
  const dates = stampsByVersion(simulation);
  const answers = simulation.history.filter(({ outcome }) => outcome === 'ok');
  const over = answers.toSorted((a, b) => a.finishedAt - b.finishedAt);
  const dated = answers.flatMap((record) => {
    const at = freshnessTimeOf(record);
    return at === undefined ? [] : [{ at, record }];
  });
  const newest = new Map<Key, Stamp>();
  let next = 0;
  return dated
    .toSorted((a, b) => a.at - b.at)
    .every(({ at, record: { op, seen } }) => {
      for (; next < over.length && over[next]!.finishedAt < at; next++) {
        const { id, op: before, seen: returned } = over[next]!;
        const [date = INITIAL_STAMP] = dates.get(before.f === 'read' ? returned!.id : id) ?? [];
        if (compareStamps(date, newest.get(before.key) ?? INITIAL_STAMP) > 0)
          newest.set(before.key, date);
      }
      // Look up the timestamp (`date`) of the version that was read. A retried write can have
      // several, so use the newest. An older one could make a fresh read look stale.
      const date = dates.get(seen!.id)?.at(-1) ?? INITIAL_STAMP;
      return compareStamps(date, newest.get(op.key) ?? INITIAL_STAMP) >= 0;
    });
}

/** Returns a sample key's replicas, and the read and write quorums required in each region. */
function quorumsOf({ service, scenario }: SwarmConditions) {
  const config = resolveDynamoConfig(protocolSetup(service, scenario));
  const { owners } = preferenceListForConfig(config, '');
  const region = regionLookupFor(config);
  const regions = [...new Set(config.members.map(region))];
  const asked = (level: ConsistencyLevelName | number): QuorumRequirement[] =>
    regions.map((local) => quorumRequirementFor(level, owners, region, local));
  return { owners, writes: asked(config.write), reads: asked(config.read) };
}

/**
 * Returns true if every quorum of kind `first` overlaps every quorum of kind `second`. That is
 * never the case for sloppy quorums.
 */
function quorumsIntersect(
  conditions: SwarmConditions,
  first: 'reads' | 'writes',
  second: 'reads' | 'writes',
): boolean {
  const { owners, ...asked } = quorumsOf(conditions);
  const meet = (quorum: QuorumRequirement, other: QuorumRequirement): boolean =>
    minQuorumOverlap(quorum, other, owners.length) > 0;
  return (
    conditions.service.quorum === 'strict' &&
    asked[first].every((quorum) => asked[second].every((other) => meet(quorum, other)))
  );
}

/** Returns true if every read quorum overlaps every write quorum (R + W > N). */
const quorumsMeet = (conditions: SwarmConditions): boolean =>
  quorumsIntersect(conditions, 'writes', 'reads');

const canBeMet = (conditions: SwarmConditions): boolean => {
  const { writes, reads } = quorumsOf(conditions);
  return [...writes, ...reads]
    .flat()
    .every(({ requiredCount, replicaCount }) => requiredCount <= replicaCount);
};

/**
 * Returns true if a replica that missed a write is certain to be repaired. Anti-entropy always
 * ensures that. Hinted handoff ensures it only if the run has no crashes and no mode switches,
 * because both can lose hints.
 */
const repairs = (conditions: SwarmConditions): boolean => {
  const { antiEntropyInterval = 1, hintedHandoff } = dynamoSettings(conditions);
  const forgets = conditions.faults.has('crash') || conditions.faults.has('switch');
  return antiEntropyInterval > 0 || (hintedHandoff !== false && !forgets);
};

/**
 * Returns true if all requests for a key go through the same Paxos group. LOCAL_SERIAL runs a
 * separate group in each region, so it qualifies only if clients send requests to a single region.
 */
function hasOnePaxos({ service, scenario }: SwarmConditions): boolean {
  if (service.read !== service.write) return false;
  if (service.write !== 'LOCAL_SERIAL') return service.write === 'SERIAL';
  const setup = protocolSetup(service, scenario);
  return new Set(setup.asked().map((replica) => setup.regions()[replica])).size <= 1;
}

/**
 * Returns true if the offline checker proves the history linearizable, and false if it disproves
 * that or gives up.
 */
function isLinearizable({ simulation }: SwarmObservation): boolean {
  const events: RecordedEvent[] = [];
  for (const record of simulation.history) {
    const [invocation, completion] = recordedEventsOf(record);
    events[record.invokedIndex] = invocation;
    if (completion) events[record.finishedIndex] = completion;
  }
  const history = {
    id: 'swarm',
    model: 'update-register',
    init: INITIAL_VERSION_ID,
    events,
  } as const;
  return judgeLinearizable(history, { explained: false }).verdict === 'ok';
}

const { safety, liveness } = propertyBuildersFor('dynamo');

export const DYNAMO_PROPERTIES: readonly SwarmProperty[] = [
  safety('serial-is-linearizable', { given: hasOnePaxos, holds: isLinearizable }),
  safety('quorum-reads-are-fresh', {
    given: (conditions) =>
      quorumsMeet(conditions) &&
      noSkew(conditions) &&
      noRetries(conditions) &&
      dynamoSettings(conditions).commitLog !== 'periodic',
    holds: ({ simulation: { history, requests } }) =>
      !history.some(({ id }) => requests.measurer.missedNewerWrite(id)),
  }),
  safety('reads-never-go-back', {
    // This property holds if any two read quorums intersect and a read repairs its whole quorum before replying.
    given: (conditions) =>
      quorumsIntersect(conditions, 'reads', 'reads') &&
      conditions.service.readRepair === 'blocking' &&
      dynamoSettings(conditions).commitLog !== 'periodic',
    holds: neverWentBack,
  }),
  safety('changes-replace-what-they-saw', {
    // This property holds even with clock skew, because the coordinator gives each write a later
    // timestamp than the version that it read.
    given: (conditions) =>
      quorumsMeet(conditions) &&
      noRetries(conditions) &&
      dynamoSettings(conditions).timestampSource !== 'client' &&
      dynamoSettings(conditions).rawTimestamps !== true &&
      dynamoSettings(conditions).commitLog !== 'periodic',
    holds: replacedWhatTheySaw,
  }),
  safety('own-writes-stay', {
    // This property needs each client to be served by its local replica. So it is checked only in AP mode, with the key
    // on every host, no crashes and no clock skew.
    given: (conditions) =>
      conditions.service.mode === 'ap' &&
      quorumsOf(conditions).owners.length === conditions.service.hosts.length &&
      !conditions.faults.has('crash') &&
      noSkew(conditions),
    holds: ownWritesStayed,
  }),
  safety('refused-had-no-effect', { given: noResends, holds: refusedHadNoEffect }),
  safety('changes-happen-once', {
    // A write is applied at most once only if retries are deduplicated. Paxos always deduplicates
    // them. A fixed coordinator does so only if the run has no crashes.
    given: (conditions) =>
      hasOnePaxos(conditions) ||
      (!conditions.faults.has('crash') && dynamoSettings(conditions).coordinator !== 'member'),
    holds: tookEffectOnce,
  }),
  safety('no-older-than-told', {
    // Exclude clock drift, because a slow clock underestimates staleness. Clock offsets are harmless.
    given: (conditions) =>
      dynamoSettings(conditions).reportsStaleness === true &&
      conditions.scenario.hosts.every(({ clockDrift = 0 }) => clockDrift === 0),
    holds: withinReportedStaleness,
  }),
  safety('same-knowledge-same-answer', {
    merging: true,
    given: () => true,
    holds: ({ simulation }) => !simulation.measures().unlike,
  }),
  liveness('nothing-lost', {
    given: (conditions) => hasCrdtKeys(conditions.service.settings) && repairs(conditions),
    holds: ({ simulation }) => countMissingCrdtUpdates(simulation) === 0,
  }),
  liveness('copies-agree', {
    given: repairs,
    afterSwitch: true,
    holds: ({ simulation }) => simulation.measures().convergedAt !== null,
  }),
  liveness('hints-drain', {
    given: (conditions) => dynamoSettings(conditions).hintedHandoff !== false,
    afterSwitch: true,
    holds: ({ simulation }) => simulation.measures().hints.length === 0,
  }),
  liveness('answers-again', {
    given: canBeMet,
    afterSwitch: true,
    holds: isAvailableAfterRecovery,
  }),
];

/** Behaviour changes between engine revisions, and which runs each one affects. */
import type { Kind } from '../datatypes/record.ts';
import { LIMITS } from '../validation/limits.ts';
import { protocolSetup } from '../scenario/protocol-setup.ts';
import { mergesAny } from '../scenario/kinds.ts';
import { fullEngineParts } from '../simulation/parts.ts';
import { protocolNamed } from '../simulation/plain-parts.ts';
import { resolveService, resolveServiceInMode } from '../scenario/presets.ts';
import type { ResolvedService } from '../scenario/presets.ts';
import type { Intervention, KeySettings, Scenario } from '../scenario/types.ts';

interface ReplayedRun {
  readonly scenario: Scenario;
  /** The scenario's timeline and the user's interventions. */
  readonly interventions: readonly Intervention[];
  /** The resolved settings of each service. A service that switched mode during the run appears once per mode. */
  readonly services: readonly ResolvedService[];
}

/** Returns a function that tests whether a run is affected by the engine bug fix called `name`. */
const corrected =
  (name: string) =>
  ({ scenario, services }: ReplayedRun): boolean =>
    services.some((service) =>
      protocolNamed(fullEngineParts, service.protocol).corrected?.[name]?.(
        protocolSetup(service, scenario),
        scenario.duration,
      ),
    );

const logged = ({ services }: ReplayedRun): readonly ResolvedService[] =>
  services.filter(({ protocol }) => protocolNamed(fullEngineParts, protocol).agreesBy === 'log');

/** True if a service that runs Raft at some time switches its mode after a crash, a pause or a takeover. */
function switchesAfterFault(played: ReplayedRun): boolean {
  const { interventions } = played;
  return logged(played).some(({ id, settings }) => {
    const switches = interventions.filter((act) => act.kind === 'switch' && act.service === id);
    const faults = interventions.filter(
      (act) =>
        act.kind === 'crash' ||
        act.kind === 'pause' ||
        (act.kind === 'takeover' && act.service === id),
    );
    const hasAutomaticTakeover = settings.policy?.rules.some(({ takeover }) => takeover) === true;
    return switches.some(({ at }) => hasAutomaticTakeover || faults.some((one) => one.at <= at));
  });
}

/** True if a service that starts under Raft switches its mode, in a scenario with a workload of blind writes. */
const leavesLogWithBlindWrites = (played: ReplayedRun): boolean =>
  played.scenario.clients.some(({ workload }) => workload?.blind) &&
  played.interventions.some(
    (act) =>
      act.kind === 'switch' &&
      logged(played).includes(played.services.find(({ id }) => id === act.service)!),
  );

const hasDisks = ({ scenario, interventions }: ReplayedRun): boolean =>
  scenario.hosts.some(({ disk }) => disk !== undefined) ||
  interventions.some((act) => act.kind === 'set' && act.path.endsWith('.disk'));

const retriesWithSameId = ({ scenario, services }: ReplayedRun): boolean =>
  scenario.clients.some(({ retries = 0 }) => retries > 0) ||
  services.some(({ settings }) => settings.retry?.id === 'same');

function mayHideLoss(played: ReplayedRun): boolean {
  const hasSwitch = played.interventions.some(({ kind }) => kind === 'switch');
  return played.services
    .filter((service) => !logged(played).includes(service))
    .some(
      ({ hosts, settings }) =>
        retriesWithSameId(played) ||
        (hasSwitch && (settings.dynamo?.n ?? hosts.length) < hosts.length),
    );
}

/** True if a service that has switched before may switch from a log to fewer owners than hosts. */
const returnsToFewerOwners = (played: ReplayedRun): boolean =>
  played.services.some(
    ({ id, hosts, settings }) =>
      ((settings.dynamo?.n ?? hosts.length) < hosts.length ||
        settings.dynamo?.perRegion !== undefined) &&
      logged(played).some((one) => one.id === id) &&
      played.interventions.filter((act) => act.kind === 'switch' && act.service === id).length > 1,
  );

const mayTakeOver = (played: ReplayedRun): boolean =>
  played.interventions.some(({ kind }) => kind === 'takeover') ||
  logged(played).some(({ settings }) => settings.policy?.rules.some(({ takeover }) => takeover));

/** True if a retry may reach a coordinator that does not know the first attempt. A replay narrows this down. */
const mayRetryElsewhere = (played: ReplayedRun): boolean =>
  logged(played).length < played.services.length && retriesWithSameId(played);

const keysOf = ({ settings }: ResolvedService): readonly KeySettings[] =>
  Object.values(settings.keys ?? {});
const hasKeys =
  (holds: (keys: KeySettings) => boolean) =>
  ({ services }: ReplayedRun): boolean =>
    services.flatMap(keysOf).some(holds);

const merging = (played: ReplayedRun): readonly ResolvedService[] =>
  played.services.filter(
    (service) => !logged(played).includes(service) && mergesAny(service.settings),
  );

/** A key of any data type can hold at least this many entries before it reaches a size limit. */
const GUARANTEED_ENTRIES = 500;

/** True if the run might bring a key to its size limit. Each character of text counts as one change. */
function mayFill(
  { scenario, interventions }: ReplayedRun,
  { id, settings }: ResolvedService,
): boolean {
  const kindOf = fullEngineParts.kindsOf(settings);
  const asked = new Map<string, number>();
  const count = (key: string, more: number) => asked.set(key, (asked.get(key) ?? 0) + more);
  for (const { service, workload } of scenario.clients) {
    if (service !== id || !workload) continue;
    const { start, end = LIMITS.played, gapMin, rush, keys } = workload;
    const rushed = rush ? (rush.end - rush.start) * rush.times : 0;
    for (const key of keys) count(key, (end - start + rushed) / gapMin);
  }
  for (const act of interventions) {
    if (act.kind !== 'invoke' || act.act.kind !== 'change') continue;
    const { key, change } = act.act;
    count(key, change.kind === 'act' ? String(change.fields['text'] ?? ' ').length : 1);
  }
  const isSized = ({ name, limited }: Kind): boolean => limited !== undefined && name !== 'shares';
  return [...asked].some(([key, most]) => most > GUARANTEED_ENTRIES && isSized(kindOf(key)));
}

function isRead({ scenario, interventions }: ReplayedRun, { id }: ResolvedService): boolean {
  const scripted = new Set(
    interventions.flatMap((act) =>
      act.kind === 'invoke' && act.act.kind === 'check' ? act.client : [],
    ),
  );
  return scenario.clients.some(
    ({ id: client, service, workload, follows }) =>
      service === id &&
      (scripted.has(client) || follows !== undefined || (workload?.readShare ?? 0) > 0),
  );
}

function mayHaveSoleVoter(
  { interventions }: ReplayedRun,
  { id, hosts, settings }: ResolvedService,
): boolean {
  const byOperator = interventions.flatMap((act) => {
    if (!('service' in act) || act.service !== id || act.kind === 'switch') return [];
    if (act.kind === 'members') return [act.hosts];
    return act.hosts || act.kind === 'takeover' ? [[act.host, ...(act.hosts ?? [])]] : [];
  });
  const byPolicy = (settings.policy?.rules ?? []).flatMap(({ members, takeover }) =>
    members || takeover ? [members ?? []] : [],
  );
  return [settings.raft?.members ?? hosts, ...byOperator, ...byPolicy].some(
    (voters) => new Set(voters).size <= 1,
  );
}

/**
 * Changes in engine behaviour. `sinceRevision` is the revision that introduced a change, and `affects` tests whether
 * the change affects a given run.
 */
const DIFFERENCES = {
  /** Since engine revision 2, moving a client to another host (`move`) also relocates it to that host's site. */
  'moved-phones': {
    sinceRevision: 2,
    affects: ({ interventions }) => interventions.some(({ kind }) => kind === 'move'),
  },
  /** Since revision 3, a coordinator that queries only some replicas picks those with the lowest measured RTT. */
  'nearest-copies': { sinceRevision: 3, affects: corrected('nearest-copies') },
  /**
   * Since engine revision 3, stored hints never expire. The hint window only stops new hints for a replica that has
   * been down too long.
   */
  'kept-notes': { sinceRevision: 3, affects: corrected('kept-notes') },
  /** Since engine revision 3, some modes default to blocking read repair. */
  'repair-first': {
    sinceRevision: 3,
    affects: ({ services }) =>
      services.some(
        ({ readRepair, settings }) =>
          readRepair === 'blocking' && settings.readRepair === undefined,
      ),
  },
  /** Since revision 3, messages lost on a link are retransmitted. */
  'sent-again': {
    sinceRevision: 3,
    affects: ({ scenario, interventions }) =>
      scenario.fibres.some(({ loss }) => loss !== undefined && loss > 0) ||
      interventions.some(
        (act) => act.kind === 'storm' || (act.kind === 'set' && act.path.endsWith('.loss')),
      ),
  },
  /** Since revision 3, a Raft leader that is the sole voter does not step down. */
  'lone-leader': {
    sinceRevision: 3,
    affects: (played) =>
      logged(played).some((service) => {
        const { deciders } = protocolNamed(fullEngineParts, service.protocol);
        return deciders(protocolSetup(service, played.scenario), '').length === 1;
      }),
  },
  /**
   * Since revision 4, the `asShipped` option (real databases' defaults) makes hinted handoff run on a timer. Before,
   * hints were delivered as soon as their target replica was reachable again.
   */
  'notes-in-turn': { sinceRevision: 4, affects: corrected('notes-in-turn') },
  /** Since revision 3, a Raft leader writes to disk in parallel with its followers. */
  'disks-together': {
    sinceRevision: 3,
    affects: (played) => logged(played).length > 0 && hasDisks(played),
  },
  /** Since engine revision 5, a coordinator writes a CRDT change to its disk before sending it to other replicas. */
  'disk-first': {
    sinceRevision: 5,
    affects: (played) => merging(played).length > 0 && hasDisks(played),
  },
  /** Since revision 5, a CRDT change is attributed to the replica that made it, even if clients set the timestamps. */
  'merged-by-replica': {
    sinceRevision: 5,
    affects: (played) =>
      merging(played).some(({ settings }) => settings.dynamo?.stamp === 'client'),
  },
  /**
   * Since engine revision 5, a request that exceeds a replica's spending or stock limit has the outcome `failed`. This
   * includes an `add` of a negative amount.
   */
  'limits-fail': {
    sinceRevision: 5,
    affects: hasKeys(
      ({ kind, join, limit }) =>
        kind === 'shares' || kind === 'terminal' || (join === 'merge' && limit !== undefined),
    ),
  },
  /** Since engine revision 5, a change to a key that has reached its size limit fails with the reason `size-limit`. */
  'size-limit': {
    sinceRevision: 5,
    affects: (played) => played.services.some((service) => mayFill(played, service)),
  },
  /** Since engine revision 5, two-phase commit tells the payer when a payment fails for insufficient funds. */
  'two-phase-funds': { sinceRevision: 5, affects: hasKeys(({ kind }) => kind === 'two-phase') },
  /** Since revision 5, a half-open circuit breaker lets only one trial request through at a time. */
  'one-trial': { sinceRevision: 5, affects: corrected('one-trial') },
  /**
   * Since engine revision 5, the `asShipped` option makes Raft match etcd in leader stickiness, disk stalls and the
   * request timeout.
   */
  'like-etcd': { sinceRevision: 5, affects: corrected('like-etcd') },
  /** Since engine revision 5, with real-world defaults (`asShipped`), Dynamo stamps writes with the raw clock time. */
  'bare-clock': { sinceRevision: 5, affects: corrected('bare-clock') },
  /** Since engine revision 5, replicas that hold the same value count as converged even if its timestamps differ. */
  'same-value': {
    sinceRevision: 5,
    affects: (played) =>
      logged(played).length < played.services.length &&
      played.interventions.some(
        ({ kind }) => kind === 'switch' || (kind === 'move' && retriesWithSameId(played)),
      ),
  },
  /** Since revision 6, longest-chain replicas relay and rebroadcast the payments in their mempool. */
  'transaction-relay': { sinceRevision: 6, affects: corrected('transaction-relay') },
  /** Since revision 6, `asShipped` gives Paxos Cassandra's backoff, contention timeout and unknown outcomes. */
  'paxos-contention': { sinceRevision: 6, affects: corrected('paxos-contention') },
  /** Since revision 6, the data of a Raft leader that is the only voter has the age 0. */
  'sole-voter-age': {
    sinceRevision: 6,
    affects: (played) =>
      corrected('sole-voter-age')({
        ...played,
        services: played.services.filter(
          (one) => isRead(played, one) && mayHaveSoleVoter(played, one),
        ),
      }),
  },
  /** Since revision 6, losses marked `afterLateHint` are found. Only a replay shows them: see `replayedDifferences`. */
  'late-hint-loss': { sinceRevision: 6, affects: () => false },
  /** Since revision 7, a message whose link failed and was repaired ahead of it joins a host's queue only once. */
  'queued-once': {
    sinceRevision: 7,
    affects: ({ scenario: { hosts, services }, interventions }) =>
      [...hosts, ...Object.values(services)].some(({ serviceMicros }) => serviceMicros) &&
      interventions.some(
        (act) => act.kind === 'heal' || (act.kind === 'set' && act.path.startsWith('fibres.')),
      ),
  },
  /** Since revision 7, a lost write returns with an update that had read it. Only a replay shows this. */
  'retracted-loss': { sinceRevision: 7, affects: () => false },
  /** Since revision 7, a switch from Raft takes each write's ancestors from the log. A replay finds more cases. */
  'switch-ancestry': { sinceRevision: 7, affects: switchesAfterFault },
  /** Since revision 8, a blind write after a switch from Raft overwrites what its client had seen under Raft. */
  'seen-before-switch': { sinceRevision: 8, affects: leavesLogWithBlindWrites },
  /** Since revision 8, a retry or a switch to fewer owners than hosts hides no loss. A replay narrows this down. */
  'hidden-loss': { sinceRevision: 8, affects: mayHideLoss },
  /** Since revision 9, each attempt of a retried payment is built only on what it read itself. */
  'retry-attempts': { sinceRevision: 9, affects: mayRetryElsewhere },
  /** Since revision 9, a takeover beside a primary that still leads adds no leaderless time. A replay narrows this down. */
  'led-throughout': { sinceRevision: 9, affects: mayTakeOver },
  /** Since revision 9, a retry without effect on the winning branch is lost. A replay narrows this down. */
  'rejected-retry': {
    sinceRevision: 9,
    affects: (played) => mayTakeOver(played) && retriesWithSameId(played),
  },
  /** Since revision 9, a later switch from a log also loses what the key's owners lack. A replay narrows this down. */
  'owners-lack-it': { sinceRevision: 9, affects: returnsToFewerOwners },
} as const satisfies Record<
  string,
  { readonly sinceRevision: number; readonly affects: (played: ReplayedRun) => boolean }
>;

export type EngineDifference = keyof typeof DIFFERENCES;

export function differencesSince(
  revision: number,
  scenario: Scenario,
  interventions: readonly Intervention[],
): readonly EngineDifference[] {
  const acts = [...scenario.timeline, ...interventions];
  const services = Object.entries(scenario.services).flatMap(([id, settings]) => [
    resolveService(id, settings),
    ...acts.flatMap((act) =>
      act.kind === 'switch' && act.service === id
        ? resolveServiceInMode(id, settings, act.mode)
        : [],
    ),
  ]);
  const played = { scenario, interventions: acts, services };
  return (Object.keys(DIFFERENCES) as EngineDifference[]).filter((name) => {
    const { sinceRevision, affects } = DIFFERENCES[name];
    return sinceRevision > revision && affects(played);
  });
}

/** Independently recomputes a run's alerts from replica state, as src/docs/measures.md defines them. */
import { createSimulation } from '../../../../src/engine/internal.ts';
import type { OperationRecord, Run, Simulation } from '../../../../src/engine/internal.ts';
import type { AlertName, AlertThresholds } from '../../../../src/tools/model.ts';
import type {
  Flight,
  CloneableObserver,
  ReplicaView,
} from '../../../../src/engine/kernel/ports.ts';
import type { DynamoState } from '../../../../src/engine/protocol/dynamo/types.ts';
import type { RaftState } from '../../../../src/engine/protocol/raft/state.ts';
import { SECOND } from '../../../engine/runs.ts';

const TICK = SECOND / 10;

/** stalls.test.ts checks the other two alerts. */
export const RECOUNTED = ['suspicion', 'lag', 'violation', 'refusedWrites', 'errors'] as const;

interface RecountedAlert {
  readonly name: AlertName;
  readonly raisedAt: number;
  clearedAt: number | null;
  isTruePositive: boolean;
}

interface Suspicion {
  readonly by: number;
  readonly of: number | 'majority';
  readonly since: number;
  readonly isTrue: boolean;
  until: number;
}

const isRaft = ({ protocol }: ReplicaView): boolean => protocol.name === 'raft';

/** Records, for each ordered pair of replicas, when the first was last unable to reach the second. */
function faultLog(simulation: () => Simulation) {
  const faultyUntil = new Map<string, number>();
  const cut = new Set<number>();
  const parted = new Set<string>();
  const changed = (now: number): void => {
    const { scenario, replicas } = simulation();
    const links = scenario.fibres.filter((_, at) => !cut.has(at));
    for (const by of replicas) {
      const sites = new Set([scenario.hosts[by.host]!.site]);
      for (const site of sites)
        for (const { a, b } of links) if (a === site || b === site) sites.add(a).add(b);
      for (const of of replicas) {
        const pairs = [`${by.host},${of.host}`, `${of.host},${by.host}`];
        const isFaulty =
          !of.up ||
          of.paused ||
          !sites.has(scenario.hosts[of.host]!.site) ||
          pairs.some((pair) => parted.has(`block ${pair}`) || parted.has(`hold ${pair}`));
        const pair = `${by.slot} ${of.slot}`;
        if (isFaulty) faultyUntil.set(pair, Infinity);
        else if (faultyUntil.get(pair) === Infinity) faultyUntil.set(pair, now);
      }
    }
  };
  const observer: CloneableObserver = {
    clone: () => observer,
    crashed: changed,
    restarted: changed,
    paused: changed,
    resumed: changed,
    cutChanged(now, fibre, isCut) {
      cut[isCut ? 'add' : 'delete'](fibre);
      changed(now);
    },
    pairChanged(now, fault, pair, isOn) {
      parted[isOn ? 'add' : 'delete'](`${fault} ${pair.join()}`);
      changed(now);
    },
  };
  return { observer, faultyUntil };
}

function suspicionLog(simulation: () => Simulation, faultyUntil: ReadonlyMap<string, number>) {
  const all: Suspicion[] = [];
  /** Send time of the latest message that a replica received from a peer, keyed by "replica peer". */
  const heard = new Map<string, number>();
  /** The last leader known to each Raft replica, which may be the replica itself. */
  const known = new Map<number, number>();
  const openAt = (by: number) => all.filter((one) => one.by === by && one.until === Infinity);
  const forget = (now: number, by: number): void => {
    for (const one of openAt(by)) one.until = now;
    known.delete(by);
  };
  const silentSince = (by: number, of: number): number => heard.get(`${by} ${of}`) ?? 0;
  const wasFaulty = (by: number, of: number): boolean =>
    (faultyUntil.get(`${by} ${of}`) ?? -1) > silentSince(by, of);

  function afterDynamoStep(now: number, by: number, { suspected }: DynamoState): void {
    const open = openAt(by);
    for (const one of open) if (!suspected.has(one.of as number)) one.until = now;
    for (const of of suspected)
      if (!open.some((one) => one.of === of))
        all.push({ by, of, since: now, until: Infinity, isTrue: wasFaulty(by, of) });
  }

  const wasLeading = new Set<number>();
  function afterRaftStep(now: number, by: number, state: RaftState, isTimeout: boolean): void {
    const of = known.get(by);
    if (isTimeout && of === by && wasLeading.has(by)) {
      const isTrue = state.configuration.groups.some(
        (voters) =>
          2 * voters.filter((id) => id === by || !wasFaulty(by, id)).length <= voters.length,
      );
      all.push({ by, of: 'majority', since: now, until: Infinity, isTrue });
    } else if (isTimeout && of !== undefined && of !== by) {
      const lostMajority = all.some(
        (one) =>
          one.by === of && one.of === 'majority' && one.isTrue && one.since >= silentSince(by, of),
      );
      all.push({ by, of, since: now, until: Infinity, isTrue: wasFaulty(by, of) || lostMajority });
    }
    if (isTimeout) known.delete(by);
    wasLeading[state.role.kind === 'leader' ? 'add' : 'delete'](by);
    if (state.leader === null) return;
    forget(now, by);
    known.set(by, state.leader);
  }

  const observer: CloneableObserver = {
    clone: () => observer,
    delivered({ from, to, kind, sentAt }: Flight) {
      if (from < 0 || to < 0) return;
      if (isRaft(simulation().replicas[to]!) && !/^(append-entries|install-snapshot)/.test(kind))
        return;
      heard.set(`${to} ${from}`, Math.max(sentAt, silentSince(to, from)));
    },
    stepped(now, slot, input) {
      // Ignore the callbacks at time 0, which occur before the simulation has been constructed.
      if (now === 0) return;
      const replica = simulation().replicas[slot]!;
      const isTimeout = input.kind === 'timeout' && input.timer === 'election';
      if (isRaft(replica)) afterRaftStep(now, slot, replica.state as RaftState, isTimeout);
      else afterDynamoStep(now, slot, replica.state as DynamoState);
    },
    crashed: forget,
    switched(now, _service, protocol) {
      if (protocol) for (const { slot } of simulation().replicas) forget(now, slot);
    },
  };
  return { observer, all };
}

/**
 * Snapshots how far each live replica has got: its applied log index under Raft, otherwise its timestamp for each key.
 * `era` is the number of protocol switches so far.
 */
function snapshotOf(simulation: Simulation, era: number) {
  const running = simulation.replicas.filter(({ state, outdated }) => state && !outdated);
  const holdings = (running.length > 1 ? running : []).map((replica) => {
    const { slot, protocol, state } = replica;
    const held: [key: string, rank: readonly [number, number]][] = isRaft(replica)
      ? [['log', [(state as RaftState).lastApplied, 0]]]
      : protocol.versions(state!).map(({ key, stamp }) => [key, stamp]);
    const isHinted = running.some((other) =>
      other.protocol.hintsFor(other.state!).some(({ owner }) => owner === slot),
    );
    return [slot, { held: new Map(held), isHinted }] as const;
  });
  const owners = (key: string): number[] =>
    running.filter((one) => one.protocol.responsible(one.state!, key)).map(({ slot }) => slot);
  const all = holdings.flatMap(([, { held }]) => [...held]);
  return {
    era,
    replicas: new Map(holdings),
    versions: all.map(([key, rank]) => ({ key, rank, owners: owners(key) })),
  };
}

/** Returns the largest replication lag at the last snapshot in `past`. The snapshots are 1 s apart. */
function lagAt(past: readonly ReturnType<typeof snapshotOf>[]): number {
  const now = past.at(-1)!;
  const oldest = past.findIndex((then, second) => {
    const since = past.slice(second);
    return [...now.replicas.keys()].some(
      (slot) =>
        since.every(({ replicas }) => replicas.get(slot)?.isHinted) ||
        then.versions.some(
          ({ key, rank, owners }) =>
            then.era === now.era &&
            owners.includes(slot) &&
            since.every(({ replicas }) => {
              const own = replicas.get(slot)?.held.get(key);
              return !own || (own[0] - rank[0] || own[1] - rank[1]) < 0;
            }),
        ),
    );
  });
  return oldest < 0 ? 0 : (past.length - 1 - oldest) * SECOND;
}

type Settled = Pick<
  OperationRecord,
  'client' | 'place' | 'replica' | 'op' | 'outcome' | 'invokedAt' | 'finishedAt'
>;

const isAnswered = ({ outcome }: Settled): boolean => outcome === 'ok' || outcome === 'declined';

/** Whether, at a time, the latest failure on some route has not been followed by an answer there or to its client. */
function unrecovered(all: readonly Settled[], outcomes: string[]): (time: number) => boolean {
  const isSameKind = (a: Settled, b: Settled) => (a.op.f === 'read') === (b.op.f === 'read');
  const isSameRoute = (a: Settled, b: Settled) =>
    isSameKind(a, b) && a.place === b.place && a.replica === b.replica;
  const answers = all.filter(isAnswered);
  const failures = all.filter(
    (one) =>
      outcomes.includes(one.outcome!) &&
      !answers.some(
        (newer) =>
          isSameRoute(one, newer) &&
          newer.invokedAt > one.invokedAt &&
          newer.finishedAt < one.finishedAt,
      ),
  );
  const spans = failures.map((failure) => {
    const ends = [
      ...[...answers, ...failures].filter((other) => isSameRoute(failure, other)),
      ...answers.filter((other) => other.client === failure.client && isSameKind(failure, other)),
    ].map(({ finishedAt }) => finishedAt);
    return {
      from: failure.finishedAt,
      to: Math.min(...ends.filter((at) => at > failure.finishedAt)),
    };
  });
  return (time) => spans.some(({ from, to }) => from <= time && time < to);
}

/**
 * Independently recomputes a run's monitoring alerts, for comparison with the engine's. The run must have a single Raft
 * or Dynamo service whose keys are registers.
 */
export function recount(run: Run, until: number, limits: AlertThresholds) {
  const faults = faultLog(() => simulation);
  const suspicions = suspicionLog(() => simulation, faults.faultyUntil);
  let era = 0;
  const eras: CloneableObserver = {
    clone: () => eras,
    switched: (_now, _service, to) => {
      if (to) era++;
    },
  };
  const simulation: Simulation = createSimulation(run, {
    chronicle: false,
    observers: () => [faults.observer, suspicions.observer, eras],
  });
  const snapshots: ReturnType<typeof snapshotOf>[] = [];
  const seconds = Array.from({ length: until / SECOND + 1 }, (_, second) => {
    simulation.runUntil(second * SECOND);
    snapshots.push(snapshotOf(simulation, era));
    return {
      lag: lagAt(snapshots),
      protocol: simulation.mode('main') === 'cp' ? 'raft' : 'dynamo',
    };
  });
  const secondOf = (time: number) => seconds[Math.floor(time / SECOND)]!;
  const { violations } = simulation.measures();
  const isRecent = (at: number, time: number): boolean => at <= time && at > time - limits.window;
  const shareOf = (all: readonly Settled[], outcomes: string[]) => (time: number) => {
    const recent = all.filter((one) => isRecent(one.finishedAt, time));
    return recent.filter(({ outcome }) => outcomes.includes(outcome!)).length / recent.length;
  };
  const suspectedAt = (time: number): Suspicion[] =>
    suspicions.all.filter(
      (one) => one.since <= time && (one.until > time || one.since > time - TICK),
    );
  const { skipped } = simulation.requests.log;
  const history: Settled[] = simulation.history.filter(({ outcome }) => outcome !== null);
  const writes = history.filter(({ op }) => op.f !== 'read');
  for (let at = 0; at < skipped.length; at++) {
    const one = skipped.at(at)!;
    history.push({ ...one, outcome: 'failed', invokedAt: one.dueAt, finishedAt: one.dueAt });
  }
  const isHeld: Partial<Record<AlertName, (time: number) => boolean>> = {
    violation: (time) => !history.some((one) => isAnswered(one) && isRecent(one.finishedAt, time)),
    refusedWrites: unrecovered(writes, ['failed']),
    errors: unrecovered(history, ['failed', 'unknown']),
  };
  const signals: Record<(typeof RECOUNTED)[number], (time: number) => number> = {
    suspicion: (time) => suspectedAt(time).length,
    lag: (time) => secondOf(time).lag,
    violation: (time) => violations.filter((violation) => isRecent(violation.time, time)).length,
    refusedWrites: shareOf(writes, ['failed']),
    errors: shareOf(history, ['failed', 'unknown']),
  };
  const alerts: RecountedAlert[] = [];
  for (let time = TICK; time <= until; time += TICK) {
    for (const name of RECOUNTED) {
      let open = alerts.find((alert) => alert.name === name && alert.clearedAt === null);
      if (signals[name](time) >= limits[name]) {
        if (!open)
          alerts.push((open = { name, raisedAt: time, clearedAt: null, isTruePositive: false }));
        open.isTruePositive ||=
          name !== 'suspicion' || suspectedAt(time).some(({ isTrue }) => isTrue);
      } else if (open && !isHeld[name]?.(time)) open.clearedAt = time;
    }
  }
  return { alerts, protocolAt: (time: number): string => secondOf(time).protocol };
}

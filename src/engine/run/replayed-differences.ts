/** Narrows the engine changes that may affect an old run to those that do, where a replay can tell. */
import type { Flight, ReplicaView, RunObserver, Slot } from '../kernel/ports.ts';
import type { Transit } from '../kernel/transit.ts';
import type { Measures } from '../measure/measures.ts';
import { SECOND } from '../model.ts';
import type { Micros, OperationId } from '../model.ts';
import { composeSimulation } from '../simulation/compose.ts';
import { fullEngineParts } from '../simulation/parts.ts';
import { differencesSince } from './revisions.ts';
import type { EngineDifference } from './revisions.ts';
import type { Run, Scenario, ServiceSettings } from '../scenario/types.ts';

type Undo = (service: ServiceSettings) => ServiceSettings;

const UNDO: Partial<Record<EngineDifference, Undo>> = {
  'transaction-relay': (service) => ({
    ...service,
    nakamoto: { ...service.nakamoto, relay: false },
  }),
  'paxos-contention': (service) => {
    const {
      contentionBackoff: _,
      contentionTimeout: __,
      partialAccept: ___,
      ...dynamo
    } = service.dynamo ?? {};
    return { ...service, dynamo };
  },
};

/** The page compares while it opens a link. A run with more events is taken to differ. */
const MAX_EVENTS = 50_000;
const STEP: Micros = SECOND / 4;

function differs(run: Run, scenario: Scenario, until: Micros, undo: Undo): boolean {
  const services = Object.fromEntries(
    Object.entries(scenario.services).map(([id, service]) => [id, undo(service)]),
  );
  const start = (one: Scenario) =>
    composeSimulation(run, one, fullEngineParts, { measured: false });
  const [current, former] = [start(scenario), start({ ...scenario, services })];
  while (current.now < until) {
    const next = Math.min(until, Math.max(current.now + STEP, current.nextAt()));
    current.runUntil(next);
    former.runUntil(next);
    if (current.events > MAX_EVENTS || current.prefixHash() !== former.prefixHash()) return true;
  }
  return false;
}

/** Null for a user's protocol, which needs the sandbox. */
function replayed(
  run: Run,
  scenario: Scenario,
  until: Micros,
  options: Parameters<typeof composeSimulation>[3],
) {
  if (Object.values(scenario.services).some(({ custom }) => custom)) return null;
  const simulation = composeSimulation(run, scenario, fullEngineParts, options);
  while (simulation.now < until && simulation.events <= MAX_EVENTS)
    simulation.runUntil(Math.min(until, simulation.now + STEP));
  return simulation;
}

/** True if a message's second arrival event finds it in a host's queue. */
function arrivesTwice(run: Run, scenario: Scenario, until: Micros): boolean {
  let isSeen = false;
  const note = (flight: Flight): void => void (isSeen ||= (flight as Transit).arrivalEvents > 1);
  const observers = () => [{ delivered: note, died: note }];
  return !replayed(run, scenario, until, { measured: false, observers }) || isSeen;
}

/** True if an update reaches a second coordinator, or one that has restarted since its first attempt. */
function isRetriedElsewhere(run: Run, scenario: Scenario, until: Micros): boolean {
  let isSeen = false;
  const firstAt = new Map<OperationId, string>();
  const observers = (replicas: () => readonly ReplicaView[]): RunObserver[] => [
    {
      invoked(_, slot, { id, op }) {
        if (op.f === 'read' || op.f === 'write') return;
        const coordinator = `${slot} ${replicas()[slot]!.boots}`;
        isSeen ||= (firstAt.get(id) ?? coordinator) !== coordinator;
        firstAt.set(id, coordinator);
      },
    },
  ];
  return !replayed(run, scenario, until, { measured: false, observers }) || isSeen;
}

/** True if a write that was sent more than once is rolled back. */
function rollsBackRetry(run: Run, scenario: Scenario, until: Micros): boolean {
  const attempts = new Map<OperationId, number>();
  const observers = (): RunObserver[] => [
    { invoked: (_, _slot, { id }) => void attempts.set(id, (attempts.get(id) ?? 0) + 1) },
  ];
  const replay = replayed(run, scenario, until, { measured: true, observers });
  if (!replay || replay.now < until) return true;
  return replay
    .measures()
    .lostWrites.some(({ cause, version }) => cause === 'rollback' && attempts.get(version)! > 1);
}

/** True if a replica is promoted while it or another one is leader. */
function promotesBesideLeader(run: Run, scenario: Scenario, until: Micros): boolean {
  let isSeen = false;
  const leaders = new Set<Slot>();
  const observer: RunObserver = {
    noted(_, slot, { kind, why, promoted }: { kind: string; why?: string; promoted?: true }) {
      isSeen ||= leaders.size > 0 && (promoted === true || why === 'takeover');
      isSeen ||= kind === 'took-over' && leaders.has(slot);
      if (kind === 'became-leader') leaders.add(slot);
      if (kind === 'stepped-down') leaders.delete(slot);
    },
    crashed: (_, slot) => void leaders.delete(slot),
  };
  const observers = () => [observer];
  return !replayed(run, scenario, until, { measured: false, observers }) || isSeen;
}

/** These changes find more lost writes, so a run without any is as it was. */
const isAboutLosses = (name: EngineDifference): boolean =>
  name === 'hidden-loss' || name === 'owners-lack-it';

/**
 * The changes since the run's revision that affect it, up to its end or `playhead`, whichever is later. A caller that
 * has measured the run passes `measured`, which saves a replay.
 */
export function replayedDifferences(
  run: Run,
  scenario: Scenario,
  playhead: Micros,
  measured?: Pick<Measures, 'lostWrites' | 'retractedLosses' | 'pendingLosses'>,
): readonly EngineDifference[] {
  const until = Math.max(scenario.duration, playhead, ...run.interventions.map(({ at }) => at));
  const possible = differencesSince(run.engineRevision, scenario, run.interventions);
  const needsLosses = run.engineRevision < 7 || possible.some(isAboutLosses);
  const replay =
    needsLosses && !measured ? replayed(run, scenario, until, { measured: true }) : null;
  const losses = measured ?? replay?.measures();
  const differences = possible.filter((name) => {
    if (isAboutLosses(name)) return losses?.lostWrites.length !== 0;
    if (name === 'queued-once') return arrivesTwice(run, scenario, until);
    if (name === 'retry-attempts') return isRetriedElsewhere(run, scenario, until);
    if (name === 'rejected-retry')
      return measured?.lostWrites.length !== 0 && rollsBackRetry(run, scenario, until);
    if (name === 'led-throughout') return promotesBesideLeader(run, scenario, until);
    const undo = UNDO[name];
    return !undo || differs(run, scenario, until, undo);
  });
  if (run.engineRevision >= 7) return differences;
  const isLate = run.engineRevision < 6 && losses?.lostWrites.some((one) => one.afterLateHint);
  if (isLate) differences.push('late-hint-loss');
  const isLostBySwitch = losses?.lostWrites.some(({ cause }) => cause === 'mode-switch');
  if (isLostBySwitch && !differences.includes('switch-ancestry'))
    differences.push('switch-ancestry');
  // A loss that is pending where a replay gave up may well be counted by the end.
  const isPending = losses?.pendingLosses && (!replay || replay.now >= until);
  if (losses?.retractedLosses || isPending) differences.push('retracted-loss');
  return differences;
}

/**
 * Finds the interventions (faults, repairs and operator requests) that had no effect or went wrong,
 * and works out why, so that the user can be warned. It only observes the run, and never changes
 * it.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { CloneableObserver, ReplicaView, Slot } from '../kernel/ports.ts';
import type { ResolvedIntervention } from '../kernel/spec.ts';
import type { IndexedScenario } from '../measure/world.ts';
import { SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import type { SimulatedClients } from '../workload/clients.ts';
import { wouldHaveEffect } from './changes-something.ts';
import type { InterventionWarningCause, InterventionWarning } from './intervention-warning.ts';
import type { Mode, Scenario } from '../scenario/types.ts';
import {
  isVoterChangeFinished,
  isActiveLeader,
  unreachableVotersAfterChange,
  replicasOfService,
  votersOf,
} from './voter-change.ts';
import type { VoterChange } from './voter-change.ts';

/**
 * The time after which an unfinished change of leader or voters causes a warning. Such a change
 * normally takes a few round trips, and at most a few elections.
 */
const OVERDUE_AFTER: Micros = 10 * SECOND;

const REPAIRS: ReadonlySet<ResolvedIntervention['kind']> = new Set([
  'heal',
  'unblock',
  'release',
  'restart',
  'resume',
  'message',
]);

/** The cause of a warning, and the indexes of the hosts that the warning is about. */
type Diagnosis = readonly [cause: InterventionWarningCause, hosts?: readonly number[]];

const hostsOf = (replicas: readonly ReplicaView[]): number[] => replicas.map(({ host }) => host);

function whyIneffective(intervention: ResolvedIntervention, kernel: Kernel): Diagnosis {
  if ('service' in intervention && intervention.kind !== 'switch') {
    const replicas = replicasOfService(kernel, intervention.service);
    if (!replicas.some(({ protocol, outdated }) => protocol.wanted && !outdated))
      return ['not-raft'];
    if (intervention.kind === 'takeover') return ['not-running', [replicas[intervention.to]!.host]];
    if (!replicas.some(({ up }) => up)) return ['not-running', hostsOf(replicas)];
    if (intervention.kind === 'transfer' && !replicas.some(isActiveLeader)) return ['no-leader'];
  }
  if (
    'host' in intervention &&
    intervention.kind === 'pause' &&
    kernel.replicas.some(({ host, up }) => host === intervention.host && !up)
  )
    return ['not-running', [intervention.host]];
  return [REPAIRS.has(intervention.kind) ? 'nothing-to-undo' : 'already-so'];
}

/**
 * If an intervention has no effect because its target hosts run no replica, returns those hosts.
 * Otherwise returns an empty list.
 */
function emptyHosts(intervention: ResolvedIntervention, { replicas }: Kernel): readonly number[] {
  const isEmpty = (index: number): boolean => !replicas.some(({ host }) => host === index);
  if ('host' in intervention) return [intervention.host].filter(isEmpty);
  if (intervention.kind === 'set' && intervention.what === 'disk')
    return [intervention.index].filter(isEmpty);
  if (!('pairs' in intervention) || !intervention.pairs.every((pair) => pair.some(isEmpty)))
    return [];
  return [...new Set(intervention.pairs.flat())].filter(isEmpty);
}

/** The fixed description of a run that an `InterventionMonitor` needs. */
export interface MonitoredRun {
  readonly scenario: Scenario;
  readonly world: IndexedScenario;
  readonly timeline: readonly ResolvedIntervention[];
}

export class InterventionMonitor implements CloneableObserver {
  private readonly run: MonitoredRun;
  private kernel!: Kernel;
  private readonly finalizedWarnings: InterventionWarning[];
  private readonly modes: Mode[];
  private readonly pendingVoterChanges: Map<number, VoterChange>;
  /**
   * The interventions whose target message was not in flight when they were applied. The message
   * may still be sent later.
   */
  private readonly interventionsAwaitingMessage: ResolvedIntervention[];

  constructor(run: MonitoredRun, original?: InterventionMonitor) {
    this.run = run;
    this.finalizedWarnings = original?.finalizedWarnings.slice() ?? [];
    this.modes =
      original?.modes.slice() ?? Object.values(run.scenario.services).map(({ mode }) => mode);
    this.pendingVoterChanges = new Map(original?.pendingVoterChanges);
    this.interventionsAwaitingMessage = original?.interventionsAwaitingMessage.slice() ?? [];
  }

  clone(): InterventionMonitor {
    return new InterventionMonitor(this.run, this);
  }

  attach(kernel: Kernel): void {
    this.kernel = kernel;
  }

  /** The warnings so far, ordered by the time of their interventions. */
  get warnings(): readonly InterventionWarning[] {
    const { inVain = [], unmatched = [] } = this.kernel.touched ?? {};
    const isOver = this.kernel.now >= this.run.world.duration;
    const missed = new Set([...inVain, ...(isOver ? unmatched : [])]);
    return [
      ...this.finalizedWarnings,
      ...[...this.pendingVoterChanges.values()].flatMap(
        (change) => this.quorumLost(change) ?? this.overdue(change) ?? [],
      ),
      ...this.interventionsAwaitingMessage
        .filter(({ at }) => missed.has(at))
        .map((intervention) => this.warning(intervention, ['no-message'])),
    ].sort((a, b) => a.at - b.at);
  }

  intervening(intervention: ResolvedIntervention): void {
    // Ignore client requests, because skipped.ts reports those that are never sent. Also ignore the
    // automatic release at the end of a timed hold.
    if (intervention.kind === 'invoke' || (intervention.kind === 'message' && intervention.isOwn))
      return;
    const { kernel, modes } = this;
    this.reviewVoterChanges();
    const empty = emptyHosts(intervention, kernel);
    if (empty.length > 0)
      this.finalizedWarnings.push(this.warning(intervention, ['no-replica', empty]));
    else if (
      wouldHaveEffect(
        intervention,
        kernel,
        kernel.clients as SimulatedClients,
        (service) => modes[service]!,
      )
    )
      this.trackVoterChange(intervention);
    else if (intervention.kind === 'message' && intervention.action !== 'release')
      this.interventionsAwaitingMessage.push(intervention);
    // Warn that the intervention had no effect, unless it releases a message while other message
    // faults are active. One of those may be a hold whose message has not been sent yet, and the
    // release would cancel that hold.
    else if (intervention.kind !== 'message' || !kernel.touched?.any)
      this.finalizedWarnings.push(this.warning(intervention, whyIneffective(intervention, kernel)));
  }

  noted(_now: Micros, slot: Slot, note: { readonly kind: string; readonly step?: string }): void {
    if (this.pendingVoterChanges.size === 0) return;
    const { service } = this.kernel.replicas[slot]!;
    const change = this.pendingVoterChanges.get(service);
    if (!change) return;
    const { request } = change;
    if (note.kind === 'committed' && isVoterChangeFinished(change, this.kernel))
      this.pendingVoterChanges.delete(service);
    if (note.kind !== 'transfer' || note.step !== 'aborted' || request.kind !== 'transfer') return;
    const { host } = replicasOfService(this.kernel, service)[request.to]!;
    this.finalizedWarnings.push(
      this.quorumLost(change) ?? this.warning(request, ['aborted', [host]]),
    );
    this.pendingVoterChanges.delete(service);
  }

  private trackVoterChange(intervention: ResolvedIntervention): void {
    if (!('service' in intervention)) return;
    const replaced = this.pendingVoterChanges.get(intervention.service);
    const overdue = replaced && this.overdue(replaced);
    if (overdue) this.finalizedWarnings.push(overdue);
    this.pendingVoterChanges.delete(intervention.service);
    if (intervention.kind === 'switch')
      this.modes[intervention.service] = intervention.mode as Mode;
    else if (intervention.kind !== 'takeover')
      this.pendingVoterChanges.set(intervention.service, {
        request: intervention,
        previousVoters: votersOf(replicasOfService(this.kernel, intervention.service)),
      });
  }

  /**
   * Checks the pending changes of voters, and records a warning if a change has left its service
   * without a quorum. This runs before each intervention, because the intervention might restore
   * the quorum and hide the problem.
   */
  private reviewVoterChanges(): void {
    for (const [service, change] of this.pendingVoterChanges) {
      const warning = this.quorumLost(change);
      if (warning) this.finalizedWarnings.push(warning);
      if (warning || isVoterChangeFinished(change, this.kernel))
        this.pendingVoterChanges.delete(service);
    }
  }

  private quorumLost(change: VoterChange): InterventionWarning | null {
    const missing = unreachableVotersAfterChange(change, this.kernel, this.run.world);
    return missing.length > 0
      ? this.warning(change.request, ['quorum-lost', hostsOf(missing)])
      : null;
  }

  private overdue(change: VoterChange): InterventionWarning | null {
    const { kernel } = this;
    const isOverdue =
      kernel.now - change.request.at >= OVERDUE_AFTER && !isVoterChangeFinished(change, kernel);
    return isOverdue ? this.warning(change.request, ['unfinished']) : null;
  }

  private warning(
    intervention: ResolvedIntervention,
    [cause, hosts = []]: Diagnosis,
  ): InterventionWarning {
    const { scenario, timeline } = this.run;
    const entry = timeline.indexOf(intervention);
    return {
      kind: intervention.kind,
      at: intervention.at,
      ...(entry >= 0 && { entry }),
      cause,
      hosts: hosts.map((host) => scenario.hosts[host]!.id),
    };
  }
}

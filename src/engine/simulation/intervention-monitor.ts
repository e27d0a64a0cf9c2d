/** Finds the interventions that did nothing or went wrong, and why. It only observes the run. */
import type { Kernel } from '../kernel/kernel.ts';
import type { Observer, ReplicaView, Slot } from '../kernel/ports.ts';
import type { ResolvedIntervention } from '../kernel/spec.ts';
import type { World } from '../measure/world.ts';
import { SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import type { SimulatedClients } from '../workload/clients.ts';
import { changesSomething } from './changes-something.ts';
import type { InterventionCause, InterventionWarning } from './intervention-warning.ts';
import type { Mode, Scenario } from '../scenario/types.ts';
import { isFinished, isLeader, missingVoters, replicasOf, votersOf } from './voter-change.ts';
import type { VoterChange } from './voter-change.ts';

/** A change of leader or voters takes a few round trips and at most a few elections. */
const OVERDUE: Micros = 10 * SECOND;

const REPAIRS: ReadonlySet<ResolvedIntervention['kind']> = new Set([
  'heal',
  'unblock',
  'release',
  'restart',
  'resume',
  'message',
]);

/** A cause, and the indexes of the hosts that it names. */
type Diagnosis = readonly [cause: InterventionCause, hosts?: readonly number[]];

const hostsOf = (replicas: readonly ReplicaView[]): number[] => replicas.map(({ host }) => host);

function whyIneffective(act: ResolvedIntervention, kernel: Kernel): Diagnosis {
  if ('service' in act && act.kind !== 'switch') {
    const replicas = replicasOf(kernel, act.service);
    if (!replicas.some(({ protocol, outdated }) => protocol.wanted && !outdated))
      return ['not-raft'];
    if (act.kind === 'takeover') return ['not-running', [replicas[act.to]!.host]];
    if (!replicas.some(({ up }) => up)) return ['not-running', hostsOf(replicas)];
    if (act.kind === 'transfer' && !replicas.some(isLeader)) return ['no-leader'];
  }
  if (
    'host' in act &&
    act.kind === 'pause' &&
    kernel.replicas.some(({ host, up }) => host === act.host && !up)
  )
    return ['not-running', [act.host]];
  return [REPAIRS.has(act.kind) ? 'nothing-to-undo' : 'already-so'];
}

/** The hosts without a replica, if the intervention can act on no others. */
function emptyHosts(act: ResolvedIntervention, { replicas }: Kernel): readonly number[] {
  const isEmpty = (index: number): boolean => !replicas.some(({ host }) => host === index);
  if ('host' in act) return [act.host].filter(isEmpty);
  if (act.kind === 'set' && act.what === 'disk') return [act.index].filter(isEmpty);
  if (!('pairs' in act) || !act.pairs.every((pair) => pair.some(isEmpty))) return [];
  return [...new Set(act.pairs.flat())].filter(isEmpty);
}

export interface MonitoredRun {
  readonly scenario: Scenario;
  readonly world: World;
  readonly timeline: readonly ResolvedIntervention[];
}

export class InterventionMonitor implements Observer {
  private readonly run: MonitoredRun;
  private kernel!: Kernel;
  private readonly finalizedWarnings: InterventionWarning[];
  private readonly modes: Mode[];
  private readonly pendingVoterChanges: Map<number, VoterChange>;
  /** Interventions whose message was not in flight at their time. It may still be sent. */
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

  /** The warnings as of now, in the order of their interventions. */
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
        .map((act) => this.warning(act, ['no-message'])),
    ].sort((a, b) => a.at - b.at);
  }

  intervening(act: ResolvedIntervention): void {
    // Requests that are never sent have a report of their own (skipped.ts).
    if (act.kind === 'invoke' || (act.kind === 'message' && act.isOwn)) return;
    const { kernel, modes } = this;
    this.reviewVoterChanges();
    const empty = emptyHosts(act, kernel);
    if (empty.length > 0) this.finalizedWarnings.push(this.warning(act, ['no-replica', empty]));
    else if (
      changesSomething(
        act,
        kernel,
        kernel.clients as SimulatedClients,
        (service) => modes[service]!,
      )
    )
      this.trackVoterChange(act);
    else if (act.kind === 'message' && act.deed !== 'release')
      this.interventionsAwaitingMessage.push(act);
    // A release also cancels a hold that still waits for its message.
    else if (act.kind !== 'message' || !kernel.touched?.any)
      this.finalizedWarnings.push(this.warning(act, whyIneffective(act, kernel)));
  }

  noted(_now: Micros, slot: Slot, note: { readonly kind: string; readonly step?: string }): void {
    if (this.pendingVoterChanges.size === 0) return;
    const { service } = this.kernel.replicas[slot]!;
    const change = this.pendingVoterChanges.get(service);
    if (!change) return;
    const { request } = change;
    if (note.kind === 'committed' && isFinished(change, this.kernel))
      this.pendingVoterChanges.delete(service);
    if (note.kind !== 'transfer' || note.step !== 'aborted' || request.kind !== 'transfer') return;
    const { host } = replicasOf(this.kernel, service)[request.to]!;
    this.finalizedWarnings.push(
      this.quorumLost(change) ?? this.warning(request, ['aborted', [host]]),
    );
    this.pendingVoterChanges.delete(service);
  }

  private trackVoterChange(act: ResolvedIntervention): void {
    if (!('service' in act)) return;
    const replaced = this.pendingVoterChanges.get(act.service);
    const overdue = replaced && this.overdue(replaced);
    if (overdue) this.finalizedWarnings.push(overdue);
    this.pendingVoterChanges.delete(act.service);
    if (act.kind === 'switch') this.modes[act.service] = act.mode as Mode;
    else if (act.kind !== 'takeover')
      this.pendingVoterChanges.set(act.service, {
        request: act,
        previousVoters: votersOf(replicasOf(this.kernel, act.service)),
      });
  }

  /** Records a lost quorum before the next intervention can repair it. */
  private reviewVoterChanges(): void {
    for (const [service, change] of this.pendingVoterChanges) {
      const warning = this.quorumLost(change);
      if (warning) this.finalizedWarnings.push(warning);
      if (warning || isFinished(change, this.kernel)) this.pendingVoterChanges.delete(service);
    }
  }

  private quorumLost(change: VoterChange): InterventionWarning | null {
    const missing = missingVoters(change, this.kernel, this.run.world);
    return missing.length > 0
      ? this.warning(change.request, ['quorum-lost', hostsOf(missing)])
      : null;
  }

  private overdue(change: VoterChange): InterventionWarning | null {
    const { kernel } = this;
    const isOverdue = kernel.now - change.request.at >= OVERDUE && !isFinished(change, kernel);
    return isOverdue ? this.warning(change.request, ['unfinished']) : null;
  }

  private warning(act: ResolvedIntervention, [cause, hosts = []]: Diagnosis): InterventionWarning {
    const { scenario, timeline } = this.run;
    const entry = timeline.indexOf(act);
    return {
      kind: act.kind,
      at: act.at,
      ...(entry >= 0 && { entry }),
      cause,
      hosts: hosts.map((host) => scenario.hosts[host]!.id),
    };
  }
}

/** Simulates a run with the observers that an incident report needs. They do not change the run or its trace hash. */
import type { OperationRecord } from '../../../engine/history/history.ts';
import type { RequestLog, UnsentRequest } from '../../../engine/history/request-log.ts';
import { isAnswered } from '../../../engine/history/history.ts';
import { LeadershipMeter } from '../../../engine/measure/leadership.ts';
import { SECOND } from '../../../engine/model.ts';
import type { ClientId, Micros, OperationId } from '../../../engine/model.ts';
import { BalanceAudit, hasAccounts } from '../../../engine/money/audit.ts';
import { createSimulation } from '../../../engine/run/create.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import type { Run } from '../../../engine/scenario/types.ts';
import { LatencyBaseline } from './baseline.ts';
import type { UnansweredReason } from './classes.ts';
import { ConnectivityObserver } from './connectivity.ts';
import { ElectionObserver } from './elections.ts';
import { EvidenceObserver } from './evidence.ts';
import { SplitBrainObserver } from './primaries.ts';
import { LagSampler } from './replication-lag.ts';
import { RuleObserver } from './rule-changes.ts';
import { SuspicionObserver } from './suspicions.ts';
import { ALERT_TICK_MICROS } from './targets.ts';
import { unreachableReasonOf, skippedRequestReason } from './unanswered.ts';

/** The state of the run at a whole multiple of `ALERT_TICK_MICROS`. */
export interface TickSample {
  /** The greatest replication lag, as of the last whole second. */
  readonly replicationLag: Micros;
  /**
   * For each service, the longest time that a new message would wait in the queue of any of its
   * hosts.
   */
  readonly queueDelayByService: readonly Micros[];
  readonly isSlowed: boolean;
}

/** A simulation together with the observers that collect the facts for an incident report. */
export class MonitoredSimulation {
  readonly simulation: Simulation;
  readonly ticks: TickSample[] = [{ replicationLag: 0, queueDelayByService: [], isSlowed: false }];
  /** Requests left unanswered because another replica or service was unreachable, each with its reason. */
  readonly outOfReach = new Map<OperationId, UnansweredReason>();
  /** Requests that were never sent, each with its reason. */
  readonly skippedRequests = new Map<UnsentRequest, UnansweredReason>();
  readonly baseline: LatencyBaseline;
  primaries!: SplitBrainObserver;
  rules!: RuleObserver;
  connectivity!: ConnectivityObserver;
  elections!: ElectionObserver;
  suspicions!: SuspicionObserver;
  evidence!: EvidenceObserver;
  leadership!: LeadershipMeter;
  audit: BalanceAudit | null = null;
  private readonly lag = new LagSampler();
  private readonly log: RequestLog;
  private pendingOperations: OperationId[] = [];
  private readonly latestOperation = new Map<ClientId, OperationId>();
  private operationsSeen = 0;

  /** Starts simulating `run`. If `end` is given, it overrides the scenario's duration. */
  constructor(run: Run, end?: Micros) {
    this.simulation = createSimulation(run, {
      chronicle: false,
      ...(end !== undefined && { end }),
      observers: (replicas, { scenario, world }) => {
        this.connectivity = new ConnectivityObserver(world, scenario, replicas);
        this.elections = new ElectionObserver(replicas);
        this.suspicions = new SuspicionObserver(this.connectivity, replicas);
        this.evidence = new EvidenceObserver(this.connectivity);
        this.leadership = new LeadershipMeter(world, replicas);
        this.primaries = new SplitBrainObserver(scenario, replicas);
        this.rules = new RuleObserver(scenario, world);
        this.audit = hasAccounts(scenario) ? new BalanceAudit(scenario, replicas) : null;
        const { connectivity, suspicions, evidence, leadership, primaries, lag, audit } = this;
        return [
          connectivity,
          this.elections,
          suspicions,
          evidence,
          leadership,
          primaries,
          this.rules,
          lag,
          ...(audit ? [audit] : []),
        ];
      },
    });
    this.log = this.simulation.requests.log;
    this.baseline = new LatencyBaseline(this.simulation, end);
  }

  runUntil(time: Micros): this {
    const { simulation, ticks } = this;
    while (simulation.now < time) {
      const next = ticks.length * ALERT_TICK_MICROS;
      simulation.runUntil(Math.min(time, next));
      this.recordUnansweredCauses();
      if (next <= time) ticks.push(this.sample(next));
    }
    return this;
  }

  /**
   * Records why each newly finished request went unanswered. This must happen promptly, because
   * quorum sizes may change later in the run.
   */
  private recordUnansweredCauses(): void {
    const { simulation } = this;
    const { operations } = simulation;
    const { skipped } = this.log;
    const judgeSkippedBefore = (time: Micros): void => {
      while (this.skippedRequests.size < skipped.length) {
        const request = skipped.at(this.skippedRequests.size)!;
        if (request.dueAt >= time) return;
        this.skippedRequests.set(
          request,
          skippedRequestReason(this, request, this.latestOperation.get(request.client) ?? 0),
        );
      }
    };
    while (this.operationsSeen < operations.length) {
      const { id, client, invokedAt } = operations.at(this.operationsSeen++)!;
      judgeSkippedBefore(invokedAt);
      this.pendingOperations.push(id);
      this.latestOperation.set(client, id);
    }
    judgeSkippedBefore(Infinity);
    this.pendingOperations = this.pendingOperations.filter((id) => {
      const record: OperationRecord = simulation.operation(id)!;
      if (record.outcome === null) return true;
      const reason = isAnswered(record) ? null : unreachableReasonOf(this, record);
      if (reason) this.outOfReach.set(id, reason);
      return false;
    });
  }

  private sample(now: Micros): TickSample {
    const { scenario, replicas, queues, faults } = this.simulation;
    const services = this.connectivity.world.services.map(({ slots }) =>
      slots.map((at) => replicas[at]!),
    );
    const queueDelayByService = Object.values(scenario.services).map(
      ({ serviceMicros = 0 }, service) =>
        Math.max(
          ...services[service]!.map(
            ({ host }) =>
              Math.max(0, (queues[host] ?? 0) - 1) *
              (scenario.hosts[host]!.serviceMicros ?? serviceMicros),
          ),
        ),
    );
    return {
      replicationLag:
        now % SECOND === 0
          ? this.lag.sampleMaxLag(now, services)
          : this.ticks.at(-1)!.replicationLag,
      queueDelayByService,
      isSlowed:
        Object.values(faults.fibres).some(({ extra, stormUntil }) => extra > 0 || stormUntil) ||
        Object.values(faults.hosts).some(({ diskExtra }) => diskExtra > 0),
    };
  }
}

/**
 * Drives the probes: test clients that write continuously to find out whether a layout survives a
 * failure. Like a database driver, a probe fails over to another machine when its write goes
 * unanswered.
 *
 * Ordinary simulated clients never react to replies, so the driver works from outside the
 * simulation. It records every request and failover in `script`, so that the run can be replayed
 * without the driver.
 */
import type { OperationRecord } from '../../../engine/history/history.ts';
import { ordinalOf } from '../../../engine/model.ts';
import type { Micros } from '../../../engine/model.ts';
import type { Intervention } from '../../../engine/scenario/types.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import { leaderOf } from '../../../engine/simulation/leader.ts';
import type { WriteProbe } from './probes.ts';
import { reachabilityUnder } from './reach.ts';
import type { MachineReachability } from './reach.ts';

/** A probe counts as writing steadily once this many consecutive writes were confirmed. */
const STREAK = 2;

/**
 * Returns true if a write was declined because the probe's key is full or its wallet is empty. The
 * system did answer, but the write was not a full test.
 */
export const isKeyExhausted = ({ why }: OperationRecord): boolean =>
  why === 'size-limit' || why === 'insufficient';

/**
 * Returns true if the system processed the write, even if it then declined it for lack of space or
 * money.
 */
export const isWriteProcessed = (write: OperationRecord): boolean =>
  write.outcome === 'ok' || isKeyExhausted(write);

/**
 * Drives the probes: test clients that write continuously, and fail over to another machine when a
 * write goes unanswered.
 */
export class ProbeDriver {
  readonly simulation: Simulation;
  readonly script: Intervention[];
  /** The probes that are currently sending writes. */
  probes: readonly WriteProbe[];
  reach: MachineReachability;
  /**
   * Returns true if a partial partition separates the probe from the host. The driver then drops
   * the probe's requests to that host itself, because the simulator's `block` intervention does not
   * affect clients.
   */
  isApart?: ((probe: WriteProbe, host: string) => boolean) | undefined;
  readonly interval: Micros;
  private readonly movedTo = new Map<WriteProbe, string>();
  private readonly indexes: ReadonlyMap<string, number>;

  constructor(
    simulation: Simulation,
    probes: readonly WriteProbe[],
    interval: Micros,
    script: readonly Intervention[] = [],
  ) {
    this.simulation = simulation;
    this.probes = probes;
    this.interval = interval;
    this.script = [...script];
    this.reach = reachabilityUnder(simulation.scenario, []);
    this.indexes = new Map(simulation.scenario.clients.map(({ id }, index) => [id, index]));
  }

  /**
   * Returns an independent copy of the driver and its simulation. Call this only before any fault,
   * because reachability and failovers are not copied.
   */
  branch(): ProbeDriver {
    return new ProbeDriver(this.simulation.clone(), this.probes, this.interval, this.script);
  }

  apply(interventions: readonly Intervention[]): void {
    for (const intervention of interventions) this.simulation.replay(intervention);
    this.script.push(...interventions);
    this.simulation.runUntil(this.simulation.now + 1);
  }

  writesOf({ client }: WriteProbe): readonly OperationRecord[] {
    const index = this.indexes.get(client.id)!;
    return this.simulation.operations.ofClient(index).filter(({ op }) => op.f !== 'read');
  }

  coordinatorOf(probe: WriteProbe): string {
    return this.movedTo.get(probe) ?? probe.client.host;
  }

  /**
   * Returns true if the probe's latest writes after `since` were confirmed, and no write has failed
   * within the last `quiet` microseconds.
   */
  isSteady(probe: WriteProbe, since: Micros, quiet: Micros = 0): boolean {
    const ended = this.writesOf(probe).filter((write) => write.invokedAt >= since && write.outcome);
    const failed = ended.findLastIndex((write) => !isWriteProcessed(write));
    const isQuiet = failed < 0 || ended[failed]!.finishedAt <= this.simulation.now - quiet;
    return isQuiet && ended.length - failed > STREAK;
  }

  /**
   * Sends writes until `earliest`, and then continues until `isDone` is true for every probe, but
   * not beyond `latest`.
   */
  write(
    earliest: Micros,
    latest = earliest,
    isDone: (probe: WriteProbe) => boolean = () => true,
  ): void {
    const { simulation } = this;
    while (simulation.now < earliest || (simulation.now < latest && !this.probes.every(isDone))) {
      this.send();
      simulation.runUntil(simulation.now + this.interval - 1);
    }
  }

  /** Returns the longest latency among the probes' latest confirmed writes. */
  slowestWrite(): Micros {
    const latest = this.probes.flatMap(
      (probe) => this.writesOf(probe).findLast(isWriteProcessed) ?? [],
    );
    return Math.max(0, ...latest.map((write) => write.finishedAt - write.invokedAt));
  }

  /** Advances the simulation without new writes, long enough for the pending writes to finish. */
  rest(): void {
    this.simulation.runUntil(this.simulation.now + 2 * this.slowestWrite());
  }

  /**
   * Sends a write, and stops the simulation at the instant when the probe gets the answer. That is
   * the worst time to lose replicas, because the write is confirmed but has the fewest copies.
   */
  stopAtAnswer(probe: WriteProbe): void {
    const { simulation } = this;
    this.send();
    const { id, deadline } = this.lastWriteOf(probe)!;
    while (simulation.operation(id)!.outcome === null && simulation.now < deadline)
      simulation.runUntil(simulation.nextAt());
  }

  private lastWriteOf({ client }: WriteProbe): OperationRecord | undefined {
    const { operations } = this.simulation;
    const index = this.indexes.get(client.id)!;
    for (let at = operations.length - 1; at >= 0; at--) {
      const operation = operations.at(at)!;
      if (operation.client === index && operation.op.f !== 'read') return operation;
    }
    return undefined;
  }

  /**
   * Returns the machines that the probe can reach. A probe whose site has no replicas prefers the
   * machines that are in contact with the leader.
   */
  private usableBy(probe: WriteProbe): string[] {
    const { simulation, reach } = this;
    const { site, service } = probe.client;
    const live = probe.coordinators.filter(
      (host) => reach.distance(site, host) < Infinity && !this.isApart?.(probe, host),
    );
    const leader = probe.isRemote && leaderOf(simulation, service);
    const led = live.filter((host) => leader && reach.canTalk(host, leader));
    return led.length > 0 ? led : live;
  }

  /**
   * Sends a new write from each idle probe. A probe fails over only after a write went unanswered,
   * because that is how a real client learns that its machine is gone.
   */
  private send(): void {
    const at = this.simulation.now + 1;
    const requests = this.probes.flatMap((probe): Intervention[] => {
      const client = probe.client.id;
      const last = this.lastWriteOf(probe);
      if (last?.outcome === null) return [];
      const request = { kind: 'invoke', at, client, request: probe.write } as const;
      if (last ? isWriteProcessed(last) : !probe.isStandIn) return [request];
      const usable = this.usableBy(probe);
      const [host] = usable;
      if (host === undefined || usable.includes(this.coordinatorOf(probe))) return [request];
      this.movedTo.set(probe, host);
      return [{ kind: 'move', at, client, host }, request];
    });
    this.apply(requests);
    for (const probe of this.probes.filter((candidate) =>
      this.isApart?.(candidate, this.coordinatorOf(candidate)),
    )) {
      const last = this.simulation.operations.ofClient(this.indexes.get(probe.client.id)!).at(-1);
      if (last?.invokedAt !== at) continue;
      const serves = { client: probe.client.id, operation: ordinalOf(last.id) };
      const message = { class: 'request', serves } as const;
      this.apply([{ kind: 'message', at: this.simulation.now + 1, action: 'drop', message }]);
    }
  }
}

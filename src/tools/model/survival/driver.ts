/** Sends the probes' writes, and fails over as a database driver does. All that it does is recorded as interventions. */
import type { OperationRecord } from '../../../engine/history/history.ts';
import { ordinalOf } from '../../../engine/model.ts';
import type { Micros } from '../../../engine/model.ts';
import type { Intervention } from '../../../engine/scenario/types.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import { leaderOf } from '../../../engine/simulation/leader.ts';
import type { Probe } from './probes.ts';
import { reachUnder } from './reach.ts';
import type { Reach } from './reach.ts';

/** A probe writes steadily once this many writes in a row were confirmed. */
const STREAK = 2;

/** True if the probe's key is full or its wallet empty. The system answered, but the write tested less than it should. */
export const isExhausted = ({ why }: OperationRecord): boolean =>
  why === 'size-limit' || why === 'insufficient';

export const wentThrough = (one: OperationRecord): boolean =>
  one.outcome === 'ok' || isExhausted(one);

export class ProbeDriver {
  readonly simulation: Simulation;
  readonly script: Intervention[];
  /** The probes that are sending. */
  probes: readonly Probe[];
  reach: Reach;
  /** True if a partial partition lies between them. A `block` acts only between machines, so the driver drops such requests. */
  isApart?: ((probe: Probe, host: string) => boolean) | undefined;
  readonly interval: Micros;
  private readonly movedTo = new Map<Probe, string>();
  private readonly indexes: ReadonlyMap<string, number>;

  constructor(
    simulation: Simulation,
    probes: readonly Probe[],
    interval: Micros,
    script: readonly Intervention[] = [],
  ) {
    this.simulation = simulation;
    this.probes = probes;
    this.interval = interval;
    this.script = [...script];
    this.reach = reachUnder(simulation.scenario, []);
    this.indexes = new Map(simulation.scenario.clients.map(({ id }, index) => [id, index]));
  }

  /** Only before any fault. */
  branch(): ProbeDriver {
    return new ProbeDriver(this.simulation.clone(), this.probes, this.interval, this.script);
  }

  apply(interventions: readonly Intervention[]): void {
    for (const intervention of interventions) this.simulation.replay(intervention);
    this.script.push(...interventions);
    this.simulation.runUntil(this.simulation.now + 1);
  }

  writesOf({ client }: Probe): readonly OperationRecord[] {
    const index = this.indexes.get(client.id)!;
    return this.simulation.operations.ofClient(index).filter(({ op }) => op.f !== 'read');
  }

  coordinatorOf(probe: Probe): string {
    return this.movedTo.get(probe) ?? probe.client.host;
  }

  /** True if the probe's latest writes since `since` were confirmed, and none has failed for `quiet`. */
  isSteady(probe: Probe, since: Micros, quiet: Micros = 0): boolean {
    const ended = this.writesOf(probe).filter((one) => one.invokedAt >= since && one.outcome);
    const failed = ended.findLastIndex((one) => !wentThrough(one));
    const isQuiet = failed < 0 || ended[failed]!.finishedAt <= this.simulation.now - quiet;
    return isQuiet && ended.length - failed > STREAK;
  }

  /** Writes until `earliest`, and on until every probe `isDone`, but not past `latest`. */
  write(earliest: Micros, latest = earliest, isDone: (probe: Probe) => boolean = () => true): void {
    const { simulation } = this;
    while (simulation.now < earliest || (simulation.now < latest && !this.probes.every(isDone))) {
      this.send();
      simulation.runUntil(simulation.now + this.interval - 1);
    }
  }

  /** The longest time that a probe's latest confirmed write took. */
  slowestWrite(): Micros {
    const latest = this.probes.flatMap((probe) => this.writesOf(probe).findLast(wentThrough) ?? []);
    return Math.max(0, ...latest.map((one) => one.finishedAt - one.invokedAt));
  }

  /** Sends nothing until the writes under way have had time to end. */
  rest(): void {
    this.simulation.runUntil(this.simulation.now + 2 * this.slowestWrite());
  }

  /** Stops at the instant at which the probe's next write ends: the worst moment to lose its replicas. */
  stopAtAnswer(probe: Probe): void {
    const { simulation } = this;
    this.send();
    const { id, deadline } = this.lastWriteOf(probe)!;
    while (simulation.operation(id)!.outcome === null && simulation.now < deadline)
      simulation.runUntil(simulation.nextAt());
  }

  private lastWriteOf({ client }: Probe): OperationRecord | undefined {
    const { operations } = this.simulation;
    const index = this.indexes.get(client.id)!;
    for (let at = operations.length - 1; at >= 0; at--) {
      const one = operations.at(at)!;
      if (one.client === index && one.op.f !== 'read') return one;
    }
    return undefined;
  }

  /** The machines that it reaches. A remote probe also leaves one that has lost a leader which others still have. */
  private usableBy(probe: Probe): string[] {
    const { simulation, reach } = this;
    const { site, service } = probe.client;
    const live = probe.coordinators.filter(
      (host) => reach.distance(site, host) < Infinity && !this.isApart?.(probe, host),
    );
    const leader = probe.isRemote && leaderOf(simulation, service);
    const led = live.filter((host) => leader && reach.canTalk(host, leader));
    return led.length > 0 ? led : live;
  }

  /** Each idle probe sends a new write. It learns that its machine is gone only from a write that went unanswered. */
  private send(): void {
    const at = this.simulation.now + 1;
    const requests = this.probes.flatMap((probe): Intervention[] => {
      const client = probe.client.id;
      const last = this.lastWriteOf(probe);
      if (last?.outcome === null) return [];
      const request = { kind: 'invoke', at, client, request: probe.write } as const;
      if (last ? wentThrough(last) : !probe.isStandIn) return [request];
      const usable = this.usableBy(probe);
      const [host] = usable;
      if (host === undefined || usable.includes(this.coordinatorOf(probe))) return [request];
      this.movedTo.set(probe, host);
      return [{ kind: 'move', at, client, host }, request];
    });
    this.apply(requests);
    for (const probe of this.probes.filter((one) => this.isApart?.(one, this.coordinatorOf(one)))) {
      const last = this.simulation.operations.ofClient(this.indexes.get(probe.client.id)!).at(-1);
      if (last?.invokedAt !== at) continue;
      const serves = { client: probe.client.id, operation: ordinalOf(last.id) };
      const message = { class: 'request', serves } as const;
      this.apply([{ kind: 'message', at: this.simulation.now + 1, action: 'drop', message }]);
    }
  }
}

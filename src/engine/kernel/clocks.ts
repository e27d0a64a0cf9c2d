import { unboxed, SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import type { Core } from './core.ts';
import type { Replica } from './replica.ts';
import type { HostSpec } from './spec.ts';

type Owner = Pick<Replica, 'host' | 'clockOffset'>;

export class Clocks {
  private readonly core: Core;
  private readonly hosts: readonly HostSpec[];
  /** Fast path: true if no host starts with a clock offset or drift. */
  private readonly hasNoSkew: boolean;

  constructor(core: Core, hosts: readonly HostSpec[]) {
    this.core = core;
    this.hosts = hosts;
    this.hasNoSkew = hosts.every(({ clockOffset, clockDrift }) => !clockOffset && !clockDrift);
  }

  wallClock(replica: Owner): Micros {
    const gained = this.hasNoSkew ? 0 : this.accumulatedDrift(replica);
    return unboxed(this.core.now + replica.clockOffset + gained);
  }

  /** The replica's monotonic clock, used for timeouts. It drifts, but skew changes do not affect it. */
  monotonicClock(replica: Owner): Micros {
    if (this.hasNoSkew) return this.core.now;
    return unboxed(
      this.core.now + this.hosts[replica.host]!.clockOffset + this.accumulatedDrift(replica),
    );
  }

  /** Drift accumulated since time 0; negative for a slow clock. */
  private accumulatedDrift({ host }: Owner): Micros {
    const { clockDrift = 0 } = this.hosts[host]!;
    return clockDrift === 0 ? 0 : Math.round((this.core.now * clockDrift) / SECOND);
  }

  /** The simulated time that passes while the replica's clock advances by `span`. */
  toSimulatedDuration({ host }: Owner, span: Micros): Micros {
    if (this.hasNoSkew) return span;
    const { clockDrift = 0 } = this.hosts[host]!;
    return clockDrift === 0 ? span : Math.round((span * SECOND) / (SECOND + clockDrift));
  }
}

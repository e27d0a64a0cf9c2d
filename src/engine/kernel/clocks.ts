import { asSmallInteger, SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import type { KernelCore } from './core.ts';
import type { Replica } from './replica.ts';
import type { HostSpec } from './spec.ts';

type ClockOwner = Pick<Replica, 'host' | 'clockOffset'>;

/**
 * Computes each replica's wall clock and monotonic clock. Both are derived from the simulated time,
 * using the clock skew and drift of the replica's host.
 */
export class Clocks {
  private readonly core: KernelCore;
  private readonly hosts: readonly HostSpec[];
  /**
   * True if no host starts with a clock offset or drift, in which case the drift calculations are
   * skipped.
   */
  private readonly hasNoSkew: boolean;

  constructor(core: KernelCore, hosts: readonly HostSpec[]) {
    this.core = core;
    this.hosts = hosts;
    this.hasNoSkew = hosts.every(({ clockOffset, clockDrift }) => !clockOffset && !clockDrift);
  }

  wallClock(replica: ClockOwner): Micros {
    const gained = this.hasNoSkew ? 0 : this.accumulatedDrift(replica);
    return asSmallInteger(this.core.now + replica.clockOffset + gained);
  }

  /**
   * Returns the time on the replica's monotonic clock, which is used for timeouts. That clock
   * drifts, but a `skew` intervention does not change it.
   */
  monotonicClock(replica: ClockOwner): Micros {
    if (this.hasNoSkew) return this.core.now;
    return asSmallInteger(
      this.core.now + this.hosts[replica.host]!.clockOffset + this.accumulatedDrift(replica),
    );
  }

  /**
   * Returns how far the host's clock has drifted since time 0. The result is negative for a slow
   * clock.
   */
  private accumulatedDrift({ host }: ClockOwner): Micros {
    const { clockDrift = 0 } = this.hosts[host]!;
    return clockDrift === 0 ? 0 : Math.round((this.core.now * clockDrift) / SECOND);
  }

  /** Returns the simulated time that passes while the replica's clock advances by `span`. */
  toSimulatedDuration({ host }: ClockOwner, span: Micros): Micros {
    if (this.hasNoSkew) return span;
    const { clockDrift = 0 } = this.hosts[host]!;
    return clockDrift === 0 ? span : Math.round((span * SECOND) / (SECOND + clockDrift));
  }
}

/** The clocks of hosts: skewed, and fast or slow. */
import { unboxed } from '../model.ts';
import type { Micros } from '../model.ts';
import type { Core } from './core.ts';
import type { Replica } from './replica.ts';
import type { HostSpec } from './spec.ts';

const SECOND: Micros = 1_000_000;

type Owner = Pick<Replica, 'host' | 'clockOffset'>;

export class Clocks {
  private readonly core: Core;
  private readonly hosts: readonly HostSpec[];
  /** No clock drifts or was set otherwise at the start: nothing need be looked up. */
  private readonly exact: boolean;

  constructor(core: Core, hosts: readonly HostSpec[]) {
    this.core = core;
    this.hosts = hosts;
    this.exact = hosts.every(({ clockOffset, clockDrift }) => !clockOffset && !clockDrift);
  }

  /** The replica's own clock: what it stamps with. */
  shown(replica: Owner): Micros {
    const gained = this.exact ? 0 : this.gained(replica);
    return unboxed(this.core.now + replica.clockOffset + gained);
  }

  /** A clock that no skew makes jump: what it measures time-outs with. */
  steady(replica: Owner): Micros {
    if (this.exact) return this.core.now;
    return unboxed(this.core.now + this.hosts[replica.host]!.clockOffset + this.gained(replica));
  }

  /** What a clock that runs fast or slow has gained since time 0. */
  private gained({ host }: Owner): Micros {
    const { clockDrift = 0 } = this.hosts[host]!;
    return clockDrift === 0 ? 0 : Math.round((this.core.now * clockDrift) / SECOND);
  }

  /** How long it truly takes until a replica's clock has counted `span`. */
  trueSpan({ host }: Owner, span: Micros): Micros {
    if (this.exact) return span;
    const { clockDrift = 0 } = this.hosts[host]!;
    return clockDrift === 0 ? span : Math.round((span * SECOND) / (SECOND + clockDrift));
  }
}

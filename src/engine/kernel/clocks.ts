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

  constructor(core: Core, hosts: readonly HostSpec[]) {
    this.core = core;
    this.hosts = hosts;
  }

  /** The replica's own clock: what it stamps with. */
  shown(replica: Owner): Micros {
    return unboxed(this.core.now + replica.clockOffset + this.gained(replica));
  }

  /** A clock that no skew makes jump: what it measures time-outs with. */
  steady(replica: Owner): Micros {
    return unboxed(this.core.now + this.hosts[replica.host]!.clockOffset + this.gained(replica));
  }

  /** What a clock that runs fast or slow has gained since time 0. */
  private gained({ host }: Owner): Micros {
    const { clockDrift = 0 } = this.hosts[host]!;
    return clockDrift === 0 ? 0 : Math.round((this.core.now * clockDrift) / SECOND);
  }

  /** How long it truly takes until a replica's clock has counted `span`. */
  trueSpan({ host }: Owner, span: Micros): Micros {
    const { clockDrift = 0 } = this.hosts[host]!;
    return clockDrift === 0 ? span : Math.round((span * SECOND) / (SECOND + clockDrift));
  }
}

/**
 * A fast path for messages that take their usual route without faults. It computes only the arrival
 * time. The times on each fibre (connection between two sites) are needed only if the message is
 * later shown on the map or hit by a cut. They are then rebuilt from the same random numbers.
 */
import { sampleDelay } from '../kernel/delay.ts';
import type { DelayDistribution } from '../kernel/delay.ts';
import { keyedRandomDraw, setRandomDrawKey } from '../kernel/random.ts';
import type { RouteLeg } from '../kernel/ports.ts';
import type { RouteResolver, TransitMessage } from '../kernel/transit.ts';
import { asSmallInteger } from '../model.ts';
import type { Micros } from '../model.ts';

export interface FastPathHop {
  readonly fibre: number;
  readonly forward: boolean;
  readonly delay: DelayDistribution;
  readonly crossRegionDelay: Micros;
  /**
   * The precomputed hash of this fibre. Combined with a message's identity, it determines that
   * message's random delay.
   */
  readonly linkHash: number;
}

const drawFor = ({ from, to, classIndex, reason, index }: TransitMessage): void =>
  setRandomDrawKey(from, to, classIndex, reason.cause, index);

/** Draws a message's random delay on one fibre. Call `drawFor` with the message first. */
const drawCrossingTime = ({ delay, crossRegionDelay, linkHash }: FastPathHop): Micros =>
  asSmallInteger(Math.max(1, sampleDelay(delay, keyedRandomDraw(linkHash))) + crossRegionDelay);

export class FastPath implements RouteResolver {
  private readonly hops: readonly FastPathHop[];

  constructor(hops: readonly FastPathHop[]) {
    this.hops = hops;
  }

  duration(transit: TransitMessage): Micros {
    const { hops } = this;
    let time = transit.accessBefore + transit.accessAfter;
    drawFor(transit);
    for (let i = 0; i < hops.length; i++) time += drawCrossingTime(hops[i]!);
    return time;
  }

  routeOf(transit: TransitMessage): readonly RouteLeg[] {
    const route: RouteLeg[] = [];
    let exit = transit.sentAt;
    const add = (fibre: number, forward: boolean, micros: Micros): void => {
      if (micros > 0) route.push({ fibre, forward, enter: exit, exit: (exit += micros) });
    };
    add(-1, true, transit.accessBefore);
    drawFor(transit);
    for (const hop of this.hops) add(hop.fibre, hop.forward, drawCrossingTime(hop));
    add(-1, false, transit.accessAfter);
    return route;
  }
}

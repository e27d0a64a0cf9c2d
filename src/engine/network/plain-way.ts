/**
 * A way on which nothing can happen to a message but the usual delays, as nearly all are. Of a message that
 * takes it only the arrival is worked out. Few are ever drawn or cut, and for those the same weather is
 * drawn again, leg by leg.
 */
import { sample } from '../kernel/delay.ts';
import type { Delay } from '../kernel/delay.ts';
import { keyedDraw, setKey } from '../kernel/draws.ts';
import type { Leg } from '../kernel/ports.ts';
import type { Course, Transit } from '../kernel/transit.ts';
import { unboxed } from '../model.ts';
import type { Micros } from '../model.ts';

export interface Hop {
  readonly fibre: number;
  readonly forward: boolean;
  readonly delay: Delay;
  /** Added to every crossing. */
  readonly remote: Micros;
  /** What all draws for this fibre begin with. */
  readonly prefix: number;
}

const drawFor = ({ from, to, classIndex, reason, index }: Transit): void =>
  setKey(from, to, classIndex, reason.cause, index);

/** Of the message that is drawn for. */
const crossing = ({ delay, remote, prefix }: Hop): Micros =>
  unboxed(Math.max(1, sample(delay, keyedDraw(prefix))) + remote);

export class PlainWay implements Course {
  private readonly hops: readonly Hop[];

  constructor(hops: readonly Hop[]) {
    this.hops = hops;
  }

  /** From its sender to its receiver; 0 where there is no leg between them. */
  duration(transit: Transit): Micros {
    const { hops } = this;
    let time = transit.accessBefore + transit.accessAfter;
    drawFor(transit);
    for (let i = 0; i < hops.length; i++) time += crossing(hops[i]!);
    return time;
  }

  routeOf(transit: Transit): readonly Leg[] {
    const route: Leg[] = [];
    let exit = transit.sentAt;
    const add = (fibre: number, forward: boolean, micros: Micros): void => {
      if (micros > 0) route.push({ fibre, forward, enter: exit, exit: (exit += micros) });
    };
    add(-1, true, transit.accessBefore);
    drawFor(transit);
    for (const hop of this.hops) add(hop.fibre, hop.forward, crossing(hop));
    add(-1, false, transit.accessAfter);
    return route;
  }
}

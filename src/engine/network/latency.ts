import type { DelayDistribution } from '../kernel/delay.ts';
import { expectedDelay, sampleDelay } from '../kernel/delay.ts';
import { createRandomPurpose } from '../kernel/random.ts';
import type { KeyedRandom } from '../kernel/random.ts';
import type { TransitMessage } from '../kernel/transit.ts';
import type { MessageClass, Micros } from '../model.ts';
import type { FastPathHop } from './fast-path.ts';
import { distancesToSite } from './routing.ts';
import type { FibreSpec } from './routing.ts';

/**
 * The message classes that can each have their own latency on a fibre (a connection between two
 * sites). Replies have separate classes.
 */
type LinkLatencyClass = MessageClass | 'vote-reply' | 'beat-reply' | 'repair-reply' | 'copy-reply';
export type DelaysByLatencyClass = Partial<Readonly<Record<LinkLatencyClass, DelayDistribution>>>;

/**
 * The end-to-end latency between two sites, which overrides the latencies of the fibres on the
 * route.
 */
export interface PathLatencySpec {
  readonly from: number;
  readonly to: number;
  readonly latency: DelayDistribution;
  readonly classes?: DelaysByLatencyClass;
}

interface Path extends PathLatencySpec {
  /** The sum of the fibres' expected latencies along the shortest route between the two sites. */
  readonly expectedLatency: number;
  /**
   * The key that identifies this path to the random number generator. It is negative, so that it
   * cannot clash with a fibre index.
   */
  readonly randomKey: number;
}

const LATENCY = createRandomPurpose('latency');
/** Matches the kinds of reply messages, which by convention end in -reply or -ack. */
const ANSWERS = /-(?:reply|ack)$/;
const COPY_ANSWERS: ReadonlySet<string> = new Set([
  'copy-ack',
  'append-entries-reply',
  'paxos-accepted',
  'paxos-commit-ack',
]);

function classOf({ messageClass, kind }: TransitMessage): LinkLatencyClass {
  const tellsApart =
    messageClass === 'vote' || messageClass === 'beat' || messageClass === 'repair';
  return tellsApart && ANSWERS.test(kind) ? `${messageClass}-reply` : messageClass;
}

function delayOf(
  classes: DelaysByLatencyClass | undefined,
  transit: TransitMessage,
): DelayDistribution | undefined {
  if (!classes) return undefined;
  const own = classes['copy-reply'];
  if (own && transit.messageClass === 'answer' && COPY_ANSWERS.has(transit.kind)) return own;
  return classes[classOf(transit)];
}

export class FibreLatencies {
  private readonly fibres: readonly FibreSpec[];
  private readonly siteCount: number;
  private readonly paths: ReadonlyMap<number, Path>;

  constructor(siteCount: number, fibres: readonly FibreSpec[], paths: readonly PathLatencySpec[]) {
    this.fibres = fibres;
    this.siteCount = siteCount;
    const open = fibres.map(({ a, b }, index) => ({ a, b, cost: costOf(fibres[index]!) }));
    this.paths = new Map(
      paths.map((path) => {
        const place = path.from * siteCount + path.to;
        const expectedLatency = distancesToSite(siteCount, open, path.to)[path.from]!;
        return [place, { ...path, expectedLatency, randomKey: -1 - place }];
      }),
    );
  }

  /**
   * Returns the fibre's precomputed delay parameters, or null if its delay depends on message class
   * or site pair.
   */
  hop(fibre: number, forward: boolean, draws: KeyedRandom): FastPathHop | null {
    const { latency, reverse, classes, remote: crossRegionDelay = 0 } = this.fibres[fibre]!;
    if (classes || this.paths.size > 0) return null;
    const delay = forward ? latency : (reverse ?? latency);
    return { fibre, forward, delay, crossRegionDelay, linkHash: draws.prefix(LATENCY, fibre) };
  }

  /** Samples the time that a message takes to cross one fibre (at least 1 µs). */
  crossingTime(
    fibre: number,
    forward: boolean,
    transit: TransitMessage,
    draws: KeyedRandom,
  ): Micros {
    const spec = this.fibres[fibre]!;
    const remote = spec.remote ?? 0;
    const path =
      this.paths.size > 0
        ? this.paths.get(transit.fromSite * this.siteCount + transit.toSite)
        : undefined;
    if (path) {
      const delay = delayOf(path.classes, transit) ?? path.latency;
      const whole = sampleDelay(delay, draw(draws, path.randomKey, transit));
      return Math.max(1, Math.round((whole * costOf(spec)) / path.expectedLatency)) + remote;
    }
    const oneWay = forward ? spec.latency : (spec.reverse ?? spec.latency);
    const delay = delayOf(spec.classes, transit) ?? oneWay;
    return Math.max(1, sampleDelay(delay, draw(draws, fibre, transit))) + remote;
  }
}

const costOf = ({ latency }: FibreSpec): number => Math.max(1, expectedDelay(latency));

function draw(draws: KeyedRandom, entity: number, transit: TransitMessage): number {
  const { from, to, classIndex, cause, weather } = transit;
  return draws.uniform(LATENCY, entity, from, to, classIndex, cause, weather);
}

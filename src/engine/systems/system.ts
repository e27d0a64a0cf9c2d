/**
 * A system: a stage with people and data of its own, and what it must show. What it claims is measured from
 * runs, and a claim that no run bears out is seen (`npm run systems`).
 */
import type { Micros } from '../model.ts';
import type { Filter, Readings } from '../reading/types.ts';
import type { Intervention, Mode, Scenario, Setting } from '../scenario/types.ts';
import type { Simulation } from '../scenario/simulation.ts';
import type { Controls } from './controls.ts';
import type { Story } from './story.ts';
import type { Language, SystemText } from './text.ts';

/** Both ends belong to it. */
export type Range = readonly [least: number, most: number];

/** The first moment at which a named reading has this value; it is looked at once in `every`. */
export interface Poll {
  readonly reading: string;
  readonly equals: number;
  readonly every: Micros;
}

/** How a run differs from the system's scenario. */
export interface Variant {
  /** Keeps only these services, and of their clients only those at these sites. */
  readonly only?: Pick<Filter, 'service' | 'site'>;
  /** Applied before the strategy. */
  readonly settings?: readonly {
    readonly path: string;
    readonly value: Setting['value'] | readonly string[];
  }[];
  /** In place of the scenario's. */
  readonly timeline?: readonly Intervention[];
  /** A fault that waits for a state: from `from` on, `when` it is reached, the service's leader crashes. */
  readonly crashLeader?: {
    readonly service: string;
    readonly from: Micros;
    readonly when: Poll;
    readonly restartAfter: Micros;
  };
}

/** One run of a system, but for its seed. Absent: the scenario as it is. */
export interface Setup {
  readonly variant?: string;
  readonly strategy?: string;
}

export interface Claim extends Setup {
  /** Names its sentence. */
  readonly id: string;
  readonly reading: string;
  /** When it is measured; absent = at the end. */
  readonly at?: Micros | Poll;
  /** One value holds in every run; a range holds if the mean lies in it, and so do 97 of 100 runs. */
  readonly range: Range;
  /** Of what seldom happens: where the mean lies, too, once there are 100 runs. */
  readonly mean?: Range;
}

/** For writing the claims about one setup, each in a line. A number is a range of one value. */
export const claimsOn =
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the caller names it
  <R extends Readings>(setup: Setup) =>
    (
      id: string,
      reading: keyof R & string,
      range: number | Range,
      more?: Pick<Claim, 'at' | 'mean'>,
    ): Claim => ({
      id,
      ...setup,
      reading,
      range: typeof range === 'number' ? [range, range] : range,
      ...more,
    });

/** A hand's act: whoever does it knows the moment. */
export type HandAct = Intervention extends infer I
  ? I extends Intervention
    ? Omit<I, 'at'>
    : never
  : never;

/** One thing that a hand could do on the page. */
export type Deed =
  | HandAct
  /** All that is broken. */
  | { readonly kind: 'repair' }
  /** The same hands played again: under another rule, or with the data treated in another way. */
  | { readonly kind: 'rule'; readonly mode: Mode }
  | { readonly kind: 'strategy'; readonly name: string }
  /** Model seconds in a second, until the try is over. */
  | { readonly kind: 'speed'; readonly factor: number }
  /** Nothing: the run does something by itself then. */
  | { readonly kind: 'watch' };

interface Step {
  readonly after: Micros;
  readonly deed: Deed;
  /** What was said until now is over once this has come to something: the next sentence begins. */
  readonly turns?: true;
  /** In front of a room time stands here until the next press. */
  readonly holds?: true;
}

/** Something to try, which the page can also show by itself. */
export interface Try {
  /** Names its sentences. */
  readonly id: string;
  /** In their order, each so long after the first. The network is whole before, and the rule its own. */
  readonly steps: readonly Step[];
  /** The host whose sign tells what comes of it. */
  readonly look: string;
  /** What signs and phones show meanwhile. */
  readonly sight: NonNullable<Scenario['shown']>;
  /** The moment of the run at which it begins: what the run does by itself is not to come in between. */
  readonly from: Micros;
}

/** Plain JSON, so that it can be printed, edited and opened again. README.md describes each field. */
export interface SystemRecord extends Story, Controls {
  readonly scenario: Scenario;
  readonly variants: Readonly<Record<string, Variant>>;
  readonly readings: Readings;
  readonly claims: readonly Claim[];
  /** A built-in system's text is loaded apart from its record, by `loadText`. */
  readonly text?: Partial<Record<Language, SystemText>>;
}

export interface System extends SystemRecord {
  readonly picture: Setup;
  readonly oldTries: readonly Try[];
  /** What a run has come to so far: the numbers of its sentences, by name. */
  readonly told: (simulation: Simulation) => Readonly<Record<string, number>>;
}

/**
 * A system: a stage with people and data of its own, and what it must show. What it claims is measured from
 * runs, and a claim that no run bears out is seen (`npm run systems`).
 */
import type { Micros } from '../model.ts';
import type { Filter, Readings } from '../reading/types.ts';
import type { Intervention, Scenario, Setting } from '../scenario/types.ts';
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

/** Plain JSON, so that it can be printed, edited and opened again. README.md describes each field. */
export interface SystemRecord extends Story, Controls {
  readonly scenario: Scenario;
  readonly variants: Readonly<Record<string, Variant>>;
  readonly readings: Readings;
  readonly claims: readonly Claim[];
  /** The scenario's timeline is only for claims and the preview: the page and `simulate` start without it. */
  readonly freePlay?: true;
  /** The run that the gallery's card plays. Absent: the scenario as it is. */
  readonly preview?: Setup;
  /** A built-in system's text is loaded apart from its record, by `loadText`. */
  readonly text?: Partial<Record<Language, SystemText>>;
}

/** The scenario as the page and `simulate` start it. */
export const startingScenario = ({ scenario, freePlay }: SystemRecord): Scenario =>
  freePlay ? { ...scenario, timeline: [] } : scenario;

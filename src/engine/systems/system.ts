/**
 * The types of a system, which is a scenario modelled on a real service. A system also has expected
 * results ("claims"), which `npm run systems` checks.
 */
import type { Mechanism } from '../mechanism/types.ts';
import type { Micros } from '../model.ts';
import type { OperationFilter, Readings } from '../reading/types.ts';
import type { Scenario, Setting, TimelineEntry } from '../scenario/types.ts';
import type { SystemControls } from './controls.ts';
import type { SystemStory } from './story.ts';
import type { Language, SystemText } from './text.ts';
import type { TrackSettings } from './track.ts';

/** A range of numbers that includes both ends. */
export type InclusiveRange = readonly [least: number, most: number];

/**
 * The first time at which `reading` (a named number measured from the run) has the value `equals`.
 * It is polled at intervals of `every`.
 */
export interface PolledCondition {
  readonly reading: string;
  readonly equals: number;
  readonly every: Micros;
}

/** How a run differs from the system's base scenario. */
export interface SystemVariant {
  /** Restricts the scenario to the given services, and to their clients at the given sites. */
  readonly only?: Pick<OperationFilter, 'service' | 'site'>;
  /**
   * Overrides of the scenario's settings. The selected strategy is applied on top of these
   * overrides.
   */
  readonly settings?: readonly {
    readonly path: string;
    readonly value: Setting['value'] | readonly string[];
  }[];
  /** Replaces the scenario's timeline. */
  readonly timeline?: readonly TimelineEntry[];
  /** Crashes the service's leader at the first time after `from` that the condition `when` holds. */
  readonly crashLeader?: {
    readonly service: string;
    readonly from: Micros;
    readonly when: PolledCondition;
    readonly restartAfter: Micros;
  };
}

/**
 * Selects a variant and a strategy of a system. If either is omitted, the base scenario is not
 * changed in that respect.
 */
export interface SystemSetup {
  readonly variant?: string;
  readonly strategy?: string;
}

/** An expected result: the range in which a reading must lie for a given variant and strategy. */
export interface Claim extends SystemSetup {
  /** The id of this expected result, which is also the text key of its description. */
  readonly id: string;
  readonly reading: string;
  /** When the reading is measured. If absent, it is measured at the end of the run. */
  readonly at?: Micros | PolledCondition;
  /**
   * The expected range of the reading. The mean over all runs must lie in this range, and so must
   * the values of at least 97% of the runs. If the range is a single value, every run must have
   * that value.
   */
  readonly range: InclusiveRange;
  /** A range for the mean over all runs, checked only if there are at least 100 runs. Useful for rare events. */
  readonly mean?: InclusiveRange;
}

/**
 * Returns a function that builds a `Claim` about the run that `setup` describes. If the claim's
 * `range` is given as a single number, the reading must have exactly that value.
 */
export const claimBuilderFor =
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the caller names it
  <R extends Readings>(setup: SystemSetup) =>
    (
      id: string,
      reading: keyof R & string,
      range: number | InclusiveRange,
      more?: Pick<Claim, 'at' | 'mean'>,
    ): Claim => ({
      id,
      ...setup,
      reading,
      range: typeof range === 'number' ? [range, range] : range,
      ...more,
    });

/** What a system can teach. The gallery has a heading for each, in this order. */
export const TOPICS = [
  'partitions',
  'staleness',
  'conflicts',
  'transactions',
  'overload',
  'operations',
] as const;

export type Topic = (typeof TOPICS)[number];

/** A system, as plain JSON so that it can be printed, edited and opened again. docs/system-fields.md describes each field. */
export interface SystemRecord extends SystemStory, SystemControls {
  readonly scenario: Scenario;
  readonly topic?: Topic;
  readonly variants: Readonly<Record<string, SystemVariant>>;
  readonly readings: Readings;
  readonly claims: readonly Claim[];
  /**
   * If set, the system opens without its scripted `timeline`, which is then used only for claims and
   * variants.
   */
  readonly freePlay?: true;
  /** An unused field, which is accepted only because system files may contain it. */
  readonly preview?: SystemSetup;
  /** The view to show under the map. If absent, a view is chosen from the scenario. */
  readonly mechanism?: Mechanism;
  readonly track?: TrackSettings;
  /**
   * The system's text, by language. It is absent for a built-in system, whose text `loadSystemText` loads
   * separately.
   */
  readonly text?: Partial<Record<Language, SystemText>>;
}

/** Returns the system's scenario, without its scripted timeline if `freePlay` is set. */
export const startingScenario = ({ scenario, freePlay }: SystemRecord): Scenario =>
  freePlay ? { ...scenario, timeline: [] } : scenario;

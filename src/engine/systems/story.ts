/** What a system offers to try, and how it sums up a run. */
import { allMet, readingsIn as readingsOfConditions } from '../reading/conditions.ts';
import type { Condition } from '../reading/conditions.ts';
import type { Micros } from '../model.ts';
import { ms } from '../scenario/common.ts';
import type { Intervention, Mode, Scenario, Setting } from '../scenario/types.ts';
import { readingsIn } from './text.ts';
import type { SystemText } from './text.ts';

export type Untimed<T> = T extends Intervention ? Omit<T, 'at'> : never;

/** Something that a user could do on the page. */
export type Action =
  | Untimed<Intervention>
  | { readonly kind: 'repair' }
  /** These three replay the run with the same interventions. */
  | { readonly kind: 'mode'; readonly mode: Mode }
  | { readonly kind: 'strategy'; readonly name: string }
  | { readonly kind: 'settings'; readonly settings: readonly Setting[] }
  /** Simulated seconds per second, until the try ends. */
  | { readonly kind: 'speed'; readonly factor: number };

export interface TryStep {
  /** From the start of the try. */
  readonly after: Micros;
  /** Absent: the run does something by itself at this time. */
  readonly action?: Action;
  /** The key of the caption that is shown once this step has had its effect. */
  readonly say?: string;
  /** In presenter view, time stops here until the next key press. */
  readonly pause?: true;
}

/** The key of a sentence, for runs whose readings meet all the conditions. */
export interface Ending {
  readonly if?: readonly Condition[];
  readonly say: string;
  /** The next ending that holds is said after it. */
  readonly continues?: true;
}

/** A demonstration that the page plays by itself, from an untouched run. */
export interface Try {
  readonly id: string;
  /** The time of the run at which it starts. */
  readonly from: Micros;
  /** The service and key that the map and the phones show meanwhile. */
  readonly view?: NonNullable<Scenario['shown']>;
  /** The host that the map points at. */
  readonly host?: string;
  readonly steps: readonly TryStep[];
  /** If none of them holds, the system's own are used. */
  readonly endings?: readonly Ending[];
}

export interface Story {
  /** The story's own time, which starts at midnight: how much of the run one of its hours is. */
  readonly clock?: { readonly hour: Micros };
  readonly tries?: readonly Try[];
  /** The first that holds sums up the run. */
  readonly endings?: readonly Ending[];
}

/** For writing a step in one line, with its time in milliseconds. */
export const step = (after: number, action?: Action | null, say?: string): TryStep => ({
  after: ms(after),
  ...(action && { action }),
  ...(say !== undefined && { say }),
});

export const pause = (after: number): TryStep => ({ after: ms(after), pause: true });

/** The keys of the sentences that sum up a run with these values, after this try if there was one. */
export function endingOf(
  story: Story,
  tried: Try | undefined,
  values: Readonly<Record<string, number | null>>,
): string[] {
  const holding = [tried?.endings, story.endings]
    .map((endings = []) => endings.filter((ending) => allMet(ending.if ?? [], values)))
    .find((endings) => endings.length > 0);
  const last = holding?.findIndex(({ continues }) => !continues) ?? -1;
  return holding?.slice(0, last < 0 ? undefined : last + 1).map(({ say }) => say) ?? [];
}

/** The readings that `endingOf` and its sentences may need. */
export const readingsForEndings = (
  story: Story,
  tried: Try | undefined,
  text: SystemText,
): string[] =>
  [...(tried?.endings ?? []), ...(story.endings ?? [])].flatMap((ending) => [
    ...readingsOfConditions(ending.if ?? []),
    ...readingsIn(text[ending.say] ?? ''),
  ]);

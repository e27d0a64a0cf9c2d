/** What a system offers to try, and how it sums up a run. */
import type { Condition } from '../lesson/types.ts';
import type { Micros } from '../model.ts';
import type { Intervention, Mode, Scenario, Setting } from '../scenario/types.ts';

type Untimed<T> = T extends Intervention ? Omit<T, 'at'> : never;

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
  /** Looked at before the system's own. */
  readonly endings?: readonly Ending[];
}

export interface Story {
  readonly tries?: readonly Try[];
  /** The first that holds sums up the run. */
  readonly endings?: readonly Ending[];
}

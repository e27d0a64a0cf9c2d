/**
 * A system: a stage with people and data of its own, and what it must show. What it claims is measured from
 * runs, and a claim that no run bears out is seen (`npm run systems`).
 */
import type { Micros } from '../model.ts';
import type { Intervention, Mode, Run, Scenario } from '../scenario/types.ts';
import type { Simulation } from '../scenario/simulation.ts';

/** What one of its runs differs in from the others. */
export type Variant = Pick<Run, 'scenario' | 'mode' | 'settings' | 'interventions'>;

export interface Claim {
  /** Names its sentence. */
  readonly id: string;
  /** Which of the system's runs bears it out. */
  readonly run: string;
  readonly unit: 'count' | 'share' | 'ms';
  /** When it is measured; absent = at the end. */
  readonly at?: Micros;
  readonly measure: (simulation: Simulation) => number;
  /**
   * Both ends belong to it. One value holds in every run; a range holds if the mean lies in it, and so do
   * 97 of 100 runs.
   */
  readonly range: readonly [least: number, most: number];
  /** Of what seldom happens: where the mean lies, too, once there are 100 runs. */
  readonly mean?: readonly [least: number, most: number];
}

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

/** What `npm run systems` holds against its claims. */
export interface Claimed {
  readonly scenario: Scenario;
  /** Those that claims are about. */
  readonly runs: Readonly<Record<string, Variant>>;
  readonly claims: readonly Claim[];
  /** No claim asks for `measures()`: its runs are made without them, and sooner. */
  readonly unmeasured?: true;
}

/** One that the page shows. */
export interface System extends Claimed {
  /** The run that is shown in small. */
  readonly picture: string;
  readonly tries: readonly Try[];
  /** What a run has come to so far: the numbers of its sentences, by name. */
  readonly told: (simulation: Simulation) => Readonly<Record<string, number>>;
}

/** The deprecated export format of demos (`Try`) and of a run's summary numbers. */
import type { Micros } from '../model.ts';
import { evaluate } from '../reading/evaluate.ts';
import type { Reading } from '../reading/types.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { Intervention, Mode, Scenario } from '../scenario/types.ts';
import { MERGING } from './merging/index.ts';
import { CITIES, SEATS } from './merging/scenario.ts';
import { PAYTM } from './paytm/index.ts';
import { IN_WALLET } from './paytm/scenario.ts';
import type * as story from './story.ts';
import type { Untimed } from './story.ts';
import { TRAINS } from './trains/index.ts';
import { UPI_EVENING } from './upi-evening/index.ts';
import { UPI } from './upi/index.ts';

/** A user action in a demo. */
export type ReleasedAction =
  | Untimed<Intervention>
  | { readonly kind: 'repair' }
  /** Replays the same interventions in another mode (`rule`) or with another strategy. */
  | { readonly kind: 'rule'; readonly mode: Mode }
  | { readonly kind: 'strategy'; readonly name: string }
  /** Playback speed in simulated seconds per second, until the demo ends. */
  | { readonly kind: 'speed'; readonly factor: number }
  /** A demo step that only waits, because the scenario's own timeline does something at this time. */
  | { readonly kind: 'watch' };

interface Step {
  readonly after: Micros;
  readonly deed: ReleasedAction;
  /** If set, the demo's next caption appears after this step. */
  readonly turns?: true;
  /** In presenter view, time stops here until the next key press. */
  readonly holds?: true;
}

/** A demo, which the user can follow by hand or play automatically. */
export interface Try {
  /** The demo's id, under which its captions are looked up. */
  readonly id: string;
  /** The demo's steps in order, timed from the first. A demo starts with no faults, in the scenario's default mode. */
  readonly steps: readonly Step[];
  /** The host whose value label on the map shows the demo's result. */
  readonly look: string;
  /** The service and key that the map and the clients' phone screens show during the demo. */
  readonly sight: NonNullable<Scenario['shown']>;
  /** The simulated time at which the demo starts, chosen so that the scenario's own events do not interfere with it. */
  readonly from: Micros;
}

/** Converts a demo to the deprecated format. Steps of a kind that the old format does not have are left out. */
export const releasedTry = ({ id, from, view, host, steps }: story.Try): Try => ({
  id,
  from,
  look: host!,
  sight: view!,
  steps: steps.flatMap(({ after, action, say, pause }): Step[] => {
    if (action?.kind === 'settings' || action?.kind === 'compare') return [];
    const releasedAction: ReleasedAction =
      action?.kind === 'mode' ? { kind: 'rule', mode: action.mode } : (action ?? { kind: 'watch' });
    return [
      {
        after,
        deed: releasedAction,
        ...(say !== undefined && { turns: true }),
        ...(pause && { holds: true }),
      },
    ];
  }),
});

export type Summarizer = (simulation: Simulation) => Readonly<Record<string, number>>;

/** Returns a function that gives a metric's value times `factor`, or `none` if the metric has no value. */
const valueIn =
  (readings: Readonly<Record<string, Reading>>, simulation: Simulation) =>
  (reading: string | Reading, factor = 1, none = 0): number => {
    const { value } = evaluate(
      typeof reading === 'string' ? readings[reading]! : reading,
      simulation,
    );
    return value === null ? none : Math.round(value * factor * 1000) / 1000;
  };

const MICROS = 1000;

const payments: Summarizer = (simulation) => {
  const value = valueIn({ ...UPI.readings, ...UPI_EVENING.readings }, simulation);
  const { tally, phones } = simulation.flows!.payments()!;
  const { bystanders, ...counts } = tally;
  const last = Object.values(phones).toSorted((a, b) => b.invokedAt - a.invokedAt)[0];
  const knownAt = last?.learned?.told ? last.learned.last!.at : (last?.finishedAt ?? 0);
  return {
    ...counts,
    made: value('money-created', 1, NaN),
    medianMs: value('payment-median'),
    others: bystanders?.asked ?? 0,
    othersAnswered: bystanders?.answered ?? 0,
    meera: value('meera-balance', 1, NaN),
    divya: value('divya-balance', 1, NaN),
    took: last ? Math.max(0, knownAt - last.invokedAt) : 0,
  };
};

/** Deprecated. Functions that compute a run's summary figures, keyed by system. */
export const SUMMARIZERS: Readonly<Record<string, Summarizer>> = {
  trains(simulation) {
    const value = valueIn(TRAINS.readings, simulation);
    return {
      looks: value('reads'),
      answered: value('reads-ok'),
      old: value('stale-reads'),
      apart: value('minority-reads'),
      silent: value('minority-reads-refused'),
      wrong: value('minority-stale-reads'),
      announced: value('minority-writes'),
      arrived: value('minority-writes-ok'),
      lasted: value('partition-time', MICROS),
    };
  },
  merging(simulation) {
    const value = valueIn(MERGING.readings, simulation);
    return {
      likes: value('likes-ok'),
      lost: value('likes-lost'),
      lowest: value('likes-lowest'),
      highest: value('likes-highest'),
      seats: SEATS,
      sold: value('seats-sold'),
      short: value('seats-oversold'),
      cities: CITIES.length,
      listed: value('lists-with-candles'),
      whole: value('pages-with-both-lines'),
    };
  },
  upi: payments,
  'upi-evening': payments,
  paytm(simulation) {
    const value = valueIn(PAYTM.readings, simulation);
    const latency = { measure: 'latency', percentile: 50.001, service: 'wallet' } as const;
    return {
      asked: value('wallet-requests'),
      answered: value('wallet-answered'),
      median: value({ ...latency, operation: 'write' }, MICROS),
      walletAsked: value('minority-wallet'),
      walletPaid: value('minority-wallet-ok'),
      cardAsked: value('minority-card'),
      cardPaid: value('minority-card-ok'),
      neftAsked: value('minority-neft'),
      neftPaid: value('minority-neft-ok'),
      wallets: value('wallets'),
      belowZero: value('overdrafts'),
      owed: value('overdraft-rupees'),
      forgotten: value('lost-rupees'),
      had: IN_WALLET,
      tried: value('family-requests'),
      left: value('family-balance', 1, IN_WALLET),
      paid: value('family-ok'),
      neverTaken: value('family-lost-rupees'),
      shopLacks: value('family-card-declined-rupees'),
      waited: value('family-neft-delay', MICROS),
    };
  },
};

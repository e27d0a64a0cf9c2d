/** Tries and a run's numbers, in the shape in which they were released. */
import type { Micros } from '../model.ts';
import { evaluate } from '../reading/evaluate.ts';
import type { Reading } from '../reading/types.ts';
import type { Simulation } from '../scenario/simulation.ts';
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

/** One thing that a hand could do on the page. */
export type Deed =
  | Untimed<Intervention>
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

/** A step that changes settings has no released form, and is left out. */
export const releasedTry = ({ id, from, view, host, steps }: story.Try): Try => ({
  id,
  from,
  look: host!,
  sight: view!,
  steps: steps.flatMap(({ after, action, say, pause }): Step[] => {
    if (action?.kind === 'settings') return [];
    const deed: Deed =
      action?.kind === 'mode' ? { kind: 'rule', mode: action.mode } : (action ?? { kind: 'watch' });
    return [
      { after, deed, ...(say !== undefined && { turns: true }), ...(pause && { holds: true }) },
    ];
  }),
});

export type Told = (simulation: Simulation) => Readonly<Record<string, number>>;

/** A reading's value times a factor, or `none` where it has no value. */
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

const payments: Told = (simulation) => {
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

/** By the name of each released system. */
export const TOLD: Readonly<Record<string, Told>> = {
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

/** The banks and the switch of `upi`, with a crowd of customers, a rush and a partition. */
import { SECOND } from '../../model.ts';
import type { Scenario, Workload } from '../../scenario/types.ts';
import { BANKS, BANK_LINE, CHECKS, addressOf, network } from '../upi/scenario.ts';
import type { BankCity } from '../upi/scenario.ts';

/** Customers of each bank on a festival's evening. */
const CROWD = 80;
const crowdNames = BANKS.flatMap((city) =>
  Array.from({ length: CROWD }, (_, i) => [`${city}-${i + 1}`, city] as const),
);

/** Everybody pays people of the other two banks. */
const paysOthers = (name: string, city: BankCity): Workload => ({
  kind: 'open-loop',
  keys: [addressOf(name, city)],
  payees: BANKS.flatMap((home) => (home === city ? [] : [addressOf(`${home}-`, home)])),
  readShare: 0,
  payMin: 10,
  payMax: 500,
  gapMin: 160 * SECOND,
  gapMax: 240 * SECOND,
  rush: { start: 60 * SECOND, end: 120 * SECOND, times: 10 },
  start: SECOND,
  end: 150 * SECOND,
});

export const CUT = { from: 70 * SECOND, to: 100 * SECOND };

/** The bank of Bengaluru is out of reach for half a minute, while people pay ten times as much as usual. */
export const upiEvening: Scenario = {
  ...network('upi-evening', 300 * SECOND, crowdNames, CHECKS.rule, paysOthers),
  timeline: [
    { kind: 'cut', at: CUT.from, fibres: BANK_LINE },
    { kind: 'heal', at: CUT.to, fibres: BANK_LINE },
  ],
};

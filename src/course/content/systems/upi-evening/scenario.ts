/** The `upi` topology with many background customers, a traffic spike and a partition. */
import { SECOND } from '../../../../engine/model.ts';
import type { Scenario, Workload } from '../../../../engine/scenario/types.ts';
import { BANKS, BANK_LINE, CHECKS, addressOf, network } from '../upi/scenario.ts';
import type { BankCity } from '../upi/scenario.ts';

/** The number of background customers per bank. */
const CROWD = 80;
const crowdNames = BANKS.flatMap((city) =>
  Array.from({ length: CROWD }, (_, i) => [`${city}-${i + 1}`, city] as const),
);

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

/** The Bengaluru bank is partitioned for 30 s while traffic is ten times the usual. */
export const upiEvening: Scenario = {
  ...network('upi-evening', 300 * SECOND, crowdNames, CHECKS.rule, paysOthers),
  timeline: [
    { kind: 'cut', at: CUT.from, fibres: BANK_LINE },
    { kind: 'heal', at: CUT.to, fibres: BANK_LINE },
  ],
};

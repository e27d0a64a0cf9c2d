/** The `upi` topology with many background customers, a traffic spike and a partition. */
import { SECOND } from '../../../../engine/model.ts';
import type { Scenario, Workload } from '../../../../engine/scenario/types.ts';
import {
  BANK_CITIES,
  BENGALURU_BANK_FIBRE_IDS,
  STATUS_POLL_SCHEDULES,
  accountKeyOf,
  buildUpiScenario,
} from '../upi/scenario.ts';
import type { BankCity } from '../upi/scenario.ts';

/** The number of background customers per bank. */
const CROWD = 80;
const crowdNames = BANK_CITIES.flatMap((city) =>
  Array.from({ length: CROWD }, (_, i) => [`${city}-${i + 1}`, city] as const),
);

const paysOthers = (name: string, city: BankCity): Workload => ({
  kind: 'open-loop',
  keys: [accountKeyOf(name, city)],
  payees: BANK_CITIES.flatMap((home) => (home === city ? [] : [accountKeyOf(`${home}-`, home)])),
  readShare: 0,
  payMin: 10,
  payMax: 500,
  gapMin: 160 * SECOND,
  gapMax: 240 * SECOND,
  rush: { start: 60 * SECOND, end: 120 * SECOND, times: 10 },
  start: SECOND,
  end: 150 * SECOND,
});

export const PARTITION_PERIOD = { from: 70 * SECOND, to: 100 * SECOND };

/** The Bengaluru bank is partitioned for 30 s while traffic is ten times the usual. */
export const upiEveningScenario: Scenario = {
  ...buildUpiScenario(
    'upi-evening',
    300 * SECOND,
    crowdNames,
    STATUS_POLL_SCHEDULES.rule,
    paysOthers,
  ),
  timeline: [
    { kind: 'cut', at: PARTITION_PERIOD.from, fibres: BENGALURU_BANK_FIBRE_IDS },
    { kind: 'heal', at: PARTITION_PERIOD.to, fibres: BENGALURU_BANK_FIBRE_IDS },
  ],
};

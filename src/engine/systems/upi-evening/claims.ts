/** What the festival evening must show, and why a run comes to such numbers. */
import type { Readings } from '../../reading/types.ts';
import { ms } from '../../scenario/common.ts';
import { claimsOn } from '../system.ts';
import { addressOf, bankOf } from '../upi/scenario.ts';
import { CUT } from './scenario.ts';

const payments = { operation: 'write' } as const;
const timedOut = { ...payments, outcome: 'unknown' } as const;

export const OTHER_BANKS = [addressOf('*', 'mumbai'), addressOf('*', 'delhi')];
/** Between Mumbai and Delhi, from the first Pending to a little beyond the repair. */
const bystanders = { key: OTHER_BANKS, payee: OTHER_BANKS, from: ms(85_000), to: ms(110_000) };

export const READINGS = {
  'payment-availability': { measure: 'availability', ...payments, unit: 'share' },
  'bystander-availability': { measure: 'availability', ...bystanders, unit: 'share' },
  // Just above 50: of two middle values the upper, as the page prints it.
  'payment-median': { measure: 'latency', percentile: 50.001, ...payments, unit: 'ms' },
  'timed-out': { measure: 'requests', ...timedOut, unit: 'count' },
  'timed-out-since-cut': { measure: 'requests', ...timedOut, from: 'partition', unit: 'count' },
  'paid-late': { measure: 'requests', ...timedOut, stage: 'paid', unit: 'count' },
  unresolved: {
    op: 'plus',
    of: [{ measure: 'inProgress' }, { measure: 'pending' }],
    unit: 'count',
  },
  'last-resolved': { measure: 'completionTime', ...timedOut, since: 'heal', unit: 'ms' },
  'in-doubt': { measure: 'prepared', participant: bankOf('bengaluru'), unit: 'count' },
  refunded: { measure: 'requests', calls: ['take', 'undo'], unit: 'count' },
  'money-created': { measure: 'moneyCreated', unit: 'rupees' },
} as const satisfies Readings;

const on = claimsOn<typeof READINGS>;
const whole = on({ variant: 'whole' });
const cut = on({});
const cutUnder = (strategy: string) => on({ strategy });
const wholeUnder = (strategy: string) => on({ variant: 'whole', strategy });
const lostUnder = (strategy: string) => on({ variant: 'answers-lost', strategy });

/** Nobody pays after 150 s, and a phone waits 15 s. */
const ALL_FINISHED = { at: ms(165_000) };
const BYSTANDERS_FINISHED = { at: bystanders.to + ms(15_000) };
const IN_THE_CUT = { at: ms(90_000) };

export const CLAIMS = [
  whole('whole-answered', 'payment-availability', [0.99, 1], ALL_FINISHED),
  whole('whole-pending', 'timed-out', 0, ALL_FINISHED),
  // Three commits of 24 to 28 ms, two calls, and 5 ms of work for each of nine inputs, 12 times a second.
  whole('whole-median', 'payment-median', [150, 350], ALL_FINISHED),
  // 8 a second touch the bank that is cut off for 30 s. A silent bank is asked again 6 + 5 s after the first
  // time, within the phone's 15 s: what begins in the last 11 s of the cut is not Pending. 8 x 19.
  cut('cut-pending', 'timed-out', [115, 190]),
  // That bank is the payee's in half of them; where it is the payer's, the money comes back.
  cut('cut-paid-late', 'paid-late', [45, 105]),
  cut('cut-open', 'unresolved', 0),
  // Asked just before the repair, 15 s after it fell silent; the next time is 20 s later.
  cut('cut-known', 'last-resolved', [17_000, 23_000]),
  // In the middle of the trouble, too: what is taken and not given is on its way.
  cut('cut-money', 'money-created', 0, IN_THE_CUT),
  cut('rule-others', 'bystander-availability', [0.97, 1], BYSTANDERS_FINISHED),
  // Some four checks each: an eighth more work.
  cutUnder('growing')('growing-others', 'bystander-availability', [0.97, 1], BYSTANDERS_FINISHED),
  // Over a hundred wait, and ask twice a second: more than a second of work in each.
  cutUnder('storm')('storm-others', 'bystander-availability', [0, 0.7], BYSTANDERS_FINISHED),
  // Some 60 wait: their checks just about fill the leader, so runs differ widely. Measured, not derived.
  cutUnder('storm-breaker')('storm-breaker-others', 'bystander-availability', [0.45, 1], {
    ...BYSTANDERS_FINISHED,
    mean: [0.7, 1],
  }),
  // 8 a second until the first silence is noticed, after 6 s, and then one trial at a time.
  cutUnder('breaker')('breaker-pending', 'timed-out', [35, 85], ALL_FINISHED),
  // Without a "ready" it is off after 6 s, whatever the bank says later.
  cutUnder('two-phase')('two-phase-pending', 'timed-out-since-cut', 0, { at: CUT.to }),
  // 8 a second x 140 ms: the way to the switch, a commit for each bank's "ready", queues, and the way back.
  cutUnder('two-phase')('two-phase-doubt', 'in-doubt', [0, 5], { ...IN_THE_CUT, mean: [0.8, 1.5] }),
  cutUnder('two-phase')('two-phase-money', 'money-created', 0, ALL_FINISHED),
  // 4 a second are given to that bank's people, unheard, for 30 s: Rs 255 each, and returned as well.
  lostUnder('hasty')('hasty-money', 'money-created', [20_000, 42_000], ALL_FINISHED),
  on({ variant: 'answers-lost' })('lost-money', 'money-created', 0, ALL_FINISHED),
  lostUnder('saga')('lost-saga-money', 'money-created', 0, ALL_FINISHED),
  lostUnder('two-phase')('lost-two-phase-money', 'money-created', 0, ALL_FINISHED),
  // 8 asked, 5 done, for 60 s: some 165 declined, half of them after the payer's bank has taken the money.
  wholeUnder('slow-bank')('slow-given-back', 'refunded', [50, 115], ALL_FINISHED),
  wholeUnder('slow-bank-limit')('limit-given-back', 'refunded', [0, 3], ALL_FINISHED),
];

import type { Readings } from '../../reading/types.ts';
import { ms } from '../../scenario/common.ts';
import { claimsOn } from '../system.ts';
import { addressOf, bankServiceOf } from '../upi/scenario.ts';
import { CUT } from './scenario.ts';

const payments = { operation: 'write' } as const;
const timedOut = { ...payments, outcome: 'unknown' } as const;

export const OTHER_BANKS = [addressOf('*', 'mumbai'), addressOf('*', 'delhi')];
/** Payments between the unaffected banks, from when the first payment times out until 10 s after the heal. */
const bystanders = { key: OTHER_BANKS, payee: OTHER_BANKS, from: ms(85_000), to: ms(110_000) };

export const READINGS = {
  'payment-availability': { measure: 'availability', ...payments, unit: 'share' },
  'bystander-availability': { measure: 'availability', ...bystanders, unit: 'share' },
  // Percentile 50.001 picks the upper of two middle values, as the median shown in the UI does.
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
  'in-doubt': { measure: 'prepared', participant: bankServiceOf('bengaluru'), unit: 'count' },
  refunded: { measure: 'requests', calls: ['take', 'undo'], unit: 'count' },
  'money-created': { measure: 'moneyCreated', unit: 'rupees' },
} as const satisfies Readings;

const on = claimsOn<typeof READINGS>;
const whole = on({ variant: 'whole' });
const cut = on({});
const cutUnder = (strategy: string) => on({ strategy });
const wholeUnder = (strategy: string) => on({ variant: 'whole', strategy });
const lostUnder = (strategy: string) => on({ variant: 'answers-lost', strategy });

/** By 165 s every payment has ended: the last starts at 150 s, and the client deadline is 15 s. */
const ALL_FINISHED = { at: ms(165_000) };
const BYSTANDERS_FINISHED = { at: bystanders.to + ms(15_000) };
const IN_THE_CUT = { at: ms(90_000) };

export const CLAIMS = [
  whole('whole-answered', 'payment-availability', [0.99, 1], ALL_FINISHED),
  whole('whole-pending', 'timed-out', 0, ALL_FINISHED),
  // Expected latency: three commits of 24 to 28 ms, two bank calls, and nine messages at 5 ms each.
  whole('whole-median', 'payment-median', [150, 350], ALL_FINISHED),
  // Expected timeouts: 8 payments/s x 19 s. Payments in the 30 s partition's last 11 s succeed on a retry.
  cut('cut-pending', 'timed-out', [115, 190]),
  // About half of the timed-out payments complete later: those where the cut-off bank is the payee's.
  cut('cut-paid-late', 'paid-late', [45, 105]),
  cut('cut-open', 'unresolved', 0),
  // The last payment resolves about 20 s after the heal: a retry just before the heal fails, and the backoff is then 20
  // s.
  cut('cut-known', 'last-resolved', [17_000, 23_000]),
  // No money is created even during the partition, because money debited but not yet credited counts as in
  // transit.
  cut('cut-money', 'money-created', 0, IN_THE_CUT),
  cut('rule-others', 'bystander-availability', [0.97, 1], BYSTANDERS_FINISHED),
  // With backoff, clients make about four status checks per pending payment, which adds only an eighth to the
  // load.
  cutUnder('growing')('growing-others', 'bystander-availability', [0.97, 1], BYSTANDERS_FINISHED),
  // Over 100 clients with pending payments poll twice a second, which overloads the payment switch.
  cutUnder('storm')('storm-others', 'bystander-availability', [0, 0.7], BYSTANDERS_FINISHED),
  // Polls from about 60 clients with pending payments nearly saturate the leader, so runs vary widely. The range
  // was measured, not derived.
  cutUnder('storm-breaker')('storm-breaker-others', 'bystander-availability', [0.45, 1], {
    ...BYSTANDERS_FINISHED,
    mean: [0.7, 1],
  }),
  // About 48 payments time out (8/s x 6 s) before the circuit breaker opens; few get through after that.
  cutUnder('breaker')('breaker-pending', 'timed-out', [35, 85], ALL_FINISHED),
  // No client times out: without a yes vote the coordinator aborts after 6 s, whatever the bank replies later.
  cutUnder('two-phase')('two-phase-pending', 'timed-out-since-cut', 0, { at: CUT.to }),
  // About one payment is in doubt at the cut: 8 payments/s x the 140 ms a bank awaits the commit decision.
  cutUnder('two-phase')('two-phase-doubt', 'in-doubt', [0, 5], { ...IN_THE_CUT, mean: [0.8, 1.5] }),
  cutUnder('two-phase')('two-phase-money', 'money-created', 0, ALL_FINISHED),
  // Money is created: for 30 s, 4 payments/s of Rs 255 are credited to the payee and, as the reply is lost, also
  // refunded to the payer.
  lostUnder('hasty')('hasty-money', 'money-created', [20_000, 42_000], ALL_FINISHED),
  on({ variant: 'answers-lost' })('lost-money', 'money-created', 0, ALL_FINISHED),
  lostUnder('saga')('lost-saga-money', 'money-created', 0, ALL_FINISHED),
  lostUnder('two-phase')('lost-two-phase-money', 'money-created', 0, ALL_FINISHED),
  // A bank that handles 5 requests/s gets 8 for 60 s. About 165 fail; half were already debited and are refunded.
  wholeUnder('slow-bank')('slow-given-back', 'refunded', [50, 115], ALL_FINISHED),
  wholeUnder('slow-bank-limit')('limit-given-back', 'refunded', [0, 3], ALL_FINISHED),
];

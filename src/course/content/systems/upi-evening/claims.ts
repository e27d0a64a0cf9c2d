import type { Readings } from '../../../../engine/reading/types.ts';
import { ms } from '../../../../engine/scenario/common.ts';
import { claimBuilderFor } from '../../../../engine/systems/system.ts';
import { accountKeyOf, bankServiceOf } from '../upi/scenario.ts';
import { PARTITION_PERIOD } from './scenario.ts';

const payments = { operation: 'write' } as const;
const timedOut = { ...payments, outcome: 'unknown' } as const;

/** Key patterns for the accounts at the two banks that are not cut off. */
export const UNAFFECTED_BANK_ACCOUNTS = [accountKeyOf('*', 'mumbai'), accountKeyOf('*', 'delhi')];
/** Selects payments between the unaffected banks, from the first timeout until 10 s after the partition heals. */
const bystanders = {
  key: UNAFFECTED_BANK_ACCOUNTS,
  payee: UNAFFECTED_BANK_ACCOUNTS,
  from: ms(85_000),
  to: ms(110_000),
};

/**
 * The numbers that can be measured from a run of this system, by name. Expected results refer to
 * these names.
 */
export const READINGS = {
  'payment-availability': { measure: 'availability', ...payments, unit: 'share' },
  'bystander-availability': { measure: 'availability', ...bystanders, unit: 'share' },
  // With an even number of values, the UI takes the higher of the two middle values as the median.
  // Percentile 50.001 selects the same value.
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

const on = claimBuilderFor<typeof READINGS>;
const whole = on({ variant: 'whole' });
const cut = on({});
const cutUnder = (strategy: string) => on({ strategy });
const wholeUnder = (strategy: string) => on({ variant: 'whole', strategy });
const lostUnder = (strategy: string) => on({ variant: 'answers-lost', strategy });

/** By 165 s every payment has ended: the last starts at 150 s, and the client deadline is 15 s. */
const ALL_FINISHED = { at: ms(165_000) };
const BYSTANDERS_FINISHED = { at: bystanders.to + ms(15_000) };
const IN_THE_CUT = { at: ms(90_000) };

export const EXPECTED_RESULTS = [
  whole('whole-answered', 'payment-availability', [0.99, 1], ALL_FINISHED),
  whole('whole-pending', 'timed-out', 0, ALL_FINISHED),
  // A typical payment needs three Raft commits (24 to 28 ms each) and two calls to banks. Processing its nine messages
  // adds 5 ms each.
  whole('whole-median', 'payment-median', [150, 350], ALL_FINISHED),
  // About 152 payments time out: those sent in the first 19 s of the 30 s partition, at 8 per second. Later ones
  // succeed on a retry.
  cut('cut-pending', 'timed-out', [115, 190]),
  // A timed-out payment completes later if it is the payee's bank that is unreachable. That is the
  // case for about half of these payments.
  cut('cut-paid-late', 'paid-late', [45, 105]),
  cut('cut-open', 'unresolved', 0),
  // The last payment resolves about 20 s after the partition heals. One of its retries fails just
  // before the heal, and the next retry follows a 20 s backoff.
  cut('cut-known', 'last-resolved', [17_000, 23_000]),
  // No money is created, even during the partition: an amount debited but not yet credited counts as in transit.
  cut('cut-money', 'money-created', 0, IN_THE_CUT),
  cut('rule-others', 'bystander-availability', [0.97, 1], BYSTANDERS_FINISHED),
  // With backoff, each pending payment is polled only about four times. That adds just an eighth to the load, so other
  // clients keep at least 97% availability.
  cutUnder('growing')('growing-others', 'bystander-availability', [0.97, 1], BYSTANDERS_FINISHED),
  // Over 100 clients with pending payments poll twice a second, which overloads the service that routes payments.
  cutUnder('storm')('storm-others', 'bystander-availability', [0, 0.7], BYSTANDERS_FINISHED),
  // Runs vary widely, because status polls from about 60 clients nearly overload the leader. The expected range was
  // measured, not derived.
  cutUnder('storm-breaker')('storm-breaker-others', 'bystander-availability', [0.45, 1], {
    ...BYSTANDERS_FINISHED,
    mean: [0.7, 1],
  }),
  // About 48 payments (8 per second for 6 s) time out before the circuit breaker opens, and few do afterwards.
  cutUnder('breaker')('breaker-pending', 'timed-out', [35, 85], ALL_FINISHED),
  // Under two-phase commit no client times out: the coordinator aborts if a bank has not voted yes within 6 s.
  cutUnder('two-phase')('two-phase-pending', 'timed-out-since-cut', 0, { at: PARTITION_PERIOD.to }),
  // Expect about one payment in doubt when the partition starts: 8 payments/s x 140 ms to reach a decision.
  cutUnder('two-phase')('two-phase-doubt', 'in-doubt', [0, 5], { ...IN_THE_CUT, mean: [0.8, 1.5] }),
  cutUnder('two-phase')('two-phase-money', 'money-created', 0, ALL_FINISHED),
  // The `hasty` strategy refunds the payer on a timeout, even if the payee was paid. That creates about Rs 30,000: 4
  // payments/s x 30 s x Rs 255.
  lostUnder('hasty')('hasty-money', 'money-created', [20_000, 42_000], ALL_FINISHED),
  on({ variant: 'answers-lost' })('lost-money', 'money-created', 0, ALL_FINISHED),
  lostUnder('saga')('lost-saga-money', 'money-created', 0, ALL_FINISHED),
  lostUnder('two-phase')('lost-two-phase-money', 'money-created', 0, ALL_FINISHED),
  // The slow bank can handle 5 requests/s but receives 8 per second for 60 s. About 165 payments fail, and about half
  // of them need a refund.
  wholeUnder('slow-bank')('slow-given-back', 'refunded', [50, 115], ALL_FINISHED),
  wholeUnder('slow-bank-limit')('limit-given-back', 'refunded', [0, 3], ALL_FINISHED),
];

import { SECOND } from '../../model.ts';
import type { LedgerBug } from '../../protocol/raft/bugs.ts';
import { NO_FAULT_WEIGHTS } from '../bug.ts';
import type { BugProfileOverrides, Bug } from '../bug.ts';
import { DEFAULT_PROFILE } from '../profile.ts';

/**
 * A profile for random runs in which clients pay continuously on few hosts, so that many payments are in flight when a
 * fault hits.
 */
export const PAYMENT_PROFILE = {
  ...DEFAULT_PROFILE,
  modes: ['cp'],
  switches: 0,
  changes: 0,
  paying: true,
  places: 3,
} as const;

const paymentBug = (
  name: LedgerBug,
  kind: 'payments' | 'account',
  property: string,
  overrides: BugProfileOverrides = {},
): Bug => ({
  name,
  kind,
  protocol: 'raft',
  property,
  profile: { ...PAYMENT_PROFILE, ...overrides, raft: { ...overrides.raft, bug: name } },
});

/**
 * The bugs that can be injected into interbank payments, each with the settings of the random runs
 * that expose it.
 */
export const PAYMENT_BUG_CASES: readonly Bug[] = [
  paymentBug('gives-back-on-silence', 'payments', 'no-rupee-made-or-gone', {
    weather: { cut: 30, block: 20 },
  }),
  paymentBug('forgets-ids', 'account', 'no-rupee-made-or-gone', {
    weather: { crash: 30, cut: 20 },
  }),
  paymentBug('forgets-undos', 'account', 'no-rupee-made-or-gone', {
    // Pause hosts often. The bug shows when a call to a bank is delayed at a paused host, and the
    // later call that undoes it reaches the bank first.
    weather: { ...NO_FAULT_WEIGHTS, pause: 60 },
    pace: 2 * SECOND,
    gap: SECOND / 4,
  }),
  paymentBug('successor-asks-nobody', 'payments', 'no-payment-left-open', {
    weather: { crash: 40 },
    pace: SECOND,
  }),
];

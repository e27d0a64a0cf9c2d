/**
 * Decides when a balance counts as wrong. The meter, the phones and the map all use these
 * functions, so that they agree with each other.
 */
import type { AmountRange } from '../../engine/internal.ts';
import type { PhoneState, State } from '../../app/state/state.ts';

/** Returns whether the phone's balance is outside the range that the confirmed payments allow. */
export const hasUnexpectedBalance = (
  { balance }: PhoneState,
  expected: AmountRange | undefined,
): boolean =>
  balance !== null &&
  expected !== undefined &&
  (balance < expected.least || balance > expected.most);

/**
 * Returns whether the phone shows an up-to-date balance that is nevertheless wrong. This happens
 * after a retry has debited the wallet twice.
 */
export const isBalanceCurrentButWrong = (
  phone: PhoneState,
  expected: AmountRange | undefined,
): boolean =>
  phone.judged?.outcome === 'correct' &&
  phone.staleFor === null &&
  hasUnexpectedBalance(phone, expected);

export const showsWrongBalanceOnPhone = ({ phones, expectedBalance }: State['summary']): boolean =>
  phones.some((phone) => isBalanceCurrentButWrong(phone, expectedBalance));

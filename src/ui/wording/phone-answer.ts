/**
 * Builds what a wallet's phone shows about its last request: the answer that it got, and whether
 * the engine judged that answer correct.
 */
import { ANOMALY_OUTCOMES } from '../../engine/internal.ts';
import type { AmountRange } from '../../engine/internal.ts';
import type { PhoneState } from '../../app/state/state.ts';
import type { Messages } from '../text/en.ts';
import { rupees } from '../text/format.ts';
import type { OutcomeMarkKind } from '../kit/icons/icons.tsx';
import { hasUnexpectedBalance, isBalanceCurrentButWrong } from './expected-balance.ts';
import { balanceInReply } from './phone-text.ts';
import type { PhoneResultText } from './phone-text.ts';

export interface PhoneAnswer {
  /**
   * The style of the answer. Only `right` gets a tick. `plain` is used while the request is
   * pending, and when the answer was right but the balance has changed since.
   */
  readonly tone: 'right' | 'stale' | 'agreed' | 'refused' | 'plain';
  readonly headline: string;
  readonly detail: string;
}

const isAnomalous = ({ judged }: PhoneState): boolean =>
  ANOMALY_OUTCOMES.some((anomaly) => anomaly === judged?.outcome);

/**
 * Returns the icon for a phone's last result. A successful result normally gets a tick. It gets
 * another icon if the answer was not right, or if its balance differs from `shouldBe`.
 */
export function judgedResultIcon(
  phone: PhoneState,
  mark: OutcomeMarkKind,
  shouldBe: AmountRange | undefined,
): OutcomeMarkKind {
  if (mark !== 'paid' && mark !== 'checked') return mark;
  if (phone.judged?.outcome === 'agreed' || isBalanceCurrentButWrong(phone, shouldBe))
    return 'agreed';
  return isAnomalous(phone) || hasUnexpectedBalance(phone, shouldBe) ? 'stale' : mark;
}

/**
 * Returns the text and style of a phone's last answer. `ticket` is the result as the client knows
 * it.
 *
 * For a wrong answer, the text gives the correct balance. If possible, that is `shouldBe`, the
 * balance that the consistency meter shows. Otherwise it is the balance that was correct at the
 * time of the answer, and the text is in the past tense.
 */
export function phoneAnswer(
  words: Messages,
  phone: PhoneState,
  ticket: PhoneResultText,
  shouldBe: AmountRange | undefined,
): PhoneAnswer {
  const { lastOperation, judged } = phone;
  const { mark, headline, detail } = ticket;
  if (!lastOperation || !judged) return { tone: 'plain', headline, detail };
  if (judged.outcome === 'lostWrite') return { tone: 'stale', headline, detail };
  if (mark === 'failed' || mark === 'pending') return { tone: 'refused', headline, detail };
  const balance = balanceInReply(lastOperation);
  if (balance === null) return { tone: 'plain', headline, detail };

  const text = words.phone.answer;
  const correction =
    hasUnexpectedBalance(phone, shouldBe) && shouldBe!.least === shouldBe!.most
      ? text.shouldBe({ balance: rupees(shouldBe!.least) })
      : judged.shouldBe === undefined
        ? null
        : text.shouldHaveBeen({ balance: rupees(judged.shouldBe) });
  const action = mark === 'paid' || mark === 'declined' ? headline : null;
  const answer = (tone: PhoneAnswer['tone'], verdict: string | null): PhoneAnswer => ({
    tone,
    headline: rupees(balance),
    detail: [action, verdict].filter(Boolean).join(text.separator),
  });
  const corrected = (verdict: string): string =>
    correction === null ? verdict : `${verdict}: ${correction}`;

  if (isAnomalous(phone)) {
    const isStale = judged.outcome === 'staleRead' || judged.shouldBe !== undefined;
    return answer('stale', corrected(isStale ? words.outcome.stale : text.wrong));
  }
  if (judged.outcome === 'agreed' || isBalanceCurrentButWrong(phone, shouldBe))
    return answer('agreed', corrected(text.agreed));
  if (judged.outcome === 'unchecked') return answer('plain', null);
  // The answer was right when it was given, but the balance has changed since, so it gets no tick.
  if (phone.staleFor !== null) return answer('plain', text.wasRight);
  return answer('right', action === null ? text.right : null);
}

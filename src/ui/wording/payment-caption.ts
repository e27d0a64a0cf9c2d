/**
 * Builds the caption for when the user's payment got no answer. The caption explains what really
 * happened to the payment.
 */
import { SECOND } from '../../engine/internal.ts';
import type { PaymentEffect } from '../../engine/internal.ts';
import { currentMode, isConsensusMode } from '../../app/run/main-service.ts';
import type { Messages } from '../text/en.ts';
import { personName, placeName } from '../text/names.ts';
import { hostsAsSubject } from './caption-facts.ts';
import type { CaptionInput, HeadlineAndLine } from './caption-facts.ts';
import { requestedAmountOf } from './phone-text.ts';

/**
 * How long the caption is shown after the payment times out. The time starts again when a fault is
 * repaired, because the repair may decide the payment's outcome.
 */
const CAPTION_DURATION = 8 * SECOND;

function reasonText(words: Messages, state: CaptionInput, effect: PaymentEffect): string {
  const { why: text } = words.unanswered;
  const host = 'host' in effect ? placeName(words, effect.host) : '';
  const facts = { host, ...hostsAsSubject(words, 'hosts' in effect ? effect.hosts : []) };
  const reason =
    text[effect.why === 'held' && isConsensusMode(currentMode(state)) ? 'inLog' : effect.why];
  return typeof reason === 'string' ? reason : reason(facts);
}

export function unansweredPaymentCaption(
  words: Messages,
  state: CaptionInput,
): HeadlineAndLine | null {
  const { run, scenario, summary } = state;
  if (!summary.unansweredPayment) return null;
  const { operation, effect } = summary.unansweredPayment;
  const { time, outcomes, faultsChangedAt } = summary;
  const client = scenario.clients[operation.client]!.id;
  if (outcomes.window.since > operation.finishedAt) return null;
  // If the user injected a fault while stepping through this payment, they are waiting for its
  // result. So keep the caption until the next fault or repair.
  const last = run.interventions.findLast(({ at }) => at <= time);
  const isAwaited = last?.meant?.stop?.client === client && faultsChangedAt <= operation.finishedAt;
  const since = Math.max(operation.finishedAt, outcomes.window.until ?? 0);
  const isNews = effect.result !== 'open' && time - since < CAPTION_DURATION;
  if (!isAwaited && !isNews) return null;
  const payment = { clientName: personName(words, client), amount: requestedAmountOf(operation) };
  // Add a note if the availability meter does not count this payment. Without the note, the user
  // would see 100 % availability next to a request that got no answer.
  const isUncounted = operation.invokedAt < outcomes.window.since && state.showWholeRun !== true;
  const { availability } = outcomes;
  const isPerfect = availability.closed > 0 && availability.answered === availability.closed;
  const note = isUncounted && isPerfect ? ` ${words.unanswered.uncounted}` : '';
  return [words.unanswered[effect.result](payment), reasonText(words, state, effect) + note];
}

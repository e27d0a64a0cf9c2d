/**
 * Builds the text in a client's panel that gives the result of its last operation. The text says
 * only what the client can know.
 */
import { SECOND, isAnswered } from '../../engine/internal.ts';
import type {
  Change,
  Micros,
  OperationRecord,
  OverwriteRequest,
  DisplayValue,
} from '../../engine/internal.ts';
import { upperFirst } from '../text/datatypes/record.ts';
import type { Messages } from '../text/en.ts';
import { placeName, shortPlaceName } from '../text/names.ts';
import { signValueText } from '../kit/value-text.ts';
import type { OutcomeMarkKind } from '../kit/icons/icons.tsx';

export interface PhoneResultText {
  readonly mark: OutcomeMarkKind;
  readonly headline: string;
  readonly detail: string;
  /** Text that names the replica that refused the request, in a full and a short form. Null if no replica refused it. */
  readonly refusedBy: { readonly full: string; readonly short: string } | null;
}

/** Returns the amount of a change in rupees; 0 for a custom operation without an amount. */
export const amountOfChange = (change: Change | OverwriteRequest): number =>
  change.kind === 'act' ? Number(change.fields['amount'] ?? 0) : change.amount;

/**
 * Returns whether the UI calls a change "pay" or "add". Custom operations with a positive amount
 * are payments.
 */
export const changeVerb = (change: Change): 'pay' | 'add' =>
  change.kind === 'pay' || (change.kind === 'act' && amountOfChange(change) > 0) ? 'pay' : 'add';

/** Returns the verb that the UI uses for a write operation. */
export const writeVerb = ({ op }: Pick<OperationRecord, 'op'>): 'pay' | 'add' | 'write' =>
  op.f === 'update' ? changeVerb(op.change) : 'write';

/**
 * Returns the translated text for the kind of data that a request acts on, which may differ from
 * the data on display.
 */
export const messagesForRequest = (
  words: Messages,
  request: Pick<OperationRecord, 'service' | 'op'>,
) => words.about?.(request) ?? words;

export const requestVerb = (change: Change | OverwriteRequest): 'pay' | 'add' | 'set' =>
  change.kind === 'set' ? 'set' : changeVerb(change);

/** Returns the amount in rupees that an operation requests; 0 for a read. */
export function requestedAmountOf({ op }: Pick<OperationRecord, 'op'>): number {
  if (op.f === 'update') return amountOfChange(op.change);
  return op.f === 'read' ? 0 : (op.data ?? 0);
}

/** Returns the text that labels a request on the map. */
export function requestLabel(words: Messages, request: OperationRecord): string {
  const { map } = messagesForRequest(words, request);
  return request.op.f === 'read' ? map.check : map.request({ amount: requestedAmountOf(request) });
}

/** Returns the balance reported in an operation's reply, or null if the reply has none. */
export function balanceInReply(operation: OperationRecord): number | null {
  if (operation.outcome === 'ok' && operation.op.f !== 'read') return operation.data ?? null;
  return operation.seen?.data ?? null;
}

const REFUSALS: readonly OperationRecord['why'][] = [
  'no-leader',
  'stepped-down',
  'no-quorum',
  'too-old',
  'policy',
  'overload',
];

/**
 * Returns whether a replica explicitly refused the request, as opposed to a timeout or a crashed
 * host.
 */
const refused = ({ why }: OperationRecord): boolean => REFUSALS.includes(why);

function failureText({ outcome: text }: Messages, { op, why }: OperationRecord): string {
  if (why === 'partition-limit' || why === 'share-limit' || why === 'size-limit') return text[why];
  return op.f === 'read' ? text.failedCheck : text.failedPay;
}

/** Names the item that an operation added to a list or removed from it; null for any other operation. */
function itemText({ outcome: text }: Messages, { op }: OperationRecord): string | null {
  if (op.f !== 'update' || op.change.kind !== 'act') return null;
  const { item } = op.change.fields;
  if (typeof item !== 'string') return null;
  return text[op.change.name === 'remove' ? 'removed' : 'added']({ item });
}

const refusal = (words: Messages, host: string): PhoneResultText['refusedBy'] => ({
  full: words.outcome.refusedBy({ place: placeName(words, host) }),
  short: words.outcome.refusedBy({ place: shortPlaceName(words, host) }),
});

/**
 * Describes an operation's result for its client. `shown` is the last value that the client saw, and is needed only for
 * non-numeric data.
 */
export function operationResultText(
  page: Messages,
  operation: OperationRecord,
  host: string,
  shown: DisplayValue | null = null,
): PhoneResultText {
  const words = messagesForRequest(page, operation);
  const { outcome: text } = words;
  const pays = operation.op.f !== 'read';
  const balance = balanceInReply(operation);
  const ticket = (
    mark: OutcomeMarkKind,
    headline: string,
    detail: string,
    refusedBy: PhoneResultText['refusedBy'] = null,
  ): PhoneResultText => ({
    mark,
    headline,
    detail,
    refusedBy,
  });
  // A flow (a multi-step payment) has its own wording, because its key holds payments rather than a
  // balance.
  if (words.flowReply && isAnswered(operation))
    return { ...ticket('checked', '', ''), ...words.flowReply(operation) };
  switch (operation.outcome) {
    case null:
      return ticket(
        'sent',
        pays ? text.paying({ amount: requestedAmountOf(operation) }) : text.checking,
        text.sent,
      );
    case 'ok':
      if (pays) {
        // If the value is text (`lines`), `balance` holds its length, which must not be shown as money left.
        const isCounted = balance !== null && shown?.as !== 'lines';
        const left = isCounted ? text.left({ balanceLeft: balance }) : '';
        return ticket('paid', text.paid, itemText(words, operation) ?? left);
      }
      return ticket(
        'checked',
        text.checked,
        balance === null ? text.absent : signValueText(words, shown, balance),
      );
    case 'declined':
      return ticket(
        'declined',
        text.declined,
        balance === null
          ? ''
          : text.onlyLeft({ balanceLeft: balance, requestedAmount: requestedAmountOf(operation) }),
      );
    case 'failed':
      return ticket(
        'failed',
        text.failed,
        failureText(words, operation),
        refused(operation) ? refusal(words, host) : null,
      );
    case 'unknown':
      // Show a payment that timed out as Pending, as payment apps do, because it may still take
      // effect.
      return pays
        ? ticket('pending', text.pending, text.pendingPay)
        : ticket('pending', upperFirst(words.outcomes.result.timedOut), text.failedCheck);
  }
}

/** Formats a result for use inside a sentence, without a final full stop. */
export const resultAsClause = ({
  headline,
  detail,
}: Pick<PhoneResultText, 'headline' | 'detail'>): string =>
  [headline, detail.replace(/[.।]$/, '')].filter((part) => part !== '').join(', ');

export const isUnanswered = ({ outcome }: OperationRecord): boolean =>
  outcome === 'failed' || outcome === 'unknown';

/**
 * Returns how long ago an operation finished, such as "8 s ago". It uses whole seconds, so that the
 * text changes only once a second.
 */
export const operationAgeText = (
  { phone }: Messages,
  { finishedAt }: OperationRecord,
  now: Micros,
): string => phone.agoShort({ age: Math.max(0, now - finishedAt - ((now - finishedAt) % SECOND)) });

export const unansweredOutcomeName = (
  { outcomes }: Messages,
  { outcome }: Pick<OperationRecord, 'outcome'>,
): string => outcomes.result[outcome === 'failed' ? 'refused' : 'timedOut'];

import type { Intervention, OperationRecord, Run, Scenario } from '../../engine/index.ts';
import type { Counterexample } from '../../engine/internal.ts';
import type { Messages } from '../../i18n/en.ts';
import { rupees } from '../../i18n/format.ts';
import { personName, placeName } from '../../i18n/names.ts';
import type { CodeMessages } from './text/en.ts';

export function answerText(
  { events }: CodeMessages,
  { op, outcome, seen, data }: OperationRecord,
): string {
  if (outcome === 'failed') return events.refused;
  if (outcome === 'unknown' || outcome === null) return events.timedOut;
  if (op.f === 'write') return events.confirmed;
  const balance = rupees(seen?.data ?? 0);
  if (op.f === 'read') return balance;
  return outcome === 'declined'
    ? events.declined({ balance })
    : events.paid({ before: balance, after: rupees(data ?? 0) });
}

function requestText(
  text: CodeMessages,
  words: Messages,
  run: Run,
  record: OperationRecord,
): string {
  const { id, host } = (run.scenario as Scenario).clients[record.client]!;
  const { op } = record;
  const { events } = text;
  const amount = rupees(
    op.f === 'update' && 'amount' in op.change
      ? op.change.amount
      : 'data' in op
        ? (op.data ?? 0)
        : 0,
  );
  const request =
    op.f === 'read' ? events.read : events[op.f === 'update' ? 'pay' : 'write']({ amount });
  const via = events.via({ place: placeName(words, host) });
  return `${personName(words, id)} (${via}), ${request}: ${answerText(text, record)}`;
}

function faultText({ events }: CodeMessages, words: Messages, fault: Intervention): string | null {
  if (fault.kind === 'cut' || fault.kind === 'heal') return events[fault.kind];
  if (fault.kind === 'crash' || fault.kind === 'restart')
    return events[fault.kind]({ place: placeName(words, fault.host) });
  if (fault.kind === 'block' || fault.kind === 'unblock')
    return events[fault.kind]({ place: placeName(words, fault.pairs[0]![0]) });
  return null;
}

/** The faults and requests of a shrunk run, in the order of time. */
export function eventsOf(
  text: CodeMessages,
  words: Messages,
  { run, at, operation, requests }: Counterexample,
) {
  return [
    ...run.interventions.flatMap((fault) => {
      const sentence = fault.at <= at && faultText(text, words, fault);
      return sentence ? { at: fault.at, sentence, isWrong: false } : [];
    }),
    ...requests.map((one) => ({
      at: one.invokedAt,
      sentence: requestText(text, words, run, one),
      isWrong: one.id === operation.id,
    })),
  ].toSorted((a, b) => a.at - b.at);
}

import type { JudgedRequest, Scenario } from '../engine/internal.ts';
import type { Messages } from '../i18n/en.ts';
import { personName } from '../i18n/names.ts';
import { evidenceContext, violationText } from './evidence.ts';
import { amountAsked } from './phone-text.ts';

/** One sentence on what an anomalous request was told, and what it should have seen. */
export function anomalyText(
  words: Messages,
  scenario: Scenario,
  { outcome, client, record, missedWrite, violation, isAtRisk, witnesses = [] }: JudgedRequest,
): string {
  const { verdict } = words;
  const nameOf = (index: number): string => personName(words, scenario.clients[index]?.id ?? '');
  const readerName = nameOf(client);
  if (!record) return '';
  if (isAtRisk) return verdict.atRisk({ writerName: readerName });
  if (outcome === 'lostWrite')
    return verdict.lost({ writerName: readerName, amount: amountAsked(record) });
  if (outcome === 'staleRead' && missedWrite) {
    const [valueShown, valueWritten] = [
      record.seen?.data ?? 0,
      missedWrite.data ?? amountAsked(missedWrite),
    ];
    const timeSinceWrite = record.finishedAt - missedWrite.finishedAt;
    return verdict.stale({
      readerName,
      valueShown,
      timeSinceWrite,
      writerName: nameOf(missedWrite.client),
      valueWritten,
    });
  }
  if (!violation) return verdict.order({ readerName });
  const evidence = evidenceContext(words, scenario, [
    ...witnesses,
    ...(missedWrite ? [missedWrite] : []),
    record,
  ]);
  return violationText(evidence, violation).headline;
}

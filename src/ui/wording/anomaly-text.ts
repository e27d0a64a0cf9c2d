import type { JudgedRequest, Scenario } from '../../engine/internal.ts';
import type { Messages } from '../text/en.ts';
import { personName } from '../text/names.ts';
import { evidenceContext, violationText } from './evidence.ts';
import { requestedAmountOf } from './phone-text.ts';

/**
 * Returns one sentence that says what an anomalous request returned, and what it should have
 * returned.
 */
export function anomalyText(words: Messages, scenario: Scenario, request: JudgedRequest): string {
  const { outcome, client, record, missedWrite, shouldBe, violation, isAtRisk } = request;
  const { witnesses = [] } = request;
  const { verdict } = words;
  const nameOf = (index: number): string => personName(words, scenario.clients[index]?.id ?? '');
  const readerName = nameOf(client);
  if (!record) return '';
  if (isAtRisk) return verdict.atRisk({ writerName: readerName });
  if (outcome === 'lostWrite')
    return verdict.lost({ writerName: readerName, amount: requestedAmountOf(record) });
  // The usual sentence names one missed write, and implies that the balance after that write is the
  // correct answer. If other writes were missed too, that is untrue, so state the correct balance
  // (`shouldBe`) explicitly.
  const lacksMore = shouldBe !== undefined && shouldBe !== missedWrite?.data;
  if (missedWrite && lacksMore && (outcome === 'staleRead' || !violation)) {
    return verdict.lacks({
      readerName,
      valueShown: record.data ?? record.seen?.data ?? 0,
      shouldBe,
      writerName: nameOf(missedWrite.client),
      amount: requestedAmountOf(missedWrite),
    });
  }
  if (outcome === 'staleRead' && missedWrite) {
    const valueShown = record.seen?.data ?? 0;
    const valueWritten = missedWrite.data ?? requestedAmountOf(missedWrite);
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

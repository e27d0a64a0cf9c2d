import { describe, expect, it } from 'vitest';
import { loadMeters } from '../../src/i18n/meters/load.ts';
import { LANGUAGE_CHOICES } from '../../src/i18n/load.ts';
import { isOnlyTerms } from '../property/field-terms.ts';

const all = await Promise.all(
  LANGUAGE_CHOICES.map(async ({ id }) => [id, leaves(await loadMeters(id))] as const),
);

function leaves(node: unknown, path = ''): [path: string, leaf: unknown][] {
  if (typeof node === 'object' && node !== null) {
    return Object.entries(node).flatMap(([key, child]) => leaves(child, `${path}.${key}`));
  }
  return [[path, node]];
}

const MICROS = 4_200_000;
const ANY = {
  place: 'Worli',
  cut: true,
  answered: 3,
  requestCount: 5,
  readCount: 5,
  answerCount: 5,
  totalReplicas: 5,
  checkCount: 5,
  bad: 1,
  fresh: 2,
  since: MICROS,
  violationCount: 1,
  operationCount: 2,
  declinedCount: 2,
  messageCount: 2,
  hintCount: 2,
  operationKind: 'x',
  startSeconds: MICROS,
  minLatency: MICROS,
  endSeconds: MICROS,
  staleness: MICROS,
  writesBehind: 2,
  at: MICROS,
  answeredAt: MICROS,
  laggingCount: 2,
  divergentKeyCount: 1,
  keyName: 'wallet',
  laggingPlaces: 'Worli',
  items: ['Worli', 'BKC'],
  after: MICROS,
  duration: MICROS,
  holder: 'Worli',
  intendedReplica: 'BKC',
  clientName: 'Asha',
  amount: 400,
  messagesPerAnswer: '4.2',
  heldCount: 3,
  valueShown: '₹600',
  writerName: 'Ravi',
  seriesName: 'Worli',
  value: '3',
};

const text = (leaf: unknown): string =>
  typeof leaf === 'function' ? (leaf as (given: typeof ANY) => string)(ANY) : String(leaf);

describe.each(all)('the metrics panel’s messages in the language %s', (language, messages) => {
  it('the messages have exactly the same keys and value types as the English ones', () => {
    const shape = (of: typeof messages): string[] =>
      of.map(([path, leaf]) => `${path}: ${typeof leaf}`).toSorted();
    expect(shape(messages)).toEqual(shape(all[0]?.[1] ?? []));
  });

  it('every metrics message renders completely, in the language’s script with Latin digits and ₹', () => {
    for (const [path, leaf] of messages) {
      const rendered = text(leaf);
      expect(rendered, path).not.toMatch(/undefined|NaN|\[object|\$\{|[०-९]|\bRs\b|विभाजन|बँटवारा/);
      expect(rendered.length, path).toBeGreaterThan(1);
      if (language !== 'hi') expect(rendered, path).not.toMatch(/[ऀ-ॿ]/);
      // A Hindi message must contain Devanagari, unless it is just a technical term or a bare value.
      else if (!/[tT]erm$|\.(moment|span|named)$/.test(path) && !isOnlyTerms(rendered))
        expect(rendered, path).toMatch(/[ऀ-ॿ]/);
    }
  });
});

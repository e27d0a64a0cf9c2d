import { describe, expect, it } from 'vitest';
import { loadJudge } from '../../src/i18n/consistency/load.ts';
import type { JudgeMessages } from '../../src/i18n/consistency/en.ts';
import { LANGUAGE_CHOICES } from '../../src/i18n/load.ts';
import { isOnlyTerms } from '../property/field-terms.ts';

const all = await Promise.all(
  LANGUAGE_CHOICES.map(async ({ id }) => [id, await loadJudge(id)] as const),
);

const ANY = {
  fileName: 'runs.edn',
  historyId: 'run-7',
  historySummary: 'a queue',
  model: 'register',
  ok: 2,
  violated: 1,
  unknown: 1,
  broken: 1,
  historyCount: 2,
  moreCount: 2,
  listedCount: 2,
  operationCount: 2,
  violatedModelCount: 2,
  answerCount: 2,
  checkCount: 2,
  hiddenCount: 5,
  modelCount: 5,
  subject: '5',
  violationPosition: 4_200_000,
  checkedUntil: 4_200_000,
  reads: 3,
  concurrent: 2,
  pending: 1,
  found: 700,
  expected: 500,
};

function renderAll(node: unknown, path = ''): [path: string, text: string][] {
  if (typeof node === 'object' && node !== null) {
    return Object.entries(node).flatMap(([key, child]) => renderAll(child, `${path}.${key}`));
  }
  const text = typeof node === 'function' ? (node as (given: typeof ANY) => string)(ANY) : node;
  return [[path, String(text)]];
}

describe.each(all)(
  'the consistency checker’s messages in the language %s',
  (language, messages) => {
    it('the messages have exactly the same keys as the English catalogue', () => {
      const keys = (of: JudgeMessages): string[] => renderAll(of).map(([path]) => path);
      expect(keys(messages).toSorted()).toEqual(keys(all[0]![1]).toSorted());
    });

    it('every message has its placeholders filled and uses the language’s script, with Latin digits', () => {
      for (const [path, text] of renderAll(messages)) {
        expect(text, path).not.toMatch(/undefined|NaN|\[object|\$\{|[०-९]|विभाजन|बँटवारा/);
        expect(text.length, path).toBeGreaterThan(1);
        if (language !== 'hi') expect(text, path).not.toMatch(/[ऀ-ॿ]/);
        // Technical terms are not translated.
        else if (!/[tT]erms\./.test(path) && !isOnlyTerms(text)) expect(text, path).toMatch(/[ऀ-ॿ]/);
      }
    });

    it('the summary line for a file of several histories reports the worst of their verdicts', () => {
      const none = { ok: 0, violated: 0, unknown: 0, broken: 0 };
      const lines = [
        messages.headline({ ...none, ok: 3 }),
        messages.headline({ ...none, ok: 3, unknown: 1 }),
        messages.headline({ ...none, ok: 3, unknown: 1, broken: 1 }),
        messages.headline({ ...none, ok: 3, unknown: 1, broken: 1, violated: 1 }),
      ];
      expect(new Set(lines).size).toBe(4);
      expect(lines.map((line) => /\d/.exec(line)?.[0])).toEqual(
        language === 'en' ? ['3', '1', '1', '1'] : ['3', '4', '5', '6'],
      );
    });
  },
);

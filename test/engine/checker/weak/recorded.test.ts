import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  modelReportOfRecorded,
  modelReportOfTransactions,
} from '../../../../src/engine/checker/model-report.ts';
import { CONSISTENCY_MODELS } from '../../../../src/engine/checker/lattice.ts';
import { isConsistent } from '../consistent-verdicts.ts';
import type { ConsistencyModel } from '../../../../src/engine/checker/lattice.ts';
import type { Verdict } from '../../../../src/engine/checker/verdict.ts';
import { judgeWeakIsolation } from '../../../../src/engine/checker/weak/transactional.ts';
import { transactionsOfSessions } from '../../../../src/engine/checker/weak/transactions.ts';
import type { RecordedSessions } from '../../../../src/engine/checker/weak/transactions.ts';
import type { RecordedHistory } from '../../../../src/engine/history/recorded.ts';
import type { Row } from '../../history/history-rows.ts';
import { hasHistory, historyFile } from '../../../histories/files.ts';

interface Line {
  readonly id: string;
  readonly expected: { readonly rc: boolean; readonly ra: boolean; readonly cc: boolean };
  readonly sessions: RecordedSessions;
}

interface RegisterLine extends Omit<RecordedHistory, 'events'> {
  readonly expected: 'ok' | 'bad';
  readonly events: readonly Row[];
}

test.each([
  'fuzz-unique-register',
  // Values repeat in this file, so a read's writer is often ambiguous.
  'fuzz-cas',
])(
  'a recorded history gets its known linearizability verdict, and no verdict on a weaker model contradicts it: %s',
  (name) => {
    const lines = readFileSync(historyFile(name), 'utf8').trim().split('\n');
    let unknown = 0;
    for (const line of lines) {
      const { events, expected, ...rest } = JSON.parse(line) as RegisterLine;
      const history: RecordedHistory = {
        ...rest,
        events: events.map(([process, type, f, value]) => ({ process, type, f, value, key: null })),
      };
      const { rungs } = modelReportOfRecorded(history)!;
      const verdicts = Object.fromEntries(
        CONSISTENCY_MODELS.map((model) => [model, rungs[model].verdict]),
      ) as Record<ConsistencyModel, Verdict>;
      expect([rest.id, isConsistent(verdicts)]).toEqual([rest.id, true]);
      const known = expected === 'ok' ? 'ok' : 'violated';
      expect([rest.id, verdicts.linearizable]).toEqual([rest.id, known]);
      if (verdicts.sequential === 'unknown') unknown++;
    }
    console.log(
      `${name}: ${lines.length} histories, of ${unknown} nobody can tell whether they are sequential`,
    );
    expect(unknown).toBeLessThan(lines.length / 2);
  },
);

test.runIf(hasHistory('causal'))(
  'the read committed, read atomic and causal checkers agree with the reference verdicts in causal.jsonl',
  () => {
    const lines = readFileSync(historyFile('causal'), 'utf8')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as Line);
    const held = { rc: 0, ra: 0, cc: 0 };
    for (const { id, expected, sessions } of lines) {
      const judged = judgeWeakIsolation(transactionsOfSessions(sessions));
      const { rungs } = modelReportOfTransactions(transactionsOfSessions(sessions));
      expect(rungs['causal-convergence'].verdict).toBe(judged.cc.verdict);
      for (const level of ['rc', 'ra', 'cc'] as const) {
        const verdict = expected[level] ? 'ok' : 'violated';
        expect([id, level, judged[level].verdict]).toEqual([id, level, verdict]);
        held[level] += expected[level] ? 1 : 0;
      }
    }
    expect(lines.length).toBeGreaterThan(0);
    const counts = Object.entries(held).map(([level, count]) => `${level} ${count}`);
    console.log(`causal.jsonl: ${lines.length} histories, all exact; held: ${counts.join(', ')}`);
  },
);

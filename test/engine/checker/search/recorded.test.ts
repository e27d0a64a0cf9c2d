import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { judgeLinearizable } from '../../../../src/library.ts';
import type { RecordedEvent, RecordedHistory } from '../../../../src/library.ts';
import type { Row } from '../../history/history-rows.ts';
import { OWN_HISTORIES, hasHistory, historyFile } from '../../../histories/files.ts';

const FILES = ['etcd-even', 'knossos-even', 'kv-c10', ...OWN_HISTORIES];
/** Search step limit for these histories, far below the checker's default of four million. */
const MOST_STEPS = 5000;

interface Line extends Omit<RecordedHistory, 'events'> {
  readonly expected: 'ok' | 'bad';
  readonly firstBad: number | null;
  readonly events: readonly Row[];
}

describe('the linearizability search on recorded histories with known verdicts', () => {
  test.for(FILES)(
    'finds the recorded verdict and first violating event of every history in the file %s',
    (file, { skip }) => {
      skip(!hasHistory(file));
      const lines = readFileSync(historyFile(file), 'utf8').trim().split('\n');
      const counts = { ok: 0, violated: 0, unknown: 0 };
      let steps = 0;
      for (const line of lines) {
        const { expected, firstBad, ...history } = JSON.parse(line) as Line;
        const events = history.events.map(
          ([process, type, f, value, key = null]): RecordedEvent => {
            return { process, type, f, value, key };
          },
        );
        const judged = judgeLinearizable({ ...history, events }, { explained: false });
        const verdict = expected === 'ok' ? 'ok' : 'violated';
        expect([history.id, judged.verdict, judged.firstBad]).toEqual([
          history.id,
          verdict,
          firstBad,
        ]);
        counts[judged.verdict]++;
        steps = Math.max(steps, judged.steps);
      }
      const { ok, violated, unknown } = counts;
      console.log(
        `${file}: ${lines.length} histories, ${ok} ok, ${violated} violated, ${unknown} unknown, ` +
          `all as expected, at most ${steps} steps`,
      );
      expect(steps).toBeLessThan(MOST_STEPS);
    },
  );
});

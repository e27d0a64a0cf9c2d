/** Measures a recording of a real database, in the way that `check` and _Check a history_ measure any history. */
import type { Verdict, Lanes } from '../../engine/internal.ts';
import { judgeRecord } from './check.ts';
import { lanesOfRecord } from './lanes.ts';
import { RecordReader } from './reader.ts';

export { offenceOfRecording } from './offence.ts';

export interface RecordingFigures {
  readonly verdict: Verdict;
  readonly stale: number;
  readonly dirty: number;
  readonly lost: number;
  /** The majority's. Null if there was no cut, or no write was confirmed after it. */
  readonly outageMs: number | null;
  readonly lanes: Lanes;
}

/** Throws unless the text is one timed history of a set, with a final read. */
export function figuresOfRecording(text: string): RecordingFigures {
  const reader = new RecordReader({ name: 'recording', format: 'jsonl', model: null });
  const [record, ...others] = [...reader.push(text), ...reader.end()];
  const judged = judgeRecord(record!);
  if (judged.kind === 'broken')
    throw new Error(`The recording is unreadable: ${JSON.stringify(judged.problem)}`);
  const lanes = lanesOfRecord(record!, judged);
  if (others.length > 0 || judged.kind !== 'history' || !lanes)
    throw new Error('A recording must be one history with times.');
  const { stale, dirty, lost } = judged.counts ?? {};
  if (stale === undefined || dirty === undefined || lost === undefined)
    throw new Error('A recording must have an answered final read, and times in order.');
  const outageMs = lanes.pairs.find(({ name }) => name === 'majority')?.outageMs ?? null;
  return { verdict: judged.judgement.verdict, stale, dirty, lost, outageMs, lanes };
}

/** Measures a recording of a real database, in the way that `check` and _Check a history_ measure any history. */
import type { Verdict, Lanes } from '../../../engine/internal.ts';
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

interface RecordedLine {
  readonly process: number | 'nemesis';
  readonly type: string;
  readonly f: string;
  readonly time: number;
  readonly side?: string;
  readonly error?: string;
}

const NANOS_PER_MS = 1e6;

/** What a recording's clients waited for. */
export function waitsOfRecording(text: string) {
  const lines = text
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as RecordedLine);
  const cut = lines.find(({ process }) => process === 'nemesis')!.time;
  const calls = new Map<RecordedLine['process'], number>();
  const requests = lines.flatMap((line) => {
    if (line.type === 'invoke') calls.set(line.process, line.time);
    const from = calls.get(line.process);
    return from === undefined || line.type === 'invoke' ? [] : { ...line, from };
  });
  const medianMs = (f: string): number => {
    const answered = requests.filter(
      (request) => request.f === f && request.type === 'ok' && request.time < cut,
    );
    const times = Float64Array.from(answered, ({ from, time }) => time - from).sort();
    return times[Math.ceil(times.length / 2) - 1]! / NANOS_PER_MS;
  };
  const failures = requests.filter(({ error }) => error !== undefined);
  const refusal = failures.find(({ side, error }) => side === 'minority' && error !== 'timeout');
  const isMajorityRead = ({ side, f }: RecordedLine) => side === 'majority' && f === 'read';
  const [first, second] = requests.filter(isMajorityRead);
  return {
    /** Before the cut. */
    medianMs: { reads: medianMs('read'), writes: medianMs('add') },
    /** From the cut until the minority first refused, and did not just time out. */
    refusalMs: refusal ? (refusal.time - cut) / NANOS_PER_MS : null,
    /** The majority's reads are evenly spaced, so their failures give a time. */
    failedReadsMs:
      (failures.filter(isMajorityRead).length * (second!.from - first!.from)) / NANOS_PER_MS,
  };
}

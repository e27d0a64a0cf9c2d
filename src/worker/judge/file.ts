/**
 * Judges the histories of a file, of whatever size: it is read piece by piece, each history is
 * forgotten once it is judged, and the page hears of them now and then.
 */
import { DecodedPieces } from '../../files/decode.ts';
import { findingOf, judgeRecord } from '../../records/judge.ts';
import { RecordReader } from '../../records/reader.ts';
import type { ReadRecord } from '../../records/record.ts';
import type { FileQuestion, Finding, FromJudge, JudgedHistory } from './messages.ts';
import { toldOfImported } from './told-ladder.ts';
import { rulesOfImported } from './told-rules.ts';

export interface JudgePorts {
  readonly post: (message: FromJudge) => void;
  readonly wallMs: () => number;
}

/** Bytes read at a time. */
const PIECE = 2 ** 20;
const TELL_EVERY_MS = 100;
/** Histories in one message: few enough that the page takes them in between two frames. */
const AT_ONCE = 100;
/** Of each finding so many are told, the first ones; nobody reads on for so long. */
const MOST_TOLD = 1000;

/** What the page has not heard yet. */
class News {
  private readonly ports: JudgePorts;
  private readonly counts: Record<Finding, number> = { violated: 0, broken: 0, unknown: 0, ok: 0 };
  private histories: JudgedHistory[] = [];
  private toldMs: number;
  read = 0;

  constructor(ports: JudgePorts) {
    this.ports = ports;
    this.toldMs = ports.wallMs();
  }

  add(history: JudgedHistory): void {
    const { finding } = history;
    if (this.counts[finding]++ < MOST_TOLD) this.histories.push(history);
  }

  /** At most ten times a second, save at first: each message is work for the page. */
  tell(explained: number): void {
    const isDue = this.ports.wallMs() - this.toldMs >= TELL_EVERY_MS;
    if (isDue || this.histories.length >= AT_ONCE) this.tellNow(explained);
  }

  tellNow(explained: number): void {
    const { histories, counts, read } = this;
    this.histories = [];
    this.toldMs = this.ports.wallMs();
    this.ports.post({ kind: 'judged', histories, counts: { ...counts }, read, explained });
  }
}

export async function judgeFile(question: FileQuestion, ports: JudgePorts): Promise<void> {
  const { file, name, model, only } = question;
  const reader = new RecordReader({ name, format: null, model });
  const news = new News(ports);
  let place = 0;
  const judge = (records: readonly ReadRecord[]): void => {
    for (const record of records) {
      const here = place++;
      if (only !== null && only !== here) continue;
      const judged = judgeRecord(record, { progress: (share) => news.tell(share) });
      const fits = record.kind === 'history' ? record.fits : [];
      news.add({ place: here, finding: findingOf(judged), judged, fits });
      news.tell(0);
      if (only === null) continue;
      const rules = record.kind === 'history' ? rulesOfImported(record.history) : [];
      ports.post({
        kind: 'promises',
        promises: { ladder: toldOfImported(record, judged), rules },
      });
    }
  };
  try {
    for await (const text of piecesOf(file, (share) => (news.read = share))) {
      judge(reader.push(text));
      news.tell(0);
      if (only !== null && place > only) break;
    }
    if (only === null || place <= only) judge(reader.end());
    news.tellNow(1);
    ports.post({ kind: 'done' });
  } catch (error) {
    // Files move and disks are pulled out; whatever else is thrown is a mistake of ours.
    const why = error instanceof DOMException ? 'unreadable' : 'broke';
    ports.post({ kind: 'failed', why, detail: String(error) });
  }
}

async function* piecesOf(file: Blob, reads: (share: number) => void): AsyncGenerator<string> {
  const decoder = new DecodedPieces();
  for (let from = 0; from < file.size; from += PIECE) {
    const bytes = await file.slice(from, from + PIECE).arrayBuffer();
    reads(Math.min(1, (from + PIECE) / file.size));
    yield decoder.push(new Uint8Array(bytes));
  }
  yield decoder.end();
}

/**
 * A record that comes from a worker brings its own copy of every word and small object in it, which is half of
 * its size. Here equal ones become one again.
 */
import type { OperationRecord } from '../../engine/index.ts';

type Writable<T> = { -readonly [Field in keyof T]: T[Field] };

/** Where nothing repeats, remembering it would cost more than it saves. */
const MOST_KNOWN = 20_000;

export class Alike {
  private readonly known = new Map<string, unknown>();

  /** Alters a record that has just arrived, to an equal one. */
  share(record: Writable<OperationRecord>): void {
    const reply: Writable<OperationRecord['reply']> = record.reply;
    record.service = this.one(record.service);
    record.op = this.one(record.op);
    if (!reply) return;
    record.outcome = reply.outcome = this.one(reply.outcome);
    if (reply.answeredBy) reply.answeredBy = this.one(reply.answeredBy);
    if (reply.seen) record.seen = reply.seen = this.one(reply.seen);
  }

  private one<T>(value: T): T {
    const { known } = this;
    const text = JSON.stringify(value);
    if (known.size > MOST_KNOWN) known.clear();
    if (!known.has(text)) known.set(text, value);
    return known.get(text) as T;
  }
}

/**
 * Operation records as numbers. A browser copies objects between threads field by field, names included: for a
 * minute of a crowd that takes several times as long, and on the page each record would have its own copy of
 * every word. What records have in common travels once, as a template.
 */
import { unboxed } from '../../engine/index.ts';
import type { Operation, OperationRecord, Reply, Value } from '../../engine/index.ts';

/** What is no number in a record: its service, its operation, its reply. */
type Part = string | Operation | Reply;
/** A record and its position in the history. */
type Item = readonly [number, OperationRecord];

export interface Packed {
  /** So many templates were sent before. */
  readonly known: number;
  /** Kept by the receiver, and named by their index. A reply is without its numbers. */
  readonly templates: readonly Part[];
  /** For one record each, and named by -1, -2, ... */
  readonly singles: readonly Part[];
  readonly numbers: Float64Array;
}

/** Of one record. */
export const NUMBERS = 18;
const ABSENT = NaN;
/** Where nothing repeats, more templates would only take memory. */
const MOST_TEMPLATES = 20_000;
const SOME_VALUE = { id: 0, data: 0 };

/** Contents that are more than a number seldom repeat. */
const isPlain = ({ seen, is }: Reply): boolean =>
  is === undefined && seen?.is === undefined && seen?.mark === undefined;

function templateOf(reply: Reply): Reply {
  const template = { ...reply };
  if (reply.seen) template.seen = SOME_VALUE;
  if (reply.data !== undefined) template.data = 0;
  return template;
}

export class Packer {
  /** By their JSON. */
  private readonly indices = new Map<string, number>();

  pack(items: readonly Item[]): Packed {
    const { indices } = this;
    const known = indices.size;
    const templates: Part[] = [];
    const singles: Part[] = [];
    const single = (part: Part): number => -singles.push(part);
    const shared = (part: Part): number => {
      const name = JSON.stringify(part);
      const index = indices.get(name);
      if (index !== undefined) return index;
      if (indices.size === MOST_TEMPLATES) return single(part);
      indices.set(name, indices.size);
      return known + templates.push(part) - 1;
    };
    const numbers = new Float64Array(NUMBERS * items.length);
    let end = 0;
    for (const [position, record] of items) {
      const { reply } = record;
      const plain = reply && isPlain(reply) ? reply : undefined;
      // In the order in which `unpack` reads them.
      numbers[end++] = position;
      numbers[end++] = plain ? shared(templateOf(plain)) : reply ? single(reply) : ABSENT;
      numbers[end++] = plain?.seen?.id ?? ABSENT;
      numbers[end++] = plain?.seen?.data ?? ABSENT;
      numbers[end++] = plain?.data ?? ABSENT;
      numbers[end++] = record.id;
      numbers[end++] = record.client;
      numbers[end++] = record.process;
      numbers[end++] = shared(record.service);
      numbers[end++] = shared(record.op);
      numbers[end++] = record.invokedIndex;
      numbers[end++] = record.invokedAt;
      numbers[end++] = record.deadline;
      numbers[end++] = record.place;
      numbers[end++] = record.byHand ? 1 : 0;
      numbers[end++] = record.replica;
      numbers[end++] = record.finishedIndex;
      numbers[end++] = record.finishedAt;
    }
    return { known, templates, singles, numbers };
  }
}

export class Unpacker {
  private readonly templates: Part[] = [];

  /** Must be given all that a packer has packed, in order. A record's outcome is that of its reply. */
  unpack({ known, templates: added, singles, numbers }: Packed): Item[] {
    const { templates } = this;
    templates.length = known;
    for (const template of added) templates.push(template);
    let at = 0;
    const next = (): number => unboxed(numbers[at++]!);
    const maybe = (): number | undefined => {
      const number = next();
      return Number.isNaN(number) ? undefined : number;
    };
    const part = (): Part | undefined => {
      const index = maybe();
      if (index === undefined) return undefined;
      return index < 0 ? singles[-1 - index] : templates[index];
    };
    // A version is seen by several.
    const values = new Map<number, Value>();
    const value = (): Value | undefined => {
      const id = maybe();
      const data = maybe() ?? null;
      if (id === undefined) return undefined;
      let seen = values.get(id);
      if (seen?.data !== data) values.set(id, (seen = { id, data }));
      return seen;
    };
    const items: Item[] = [];
    while (at < numbers.length) {
      const position = next();
      const reply = replyOf(part() as Reply | undefined, value(), maybe());
      items.push([
        position,
        {
          id: next(),
          client: next(),
          process: next(),
          service: part() as string,
          op: part() as Operation,
          invokedIndex: next(),
          invokedAt: next(),
          deadline: next(),
          place: next(),
          byHand: next() === 1,
          replica: next(),
          outcome: reply?.outcome ?? null,
          finishedIndex: next(),
          finishedAt: next(),
          reply,
          why: reply?.why,
          seen: reply?.seen,
          data: reply?.data,
        },
      ]);
    }
    return items;
  }
}

function replyOf(template?: Reply, seen?: Value, data?: number): Reply | undefined {
  if (!template || (seen === undefined && data === undefined)) return template;
  const reply = { ...template };
  if (seen !== undefined) reply.seen = seen;
  if (data !== undefined) reply.data = data;
  return reply;
}

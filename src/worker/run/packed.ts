/**
 * Operation records as numbers. A browser copies objects between threads field by field, names included: for a
 * minute of a crowd that takes several times as long, and on the page each record would have its own copy of every
 * word. What records have in common travels once, as a template.
 */
import { unboxed } from '../../engine/index.ts';
import type { Operation, OperationRecord, Reply, Value } from '../../engine/index.ts';

/** A service, an operation, or a reply without its numbers. */
type Template = string | Operation | Reply;

export interface Packed {
  /** So many templates were sent before. */
  readonly known: number;
  readonly templates: readonly Template[];
  readonly numbers: Float64Array;
}

/** Of one record. */
export const NUMBERS = 18;
const ABSENT = NaN;
/** Where nothing repeats, more templates would only take memory. */
const MOST_TEMPLATES = 20_000;
const SOME_VALUE = { id: 0, data: 0 };

/** Contents that are more than a number seldom repeat. */
function isPlain({ outcome, reply }: OperationRecord): boolean {
  if (!reply) return outcome === null;
  const { seen, is } = reply;
  return is === undefined && seen?.is === undefined && seen?.mark === undefined;
}

function templateOf(reply: Reply): Reply {
  const template = { ...reply };
  if (reply.seen) template.seen = SOME_VALUE;
  if (reply.data !== undefined) template.data = 0;
  return template;
}

export class Packer {
  /** By their JSON. */
  private readonly indices = new Map<string, number>();

  /** Of records and their positions; `rest` are those that must travel as they are. */
  pack<Item extends readonly [number, OperationRecord]>(
    items: readonly Item[],
  ): { readonly packed: Packed; readonly rest: readonly Item[] } {
    const { indices } = this;
    const known = indices.size;
    const templates: Template[] = [];
    const indexOf = (template: Template): number => {
      const name = JSON.stringify(template);
      let index = indices.get(name);
      if (index === undefined) indices.set(name, (index = known + templates.push(template) - 1));
      return index;
    };
    const numbers = new Float64Array(NUMBERS * items.length);
    const rest: Item[] = [];
    let end = 0;
    for (const item of items) {
      const record = item[1];
      if (indices.size >= MOST_TEMPLATES || !isPlain(record)) {
        rest.push(item);
        continue;
      }
      const { reply } = record;
      // In the order in which `unpack` reads them.
      numbers[end++] = item[0];
      numbers[end++] = reply ? indexOf(templateOf(reply)) : ABSENT;
      numbers[end++] = reply?.seen?.id ?? ABSENT;
      numbers[end++] = reply?.seen?.data ?? ABSENT;
      numbers[end++] = reply?.data ?? ABSENT;
      numbers[end++] = record.id;
      numbers[end++] = record.client;
      numbers[end++] = record.process;
      numbers[end++] = indexOf(record.service);
      numbers[end++] = indexOf(record.op);
      numbers[end++] = record.invokedIndex;
      numbers[end++] = record.invokedAt;
      numbers[end++] = record.deadline;
      numbers[end++] = record.place;
      numbers[end++] = record.byHand ? 1 : 0;
      numbers[end++] = record.replica;
      numbers[end++] = record.finishedIndex;
      numbers[end++] = record.finishedAt;
    }
    return { packed: { known, templates, numbers: numbers.slice(0, end) }, rest };
  }
}

export class Unpacker {
  private readonly templates: Template[] = [];

  /** The records with their positions. Must be given all that a packer has packed, in order. */
  unpack({ known, templates: added, numbers }: Packed): [number, OperationRecord][] {
    const { templates } = this;
    templates.length = known;
    for (const template of added) templates.push(template);
    const items: [number, OperationRecord][] = [];
    let at = 0;
    const next = (): number => unboxed(numbers[at++]!);
    const maybe = (): number | undefined => {
      const number = next();
      return Number.isNaN(number) ? undefined : number;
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
    while (at < numbers.length) {
      const position = next();
      const reply = replyOf(templates[maybe() ?? -1] as Reply | undefined, value(), maybe());
      items.push([
        position,
        {
          id: next(),
          client: next(),
          process: next(),
          service: templates[next()] as string,
          op: templates[next()] as Operation,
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

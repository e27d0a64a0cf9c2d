/**
 * Packs operation records into a Float64Array, which is several times faster to send to the page
 * than structured cloning.
 *
 * Each record takes a fixed number of array elements. A part that is not a number, such as a
 * service name, is sent once as a template, and records refer to it by index. A batch can therefore
 * refer to templates that earlier batches sent. For that reason, the `RecordUnpacker` must unpack
 * every batch from the `RecordPacker`, in order.
 */
import { asSmallInteger } from '../../engine/internal.ts';
import type { Operation, OperationRecord, Reply, Value } from '../../engine/internal.ts';

/** A piece of an operation record that cannot be packed as numbers: its service name, operation or reply. */
type Part = string | Operation | Reply;
type Item = readonly [number, OperationRecord];

export interface PackedRecords {
  /**
   * The number of templates that the receiver has already cached from earlier batches. The indices
   * of this batch's `templates` start there.
   */
  readonly cachedTemplateCount: number;
  /**
   * The shared record parts that are new in this batch. The receiver caches them, and records refer
   * to them by index.
   */
  readonly templates: readonly Part[];
  /** Values that only one record uses. `numbers` refers to the first as -1, the second as -2, and so on. */
  readonly unsharedParts: readonly Part[];
  readonly numbers: Float64Array;
}

/** The number of array elements that one record takes. */
export const NUMBERS_PER_RECORD = 18;
const ABSENT = NaN;
/** Limits the cache of parts that records share (templates), which could otherwise grow without bound. */
const MAX_TEMPLATES = 20_000;
const PLACEHOLDER_VALUE = { id: 0, data: 0 };

/**
 * True if the reply holds only numbers. Only such replies repeat often enough to be shared as
 * templates.
 */
const isPlain = ({ seen, is }: Reply): boolean =>
  is === undefined && seen?.is === undefined && seen?.mark === undefined;

function templateOf(reply: Reply): Reply {
  const template = { ...reply };
  if (reply.seen) template.seen = PLACEHOLDER_VALUE;
  if (reply.data !== undefined) template.data = 0;
  return template;
}

export class RecordPacker {
  /**
   * Maps the JSON of each template already sent to its index. A template is a service name, operation or reply that
   * several records share.
   */
  private readonly templateIndexByJson = new Map<string, number>();

  pack(items: readonly Item[]): PackedRecords {
    const { templateIndexByJson } = this;
    const cachedTemplateCount = templateIndexByJson.size;
    const templates: Part[] = [];
    const unsharedParts: Part[] = [];
    const single = (part: Part): number => -unsharedParts.push(part);
    const shared = (part: Part): number => {
      const name = JSON.stringify(part);
      const index = templateIndexByJson.get(name);
      if (index !== undefined) return index;
      if (templateIndexByJson.size === MAX_TEMPLATES) return single(part);
      templateIndexByJson.set(name, templateIndexByJson.size);
      return cachedTemplateCount + templates.push(part) - 1;
    };
    const numbers = new Float64Array(NUMBERS_PER_RECORD * items.length);
    let end = 0;
    for (const [position, record] of items) {
      const { reply } = record;
      const plain = reply && isPlain(reply) ? reply : undefined;
      // The order of these fields must match `unpack`.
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
    return { cachedTemplateCount, templates, unsharedParts, numbers };
  }
}

export class RecordUnpacker {
  private readonly templates: Part[] = [];

  /** Decodes one batch of operation records. Pass it all the batches of one `RecordPacker`, in order. */
  unpack({ cachedTemplateCount, templates: added, unsharedParts, numbers }: PackedRecords): Item[] {
    const { templates } = this;
    templates.length = cachedTemplateCount;
    for (const template of added) templates.push(template);
    let offset = 0;
    const next = (): number => asSmallInteger(numbers[offset++]!);
    const maybe = (): number | undefined => {
      const number = next();
      return Number.isNaN(number) ? undefined : number;
    };
    const part = (): Part | undefined => {
      const index = maybe();
      if (index === undefined) return undefined;
      return index < 0 ? unsharedParts[-1 - index] : templates[index];
    };
    // Operation records that saw the same version share one `Value` object.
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
    while (offset < numbers.length) {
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

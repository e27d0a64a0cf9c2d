/**
 * Checks a queue for three kinds of violation, ignoring the order of its items. The names come from
 * Jepsen's total-queue checker:
 * - unexpected: an item was dequeued but never enqueued.
 * - duplicated: an item was dequeued more often than it was enqueued.
 * - lost: an acknowledged item was never dequeued, although the queue was later found empty.
 */
import { groupByKey } from '../../history/recorded.ts';
import type { RecordedOperation } from '../../history/recorded.ts';
import { summariseBreaches } from './invariant.ts';
import type { InvariantBreach, InvariantJudgement } from './invariant.ts';

export type QueueBreachKind = 'unexpected' | 'duplicated' | 'lost';

interface QueueItemHistory {
  /**
   * The enqueues of this item that may have taken effect, whether or not they were acknowledged.
   */
  readonly enqueues: {
    readonly at: number;
    readonly isAcknowledged: boolean;
    readonly endIndex: number;
  }[];
  readonly dequeues: number[];
}

export function judgeQueue(
  init: readonly unknown[],
  operations: readonly RecordedOperation[],
): InvariantJudgement<QueueBreachKind> {
  const judged = [...groupByKey(operations).values()].map((own) => breachesOf(init, own));
  return summariseBreaches(
    judged.reduce((sum, { items }) => sum + items, 0),
    judged.flatMap(({ breaches }) => breaches).toSorted((a, b) => a.at - b.at),
  );
}

function breachesOf(init: readonly unknown[], operations: readonly RecordedOperation[]) {
  const items = new Map<string, QueueItemHistory>();
  const itemOf = (value: unknown): QueueItemHistory => {
    const name = JSON.stringify(value);
    let item = items.get(name);
    if (!item) items.set(name, (item = { enqueues: [], dequeues: [] }));
    return item;
  };
  for (const value of init)
    itemOf(value).enqueues.push({ at: -1, isAcknowledged: true, endIndex: -1 });
  // Count how many items may have left the queue unobserved. A dequeue with an unknown outcome may
  // have removed one item. A drain with an unknown outcome may have removed any number.
  const open = operations
    .filter(({ f, type }) => f !== 'enqueue' && type === 'info')
    .reduce((sum, { f }) => sum + (f === 'drain' ? Infinity : 1), 0);
  let emptyAt = -1;
  let emptied = -1;
  for (const { index, f, type, asked, answered, call, end: endIndex } of operations) {
    if (f === 'enqueue') {
      if (type !== 'fail')
        itemOf(asked).enqueues.push({ at: index, isAcknowledged: type === 'ok', endIndex });
      continue;
    }
    if (type !== 'ok') continue;
    const returned = f === 'drain' ? (answered as readonly unknown[]) : [answered];
    for (const value of returned) if (value !== null) itemOf(value).dequeues.push(index);
    if ((f === 'drain' || answered === null) && call > emptyAt) {
      emptyAt = call;
      emptied = index;
    }
  }
  const breaches: InvariantBreach<QueueBreachKind>[] = [];
  let lost = 0;
  for (const [name, { enqueues, dequeues }] of items) {
    const of = name.replace(/^"(.*)"$/, '$1');
    const rest = { of, found: dequeues.length, expected: enqueues.length };
    const [at, ...others] = dequeues.toReversed();
    if (enqueues.length === 0) breaches.push({ kind: 'unexpected', at: at!, blame: [], ...rest });
    else if (dequeues.length > enqueues.length) {
      breaches.push({ kind: 'duplicated', at: at!, blame: others, ...rest });
    } else {
      const certain = enqueues.filter(
        ({ isAcknowledged, endIndex }) => isAcknowledged && endIndex < emptyAt,
      );
      if (certain.length <= dequeues.length || ++lost <= open) continue;
      const blame = certain.flatMap((enqueue) => (enqueue.at < 0 ? [] : [enqueue.at])).slice(0, 1);
      breaches.push({ kind: 'lost', at: emptied, blame, ...rest });
    }
  }
  return { items: items.size, breaches };
}

// @everyday
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { accountKind, accountOf } from '../../../../src/engine/datatypes/account/record.ts';
import type { Change, Content, OperationId } from '../../../../src/engine/model.ts';
import '../../../seeded.ts';

interface Posting {
  readonly id: OperationId;
  readonly change: Change;
}

const BALANCE = 100;
const act = (name: string, fields: Record<string, number>): Change => ({
  kind: 'act',
  name,
  fields,
});

/** Random debits and credits. Each one marked `undone` is followed by an operation that undoes it. */
const postingPlans = fc.array(
  fc.record({
    name: fc.constantFrom('take', 'give', 'hold-to-take'),
    amount: fc.integer({ min: 1, max: 80 }),
    undone: fc.boolean(),
  }),
  { minLength: 1, maxLength: 6 },
);

const postingsOf = (
  drawn: readonly { name: string; amount: number; undone: boolean }[],
): Posting[] =>
  drawn.flatMap(({ name, amount, undone }, i) => [
    { id: i + 1, change: act(name, { amount }) },
    ...(undone ? [{ id: 100 + i, change: act('undo', { of: i + 1 }) }] : []),
  ]);

function after(postings: readonly Posting[], from: Content): Content {
  return postings.reduce(
    (content, { id, change }) => accountKind.change(content, change, { replica: 0, id }) ?? content,
    from,
  );
}

const start = accountKind.initial(BALANCE);

test('a repeated debit or credit changes nothing and gets the same reply', async () => {
  const property = fc.property(
    postingPlans,
    fc.array(fc.nat(20), { maxLength: 20 }),
    (drawn, again) => {
      const postings = postingsOf(drawn);
      const once = after(postings, start);
      const repeated = again.map((i) => postings[i % postings.length]!);
      const twice = after(repeated, once);
      expect(twice).toEqual(once);
      for (const { id, change } of postings)
        expect(accountKind.storedResult!(twice, id, change)).toBe(
          accountKind.storedResult!(once, id, change),
        );
    },
  );
  await fc.assert(property);
});

test('a debit or credit is cancelled by its undo, whichever of the two arrives first', async () => {
  const property = fc.property(
    postingPlans,
    fc.iterator(fc.nat(1000), { minLength: Infinity }),
    (drawn, dice) => {
      const postings = postingsOf(drawn.map((plan) => ({ ...plan, undone: true })));
      const mixed = postings
        .map((ask) => ({ ask, at: dice.next().value }))
        .toSorted((a, b) => a.at - b.at)
        .map(({ ask }) => ask);
      expect(accountOf(after(mixed, start)).balance).toBe(BALANCE);
    },
  );
  await fc.assert(property);
});

test('an overdraft is declined, and so is its retry', () => {
  const take = act('take', { amount: BALANCE + 1 });
  const content = accountKind.change(start, take, { replica: 0, id: 1 })!;
  expect(content.data).toBe(BALANCE);
  expect(accountKind.storedResult!(content, 1, take)).toBe('insufficient');
  const richer = after(
    [
      { id: 2, change: act('give', { amount: 50 }) },
      { id: 1, change: take },
    ],
    content,
  );
  expect(richer.data).toBe(BALANCE + 50);
  expect(accountKind.storedResult!(richer, 1, take)).toBe('insufficient');
});

test('reserving a debit lowers the balance at once, but reserving a credit raises it only on settlement', () => {
  const hold = { id: 1, change: act('hold-to-take', { amount: 60 }) };
  const held = after([hold], start);
  expect(held.data).toBe(40);
  expect(after([{ id: 3, change: act('undo', { of: 1 }) }], held).data).toBe(BALANCE);
  const settled = after([{ id: 2, change: act('settle', { of: 1 }) }], held);
  expect(settled.data).toBe(40);
  const gives = after([{ id: 4, change: act('hold-to-give', { amount: 10 }) }], start);
  expect(gives.data).toBe(BALANCE);
  expect(after([{ id: 5, change: act('settle', { of: 4 }) }], gives).data).toBe(BALANCE + 10);
});

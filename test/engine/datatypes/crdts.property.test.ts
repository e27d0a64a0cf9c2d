// @everyday
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import * as counter from '../../../src/engine/datatypes/counter/state.ts';
import { DATA_KINDS } from '../../../src/engine/datatypes/index.ts';
import { siblingSetVariant } from '../../../src/engine/datatypes/set/siblings.ts';
import * as set from '../../../src/engine/datatypes/set/state.ts';
import type { ChangeTag } from '../../../src/engine/datatypes/record.ts';
import * as text from '../../../src/engine/datatypes/text/state.ts';
import type { Content, Json } from '../../../src/engine/model.ts';
import { forAll } from '../../for-all.ts';

const CITIES = 3;

interface Crdt<S extends object> {
  readonly empty: S;
  readonly join: (a: S, b: S) => S;
  /** Applies a local change, selected by the random number `draw`. */
  readonly act: (state: S, tag: ChangeTag, draw: number) => S;
  readonly shown: (state: S) => unknown;
}

const counts: Crdt<counter.PnCounter> = {
  empty: counter.EMPTY_PN_COUNTER,
  join: counter.joinCounters,
  act: (state, [replica], draw) => counter.addToCounter(state, replica, (draw % 7) - 2),
  shown: counter.counterTotal,
};

const ITEMS = ['diyas', 'lamps', 'sweets'];
const lists: Crdt<set.OrSet> = {
  empty: set.EMPTY_OR_SET,
  join: set.joinOrSets,
  act: (state, tag, draw) => {
    const item = ITEMS[draw % ITEMS.length]!;
    return draw % 5 < 3
      ? set.addToOrSet(state, item, tag)
      : set.removeFromOrSet(state, item, state);
  },
  shown: set.itemsOfOrSet,
};

const pages: Crdt<text.TextCharacters> = {
  empty: [],
  join: text.joinTexts,
  act: (state, tag, draw) => {
    const after = text.tagBeforePosition(state, draw % (state.length + 1));
    if (draw % 5 === 0 && after !== null) return text.removeCharacters(state, [after]);
    return text.insertCharacters(state, [String.fromCodePoint(97 + (draw % 26))], after, tag);
  },
  shown: text.visibleTextOf,
};

/** A list that retains concurrent versions as siblings until the next write. */
const versions: Crdt<Content> = {
  empty: siblingSetVariant.initial!(0),
  join: siblingSetVariant.join,
  act: (state, [replica], draw) => {
    const item = ITEMS[draw % ITEMS.length]!;
    const name = draw % 5 < 3 ? 'add' : 'remove';
    return siblingSetVariant.change!(state, { kind: 'act', name, fields: { item } }, { replica })!;
  },
  shown: (state) => siblingSetVariant.show!(state),
};

/** Replica `by` makes a local change (`from` is null) or merges the state of replica `from`. */
const step = fc.record({
  by: fc.nat(CITIES - 1),
  from: fc.option(fc.nat(CITIES - 1)),
  draw: fc.nat(1000),
});
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;
const stepLists = fc.array(step, { maxLength: 40 });

function replay<S extends object>(kind: Crdt<S>, steps: readonly Step[]): S[] {
  const copies = Array.from({ length: CITIES }, () => kind.empty);
  const given = copies.map(() => 0);
  for (const { by, from, draw } of steps) {
    if (from === null) copies[by] = kind.act(copies[by]!, [by, ++given[by]!], draw);
    else copies[by] = kind.join(copies[by]!, copies[from]!);
  }
  return copies;
}

function laws<S extends object>(name: string, kind: Crdt<S>): void {
  describe(name, () => {
    test('join is commutative, associative and idempotent', async () => {
      await forAll(stepLists, (steps) => {
        const [a, b, c] = replay(kind, steps) as [S, S, S];
        const { join } = kind;
        expect(join(a, b)).toEqual(join(b, a));
        expect(join(join(a, b), c)).toEqual(join(a, join(b, c)));
        expect(join(a, a)).toEqual(a);
        expect(join(join(a, b), b)).toEqual(join(a, b));
      });
    });

    test('merging the same states in any order gives the same value', async () => {
      await forAll(stepLists, fc.shuffledSubarray([0, 1, 2], { minLength: 3 }), (steps, order) => {
        const copies = replay(kind, steps);
        const all = copies.reduce(kind.join);
        const otherwise = order.map((i) => copies[i]!).reduce(kind.join);
        expect(kind.shown(otherwise)).toEqual(kind.shown(all));
      });
    });
  });
}

laws('the PN-counter CRDT', counts);
laws('the OR-set CRDT', lists);
laws('the text CRDT', pages);
laws('a list that keeps concurrent versions as siblings', versions);

test('a merged counter counts each increment exactly once', () => {
  const alone = [0, 1, 2].map((city) =>
    Array.from({ length: 50 }).reduce<counter.PnCounter>(
      (state) => counter.addToCounter(state, city, 1),
      counter.EMPTY_PN_COUNTER,
    ),
  );
  const all = [...alone, ...alone, alone[1]!].reduce(counter.joinCounters);
  expect(counter.counterTotal(all)).toBe(150);
});

test('an OR-set keeps a removed item only if another replica added it concurrently', () => {
  const start = set.addToOrSet(set.addToOrSet(set.EMPTY_OR_SET, 'diyas', [0, 1]), 'sweets', [0, 2]);
  const mumbai = set.removeFromOrSet(set.removeFromOrSet(start, 'diyas', start), 'sweets', start);
  const delhi = set.addToOrSet(start, 'diyas', set.nextOrSetTag(start, 1));
  const bengaluru = set.addToOrSet(start, 'lamps', set.nextOrSetTag(start, 2));
  const all = [mumbai, delhi, bengaluru].reduce(set.joinOrSets);
  expect(set.itemsOfOrSet(all)).toEqual(['diyas', 'lamps']);
  expect(set.itemsOfOrSet(set.joinOrSets(all, start))).toEqual(['diyas', 'lamps']);
});

describe('three replicas insert text concurrently at the same position', () => {
  const start = 'Diwali: '
    .split('')
    .reduce<text.TextCharacters>(
      (letters, sign, i) =>
        text.insertCharacters(letters, [sign], text.tagBeforePosition(letters, i), [0, i + 1]),
      [],
    );
  const WORDS = ['laddoos ', 'diyas ', 'flowers '];
  const first = start.length;

  test.each([
    [
      'left to right',
      (word: string) => word.split('').map((sign, i) => [sign, first + i] as const),
    ],
    [
      'right to left',
      (word: string) =>
        word
          .split('')
          .toReversed()
          .map((sign) => [sign, first] as const),
    ],
  ])(
    'the merged text keeps each replica’s word intact, in any merge order (typed %s)',
    (_, typed) => {
      const cities = WORDS.map((word, city) =>
        typed(word).reduce<text.TextCharacters>(
          (letters, [sign, at], i) =>
            text.insertCharacters(letters, [sign], text.tagBeforePosition(letters, at), [
              city,
              100 + i,
            ]),
          start,
        ),
      );
      for (const order of [
        [0, 1, 2],
        [2, 0, 1],
        [1, 2, 0],
      ]) {
        const all = order.map((i) => cities[i]!).reduce(text.joinTexts);
        expect(text.visibleTextOf(all)).toBe('Diwali: laddoos diyas flowers ');
      }
    },
  );
});

test('editing a long text CRDT takes linear, not quadratic, time', () => {
  const { change, initial } = DATA_KINDS.text;
  const COUNT = 480;
  const long = change(
    initial(0),
    { kind: 'act', name: 'write', fields: { text: 'x'.repeat(COUNT) } },
    { replica: 0, client: 1 },
  )!;
  let looks = 0;
  const counted = (long.is as unknown as text.TextCharacters).map(({ tag, ...letter }) => ({
    ...letter,
    get tag() {
      looks += 1;
      return tag;
    },
  }));
  const page = { ...long, is: counted as unknown as Json };
  for (const [name, fields, length] of [
    ['write', { text: 'y' }, COUNT + 1],
    ['insert', { at: 240, text: 'some words' }, COUNT + 10],
    ['remove', { at: 100, count: 300 }, COUNT - 300],
  ] as const) {
    looks = 0;
    const act = { kind: 'act', name, fields } as const;
    const next = change(page, act, { replica: 1, client: 1, shown: page })!;
    expect(next.data).toBe(length);
    expect(looks).toBeLessThan(100 * COUNT);
  }
});

const writing = (words: string) =>
  ({ kind: 'act', name: 'write', fields: { text: words } }) as const;
const confirmed = (words: string) =>
  ({ id: 1, change: writing(words), outcome: 'ok', from: 0, to: 1 }) as const;

test('a text CRDT rejects an insert that would take it past 500 characters, tombstones included', () => {
  const { change, initial } = DATA_KINDS.text;
  const full = change(initial(0), writing('é'.repeat(499)), { replica: 0 })!;
  expect(change(full, writing('ab'), { replica: 0 })).toBeNull();
  const last = change(full, writing('a'), { replica: 0 })!;
  expect(last.data).toBe(500);
  const remove = { kind: 'act', name: 'remove', fields: { at: 0, count: 500 } } as const;
  const empty = change(last, remove, { replica: 0 })!;
  expect(empty.data).toBe(0);
  expect(change(empty, writing('a'), { replica: 0 })).toBeNull();
});

describe('counting how many acknowledged characters a text CRDT has lost', () => {
  const { change, initial, join, missing } = DATA_KINDS.text;
  const page = (...words: readonly string[]) =>
    words.reduce((held, word) => change(held, writing(word), { replica: 0 })!, initial(0));
  const missingCount = (held: Content, ...words: readonly string[]) =>
    missing!(held, words.map(confirmed), initial(0));

  test('an inserted string counts as lost if its letters appear only out of order or as part of another insertion', () => {
    expect(missingCount(page('on '), 'on ')).toBe(0);
    expect(missingCount(page('no '), 'on ')).toBe(3);
    expect(missingCount(page('on ', 'no '), 'on ', 'on ', 'no ')).toBe(3);
    // The "on" inside "once" does not count as the separately inserted "on".
    expect(missingCount(page('once '), 'on', 'once ')).toBe(2);
  });

  test('no characters count as lost once all replicas have merged', async () => {
    const word = fc.constantFrom('a', 'b', 'ab', 'ba', 'aba');
    const places = fc.tuple(fc.nat(CITIES - 1), word, fc.nat(20));
    await forAll(fc.array(places, { minLength: 1, maxLength: 20 }), (steps) => {
      const held = Array.from({ length: CITIES }, () => initial(0));
      for (const [replica, text, at] of steps) {
        const insert = { kind: 'act', name: 'insert', fields: { at, text } } as const;
        held[replica] = change(held[replica]!, insert, { replica })!;
      }
      const words = steps.map(([, text]) => text);
      expect(missingCount(held.reduce(join!), ...words)).toBe(0);
      const others = steps.filter(([replica]) => replica !== 0).map(([, text]) => text);
      expect(missingCount(held[0]!, ...words)).toBeLessThanOrEqual(others.join('').length);
      expect(missingCount(initial(0), ...words)).toBe(words.join('').length);
    });
  });
});

test('inventory that is divided into per-replica quotas is never oversold, under any merges', async () => {
  const { change, initial, join } = DATA_KINDS.shares;
  const replicaCount = CITIES;
  await forAll(stepLists, (steps) => {
    const held = Array.from({ length: CITIES }, () => initial(10));
    let sold = 0;
    for (const { by: replica, from, draw } of steps) {
      if (from !== null) {
        held[replica] = join!(held[replica]!, held[from]!);
        continue;
      }
      const amount = 1 + (draw % 3);
      const next = change(held[replica]!, { kind: 'pay', amount }, { replica, replicaCount });
      if (next) sold += amount;
      held[replica] = next ?? held[replica]!;
    }
    expect(sold).toBeLessThanOrEqual(10);
    expect(held.reduce(join!).data).toBe(10 - sold);
  });
});

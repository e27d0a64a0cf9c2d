import { expect, test } from 'vitest';
import { judgeLinearizable } from '../../src/engine/index.ts';
import type { RecordedHistory, Witness } from '../../src/engine/index.ts';
import { drawn } from '../property/ascii-histories.ts';
import { litmus } from '../property/litmus.ts';

type Drawing = readonly [name: string, history: RecordedHistory];

const LINEARIZABLE: readonly Drawing[] = [
  [
    'a transaction reads what every key held at first, or is not told',
    drawn('multi-register', 0)`
    []   txn [["write", "y", 1], ["read", "x", null]]
      [] txn [["read", "x", 0], ["read", "y", 1]]`,
  ],
  [
    'what was in a queue at first comes out in its order',
    drawn('queue', [1, 2])`
    []     dequeue → 1
      []   dequeue → 2
        [] dequeue → null`,
  ],
  [
    'a transaction sees what it wrote itself, and what another writes meanwhile',
    drawn('multi-register', { x: 0, y: 0 })`
    [---] txn [["r", "x", 0], ["w", "x", 1], ["r", "x", 1], ["r", "y", 1]]
     [-]  txn [["w", "y", 1]]`,
  ],
  [
    'whoever was paid has an account',
    drawn('bank', { a: 2 })`
    []     transfer {"from": "a", "to": "b", "amount": 1}
      []   read → {"a": 1, "b": 1}
        [] read → {"b": 1, "a": 1}`,
  ],
  [
    'those who never said what they took had the more urgent first',
    drawn('queue', [])`
    [-------]                 enqueue "late"
     []                       enqueue "early"
       []                     enqueue "then"
             []               enqueue "last"
               [?             dequeue
                 []           dequeue → "then"
                   [?         dequeue
                     []       dequeue → "last"`,
  ],
];

test('in a keyed history, a scalar or array initial value applies to every key', () => {
  for (const value of [7, [1]]) {
    const { events } = litmus('A r x 0');
    const expected = events.map((event) => (event.type === 'ok' ? { ...event, value } : event));
    const history = { id: 'keyed', model: 'register', init: value, events: expected } as const;
    expect(judgeLinearizable(history).verdict).toBe('ok');
  }
});

test.each(LINEARIZABLE)('this history is judged linearizable: %s', (_, history) => {
  expect(judgeLinearizable(history).verdict).toBe('ok');
});

interface ExpectedWitness extends Pick<Witness, 'operations' | 'blame'> {
  readonly fine?: readonly unknown[];
  /** The expected ordering cycle, as "<a> before <b>: <reason>". */
  readonly edges?: readonly string[];
}

const NOT_LINEARIZABLE: readonly (readonly [...Drawing, ExpectedWitness])[] = [
  [
    'what was written only later was not there to be read',
    drawn('cas-strict', 0)`
    []   read → 1
      [? write 1`,
    { operations: [0], blame: 0, fine: [0] },
  ],
  [
    'a compare-and-set that was refused, though the value was right',
    drawn('cas-strict', 0)`[x cas [0, 1]`,
    { operations: [0], blame: 0 },
  ],
  [
    'where nobody can tell whose value was seen there is no circle',
    drawn('cas-register', 0)`
    []   cas [0, 1]
      [] cas [0, 0]`,
    { operations: [0, 1], blame: 1 },
  ],
  [
    'a write that was refused after it had been read',
    drawn('register', 0)`
    [----x write 1
     [-]   read → 1
      [-?  read`,
    { operations: [0, 1], blame: 1, fine: [0] },
  ],
  [
    'a write that was refused before is none: nobody else is needed',
    drawn('register', 0)`
    [-x     write 1
        [-] read → 1`,
    { operations: [1], blame: 1, fine: [0] },
  ],
  [
    'a number is not its text, nor a list',
    drawn('register', 1)`
    []     write "1"
      []   write "[1]"
        [] read → [1]`,
    { operations: [2], blame: 2, fine: ['[1]'] },
  ],
  [
    'a value that was written twice was seen of the write that could still be seen',
    drawn('register', 0)`
    [-----------] write 1
     []           write 1
       []         write 2
         []       read → 1
           []     read → 2`,
    {
      operations: [0, 2, 3, 4],
      blame: 4,
      fine: [1],
      edges: ['4 before 0: overwrite', '0 before 3: reads-from', '3 before 4: real-time'],
    },
  ],
  [
    'a lock that two hold',
    drawn('mutex', null)`
    []   acquire
      [] acquire`,
    { operations: [0, 1], blame: 1, edges: ['1 before 0: overwrite', '0 before 1: real-time'] },
  ],
  [
    'an update of what was replaced: whoever is kept only for what he made needs no source',
    drawn('update-register', 0)`
    []     write 2
      []   update 1 → [2, 1]
        [] update 3 → [0, 3]`,
    {
      operations: [1, 2],
      blame: 2,
      fine: [[1, 3]],
      edges: ['2 before 1: overwrite', '1 before 2: real-time'],
    },
  ],
  [
    'a transaction that saw half of another, which may never have ended',
    drawn('multi-register', { x: 0, y: 0 })`
    [-----? txn [["read", "x", null], ["w", "x", 1], ["write", "y", 1]]
      [-]   txn [["r", "x", 1], ["read", "y", 0]]`,
    { operations: [0, 1], blame: 1, edges: ['1 before 0: overwrite', '0 before 1: reads-from'] },
  ],
  [
    'a read of null in a transaction was not told: it needs no source',
    drawn('multi-register', { x: 1 })`
    [?   txn [["w", "y", null]]
      [] txn [["read", "x", 3], ["read", "y", null]]`,
    { operations: [1], blame: 1 },
  ],
  [
    'a text that lacks what had been appended',
    drawn('kv-append', '')`
    []     append "a"
      []   append "b"
        [] get → "a"`,
    {
      operations: [0, 1, 2],
      blame: 2,
      fine: ['ab'],
      edges: ['2 before 1: overwrite', '1 before 2: real-time'],
    },
  ],
  [
    'a text that holds more than what was appended: who was seen is not certain',
    drawn('kv-append', 'a')`
    []   append "b"
      [] get → "a"`,
    { operations: [0, 1], blame: 1, fine: ['ab'] },
  ],
  [
    'a text that was put in place of another: what goes may not stay away',
    drawn('kv-append', '')`
    []     put ""
      []   append "a"
        [] get → ""`,
    { operations: [0, 1, 2], blame: 2, fine: ['a'] },
  ],
  [
    'a text that says "null" was not made of nothing',
    drawn('kv-append', '')`
    []     get → ""
      []   append "x"
        [] get → "null"`,
    { operations: [2], blame: 2 },
  ],
  [
    'nor was one that only begins so',
    drawn('kv-append', '')`
    []       append "x"
      []     append "a"
        [--] get → "nulla"
         []  put "n"`,
    { operations: [1, 2, 3], blame: 2, fine: ['n'] },
  ],
  [
    'a set shows something twice',
    drawn('set', [1])`[] read → [1, 1]`,
    { operations: [0], blame: 0, fine: [[1]] },
  ],
  [
    'a set no longer shows what was in it at first',
    drawn('set', [1])`
    [--? read
     []  read → []`,
    { operations: [1], blame: 1, fine: [[1]] },
  ],
  [
    'a set shows what is only taken out, and later',
    drawn('set', [])`
    [-]  read → [1]
     [-] remove 1`,
    { operations: [0], blame: 0, fine: [[]] },
  ],
  [
    'a counter shows more than can have been added, though nobody knows whether it was',
    drawn('counter', 0)`
    [x     add 1
      [?   add 2
        [] read → 4`,
    { operations: [1, 2], blame: 2, fine: [0] },
  ],
  [
    'a queue gives the second before the first',
    drawn('queue', [1, 2])`
    []   dequeue → 2
      [] dequeue → 1`,
    { operations: [0], blame: 0, fine: [1] },
  ],
  [
    'a queue gives what is put in only later',
    drawn('queue', [1, 2])`
    []   dequeue → 3
      [] enqueue 3`,
    { operations: [0], blame: 0, fine: [1] },
  ],
  [
    'a queue gives the second before the first, and who only comes later proves nothing',
    drawn('queue', [1, 2])`
    [-]    enqueue 2
     [--]  dequeue → 2
       [-] dequeue → 2`,
    { operations: [0, 1], blame: 1, fine: [1] },
  ],
  [
    'a queue gives the third, and only one other may have taken something',
    drawn('queue', [1, 2])`
    [---]  dequeue → [1]
     [-]   enqueue [1]
      [--] dequeue → 1`,
    { operations: [0, 1, 2], blame: 0, fine: [1, 2] },
  ],
  [
    'a queue is found empty at once, with something in it from the beginning',
    drawn('queue', [1])`[] dequeue → null`,
    { operations: [0], blame: 0, fine: [1] },
  ],
  [
    'a queue is found empty while first one thing was in it, then another',
    drawn('queue', [])`
    []               enqueue 1
      []             dequeue → 1
        []           enqueue 2
          []         enqueue 3
            [--]     dequeue → null
             []      dequeue → 2
                []   dequeue → 3`,
    { operations: [3, 4], blame: 4, fine: [3] },
  ],
  [
    'a queue is found empty with something in it that was put in while another still was',
    drawn('queue', [])`
    [-------]       enqueue 1
     []             enqueue 2
       [-]          dequeue → null
             []     dequeue → 2
               []   dequeue → 1`,
    { operations: [1, 2], blame: 2, fine: [1, 2] },
  ],
  [
    'a queue gives one thing twice',
    drawn('queue', [])`
    [-]     enqueue [1]
     [--]   dequeue → [1]
       [--] dequeue → [1]`,
    { operations: [0, 1, 2], blame: 2, fine: [null] },
  ],
];

test.each(NOT_LINEARIZABLE)(
  'the checker finds the expected witness (a minimal set of operations that shows the violation): %s',
  (_, history, expected) => {
    const { witness } = judgeLinearizable(history);
    const { operations, blame, fine, edges } = witness!;
    const ways = edges.map(({ from, to, why }) => `${from} before ${to}: ${why}`);
    expect({ operations, blame, fine, edges: ways }).toEqual({ fine: [], edges: [], ...expected });
  },
);

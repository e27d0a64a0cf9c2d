import { expect, test } from 'vitest';
import { judgeLinearizable } from '../../../../src/engine/internal.ts';
import type { RecordedHistory, ViolationWitness } from '../../../../src/engine/internal.ts';
import { drawn } from '../../history/ascii-histories.ts';
import { litmus } from '../litmus.ts';

type Drawing = readonly [name: string, history: RecordedHistory];

const LINEARIZABLE: readonly Drawing[] = [
  [
    'transactions read a key’s initial value, or leave the value read unspecified (null)',
    drawn('multi-register', 0)`
    []   txn [["write", "y", 1], ["read", "x", null]]
      [] txn [["read", "x", 0], ["read", "y", 1]]`,
  ],
  [
    'a queue’s initial elements are dequeued in order',
    drawn('queue', [1, 2])`
    []     dequeue → 1
      []   dequeue → 2
        [] dequeue → null`,
  ],
  [
    'a transaction reads its own write and that of a concurrent transaction',
    drawn('multi-register', { x: 0, y: 0 })`
    [---] txn [["r", "x", 0], ["w", "x", 1], ["r", "x", 1], ["r", "y", 1]]
     [-]  txn [["w", "y", 1]]`,
  ],
  [
    'a bank transfer creates the payee’s account',
    drawn('bank', { a: 2 })`
    []     transfer {"from": "a", "to": "b", "amount": 1}
      []   read → {"a": 1, "b": 1}
        [] read → {"b": 1, "a": 1}`,
  ],
  [
    'dequeues of unknown outcome account for the elements that other dequeues skip',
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

test('in a key-value history, a single initial value applies to every key, even if that value is an array', () => {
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

interface ExpectedWitness extends Pick<ViolationWitness, 'operations' | 'blame'> {
  readonly fine?: readonly unknown[];
  /** The expected ordering cycle, as "<a> before <b>: <reason>". */
  readonly edges?: readonly string[];
}

const NOT_LINEARIZABLE: readonly (readonly [...Drawing, ExpectedWitness])[] = [
  [
    'a read returns a value that is written only after the read ends',
    drawn('cas-strict', 0)`
    []   read → 1
      [? write 1`,
    { operations: [0], blame: 0, fine: [0] },
  ],
  [
    'a compare-and-set fails although the register holds the expected value',
    drawn('cas-strict', 0)`[x cas [0, 1]`,
    { operations: [0], blame: 0 },
  ],
  [
    'a compare-and-set sees a stale value whose writer is ambiguous, so no cycle is given',
    drawn('cas-register', 0)`
    []   cas [0, 1]
      [] cas [0, 0]`,
    { operations: [0, 1], blame: 1 },
  ],
  [
    'a write fails after its value has been read',
    drawn('register', 0)`
    [----x write 1
     [-]   read → 1
      [-?  read`,
    { operations: [0, 1], blame: 1, fine: [0] },
  ],
  [
    'a read returns the value of an earlier failed write, and the witness is the read alone',
    drawn('register', 0)`
    [-x     write 1
        [-] read → 1`,
    { operations: [1], blame: 1, fine: [0] },
  ],
  [
    'a read returns the array [1] when the string "[1]" was written',
    drawn('register', 1)`
    []     write "1"
      []   write "[1]"
        [] read → [1]`,
    { operations: [2], blame: 2, fine: ['[1]'] },
  ],
  [
    'a value is written twice, and its read is attributed to the write not yet overwritten',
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
    'two clients hold a lock at once',
    drawn('mutex', null)`
    []   acquire
      [] acquire`,
    { operations: [0, 1], blame: 1, edges: ['1 before 0: overwrite', '0 before 1: real-time'] },
  ],
  [
    'an update reads an overwritten value, and the witness needs only one of the overwrites',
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
    'a transaction sees only one of the two writes of a transaction of unknown outcome',
    drawn('multi-register', { x: 0, y: 0 })`
    [-----? txn [["read", "x", null], ["w", "x", 1], ["write", "y", 1]]
      [-]   txn [["r", "x", 1], ["read", "y", 0]]`,
    { operations: [0, 1], blame: 1, edges: ['1 before 0: overwrite', '0 before 1: reads-from'] },
  ],
  [
    'a transaction reads a value never written, and its other read (null) needs no writer',
    drawn('multi-register', { x: 1 })`
    [?   txn [["w", "y", null]]
      [] txn [["read", "x", 3], ["read", "y", null]]`,
    { operations: [1], blame: 1 },
  ],
  [
    'a get misses a completed append',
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
    'a get misses an append to a non-empty initial string, and no cycle is given',
    drawn('kv-append', 'a')`
    []   append "b"
      [] get → "a"`,
    { operations: [0, 1], blame: 1, fine: ['ab'] },
  ],
  [
    'a get misses an append that follows a put, and no cycle is given',
    drawn('kv-append', '')`
    []     put ""
      []   append "a"
        [] get → ""`,
    { operations: [0, 1, 2], blame: 2, fine: ['a'] },
  ],
  [
    'a get returns the string "null", which nobody wrote',
    drawn('kv-append', '')`
    []     get → ""
      []   append "x"
        [] get → "null"`,
    { operations: [2], blame: 2 },
  ],
  [
    'a get returns a string with the prefix "null", which nobody wrote',
    drawn('kv-append', '')`
    []       append "x"
      []     append "a"
        [--] get → "nulla"
         []  put "n"`,
    { operations: [1, 2, 3], blame: 2, fine: ['n'] },
  ],
  [
    'a read of a set returns an element twice',
    drawn('set', [1])`[] read → [1, 1]`,
    { operations: [0], blame: 0, fine: [[1]] },
  ],
  [
    'a read of a set misses an initial element',
    drawn('set', [1])`
    [--? read
     []  read → []`,
    { operations: [1], blame: 1, fine: [[1]] },
  ],
  [
    'a read of a set returns an element that is removed but was never added',
    drawn('set', [])`
    [-]  read → [1]
     [-] remove 1`,
    { operations: [0], blame: 0, fine: [[]] },
  ],
  [
    'a counter reads higher than all adds allow, even counting one of unknown outcome',
    drawn('counter', 0)`
    [x     add 1
      [?   add 2
        [] read → 4`,
    { operations: [1, 2], blame: 2, fine: [0] },
  ],
  [
    'a queue returns its second element before its first',
    drawn('queue', [1, 2])`
    []   dequeue → 2
      [] dequeue → 1`,
    { operations: [0], blame: 0, fine: [1] },
  ],
  [
    'a dequeue returns an element that is enqueued only later',
    drawn('queue', [1, 2])`
    []   dequeue → 3
      [] enqueue 3`,
    { operations: [0], blame: 0, fine: [1] },
  ],
  [
    'a dequeue skips the first element, and the witness omits a dequeue that starts later',
    drawn('queue', [1, 2])`
    [-]    enqueue 2
     [--]  dequeue → 2
       [-] dequeue → 2`,
    { operations: [0, 1], blame: 1, fine: [1] },
  ],
  [
    'a dequeue returns the third element while only one other dequeue is in progress',
    drawn('queue', [1, 2])`
    [---]  dequeue → [1]
     [-]   enqueue [1]
      [--] dequeue → 1`,
    { operations: [0, 1, 2], blame: 0, fine: [1, 2] },
  ],
  [
    'the first dequeue reports an empty queue although it has an initial element',
    drawn('queue', [1])`[] dequeue → null`,
    { operations: [0], blame: 0, fine: [1] },
  ],
  [
    'a dequeue reports an empty queue although a concurrent dequeue takes only one of two items',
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
    'a dequeue reports an empty queue after one of two concurrent enqueues has completed',
    drawn('queue', [])`
    [-------]       enqueue 1
     []             enqueue 2
       [-]          dequeue → null
             []     dequeue → 2
               []   dequeue → 1`,
    { operations: [1, 2], blame: 2, fine: [1, 2] },
  ],
  [
    'an element is enqueued once but dequeued twice',
    drawn('queue', [])`
    [-]     enqueue [1]
     [--]   dequeue → [1]
       [--] dequeue → [1]`,
    { operations: [0, 1, 2], blame: 2, fine: [null] },
  ],
];

test.each(NOT_LINEARIZABLE)(
  'the checker identifies the operations that make a history non-linearizable: %s',
  (_, history, expected) => {
    const { witness } = judgeLinearizable(history);
    const { operations, blame, fine, edges } = witness!;
    const ways = edges.map(({ from, to, why }) => `${from} before ${to}: ${why}`);
    expect({ operations, blame, fine, edges: ways }).toEqual({ fine: [], edges: [], ...expected });
  },
);

import { expect, test } from 'vitest';
import { toOperationRecords } from '../../../../src/engine/checker/imported.ts';
import { WeakModelChecker } from '../../../../src/engine/checker/weak/models.ts';
import { transactionsOfRecords } from '../../../../src/engine/checker/weak/of-records.ts';
import {
  judgeWeakIsolation,
  modelReportOf,
  modelReportOfRecorded,
  transactionsOfSessions,
} from '../../../../src/engine/internal.ts';
import type {
  ConsistencyModel,
  ModelProof,
  RecordedHistory,
} from '../../../../src/engine/internal.ts';
import { asciiHistory, drawn } from '../../history/ascii-histories.ts';
import { litmus } from '../litmus.ts';

type Edge = ModelProof['cycle'][number];

/** Formats a proof edge. Operation -1 stands for the initial value. */
const describeEdge = ({ from, to, why, reader, replaced }: Edge): string =>
  `${from} before ${to}: ${why}` +
  (reader === undefined ? '' : `, yet ${reader} read ${to}`) +
  (replaced === undefined ? '' : `, while ${replaced} was there`);

const CASES: readonly (readonly [
  name: string,
  history: RecordedHistory,
  model: ConsistencyModel,
  blame: number,
  cycle: readonly string[],
  support: readonly string[],
])[] = [
  [
    'two updates each read the other’s result',
    asciiHistory('update-register', 0, '[---] update 2 → [3, 2]\n [---] update 3 → [2, 3]'),
    'causal',
    1,
    ['1 before 0: reads-from', '0 before 1: reads-from'],
    [],
  ],
  [
    'two concurrent updates read the same version',
    drawn('update-register', 0)`
      []       write 1
        [---]  update 2 → [1, 2]
         [---] update 3 → [1, 3]`,
    'linearizable',
    2,
    ['1 before 2: overwrite, while 0 was there', '2 before 1: overwrite, while 0 was there'],
    ['0 before 2: reads-from', '0 before 1: reads-from'],
  ],
  [
    'two updates read the same version, one of them in the session that wrote it',
    litmus('A w x 1\nA u x 1 2\nB u x 1 3'),
    'sequential',
    2,
    ['1 before 2: overwrite, while 0 was there', '2 before 1: overwrite, while 0 was there'],
    ['0 before 2: reads-from', '0 before 1: reads-from'],
  ],
  [
    'a read returns the initial value after an update was acknowledged',
    litmus('A u x 0 1\nB r x 0'),
    'linearizable',
    1,
    ['0 before -1: overwrite, yet 1 read -1'],
    ['0 before 1: real-time'],
  ],
  [
    'a read returns an update’s value although a write must have overwritten it',
    drawn('update-register', 0)`
      [--]   update 1 → [0, 1]
       []    write 2
          [] read → 1`,
    'linearizable',
    2,
    ['0 before 1: overwrite, while -1 was there', '1 before 0: overwrite, yet 2 read 0'],
    ['1 before 2: real-time'],
  ],
  [
    'an update reads the result of a stale compare-and-set of unknown outcome',
    drawn('update-register', 0)`
      []      write 1
        [?    cas [0, 2]
          []  update 3 → [2, 3]`,
    'linearizable',
    1,
    ['0 before -1: overwrite, yet 1 read -1'],
    ['1 before 2: reads-from', '0 before 1: real-time'],
  ],
  [
    'a chain of updates leaves no place in the order for a completed write',
    drawn('update-register', 0)`
      [----]   update 1 → [3, 1]
       [--]    write 2
        []     cas [0, 3]
            [] cas [1, 4]`,
    'linearizable',
    2,
    ['2 before 1: overwrite, while -1 was there', '1 before 2: overwrite, yet 0 read 2'],
    ['1 before 0: overwrite, yet 3 read 0', '1 before 3: real-time'],
  ],
  [
    'two clients each write a key and then miss the other’s write',
    litmus('A w x 1\nB w y 1\nA r y 0\nB r x 0'),
    'sequential',
    3,
    [
      '0 before 2: session',
      '2 before 1: overwrite, while -1 was there',
      '1 before 3: session',
      '3 before 0: overwrite, while -1 was there',
    ],
    [],
  ],
  [
    'two readers see two independent writes in opposite orders',
    litmus('A w x 1\nB w y 1\nC r x 1\nC r y 0\nD r y 1\nD r x 0'),
    'sequential',
    5,
    [
      '0 before 2: reads-from',
      '2 before 3: session',
      '3 before 1: overwrite, while -1 was there',
      '1 before 4: reads-from',
      '4 before 5: session',
      '5 before 0: overwrite, while -1 was there',
    ],
    [],
  ],
];

test.each(CASES)(
  'a violation’s proof is a cycle of dependencies between operations: %s',
  (_, history, model, blame, cycle, support) => {
    const proof = modelReportOfRecorded(history)!.rungs[model].proof!;
    expect(proof).toMatchObject({ kind: 'cycle', blame });
    expect([proof.cycle.map(describeEdge), proof.support.map(describeEdge)]).toEqual([
      cycle,
      support,
    ]);
  },
);

test('a transaction that reads 1, 2, then 1 again is reported as the cause of a read committed violation', () => {
  // prettier-ignore
  const sees = [['r', 'x', 1], ['r', 'x', 2], ['r', 'x', 1]] as const;
  const { rc } = judgeWeakIsolation(
    transactionsOfSessions([[sees], [[['w', 'x', 1]]], [[['w', 'x', 2]]]]),
  );
  expect(rc).toMatchObject({ verdict: 'violated', proof: { operations: [0, 1, 2], blame: 0 } });
});

test('when two updates read the same value, the proof of the violation includes the write of that value', () => {
  const { records } = toOperationRecords(litmus('A w x 1\nA u x 1 2\nB u x 1 3'))!;
  const proof = new WeakModelChecker(transactionsOfRecords(records)).proofInTime([1, 2]);
  expect(proof).toMatchObject({ kind: 'cycle', operations: [0, 1, 2], blame: 2 });
});

test('reading the value of a failed write is reported as a `thin-air` read', () => {
  const rungsWhere = (history: RecordedHistory, refused: number) => {
    const { records } = toOperationRecords(history)!;
    return modelReportOf(
      records.map((record, at) =>
        at === refused ? { ...record, outcome: 'failed' as const } : record,
      ),
    ).rungs;
  };
  // Below, the `cas` (operation 0) is marked as failed, so the update that reads 1 sees a value that was never written.
  const fork = drawn('update-register', 0)`
    [------]  cas [0, 1]
     [-]      update 2 → [1, 2]
      [--]    update 3 → [0, 3]`;
  const flaw = { kind: 'thin-air', cycle: [] };
  expect(rungsWhere(fork, 0).linearizable.proof).toMatchObject({ ...flaw, blame: 1 });
  const old = rungsWhere(litmus('A r x 1\nB w x 1\nA r x 0'), 1);
  expect(old['monotonic-reads'].proof).toMatchObject({ ...flaw, blame: 0 });
});

test('a thin-air, future or intermediate read is reported with the reading transaction and the writing one, if any', () => {
  const flaw = (...sessions: Parameters<typeof transactionsOfSessions>[0]) => {
    const { kind, operations, blame } = judgeWeakIsolation(transactionsOfSessions(sessions)).rc
      .proof!;
    return [kind, operations, blame];
  };
  expect(flaw([[['r', 'x', 7]]])).toEqual(['thin-air', [0], 0]);
  // prettier-ignore
  expect(flaw([[['r', 'x', 1], ['w', 'x', 1]]])).toEqual(['future', [0], 0]);
  // prettier-ignore
  expect(flaw([[['r', 'x', 1]]], [[['w', 'x', 1], ['w', 'x', 2]]])).toEqual(['intermediate', [0, 1], 0]);
});

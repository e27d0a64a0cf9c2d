import { expect, test } from 'vitest';
import {
  RetiredVersions,
  FORGOTTEN_EPOCH,
  EMPTY_RETIREMENT_PROOF,
} from '../../../src/engine/checker/retired-versions.ts';
import { toOperationRecords } from '../../../src/engine/checker/imported.ts';
import { PreSwitchVersions } from '../../../src/engine/checker/pre-switch-versions.ts';
import { RegisterChecker } from '../../../src/engine/checker/register.ts';
import { historyEventsOf } from '../../../src/engine/history/recorder.ts';
import { packOperationId } from '../../../src/engine/model.ts';
import { asciiHistory } from '../history/ascii-histories.ts';
import { litmus } from './litmus.ts';

test('the linearizability checker keeps the details of recently overwritten versions, and forgets those of older ones', () => {
  const retired = new RetiredVersions();
  // The first 100 versions are written by clients 0 and 1, and the rest by client 2.
  const versions = Array.from({ length: 1200 }, (_, at) =>
    packOperationId(at < 100 ? at % 2 : 2, at),
  );
  const dead = {
    epoch: 3,
    writeFailed: false,
    nextInChain: null,
    firstCompletedOp: 0,
    proof: EMPTY_RETIREMENT_PROOF,
  };
  const epochs = () => versions.map((version) => retired.find(version)?.epoch);
  versions.slice(0, 600).forEach((version) => retired.retire({ ...dead, version }, false));
  expect(epochs()).toEqual(versions.map((_, at) => (at < 600 ? 3 : undefined)));
  versions.slice(600).forEach((version) => retired.retire({ ...dead, version }, false));
  const firstWithEvidence = epochs().indexOf(3);
  expect(firstWithEvidence).toBeGreaterThan(400);
  expect(epochs()).toEqual(versions.map((_, at) => (at < firstWithEvidence ? FORGOTTEN_EPOCH : 3)));
  expect(retired.find(packOperationId(1, 100))).toBeUndefined();
});

test('the linearizability checker uses little memory over a long history, yet still detects a stale read', () => {
  const used = Array.from({ length: 200 }, (_, at) => `A u x ${at} ${at + 1}\nB r x ${at + 1}`);
  const { records } = toOperationRecords(litmus(`${used.join('\n')}\nC r x 150`))!;
  const checker = new RegisterChecker();
  const found = historyEventsOf(records).map((event) => {
    expect(checker.size).toBeLessThan(20);
    return checker.push(event);
  });
  const last = records.at(-1)!;
  expect(found.findIndex((each) => each !== null)).toBe(last.finishedIndex);
  const violation = found.at(-1)!;
  expect(violation).toMatchObject({ kind: 'stale', blame: last.id });
  const ids = new Set(records.map(({ id }) => id));
  expect(violation.operations.filter((id) => !ids.has(id))).toEqual([]);
});

test('after a mode switch, reading a pre-switch value is a violation once a newer value has been written or read', () => {
  const firstBad = (drawing: string): number => {
    const checker = new RegisterChecker(new PreSwitchVersions());
    const { records } = toOperationRecords(asciiHistory('update-register', 0, drawing))!;
    return historyEventsOf(records).findIndex((event) => checker.push(event) !== null);
  };
  expect(firstBad('[] read → 0\n  [] write 1\n    [] read → 1')).toBe(-1);
  expect(firstBad('[] write 1\n  [] read → 0')).toBe(3);
  expect(
    firstBad(`
    [------]     read → 0
     [--------]  update 1 → [0, 1]
       []        read → 1
         [----]  read → 0`),
  ).toBe(7);
});

test('`PreSwitchVersions.appears` is true only the first time it sees a version that was written before the mode switch', () => {
  const inheritance = new PreSwitchVersions();
  const appears = (...ordinals: readonly number[]) =>
    ordinals.map((ordinal) => inheritance.isFirstSighting(packOperationId(0, ordinal)));
  expect(appears(1, 1, 2)).toEqual([true, false, true]);
  inheritance.recordWrite(packOperationId(0, 7));
  inheritance.recordWrite(packOperationId(0, 9));
  expect(appears(6, 7, 8, 9)).toEqual([true, false, false, false]);
  expect(inheritance.isFirstSighting(packOperationId(1, 8))).toBe(true);
});

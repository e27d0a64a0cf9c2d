/** What the live check still knows of versions that are gone, or that were there before a switch. */
import { expect, test } from 'vitest';
import { Graveyard, LONG_AGO, NO_PROOF } from '../../src/engine/checker/graveyard.ts';
import { imported } from '../../src/engine/checker/imported.ts';
import { Inheritance } from '../../src/engine/checker/inheritance.ts';
import { RegisterChecker } from '../../src/engine/checker/register.ts';
import { eventsOf } from '../../src/engine/history/recorder.ts';
import { operationId } from '../../src/engine/model.ts';
import { drawn } from './drawn-histories.ts';
import { litmus } from './litmus.ts';

test('evidence is kept against the latest dead; of the others it is known that they are dead', () => {
  const graves = new Graveyard();
  // The first two clients end early; the third goes on.
  const versions = Array.from({ length: 1200 }, (_, at) => operationId(at < 100 ? at % 2 : 2, at));
  const dead = { epoch: 3, failed: false, next: null, fOp: 0, proof: NO_PROOF };
  const epochs = () => versions.map((version) => graves.find(version)?.epoch);
  versions.slice(0, 600).forEach((version) => graves.bury({ ...dead, version }, false));
  expect(epochs()).toEqual(versions.map((_, at) => (at < 600 ? 3 : undefined)));
  versions.slice(600).forEach((version) => graves.bury({ ...dead, version }, false));
  const kept = epochs().indexOf(3);
  expect(kept).toBeGreaterThan(400);
  expect(epochs()).toEqual(versions.map((_, at) => (at < kept ? LONG_AGO : 3)));
  expect(graves.find(operationId(1, 100))).toBeUndefined();
});

test('however long a register is used, little is kept, and it proves what it has to', () => {
  const used = Array.from({ length: 200 }, (_, at) => `A u x ${at} ${at + 1}\nB r x ${at + 1}`);
  const { records } = imported(litmus(`${used.join('\n')}\nC r x 150`))!;
  const checker = new RegisterChecker();
  const found = eventsOf(records).map((event) => {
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

test('after a switch a version of before may be seen until a newer one was', () => {
  const firstBad = (drawing: string): number => {
    const checker = new RegisterChecker(new Inheritance());
    const { records } = imported(drawn('update-register', 0, drawing))!;
    return eventsOf(records).findIndex((event) => checker.push(event) !== null);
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

test('a version of before a switch appears once; what was made since is none', () => {
  const inheritance = new Inheritance();
  const appears = (...ordinals: readonly number[]) =>
    ordinals.map((ordinal) => inheritance.appears(operationId(0, ordinal)));
  expect(appears(1, 1, 2)).toEqual([true, false, true]);
  inheritance.made(operationId(0, 7));
  inheritance.made(operationId(0, 9));
  expect(appears(6, 7, 8, 9)).toEqual([true, false, false, false]);
  expect(inheritance.appears(operationId(1, 8))).toBe(true);
});

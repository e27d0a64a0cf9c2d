import { expect, test } from 'vitest';
import { judgeRecord } from '../../../../src/tools/histories/formats/check.ts';
import { HistoryFileReader } from '../../../../src/tools/histories/formats/reader.ts';
import { toTextbookNotation } from '../../../../src/tools/histories/formats/typed-proof.ts';

type Operation = readonly [process: number, f: string, value: unknown];

/** The operations happen one after another, on a register that starts at 0. */
function typedProofOf(...operations: Operation[]): string | null {
  const events = operations.flatMap(([process, f, value]) => [
    [process, 'invoke', f, f === 'read' ? null : value],
    [process, 'ok', f, value],
  ]);
  const reader = new HistoryFileReader({ name: 'incident', format: null, model: null });
  const file = JSON.stringify({ model: 'cas-register', init: 0, events });
  const [record] = [...reader.push(file), ...reader.end()];
  return toTextbookNotation(judgeRecord(record!));
}

test('a proof of reads and writes is typed without the rest of its history', () => {
  expect(typedProofOf([2, 'read', 0], [0, 'write', 1], [1, 'read', 0])).toBe(
    'initially x = 0\nP0: W(x)1\nP1:        R(x)0',
  );
});

test('there is no text for a pass, or for a proof that the notation cannot express', () => {
  expect(typedProofOf([0, 'write', 1], [1, 'read', 1])).toBeNull();
  expect(typedProofOf([0, 'cas', [0, 1]], [1, 'read', 0])).toBeNull();
  expect(typedProofOf([0, 'write', '0'], [1, 'read', 0])).toBeNull();
});

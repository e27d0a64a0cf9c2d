import { expect, test } from 'vitest';
import { checkCommand } from '../../src/cli/check.ts';
import type { CommandResult } from '../../src/cli/usage.ts';
import { en } from '../../src/ui/text/textbook/en.ts';
import { scratchFolder } from './scratch.ts';

const { put } = scratchFolder();

const checked = async (text: string, ...options: string[]) =>
  (await checkCommand([put('exercise.txt', text), ...options])) as CommandResult;

const STALE = '# Exercise 1\nP1: W(x)a\nP2:        R(x)NIL';
const TWO_ORDERS = 'P1: W(x)a\nP2: W(x)b\nP3: R(x)a R(x)b\nP4: R(x)b R(x)a';
const DEKKER = JSON.stringify({
  model: 'register',
  init: 0,
  events: [
    [0, 'invoke', 'write', 1, 'x'],
    [0, 'ok', 'write', 1, 'x'],
    [1, 'invoke', 'write', 1, 'y'],
    [1, 'ok', 'write', 1, 'y'],
    [0, 'invoke', 'read', null, 'y'],
    [0, 'ok', 'read', 0, 'y'],
    [1, 'invoke', 'read', null, 'x'],
    [1, 'ok', 'read', 0, 'x'],
  ],
});

test.each([
  ['an overlapping read', 'P1: W(x)a------\nP2:      R(x)NIL', [0, 0, 0]],
  ['a stale read', STALE, [1, 0, 0]],
  ['a stale read without real time', `untimed\n${STALE}`, [3, 0, 0]],
  ['two orders of concurrent writes', TWO_ORDERS, [1, 1, 0]],
  ['an effect before its cause', 'P1: W(x)a\nP2: R(x)a W(x)b\nP3: R(x)b R(x)a', [1, 1, 1]],
  ['repeated values', 'P1: Wx1 Wx2 Wx1\nP2:  Rx1 Rx2 Rx1', [0, 0, 0]],
  ['a read of NIL after a write', 'P1: W(x)a R(x)NIL', [1, 1, 1]],
  ['Dekker’s flags as JSON', DEKKER, [1, 1, 0]],
  ['an unreadable line', 'P1: W(x)a\nP2: read', [2, 2, 2]],
])('%s gets its exit codes for linearizable, sequential and causal', async (_, text, codes) => {
  const found: number[] = [];
  for (const model of ['auto', 'sequential', 'causal'])
    found.push((await checked(text, '--model', model)).exitCode);
  expect(found).toEqual(codes);
});

test('the result says what was assumed, and --init replaces the assumption', async () => {
  const history = 'P1: R(x)0 W(x)1';
  const { text } = await checked(history);
  expect(text).toContain(en.timed);
  expect(text).toContain(en.assumedZero({ keys: 'x' }));
  expect((await checked(history, '--init', '5')).exitCode).toBe(1);
});

test('a problem has its line, its column and an example, and a long file is refused', async () => {
  expect((await checked('P1: W(x)a\nP2:  R(x)')).stderr).toMatch(
    /Line 2, column 6: .* For example: “P1: W\(x\)a R\(x\)a”/,
  );
  expect((await checked(`P1: W(x)a${' '.repeat(9000)}R(x)b`)).stderr).toContain('8000');
  expect((await checked(STALE, '--model', 'queue')).exitCode).toBe(2);
});

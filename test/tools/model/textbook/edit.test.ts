import { expect, test } from 'vitest';
import { textAfterMove, withRealTimeSetting } from '../../../../src/tools/model/textbook/edit.ts';
import { explainTextbookProblem } from '../../../../src/tools/model/textbook/examples.ts';
import type { TextbookProblem } from '../../../../src/tools/model/textbook/parse.ts';
import { en } from '../../../../src/ui/text/textbook/en.ts';
import { parsed } from './histories.ts';

const OTHER = 'P2:       R(x)a';

test.each([
  ['whole', 0, 3, 'P1:      W(x)a R(x)a--'],
  ['whole', 1, -2, 'P1:  W(x)a R(x)a--'],
  ['whole', 1, -20, 'P1: W(x)a R(x)a--'],
  ['end', 0, 4, 'P1:   W(x)a---- R(x)a--'],
  ['end', 1, -20, 'P1:   W(x)a  R(x)a'],
  ['start', 0, -20, 'P1: W(x)a--  R(x)a--'],
  ['start', 1, 20, 'P1:   W(x)a    R(x)a'],
] as const)(
  'moving the %s of bar %d by %d changes only its line',
  (grip, position, columns, line) => {
    const history = parsed(`P1:   W(x)a  R(x)a--\n${OTHER}`);
    const move = { process: 'P1', position, grip, columns };
    expect(textAfterMove(history, move)).toBe(`${line}\n${OTHER}`);
  },
);

test('a move keeps comments, initial values, open writes and the choice of real time', () => {
  const history = parsed('# Quiz\nuntimed\ninitially x = 5\nP1: w(x,1)... // slow');
  expect(textAfterMove(history, { process: 'P1', position: 0, grip: 'end', columns: 1 })).toBe(
    '# Quiz\n// slow\ninitially x = 5\nP1:  W(x)1...\nuntimed',
  );
});

test('switching real time off and on again restores the text', () => {
  const untimed = withRealTimeSetting('P1: w(x,1)', false);
  expect(parsed(untimed).isTimed).toBe(false);
  expect(withRealTimeSetting(untimed, true)).toBe('P1: w(x,1)');
});

test.each(Object.keys(en.problems) as TextbookProblem['kind'][])(
  'the example for the problem %s can be read',
  (kind) => {
    const { example } = explainTextbookProblem({ kind, line: 1, column: 1, found: '' });
    expect(parsed(`${example}\nP9: W(y)1`).processes).toContain('P9');
  },
);

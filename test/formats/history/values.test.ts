import { expect, test } from 'vitest';
import { edn, judged } from './history-files.ts';

const writtenAndRead = (written: string, seen: string): string[] => [
  `0 invoke write ${written}`,
  `0 ok write ${written}`,
  '1 invoke read nil',
  `1 ok read ${seen}`,
];

test.each([
  ['#{1 2}', '#{2 1}', true],
  ['#{:b "a" [1]}', '#{[1] "a" :b}', true],
  ['{:tags #{#{3 4} #{1}}, :rev 1}', '{:rev 1, :tags #{#{1} #{4 3}}}', true],
  ['#{{:a 1, :b 2} {:a 2}}', '#{{:a 2} {:b 2, :a 1}}', true],
  ['{{:a 1, :b 2} 1, #{1 2} 2}', '{#{2 1} 2, {:b 2, :a 1} 1}', true],
  ['{:a 1, :b 2}', '{:b 2, :a 1}', true],
  ['[1 2]', '(1 2)', true],
  ['1.50', '15e-1', true],
  ['[1 2]', '[2 1]', false],
  ['#{1 2}', '#{1 3}', false],
  ['#{1 2}', '[1 2]', false],
  ['{:a #{1}}', '{:a [1]}', false],
  [':a', '"a"', false],
  ['{:a 1}', '{"a" 1}', false],
  ['1', '1.0', false],
])('a register that is given %s and returns %s is linearizable: %s', (written, seen, isEqual) => {
  const events = writtenAndRead(written, seen);
  const log = events.map((event) => event.replace(/ (\w+) (\w+)/, ' :$1 :$2')).join('\n');
  const keyed = events.map((event) => event.replace(/^(\S+ \S+ \S+) (.*)$/, '$1 ["k" $2]'));
  for (const text of [edn(...events), log, edn(...keyed)])
    expect(judged(text).judgement).toMatchObject({
      model: 'register',
      verdict: isEqual ? 'ok' : 'violated',
    });
});

test('the model of transactions follows from their steps, not from the lists that they read', () => {
  const steps = ['[[:w :x [1 2]]]', '[[:r :x [1 2]]]'];
  const text = edn(...steps.flatMap((one) => [`0 invoke txn ${one}`, `0 ok txn ${one}`]));
  expect(judged(text).judgement).toMatchObject({ model: 'rw-register', verdict: 'ok' });
});

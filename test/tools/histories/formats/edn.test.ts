import { expect, test } from 'vitest';
import { EdnParser, parseEdnValue } from '../../../../src/tools/histories/formats/edn.ts';

test('keys that JavaScript objects inherit are read as ordinary fields', () => {
  const { value } = parseEdnValue('{:constructor 1, :__proto__ {:type :ok}, :f 2}', 1);
  expect(JSON.stringify(value)).toBe('{"constructor":1,"__proto__":{"type":"ok"},"f":2}');
  expect(() => parseEdnValue('{:__proto__ 1, :__proto__ 2}', 1)).toThrow('twice');
});

test('nested and discarded lists are read alike wherever a chunk of input ends', () => {
  const text = '[1 22 [3 [] #_[9 9] 0 4] {:a (5 #{6})} 7]';
  for (let end = 1; end < text.length; end++) {
    const reader = new EdnParser();
    reader.push(text.slice(0, end));
    expect(reader.next()).toBeNull();
    reader.push(text.slice(end));
    reader.end();
    expect(reader.next().value).toEqual([1, 22, [3, [], 0, 4], { a: [5, [6]] }, 7]);
  }
});

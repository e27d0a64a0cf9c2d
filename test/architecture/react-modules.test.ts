import { expect, test } from 'vitest';
import { asModule } from '../../src/build/react-modules.ts';

test('converts CommonJS exports to ES module exports and preserves line numbers', () => {
  const script = 'var React = require("react"),\n  two = 2;\nexports.four = two * 2;';
  const lines = asModule(script).split('\n');
  expect(lines[0]).toMatch(/^import \* as React from 'react';var /);
  expect(lines[2]).toBe('var $$four = two * 2;');
  expect(lines[3]).toBe('export { $$four as four };');
});

test.each(['module.exports = {};', 'if (a) exports.b = 1;', 'f(exports.b);', 'require(name);'])(
  'the CommonJS conversion throws on unsupported syntax: %s',
  (script) => expect(() => asModule(script)).toThrow('not understood'),
);

// @everyday
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  count,
  duration,
  formatSpeed,
  list,
  formatSimTime,
  rupees,
} from '../../../src/ui/text/format.ts';
import { loadProblemMessages } from '../../../src/ui/text/problems/load.ts';
import { loadWords } from '../../../src/ui/text/load.ts';
import { sideNameForTitle, personName, placeName } from '../../../src/ui/text/names.ts';
import { problemText } from '../../../src/ui/text/problems.ts';
import { forAll } from '../../for-all.ts';

describe('formatting of numbers, amounts and other values in UI text', () => {
  it('groups digits in the Indian style (lakh, crore)', () => {
    expect(rupees(100_000)).toBe('₹1,00,000');
    expect(rupees(12_345_678)).toBe('₹1,23,45,678');
    expect(rupees(-400)).toBe('−₹400');
  });

  it('inserts digit-group separators into any amount without changing its digits', async () => {
    await forAll(fc.integer({ min: 0, max: 1e12 }), (amount) => {
      const text = count(amount);
      expect(Number(text.replaceAll(',', ''))).toBe(amount);
      expect(text).toMatch(/^\d{1,2}(,\d{2})*(,\d{3})$|^\d{1,3}$/);
    });
  });

  it('joins a number and its unit with a non-breaking space', () => {
    expect(duration(40_000)).toBe('40\u00a0ms');
    expect(duration(999_600)).toBe('1.0\u00a0s');
    expect(duration(4_200_000)).toBe('4.2\u00a0s');
    expect(duration(60_000_000)).toBe('60.0\u00a0s');
    expect(duration(90_000_000)).toBe('90.0\u00a0s');
    expect(duration(600_000_000)).toBe('10\u00a0min');
    expect(duration(10_800_000_000)).toBe('3\u00a0h');
    expect(formatSimTime(14_060_000)).toBe('14.1\u00a0s');
    expect(formatSpeed(0.04)).toBe('1/25');
    expect(formatSpeed(10)).toBe('10x');
  });

  it('joins list items with commas and a conjunction', () => {
    expect(list([], 'and')).toBe('');
    expect(list(['a'], 'and')).toBe('a');
    expect(list(['a', 'b', 'c'], 'and')).toBe('a, b and c');
  });
});

describe('the display names of places, clients and partition sides', () => {
  it('a name without a translation is shown as its id, even for an `Object.prototype` key such as `constructor`', async () => {
    const words = await loadWords('hi');
    expect(placeName(words, 'worli')).toBe('वर्ली');
    expect(placeName(words, 'nashik')).toBe('nashik');
    expect(placeName(words, 'constructor')).toBe('constructor');
    expect(personName(words, 'customer-7')).toBe('ग्राहक 7');
    expect(sideNameForTitle(words, 'south')).toBe('साउथ');
    expect(sideNameForTitle(words, 'worli+bkc')).toBe('वर्ली और BKC');
  });
});

describe('validation error messages', () => {
  it('a message names the invalid field, even for an unknown kind of error', async () => {
    const problems = await loadProblemMessages('en');
    const rendered = (kind: string, field: string, parameters = {}) =>
      problemText(problems, { kind, field, parameters });
    expect(rendered('missing', 'sites.0.lat')).toContain('sites.0.lat');
    expect(rendered('out-of-range', 'seed', { expected: '1 to 9' })).toContain('1 to 9');
    expect(rendered('unknown-reference', 'hosts.0.site', { id: 'pune', what: 'site' })).toBe(
      'hosts.0.site: there is no site called “pune”.',
    );
    expect(rendered('not-json', '')).toBe('The text is not JSON.');
    expect(rendered('never-heard-of', 'x')).toContain('x');
  });
});

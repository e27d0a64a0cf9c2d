import { render, screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { en } from '../../../src/i18n/decide/en.ts';
import { DecisionField } from '../../../src/features/decide/number-field.tsx';
import { change } from '../../shell/user.ts';

function type(value: string, props = {}) {
  const onChange = vi.fn();
  const field = { label: 'Replicas', value: 3, range: [1, 64] as const, onChange };
  render(<DecisionField text={en} isWhole {...field} {...props} />);
  change(screen.getByLabelText('Replicas'), value);
  return onChange;
}

test.each([
  ['१२', 12],
  ['25,000', 25_000],
  ['₹ 1,00,000', 100_000],
  ['1,000,000.5', 1_000_000.5],
  ['0,125 %', 0.125],
])('a number field in the Decide panel reads “%s” as %d', (typed, number) => {
  expect(type(typed, { isWhole: false, range: [0, 1e7] })).toHaveBeenCalledWith(number);
});

test('an integer field in the Decide panel rejects a fraction with an error message', () => {
  expect(type('2.5')).not.toHaveBeenCalled();
  expect(screen.getByRole('alert').textContent).toBe('Type a whole number from 1 to 64.');
});

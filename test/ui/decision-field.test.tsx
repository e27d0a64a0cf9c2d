import { render, screen } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { en } from '../../src/i18n/decide/en.ts';
import { DecisionField } from '../../src/ui/panels/decide/number-field.tsx';
import { change } from './user.ts';

function type(value: string) {
  const onChange = vi.fn();
  const field = { label: 'Replicas', value: 3, range: [1, 64] as const, onChange };
  render(<DecisionField text={en} isWhole {...field} />);
  change(screen.getByLabelText('Replicas'), value);
  return onChange;
}

test('a number field in the Decide panel accepts Devanagari digits', () => {
  expect(type('१२')).toHaveBeenCalledWith(12);
});

test('an integer field in the Decide panel rejects a fraction with an error message', () => {
  expect(type('2.5')).not.toHaveBeenCalled();
  expect(screen.getByRole('alert').textContent).toBe('Type a whole number from 1 to 64.');
});

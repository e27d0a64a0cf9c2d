import { fireEvent, render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { useState } from 'react';
import { expect, test, vi } from 'vitest';
import { en } from '../../src/i18n/decide/en.ts';
import { NumberField } from '../../src/kit/number-field.tsx';
import type { NumberFieldProps } from '../../src/kit/number-field.tsx';
import { DecisionField } from '../../src/features/test-layout/round-trips/number-field.tsx';
import { change, click, press } from '../shell/user.ts';

const field = () => screen.getByRole('spinbutton');

/** Stores its number to one decimal place. */
function Form(props: Partial<NumberFieldProps>) {
  const [value, setValue] = useState(3);
  return (
    <>
      <NumberField
        value={value}
        units={['₹', '%', 's']}
        error="Not a number"
        onChange={(number) => setValue(Number(number.toFixed(1)))}
        {...props}
      />
      <button type="button" onClick={() => setValue(3)}>
        Undo
      </button>
    </>
  );
}

function type(text: string, props: Partial<NumberFieldProps> = {}) {
  const onChange = vi.fn();
  render(<Form onChange={onChange} {...props} />);
  change(field(), text);
  return onChange;
}

test.each([
  ['१२', 12],
  ['１２', 12],
  ['25,000', 25_000],
  ['25 000', 25_000],
  ['₹ 1,00,000', 100_000],
  ['1,000,000.5', 1_000_000.5],
  ['0,125 %', 0.125],
  [' 2,5 s ', 2.5],
  ['.5', 0.5],
  ['16.', 16],
  ['+7', 7],
  ['-1,500', -1500],
  ['−2', -2],
  ['1.5E-3', 0.0015],
])('a number field reads “%s” as %d', (text, number) => {
  expect(type(text)).toHaveBeenCalledExactlyOnceWith(number);
  expect(field()).toHaveValue(text);
  expect(field()).toBeValid();
});

test.each(['', '-', 'many', '1,2,3', '1.2.3', '0x10', '1e999', '5 ms', '1s5', '101', '-1'])(
  'a field from 0 to 100 refuses “%s”, and still says so after the focus has left',
  (text) => {
    expect(type(text, { min: 0, max: 100 })).not.toHaveBeenCalled();
    fireEvent.blur(field());
    expect(field()).toBeInvalid();
    expect(field()).toHaveAccessibleDescription('Not a number');
  },
);

test('an optional field reports that it was emptied', () => {
  const onEmpty = vi.fn();
  expect(type(' ', { onEmpty })).not.toHaveBeenCalled();
  expect(onEmpty).toHaveBeenCalledOnce();
  expect(field()).toBeValid();
});

test('the text stays as typed when its number is rounded, and gives way to Undo', async () => {
  render(<Form />);
  await userEvent.type(field(), ',06');
  expect(field()).toHaveValue('3,06');
  expect(field()).toHaveAttribute('aria-valuenow', '3.1');
  click('Undo');
  expect(field()).toHaveValue('3');
});

test('the arrow keys step by one, within the range', () => {
  render(<Form min={0} />);
  change(field(), '1.1');
  for (const [key, text] of [
    ['ArrowDown', '0.1'],
    ['ArrowDown', '0'],
    ['ArrowUp', '1'],
  ] as const) {
    press(key, field());
    expect(field()).toHaveValue(text);
  }
});

test('an integer field in Decide refuses a fraction, and shows its value again when the focus leaves', () => {
  const onChange = vi.fn();
  render(
    <DecisionField
      text={en}
      label="Replicas"
      isWhole
      value={3}
      range={[1, 64]}
      onChange={onChange}
    />,
  );
  change(field(), '2.5');
  expect(onChange).not.toHaveBeenCalled();
  expect(screen.getByRole('alert').textContent).toBe('Type a whole number from 1 to 64.');
  fireEvent.blur(field());
  expect(field()).toHaveValue('3');
});

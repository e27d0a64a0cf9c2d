import { cleanup, fireEvent, render as renderBare, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import * as fc from 'fast-check';
import { useState } from 'react';
import type { ReactNode } from 'react';
import { expect, test, vi } from 'vitest';
import { useStore } from 'zustand';
import { DecisionForm as Answers } from '../../../src/tools/test-layout/round-trips/answers.tsx';
import { decisionDraft } from '../../../src/tools/test-layout/round-trips/state/draft.ts';
import { en } from '../../../src/tools/test-layout/text/decide/en.ts';
import { NUMBER_FIELD_MESSAGES } from '../../../src/ui/text/number-field.ts';
import { ShellProvider } from '../../../src/ui/kit/context.ts';
import type { ShellContext } from '../../../src/ui/kit/context.ts';
import { NumberField } from '../../../src/ui/kit/number-field.tsx';
import type { NumberFieldProps } from '../../../src/ui/kit/number-field.tsx';
import type { NumberUnit } from '../../../src/ui/kit/parse-number.ts';
import { forAll } from '../../for-all.ts';
import { change, click, press } from '../shell/user.ts';
import { sized } from '../../tiers.ts';

vi.mock('../../../src/tools/test-layout/round-trips/removed-sites.tsx', () => ({
  RemovedSites: () => null,
}));

const says = NUMBER_FIELD_MESSAGES.en;
const shell = { language: 'en' } as ShellContext;
const render = (content: ReactNode) =>
  renderBare(<ShellProvider value={shell}>{content}</ShellProvider>);
const field = () => screen.getByRole('spinbutton');

/** Stores its number to `places` decimal places. */
function Form({ places = 1, ...props }: Partial<NumberFieldProps> & { places?: number }) {
  const [value, setValue] = useState(3);
  return (
    <>
      <NumberField
        value={value}
        onChange={(number) => setValue(Number(number.toFixed(places)))}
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

test.each<[string, number, NumberUnit?]>([
  ['१२', 12],
  ['１２', 12],
  ['25,000', 25_000],
  ['25 000', 25_000],
  ['₹ 1,00,000', 100_000, 'rupees'],
  ['1,000,000.5', 1_000_000.5],
  ['0,125 %', 0.125, 'percent'],
  ['99,999', 99.999, 'percent'],
  [' 2,5 s ', 2.5, 's'],
  ['2,000 ms', 2, 's'],
  ['.5', 0.5],
  ['16.', 16],
  ['+7', 7],
  ['-1,500', -1500],
  ['−2', -2],
  ['1.5E-3', 0.0015],
  ['₹1.1 lakh', 110_000, 'rupees'],
  ['1,25 lakh', 125_000, 'rupees'],
  ['30,25', 30.25, 'ms'],
  ['Rs.500/-', 500, 'rupees'],
  ['२ करोड़ रुपये', 20_000_000, 'rupees'],
  ['2 Cr. rupaye', 20_000_000, 'rupees'],
  ['50k/s', 50_000, 'rate'],
])('a number field reads “%s” as %d', (text, number, unit = 'none') => {
  expect(type(text, { unit })).toHaveBeenCalledExactlyOnceWith(number);
  expect(field()).toHaveValue(text);
  expect(field()).toBeValid();
});

test.each([
  ['', says.empty],
  ...['-', 'many', '1,2,3', '1.2.3', '0x10', '1e999', '5 ms', '1k5', '1 2', '1,2000'].map(
    (text) => [text, says.unread({ examples: '3' })],
  ),
  ['101', says.tooLarge({ limit: '100' })],
  ['-1', says.tooSmall({ limit: '0' })],
  ['2.5', says.notWhole],
])(
  'a whole field from 0 to 100 refuses “%s”, and still says why after the focus has left',
  (text, cause) => {
    expect(type(text, { min: 0, max: 100, isWhole: true })).not.toHaveBeenCalled();
    fireEvent.blur(field());
    expect(field()).toBeInvalid();
    expect(field()).toHaveAccessibleDescription(`${cause} ${says.inUse({ value: '3' })}`);
  },
);

test.each<[string, NumberUnit]>([
  ['12,00', 'rupees'],
  ['₹1,50', 'rupees'],
  ['1200,000', 'rupees'],
  ['25,00', 'rate'],
  ['12,00', 'ms'],
])('“%s” in a field of %s is asked about', (text, unit) => {
  expect(type(text, { unit })).not.toHaveBeenCalled();
  expect(field()).toHaveAccessibleDescription(`${says.ambiguous} ${says.inUse({ value: '3' })}`);
});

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

const AMOUNTS = { k: 1e3, L: 1e5, ' lakh': 1e5, ' लाख': 1e5, ' Crore': 1e7, ' करोड़': 1e7 };
/** What each ending multiplies by, in a field of each unit. Any other ending makes the text unreadable there. */
const ENDINGS: Record<NumberUnit, Record<string, number>> = {
  none: AMOUNTS,
  rate: AMOUNTS,
  rupees: AMOUNTS,
  percent: { ' %': 1 },
  kB: { ' MB': 1e3 },
  ms: { ' ms': 1, ' s': 1e3, ' min': 6e4 },
  s: { ' ms': 1e-3, ' s': 1, ' min': 60 },
  min: { ' ms': 1 / 6e4, ' s': 1 / 60, ' min': 1 },
  h: { ' ms': 1 / 3.6e6, ' s': 1 / 3600, ' min': 1 / 60 },
};

const typedText = fc.record({
  sign: fc.constantFrom('', '', '', '', '₹', 'Rs. '),
  hundredths: fc.oneof(
    fc.integer({ min: 1, max: 999 }),
    fc.integer({ min: 1, max: 15 }).map((whole) => 100 * whole),
    fc.integer({ min: 16, max: 999 }).map((whole) => 100 * whole),
  ),
  ending: fc.oneof(
    fc.constant(''),
    fc.constantFrom(...new Set(Object.values(ENDINGS).flatMap((all) => Object.keys(all)))),
    fc.constantFrom(' lakhss', 'x', '.5.5', ' or so', '-20', 'k5'),
  ),
});
type TypedText = typeof typedText extends fc.Arbitrary<infer T> ? T : never;

/** Types over the field's text key by key, and leaves. Returns whether the text was taken. */
function expectWholeTextOrNone(input: HTMLElement, unit: NumberUnit, typed: TypedText): boolean {
  const { sign, hundredths, ending } = typed;
  const text = `${sign}${hundredths / 100}${ending}`;
  const size = sign && unit !== 'rupees' ? undefined : { '': 1, ...ENDINGS[unit] }[ending];
  const meant = (hundredths * (size ?? NaN)) / 100;
  const numberOf = (name: string) => Number(input.getAttribute(`aria-value${name}`) ?? NaN);
  const before = numberOf('now');
  const isWhole = /Replicas|Keys/.test((input as HTMLInputElement).labels![0]?.textContent ?? '');
  const fits = meant >= numberOf('min') && meant <= numberOf('max') && !(isWhole && meant % 1);
  for (let keys = 1; keys <= text.length; keys++) change(input, text.slice(0, keys));
  fireEvent.blur(input);
  expect(input.getAttribute('aria-invalid'), text).toBe(String(!fits));
  if (fits) expect(numberOf('now'), text).toBeCloseTo(meant, 6);
  else {
    expect([numberOf('now'), (input as HTMLInputElement).value]).toEqual([before, text]);
    expect(document.getElementById(input.getAttribute('aria-describedby')!)).toBeVisible();
  }
  return fits;
}

test('in a field of any unit, typed key by key, the whole text counts or none of it', async () => {
  const units = fc.constantFrom(...(Object.keys(ENDINGS) as NumberUnit[]));
  const texts = fc.array(typedText, { minLength: 1, maxLength: 3 });
  await forAll(sized(80, 3000), fc.tuple(units, texts), ([unit, all]) => {
    cleanup();
    render(<Form unit={unit} min={0} max={5e6} places={9} />);
    for (const typed of all) expectWholeTextOrNone(field(), unit, typed);
  });
}, 600_000);

function DecisionForm() {
  const { file } = useStore(decisionDraft.store);
  return <Answers text={en} file={file} table={null} selectedSites={[]} keyCount={60} />;
}

test('text that a field of Test a layout refuses leaves the whole form as it was', async () => {
  render(<DecisionForm />);
  const fields = screen.getAllByRole<HTMLInputElement>('spinbutton', { hidden: true });
  const unitOf = (label: string): NumberUnit => {
    if (/Round trip|, ms/.test(label)) return 'ms';
    return /Replicas|Keys/.test(label) ? 'none' : /Requests/.test(label) ? 'rate' : 'h';
  };
  for (const details of document.querySelectorAll('details')) details.open = true;
  const texts = await fc.sample(typedText, { numRuns: fields.length * sized(2, 40), seed: 1 });
  for (const [nth, typed] of texts.entries()) {
    const input = fields[nth % fields.length]!;
    const before = decisionDraft.store.getState().file;
    if (!expectWholeTextOrNone(input, unitOf(input.labels![0]!.textContent), typed))
      expect(decisionDraft.store.getState().file).toBe(before);
  }
}, 600_000);

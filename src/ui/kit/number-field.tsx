import { useId, useState } from 'react';
import type { ComponentProps, KeyboardEvent, ReactNode } from 'react';
import { NUMBER_FIELD_MESSAGES } from '../text/number-field.ts';
import { useShell } from './context.ts';
import { parseNumber } from './parse-number.ts';
import type { NumberUnit } from './parse-number.ts';
import './number-field.css';

export interface NumberFieldProps extends Omit<
  ComponentProps<'input'>,
  'value' | 'onChange' | 'onInvalid' | 'onKeyDown'
> {
  readonly value: number | null;
  readonly min?: number;
  readonly max?: number;
  readonly isWhole?: boolean;
  readonly unit?: NumberUnit;
  /** Content rendered between the input and its error message. */
  readonly suffix?: ReactNode;
  /** True if the parent component shows its own error message for invalid text. */
  readonly hasOwnError?: boolean;
  readonly onChange: (value: number) => void;
  /** Called when the field is emptied. If this callback is omitted, an empty field is invalid. */
  readonly onEmpty?: () => void;
  /**
   * Called when the text becomes invalid. The callback must undo every `onChange` since the field
   * got the focus. If the callback is omitted, the field undoes them itself, by reporting the value
   * that it had before the user started typing.
   */
  readonly onInvalid?: () => void;
}

type Problem = 'empty' | 'unread' | 'ambiguous' | 'notWhole' | 'tooSmall' | 'tooLarge';

/**
 * The state of the field while the user types. The raw text is kept, so that "16." is not rewritten
 * to "16".
 */
interface TypedNumber {
  readonly text: string;
  readonly problem: Problem | null;
  /** The field's value before the typing began. */
  readonly before: number | null;
  /**
   * The `value` prop that the parent passed after `onChange` was called for `text`. It can differ
   * from the typed number, because the parent may round.
   */
  readonly value?: number | null;
}

const EXAMPLES: Readonly<Record<NumberUnit, string>> = {
  none: '3',
  rupees: '₹500, 50k, 1.2 lakh',
  rate: '500, 50k, 1.2 lakh',
  percent: '2.5 %',
  kB: '500 kB, 2 MB',
  ms: '250 ms, 2 s',
  s: '2 s, 250 ms',
  min: '15 min, 2 h',
  h: '3 h, 30 min',
};

function problemOf(text: string, number: number | null, field: NumberFieldProps): Problem | null {
  if (number === null) return text.trim() !== '' ? 'unread' : field.onEmpty ? null : 'empty';
  if (number < (field.min ?? -Infinity)) return 'tooSmall';
  if (number > (field.max ?? Infinity)) return 'tooLarge';
  return field.isWhole && !Number.isInteger(number) ? 'notWhole' : null;
}

const formatNumber = (number: number): string =>
  number.toLocaleString('en-IN', { maximumFractionDigits: 9 });

function useError(problem: Problem | null, { min, max, unit, value }: NumberFieldProps): string {
  const text = NUMBER_FIELD_MESSAGES[useShell().language];
  if (!problem) return '';
  const cause = {
    ...text,
    unread: text.unread({ examples: EXAMPLES[unit ?? 'none'] }),
    tooSmall: text.tooSmall({ limit: formatNumber(min ?? 0) }),
    tooLarge: text.tooLarge({ limit: formatNumber(max ?? 0) }),
  }[problem];
  return value === null ? cause : `${cause} ${text.inUse({ value: formatNumber(value) })}`;
}

/**
 * An input for a number. It calls `onChange` with each valid number as the user types, and the
 * arrow keys add or subtract 1.
 *
 * Invalid text stays in the field, with an error message, and the changes made while typing it are
 * undone. For example, typing "12x" reports 1, then 12, and then restores the original value.
 *
 * This is a text input because `type="number"` silently drops commas, units and Devanagari digits.
 */
export function NumberField(props: NumberFieldProps) {
  const { value, min, max, isWhole: _, unit = 'none', suffix, hasOwnError, ...rest } = props;
  const { onChange, onEmpty, onInvalid, onBlur, ...input } = rest;
  const errorId = useId();
  const [draft, setDraft] = useState<TypedNumber | null>(null);
  if (draft && !Object.is(draft.value, value)) {
    // If `value` changed for a reason other than typing, such as Undo, discard the typed text.
    //
    // `isTakenBack` is the exception. When the user types invalid text, the parent restores the
    // value from before the edit, possibly in a later render. That change of `value` must not
    // discard the invalid text.
    const isTakenBack = draft.problem !== null && draft.value !== null && value === draft.before;
    const isTyped = draft.value === undefined || parseNumber(draft.text, unit) === value;
    setDraft(isTyped || isTakenBack ? { ...draft, value } : null);
  }
  const report = (number: number | null) => (number === null ? onEmpty?.() : onChange(number));
  const enter = (text: string): void => {
    const read = parseNumber(text, unit);
    const number = read === 'ambiguous' ? null : read;
    const problem = read === 'ambiguous' ? read : problemOf(text, number, props);
    const before = draft ? draft.before : value;
    setDraft({ text, problem, before });
    if (!problem) report(number);
    else if (onInvalid) onInvalid();
    else if (value !== before) report(before);
  };
  const step = (event: KeyboardEvent): void => {
    const by = { ArrowUp: 1, ArrowDown: -1 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    // Round the result, because 1.1 - 1 is not exactly 0.1 in floating point.
    const next = Number(((value ?? 0) + by).toFixed(9));
    enter(String(Math.min(max ?? Infinity, Math.max(min ?? -Infinity, next))));
  };
  const problem = draft?.problem ?? null;
  const error = useError(hasOwnError ? null : problem, props);
  return (
    <>
      <input
        // Block form submission while the text is invalid, because the stored value then differs
        // from the text shown.
        ref={(element) => element?.setCustomValidity(error)}
        role="spinbutton"
        // Ask for the full on-screen keyboard if the user may need letters, as in "50k", or a minus
        // sign. The decimal keypad of iOS has no minus sign.
        inputMode={unit === 'rupees' || (min ?? 0) < 0 ? 'text' : 'decimal'}
        autoComplete="off"
        spellCheck={false}
        aria-valuenow={value ?? undefined}
        aria-valuemin={min}
        aria-valuemax={max}
        aria-invalid={problem !== null}
        aria-describedby={error ? errorId : undefined}
        {...input}
        value={draft?.text ?? value ?? ''}
        onChange={({ target }) => enter(target.value)}
        onKeyDown={step}
        onBlur={(event) => {
          if (!problem) setDraft(null);
          onBlur?.(event);
        }}
      />
      {suffix}
      {error && (
        <span id={errorId} className="number-error" role="alert">
          {error}
        </span>
      )}
    </>
  );
}

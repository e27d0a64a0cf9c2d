import { useId, useState } from 'react';
import type { ComponentProps, KeyboardEvent, ReactNode } from 'react';
import { parseNumber } from './parse-number.ts';

export interface NumberFieldProps extends Omit<
  ComponentProps<'input'>,
  'value' | 'onChange' | 'onInvalid' | 'onKeyDown'
> {
  readonly value: number | null;
  readonly min?: number;
  readonly max?: number;
  readonly isWhole?: boolean;
  /** The symbols that may be typed with the number. */
  readonly units?: readonly string[];
  /** Replaces `parseNumber`. Any result but a number makes the text invalid. */
  readonly parse?: (typed: string) => unknown;
  /** Stands between the input and its error. */
  readonly suffix?: ReactNode;
  /** Shown while the text is invalid. */
  readonly error?: string;
  /** Whether invalid text gives way to `value` when the focus leaves. */
  readonly revertsOnBlur?: boolean;
  readonly onChange: (value: number) => void;
  /** Without it, an empty field is invalid. */
  readonly onEmpty?: () => void;
  readonly onInvalid?: () => void;
}

/** The text as typed, so that "16." is not rewritten to "16". */
interface TypedNumber {
  readonly text: string;
  readonly isValid: boolean;
  /** The field's value after this text was reported. The owner may have rounded it. */
  readonly value?: number | null;
}

/**
 * Reports each valid number as it is typed, and steps by one with the arrow keys. It is a text input, because
 * `type="number"` drops commas, units and Devanagari digits in silence.
 */
export function NumberField({
  value,
  min,
  max,
  isWhole,
  units,
  parse = (typed) => parseNumber(typed, units),
  suffix,
  error,
  revertsOnBlur,
  onChange,
  onEmpty,
  onInvalid,
  onBlur,
  ...input
}: NumberFieldProps) {
  const errorId = useId();
  const [draft, setDraft] = useState<TypedNumber | null>(null);
  if (draft && !Object.is(draft.value, value)) {
    // A change that typing did not cause, such as Undo, replaces the text.
    const isTyped = draft.value === undefined || parse(draft.text) === value;
    setDraft(isTyped ? { ...draft, value } : null);
  }
  const clamp = (number: number): number =>
    Math.min(max ?? Infinity, Math.max(min ?? -Infinity, number));
  const enter = (text: string): void => {
    const number = parse(text);
    const fits =
      typeof number === 'number' &&
      clamp(number) === number &&
      (!isWhole || Number.isInteger(number));
    const isEmpty = onEmpty !== undefined && text.trim() === '';
    setDraft({ text, isValid: fits || isEmpty });
    if (isEmpty) onEmpty();
    else if (fits) onChange(number);
    else onInvalid?.();
  };
  const step = (event: KeyboardEvent): void => {
    const by = { ArrowUp: 1, ArrowDown: -1 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    // Rounded, because 1.1 - 1 is not 0.1 in binary.
    enter(String(clamp(Number(((value ?? 0) + by).toFixed(9)))));
  };
  const isInvalid = draft?.isValid === false;
  const showsError = isInvalid && error !== undefined;
  return (
    <>
      <input
        role="spinbutton"
        // The decimal keypad of iOS has no minus sign.
        inputMode={min !== undefined && min < 0 ? 'text' : 'decimal'}
        autoComplete="off"
        spellCheck={false}
        aria-valuenow={value ?? undefined}
        aria-valuemin={min}
        aria-valuemax={max}
        aria-invalid={isInvalid}
        aria-describedby={showsError ? errorId : undefined}
        {...input}
        value={draft?.text ?? value ?? ''}
        onChange={({ target }) => enter(target.value)}
        onKeyDown={step}
        onBlur={(event) => {
          if (!isInvalid || revertsOnBlur) setDraft(null);
          onBlur?.(event);
        }}
      />
      {suffix}
      {showsError && (
        <span id={errorId} role="alert">
          {error}
        </span>
      )}
    </>
  );
}

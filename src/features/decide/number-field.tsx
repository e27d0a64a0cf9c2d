import { useId, useState } from 'react';
import type { DecideMessages } from '../../i18n/decide/en.ts';
import { count } from '../../i18n/format.ts';

/** Parses a typed number. Accepts Devanagari digits, grouping commas (25,000 or 1,00,000) and a decimal comma. */
function numberIn(typed: string): number {
  const text = typed
    .normalize('NFKC')
    .replace(/[०-९]/g, (digit) => String(digit.charCodeAt(0) - 0x966))
    .replace(/[\s₹%]/g, '');
  const plain = /^[1-9]\d{0,2}(,\d\d\d?)*,\d{3}(\.\d+)?$/.test(text)
    ? text.replaceAll(',', '')
    : text.replace(',', '.');
  return /^\d*\.?\d+\.?$/.test(plain) ? Number(plain) : NaN;
}

/** A number input that reports each valid value as it is typed. Invalid text is flagged, and discarded on blur. */
export function DecisionField(props: {
  readonly text: DecideMessages;
  readonly label: string;
  /** A note beside the label. Without a note, the label is hidden too, except from screen readers. */
  readonly hint?: string;
  readonly value: number | null;
  readonly range: readonly [least: number, most: number];
  readonly isWhole?: boolean;
  /** Describes what an empty field means. If omitted, the field is required. */
  readonly placeholder?: string;
  readonly parse?: (typed: string) => unknown;
  readonly onChange: (value: number) => void;
  readonly onEmpty?: () => void;
}) {
  const { text, label, hint, value, range, parse = numberIn, onEmpty } = props;
  const [typed, setTyped] = useState<{ text: string; isValid: boolean } | null>(null);
  const id = useId();
  const change = (written: string): void => {
    const number = parse(written);
    const fits = typeof number === 'number' && number >= range[0] && number <= range[1];
    const isValid = fits && (!props.isWhole || Number.isInteger(number));
    const isEmpty = onEmpty !== undefined && written.trim() === '';
    setTyped({ text: written, isValid: isValid || isEmpty });
    if (isEmpty) onEmpty();
    else if (isValid) props.onChange(number);
  };
  const isInvalid = typed?.isValid === false;
  return (
    <div className="decide-field">
      <label htmlFor={id} className={hint === undefined ? 'sr-only' : undefined}>
        {label} {hint && <small>{hint}</small>}
      </label>
      <input
        id={id}
        inputMode="decimal"
        autoComplete="off"
        value={typed?.text ?? value ?? ''}
        placeholder={props.placeholder}
        aria-invalid={isInvalid}
        onChange={(event) => change(event.target.value)}
        onBlur={() => setTyped(null)}
      />
      {isInvalid && (
        <span role="alert">
          {text.answers[props.isWhole ? 'wholeRange' : 'range']({
            least: String(range[0]),
            most: count(range[1]),
          })}
        </span>
      )}
    </div>
  );
}

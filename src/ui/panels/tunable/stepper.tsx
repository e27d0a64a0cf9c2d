import { useEffect, useRef, useState } from 'react';
import { useTunableWords } from './words.ts';

export function Stepper(props: {
  readonly label: string;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly after?: string;
  readonly onChange: (value: number) => void;
}) {
  const { label, value, min, max, onChange } = props;
  const text = useTunableWords();
  // The text being typed, which may not be a valid number yet. `value` is the committed value.
  const [typed, setTyped] = useState<string | null>(null);
  // Clicks can arrive faster than renders, so step from the last value passed to `onChange`.
  const latest = useRef(value);
  useEffect(() => {
    latest.current = value;
  }, [value]);
  const to = (next: number) => {
    if (!Number.isInteger(next) || next < min || next > max || next === latest.current) return;
    latest.current = next;
    onChange(next);
  };
  return (
    <div className="stepper">
      <button
        type="button"
        aria-label={`${label}: ${text.fewer}`}
        disabled={value <= min}
        onClick={() => to(latest.current - 1)}
      >
        <PlusMinusIcon more={false} />
      </button>
      <label>
        <span className="sr-only">{label}</span>
        <input
          type="number"
          inputMode="numeric"
          min={min}
          max={max}
          value={typed ?? value}
          onChange={({ target }) => {
            setTyped(target.value);
            if (target.value !== '') to(Number(target.value));
            // When `max` has one digit, select the text so that the next keystroke replaces it.
            if (max < 10) target.select();
          }}
          onFocus={({ target }) => target.select()}
          onBlur={() => setTyped(null)}
        />
        {props.after !== undefined && <span aria-hidden="true">{props.after}</span>}
      </label>
      <button
        type="button"
        aria-label={`${label}: ${text.more}`}
        disabled={value >= max}
        onClick={() => to(latest.current + 1)}
      >
        <PlusMinusIcon more />
      </button>
    </div>
  );
}

function PlusMinusIcon({ more }: { readonly more: boolean }) {
  return (
    <svg viewBox="0 0 20 20" className="icon" aria-hidden="true" focusable="false">
      <path
        d={more ? 'M3 10h14M10 3v14' : 'M3 10h14'}
        stroke="currentColor"
        strokeWidth="2.6"
        strokeLinecap="round"
      />
    </svg>
  );
}

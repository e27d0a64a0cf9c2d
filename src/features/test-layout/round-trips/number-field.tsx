import { useId } from 'react';
import type { DecideMessages } from '../../../i18n/decide/en.ts';
import { count } from '../../../i18n/format.ts';
import { NumberField, type NumberFieldProps } from '../../../kit/number-field.tsx';

interface DecisionNumberProps extends NumberFieldProps {
  readonly text: DecideMessages;
  readonly label: string;
  /** A note beside the label. Without a note, the label is hidden too, except from screen readers. */
  readonly hint?: string;
  readonly range: readonly [min: number, max: number];
}

/** A labelled answer. Invalid text does not outlast the focus, so that the form shows what the results are for. */
export function DecisionField({
  text,
  label,
  hint,
  range: [min, max],
  ...field
}: DecisionNumberProps) {
  const id = useId();
  const error = text.answers[field.isWhole ? 'wholeRange' : 'range']({
    least: String(min),
    most: count(max),
  });
  return (
    <div className="decide-field">
      <label htmlFor={id} className={hint === undefined ? 'sr-only' : undefined}>
        {label} {hint && <small>{hint}</small>}
      </label>
      <NumberField {...{ id, min, max, error }} units={['₹', '%']} revertsOnBlur {...field} />
    </div>
  );
}

import { useId, useRef } from 'react';
import type { DecisionFile } from '../../model.ts';
import { NumberField, type NumberFieldProps } from '../../../ui/kit/number-field.tsx';
import { decisionDraft } from './state/draft.ts';

interface DecisionNumberProps extends NumberFieldProps {
  readonly label: string;
  /**
   * A note to show beside the label. If it is undefined, the label is visible only to screen
   * readers.
   */
  readonly hint?: string;
  readonly range: readonly [min: number, max: number];
}

/**
 * A labelled number field in the form for comparing consistency levels.
 *
 * If the text becomes invalid, the whole form is restored to its state before the user started
 * typing. Writing only the old number back would not be enough: if that number was an estimate or a
 * default, it would then count as entered by the user.
 */
export function DecisionNumberField({
  label,
  hint,
  range: [min, max],
  onChange,
  onEmpty,
  ...field
}: DecisionNumberProps) {
  const id = useId();
  const edit = useRef<{ before: DecisionFile; after: DecisionFile } | null>(null);
  const fileNow = (): DecisionFile => decisionDraft.store.getState().file;
  const isLatest = (): boolean => edit.current?.after === fileNow();
  const tracked = (change: () => void): void => {
    const before = isLatest() ? edit.current!.before : fileNow();
    change();
    edit.current = { before, after: fileNow() };
  };
  return (
    <div className="decide-field">
      <label htmlFor={id} className={hint === undefined ? 'sr-only' : undefined}>
        {label} {hint && <small>{hint}</small>}
      </label>
      <NumberField
        id={id}
        min={min}
        max={max}
        {...field}
        onChange={(value) => tracked(() => onChange(value))}
        {...(onEmpty && { onEmpty: () => tracked(onEmpty) })}
        onInvalid={() => isLatest() && decisionDraft.store.setState({ file: edit.current!.before })}
        onBlur={() => (edit.current = null)}
      />
    </div>
  );
}

import { useId } from 'react';
import { OriginNote } from './origin-note.tsx';
import { Stepper } from './stepper.tsx';
import type { Tuner } from './use-tunable.ts';
import { useTunableWords } from './words.ts';

export function LevelControl({
  tuner,
  field,
}: {
  readonly tuner: Tuner;
  readonly field: 'write' | 'read';
}) {
  const text = useTunableWords();
  const name = useId();
  const { values, levels, agreement } = tuner.tunable;
  const value = values[field];
  const of = agreement.copies.length;
  const label = `${text[field]}: ${text.number}`;
  return (
    <fieldset className="level">
      <legend>{text[field]}</legend>
      <Stepper
        label={label}
        value={agreement[field].need}
        min={1}
        max={of}
        {...(agreement[field].where === 'anywhere' ? { after: text.of({ of }) } : {})}
        onChange={(count) => tuner.setLevel(field, count)}
      />
      <div className="level-names">
        {levels.map((level) => (
          <label key={level} className="level-name" data-checked={value === level}>
            <input
              type="radio"
              name={name}
              checked={value === level}
              onChange={() => tuner.setLevel(field, level)}
            />
            {level}
          </label>
        ))}
      </div>
      <OriginNote tunable={tuner.tunable} field={field} />
    </fieldset>
  );
}

import { useId, useState } from 'react';
import { ToggleButton } from '../../ui/kit/buttons.tsx';
import type { SelectOption } from '../../ui/kit/inputs.tsx';
import { NumberField } from '../../ui/kit/number-field.tsx';

/**
 * Lets the user set a number, either with one of the preset buttons or by typing a custom value.
 * The typed value is multiplied by `scale`.
 */
export function PresetNumberPicker(props: {
  readonly legend: string;
  readonly description: string;
  readonly presets: readonly SelectOption<number>[];
  readonly value: number;
  readonly customLabel: string;
  readonly unit: 'ms' | 'percent';
  readonly scale: number;
  readonly min: number;
  readonly max: number;
  readonly submitLabel: string;
  readonly onSet: (value: number) => void;
}) {
  const { presets, value: now, scale, onSet } = props;
  const means = useId();
  const [value, setValue] = useState<number | null>(null);
  const clear = (): void => setValue(null);
  return (
    <fieldset className="break-deeds" aria-describedby={means}>
      <legend>{props.legend}</legend>
      <p className="second" id={means}>
        {props.description}
      </p>
      <div className="break-row">
        {presets.map(([preset, label]) => (
          <ToggleButton key={preset} aria-pressed={preset === now} onClick={() => onSet(preset)}>
            {label}
          </ToggleButton>
        ))}
        <form
          className="break-entry"
          onSubmit={(event) => {
            event.preventDefault();
            if (value !== null) onSet(value * scale);
          }}
        >
          <label>
            <span>{props.customLabel}</span>
            <NumberField
              unit={props.unit}
              min={props.min}
              max={props.max}
              value={value}
              onChange={setValue}
              onEmpty={clear}
              onInvalid={clear}
            />
          </label>
          <button type="submit" className="toggle" disabled={value === null}>
            {props.submitLabel}
          </button>
        </form>
      </div>
    </fieldset>
  );
}

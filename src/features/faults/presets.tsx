import { useId, useState } from 'react';
import { ToggleButton } from '../../kit/buttons.tsx';
import type { Option } from '../../kit/inputs.tsx';

export function Presets(props: {
  readonly legend: string;
  readonly means: string;
  readonly presets: readonly Option<number>[];
  readonly now: number;
  /** The label of the input field for a custom value. */
  readonly by: string;
  readonly scale: number;
  readonly min: number;
  readonly max: number;
  readonly set: string;
  readonly onSet: (value: number) => void;
}) {
  const { presets, now, scale, onSet } = props;
  const means = useId();
  const [typed, setTyped] = useState('');
  const value = Number(typed);
  const fits = typed !== '' && Number.isFinite(value) && value >= props.min && value <= props.max;
  return (
    <fieldset className="break-deeds" aria-describedby={means}>
      <legend>{props.legend}</legend>
      <p className="second" id={means}>
        {props.means}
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
            if (fits) onSet(value * scale);
          }}
        >
          <label>
            <span>{props.by}</span>
            <input
              type="number"
              inputMode="decimal"
              min={props.min}
              max={props.max}
              step="any"
              value={typed}
              onChange={({ target }) => setTyped(target.value)}
            />
          </label>
          <button type="submit" className="toggle" disabled={!fits}>
            {props.set}
          </button>
        </form>
      </div>
    </fieldset>
  );
}

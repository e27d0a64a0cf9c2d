import { useId } from 'react';
import type { SelectOption } from '../../ui/kit/inputs.tsx';

export function RadioTiles<T extends string | number>(props: {
  readonly legend: string;
  readonly options: readonly SelectOption<T>[];
  readonly chosen: T | null;
  readonly onChoose: (value: T) => void;
}) {
  const name = useId();
  return (
    <fieldset className="break-choice">
      <legend>{props.legend}</legend>
      <div className="break-row">
        {props.options.map(([value, label]) => (
          <label key={value} className="break-plate">
            <input
              type="radio"
              name={name}
              checked={value === props.chosen}
              onChange={() => props.onChoose(value)}
            />
            <span>{label}</span>
          </label>
        ))}
      </div>
    </fieldset>
  );
}

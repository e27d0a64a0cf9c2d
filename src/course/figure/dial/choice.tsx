import { dialAxes } from '../../content/dials/dials.ts';
import type { DialResult } from '../../model.ts';
import type { Dial, DialOutcome } from './dial.ts';
import { OutcomeBadge } from './frame.tsx';

/**
 * A row of buttons, one for each value of a parameter (`axis`) of a dial (an interactive figure).
 * If `outcome` is given, a button also shows its value's outcome once the reader has tried that
 * value.
 */
export function DialChoice(props: {
  readonly dial: Dial;
  readonly axis: string;
  readonly label: string;
  /** The button label for each value. A value that is not listed gets no button. */
  readonly names: Readonly<Record<string, string>>;
  readonly outcome?: (results: readonly DialResult[]) => DialOutcome;
}) {
  const { dial, axis, names, outcome } = props;
  const values = dialAxes(dial.id)[axis]!.filter((value) => value in names);
  return (
    <fieldset aria-label={props.label} className={outcome && 'dial-choices'}>
      {values.map((value) => (
        <button
          key={value}
          type="button"
          aria-pressed={dial.position[axis] === value}
          data-untried={!dial.hasTried({ [axis]: value }) || undefined}
          onClick={() => dial.move({ [axis]: value })}
        >
          {names[value]}{' '}
          {outcome && <OutcomeBadge {...outcome(dial.resultsAt({ [axis]: value }))} />}
        </button>
      ))}
    </fieldset>
  );
}

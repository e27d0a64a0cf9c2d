import { useId, useState } from 'react';
import type { Micros, Run } from '../../engine/index.ts';
import type { Wording } from '../../formats/report/operate/wording.ts';
import type { Operate, OperateState } from './state.ts';
import { useActions } from '../../kit/context.ts';

export interface ViewProps {
  readonly w: Wording;
  readonly operate: Operate;
  readonly state: OperateState;
}

export function OpenButton(props: {
  readonly w: Wording;
  readonly what: string;
  readonly run: Run;
  readonly at: Micros;
  readonly onOpen?: () => void;
}) {
  const { openRun, play } = useActions();
  const open = (): void => {
    openRun(props.run, props.at);
    play(false);
    props.onOpen?.();
  };
  return (
    <button type="button" className="link" onClick={open}>
      {props.w.says.open}
      <span className="sr-only">{`: ${props.what}`}</span>
    </button>
  );
}

/** Starts or stops a job. A single button does both, so that it keeps the keyboard focus. */
export function JobButton(
  props: ViewProps & {
    readonly job: OperateState['running'];
    readonly label: string;
    readonly start: () => void;
    readonly done: number;
    readonly of: number;
  },
) {
  const { w, operate, state, done, of } = props;
  const isRunning = state.running === props.job;
  return (
    <div className="grid-progress">
      <button
        type="button"
        className="button quiet"
        onClick={isRunning ? operate.stop : props.start}
      >
        {isRunning ? w.says.stop : props.label}
      </button>
      {(isRunning || done < of) && (
        <label>
          <progress value={done} max={of || 1} />
          <span className="second">{of > 0 && w.says.battery.progress({ n: done, of })}</span>
        </label>
      )}
    </div>
  );
}

const UNITS = {
  share: { sign: '%', scale: 0.01, most: 100 },
  time: { sign: 's', scale: 1_000_000, most: 3600 },
  count: { sign: '', scale: 1, most: 1_000_000 },
} as const;

/** A number input that accepts a decimal comma and a unit symbol. Invalid or out-of-range text is flagged and ignored. */
export function LimitField(props: {
  readonly w: Wording;
  readonly label: string;
  readonly unit: keyof typeof UNITS;
  readonly value: number;
  readonly onChange: (value: number) => void;
}) {
  const { sign, scale, most } = UNITS[props.unit];
  const [typed, setTyped] = useState<string | null>(null);
  const hint = useId();
  const numberIn = (text: string): number | null => {
    const digits = text.trim().replace(',', '.').replace(sign, '').trim();
    return /^(\d+\.?\d*|\.\d+)$/.test(digits) && Number(digits) <= most ? Number(digits) : null;
  };
  const isInvalid = typed !== null && numberIn(typed) === null;
  const rounded = (value: number): number => Number(value.toPrecision(12));
  return (
    <span className="operate-number">
      <input
        inputMode="decimal"
        aria-label={sign ? `${props.label} (${sign})` : props.label}
        aria-invalid={isInvalid}
        aria-describedby={isInvalid ? hint : undefined}
        value={typed ?? rounded(props.value / scale)}
        onBlur={() => !isInvalid && setTyped(null)}
        onChange={({ target }) => {
          setTyped(target.value);
          const value = numberIn(target.value);
          if (value !== null) props.onChange(rounded(value * scale));
        }}
      />
      <span aria-hidden="true">{sign}</span>
      {isInvalid && <small id={hint}>{props.w.says.numberUpTo({ most })}</small>}
    </span>
  );
}

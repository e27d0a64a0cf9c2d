import type { Micros, Run } from '../../../engine/internal.ts';
import type { OperateWording } from '../../reports/operate/wording.ts';
import type { OperateController, OperateState } from './state.ts';
import { useShell } from '../../../ui/kit/context.ts';
import { NumberField } from '../../../ui/kit/number-field.tsx';
import { leaveLayoutPage } from '../layout-page.tsx';
import { getOperateController } from './state.ts';

export interface OperateViewProps {
  readonly wording: OperateWording;
  readonly operate: OperateController;
  readonly state: OperateState;
}

/** A button that opens a run on the map, paused at the time `at`. */
export function OpenOnMapButton(props: {
  readonly wording: OperateWording;
  readonly description: string;
  readonly run: Run;
  readonly at: Micros;
  readonly onOpen?: () => void;
}) {
  const { app } = useShell();
  const { openRun, play } = app.actions;
  const open = (): void => {
    if (app.store.getState().page === 'operate') {
      leaveLayoutPage(app, props.description);
      getOperateController(app).store.setState({ watched: props.run });
    }
    openRun(props.run, props.at);
    play(false);
    props.onOpen?.();
  };
  return (
    <button type="button" className="link" onClick={open}>
      {props.wording.messages.open}
      <span className="sr-only">{`: ${props.description}`}</span>
    </button>
  );
}

const UNITS = {
  share: { unit: 'percent', sign: '%', scale: 0.01, most: 100 },
  time: { unit: 's', sign: 's', scale: 1_000_000, most: 3600 },
  count: { unit: 'none', sign: '', scale: 1, most: 1_000_000 },
} as const;

/**
 * A number field for an alert threshold or a KPI target. It converts between the stored unit and
 * the displayed unit.
 */
export function LimitField(props: {
  readonly label: string;
  readonly unit: keyof typeof UNITS;
  readonly value: number;
  readonly onChange: (value: number) => void;
}) {
  const { unit, sign, scale, most: max } = UNITS[props.unit];
  const rounded = (value: number): number => Number(value.toPrecision(12));
  return (
    <span className="operate-number">
      <NumberField
        aria-label={sign ? `${props.label} (${sign})` : props.label}
        min={0}
        max={max}
        unit={unit}
        value={rounded(props.value / scale)}
        suffix={<span aria-hidden="true">{sign}</span>}
        onChange={(value) => props.onChange(rounded(value * scale))}
      />
    </span>
  );
}

import type { StepKind } from '../../app/state/state.ts';
import { count } from '../../ui/text/format.ts';
import { ToolIcon } from '../../ui/kit/icons/icons.tsx';
import { useActions } from '../../ui/kit/context.ts';
import { Bands, useBands } from '../../ui/time-line/axis/bands.tsx';
import { useTimelineText } from '../../ui/wording/time-kit.ts';
import { COLUMNS } from '../../ui/time-line/axis/scale.ts';
import type { TimelineScale } from '../../ui/time-line/axis/scale.ts';
import { useMarks } from './use-marks.ts';

const KINDS: readonly StepKind[] = ['contradiction', 'fault', 'decision', 'event'];

/**
 * Shows a row for each kind of event, with marks along the time axis and buttons that jump to the
 * previous and the next event of that kind.
 */
export function StepRows({ scale }: { readonly scale: TimelineScale }) {
  const { text } = useTimelineText();
  const { requestTimeline } = useActions();
  const marks = useMarks(scale);
  const bands = useBands();
  return (
    <ul className="plain-list time-rows">
      {KINDS.map((kind) => {
        const counts = marks?.[kind] ?? [];
        const all = counts.reduce((sum, n) => sum + n, 0);
        const most = Math.max(1, ...counts);
        return (
          <li key={kind} data-kind={kind}>
            <span className="time-row-name">
              {text.steps[kind]} <b>{count(all)}</b>
            </span>
            <StepButton
              label={text.before[kind]}
              onStep={() => requestTimeline({ kind: 'step', stride: kind, direction: -1 })}
              isBackward
            />
            <StepButton
              label={text.after[kind]}
              onStep={() => requestTimeline({ kind: 'step', stride: kind, direction: 1 })}
            />
            <span className="time-marks" aria-hidden="true">
              {kind === 'fault' && <Bands bands={bands} scale={scale} text={text} />}
              {counts.map(
                (n, column) =>
                  n > 0 && (
                    <i
                      key={column}
                      style={{
                        left: `${((column + 0.5) / COLUMNS) * 100}%`,
                        height: `${kind === 'event' ? 35 + 65 * Math.sqrt(n / most) : 100}%`,
                      }}
                    />
                  ),
              )}
            </span>
          </li>
        );
      })}
    </ul>
  );
}

function StepButton(props: {
  readonly label: string;
  readonly onStep: () => void;
  readonly isBackward?: boolean;
}) {
  return (
    <button
      type="button"
      className={props.isBackward === true ? 'time-step time-step-back' : 'time-step'}
      aria-label={props.label}
      title={props.label}
      onClick={props.onStep}
    >
      <ToolIcon kind="onward" />
    </button>
  );
}

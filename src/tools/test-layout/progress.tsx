import { QuietButton } from '../../ui/kit/buttons.tsx';
import { usePanelChunk } from '../../ui/kit/lazy.ts';
import { loadResultGridText } from './grid/text/load.ts';
import type { MeasurementProgressState } from './use-measurement.ts';
import './grid/grid.css';

export function MeasurementProgress(props: MeasurementProgressState) {
  const { doneCount, totalCount, running, hasFailed, onStop, onStart } = props;
  const text = usePanelChunk(loadResultGridText);
  if (!text || totalCount === 0) return null;
  return (
    <div className="grid-progress">
      {/* Keep the button after measuring has finished, because removing it could drop the keyboard focus. */}
      <QuietButton aria-disabled={doneCount === totalCount} onClick={running ? onStop : onStart}>
        {doneCount === totalCount ? text.done : running ? text.stop : text.resume}
      </QuietButton>
      <label>
        <progress value={running && doneCount === 0 ? undefined : doneCount} max={totalCount} />
        <span className="second">
          {text.runs({ finishedRuns: doneCount, totalRuns: totalCount })}
        </span>
      </label>
      {hasFailed && <p role="alert">{text.broke}</p>}
    </div>
  );
}

import { useStore } from 'zustand';
import type { Laboratory } from './state.ts';
import type { LaboratoryMessages } from './text/en.ts';
import { QuietButton } from '../../ui/kit/buttons.tsx';

export function ExperimentRunControls(props: {
  readonly text: LaboratoryMessages;
  readonly laboratory: Laboratory;
  readonly id: string;
  readonly onStart: () => void;
}) {
  const { text, laboratory, id, onStart } = props;
  const { runningId, progressById, hasFailed } = useStore(laboratory.store);
  const { runs, totalRuns } = progressById[id] ?? { runs: 0, totalRuns: 0 };
  const running = runningId === id;
  return (
    <div className="lab-running">
      <QuietButton onClick={running ? laboratory.stop : onStart}>
        {running ? text.stop : runs > 0 ? text.again : text.measure}
      </QuietButton>
      {totalRuns > 0 && (
        <label>
          <progress value={runs} max={totalRuns} />
          <span className="second">{text.runs({ finishedRuns: runs, totalRuns })}</span>
        </label>
      )}
      {hasFailed && <p role="alert">{text.broke}</p>}
    </div>
  );
}

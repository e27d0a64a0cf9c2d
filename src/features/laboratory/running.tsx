import { useStore } from 'zustand';
import type { Laboratory } from './state.ts';
import type { LaboratoryMessages } from './text/en.ts';
import { QuietButton } from '../../kit/buttons.tsx';

export function Running(props: {
  readonly text: LaboratoryMessages;
  readonly laboratory: Laboratory;
  readonly id: string;
  readonly begin: () => void;
}) {
  const { text, laboratory, id, begin } = props;
  const { runningId, progressById, hasFailed } = useStore(laboratory.store);
  const { runs, total } = progressById[id] ?? { runs: 0, total: 0 };
  const running = runningId === id;
  return (
    <div className="lab-running">
      <QuietButton onClick={running ? laboratory.stop : begin}>
        {running ? text.stop : runs > 0 ? text.again : text.measure}
      </QuietButton>
      {total > 0 && (
        <label>
          <progress value={runs} max={total} />
          <span className="second">{text.runs({ n: runs, total })}</span>
        </label>
      )}
      {hasFailed && <p role="alert">{text.broke}</p>}
    </div>
  );
}

import { useStore } from 'zustand';
import type { Laboratory } from './state.ts';
import type { LaboratoryMessages } from './text/en.ts';
import { QuietButton } from '../../kit/buttons.tsx';

export function Running(props: {
  readonly says: LaboratoryMessages;
  readonly laboratory: Laboratory;
  readonly id: string;
  readonly begin: () => void;
}) {
  const { says: text, laboratory, id, begin } = props;
  const { now, done, broke } = useStore(laboratory.store);
  const { runs, of } = done[id] ?? { runs: 0, of: 0 };
  const running = now === id;
  return (
    <div className="lab-running">
      <QuietButton onClick={running ? laboratory.stop : begin}>
        {running ? text.stop : runs > 0 ? text.again : text.measure}
      </QuietButton>
      {of > 0 && (
        <label>
          <progress value={runs} max={of} />
          <span className="second">{text.runs({ n: runs, of })}</span>
        </label>
      )}
      {broke && <p role="alert">{text.broke}</p>}
    </div>
  );
}

/** Lets the user override the data model, which was guessed from the history's operations. */
import { useStore } from 'zustand';
import type { JudgedHistory } from '../../../store/jobs/history-check.ts';
import { useHistoryCheck } from './history-check-context.ts';

export function ModelChoice({ history }: { readonly history: JudgedHistory }) {
  const { judge, says: text } = useHistoryCheck();
  const again = useStore(judge.store, (state) => state.again);
  const { fits, judged } = history;
  if (fits.length < 2 || judged.kind !== 'history') return null;
  const { model } = judged.judgement;
  return (
    <label className="field judge-model">
      {text.judgedAs}
      <select
        value={model}
        onChange={({ target }) => {
          const chosen = fits.find((each) => each === target.value);
          if (chosen) judge.judgeAs(chosen);
        }}
      >
        {fits.map((each) => (
          <option key={each} value={each}>
            {each}: {text.models[each === 'unchecked' ? 'merging' : each]}
          </option>
        ))}
      </select>
      <small>{text.guessed}</small>
      {again && <progress />}
    </label>
  );
}

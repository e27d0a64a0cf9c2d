/** What the system promised to be, where only its operations say so: somebody may know better. */
import { useStore } from 'zustand';
import type { JudgedHistory } from '../../../store/jobs/judging.ts';
import { useDesk } from './desk.ts';

export function ModelChoice({ history }: { readonly history: JudgedHistory }) {
  const { judge, says } = useDesk();
  const again = useStore(judge.store, (state) => state.again);
  const { fits, judged } = history;
  if (fits.length < 2 || judged.kind !== 'history') return null;
  const { model } = judged.judgement;
  return (
    <label className="field judge-model">
      {says.judgedAs}
      <select
        value={model}
        onChange={({ target }) => {
          const chosen = fits.find((each) => each === target.value);
          if (chosen) judge.judgeAs(chosen);
        }}
      >
        {fits.map((each) => (
          <option key={each} value={each}>
            {each}: {says.models[each === 'unchecked' ? 'merging' : each]}
          </option>
        ))}
      </select>
      <small>{says.guessed}</small>
      {again && <progress />}
    </label>
  );
}

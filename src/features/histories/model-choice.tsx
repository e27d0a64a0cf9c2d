/** Lets the user override the data model, which was guessed from the history's operations. */
import { useStore } from 'zustand';
import type { JudgedHistory } from '../../app/jobs/history-check.ts';
import { Select } from '../../kit/inputs.tsx';
import { useHistoryCheck } from '../../views/consistency/history-check-context.ts';

export function ModelChoice({ history }: { readonly history: JudgedHistory }) {
  const { judge, says: text } = useHistoryCheck();
  const again = useStore(judge.store, (state) => state.again);
  const { fits, judged } = history;
  if (fits.length < 2 || judged.kind !== 'history') return null;
  const { model } = judged.judgement;
  return (
    <label className="field judge-model">
      {text.judgedAs}
      <Select
        value={model}
        options={fits.map((each) => [
          each,
          `${each}: ${text.models[each === 'unchecked' ? 'merging' : each]}`,
        ])}
        onChange={(chosen) => chosen !== 'causal' && judge.judgeAs(chosen)}
      />
      <small>{text.guessed}</small>
      {again && <progress />}
    </label>
  );
}

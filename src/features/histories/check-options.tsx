/** The page's counterparts of `check --consistency-models`, `--init` and a confirming `--model`. */
import { useState } from 'react';
import { ISOLATION_MODELS } from '../../engine/internal.ts';
import type { JudgedHistory } from '../../app/jobs/history-check.ts';
import { QuietButton } from '../../kit/buttons.tsx';
import { Select } from '../../kit/inputs.tsx';
import { useHistoryCheck } from '../../views/consistency/history-check-context.ts';

export function CheckOptions({
  history: { judged, choices },
}: {
  readonly history: JudgedHistory;
}) {
  const {
    historyCheck,
    text: { options: text },
  } = useHistoryCheck();
  const [init, setInit] = useState(choices.initialValue ?? '');
  const checked = judged.kind === 'history' ? judged : null;
  const needsInit =
    judged.kind === 'broken'
      ? judged.problem.kind === 'no-beginning'
      : Boolean(checked?.inferredInitial);
  return (
    <>
      {checked?.isolation && (
        <label className="field judge-model">
          {text.promised}
          <Select
            value={choices.claimedIsolation ?? 'strict-serializable'}
            options={ISOLATION_MODELS.map((model) => [model, model])}
            onChange={(claimedIsolation) => historyCheck.recheck({ claimedIsolation })}
          />
        </label>
      )}
      {checked?.unknownBecause === 'guessed' && (
        <QuietButton onClick={() => historyCheck.checkAs('kv-append')}>{text.confirm}</QuietButton>
      )}
      {(needsInit || choices.initialValue !== undefined) && (
        <form
          className="judge-init"
          onSubmit={(event) => {
            event.preventDefault();
            historyCheck.recheck({ initialValue: init.trim() });
          }}
        >
          <label className="field judge-model">
            {text.init}
            <input
              value={init}
              placeholder={'null, 0, {"x": 5}'}
              autoCapitalize="off"
              spellCheck={false}
              onChange={({ target }) => setInit(target.value)}
            />
          </label>
          <button type="submit" className="button quiet">
            {text.again}
          </button>
        </form>
      )}
    </>
  );
}

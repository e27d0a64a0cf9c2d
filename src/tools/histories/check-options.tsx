/**
 * The controls for checking a history again with other options. They correspond to the `check`
 * command's `--consistency-models`, `--init`, `--ignore-fields` and `--model`.
 */
import { useState } from 'react';
import { ISOLATION_MODELS } from '../../engine/internal.ts';
import type { JudgedHistory } from './worker/messages.ts';
import { QuietButton } from '../../ui/kit/buttons.tsx';
import { Select } from '../../ui/kit/inputs.tsx';
import { useHistoryCheck } from './use-history-check.ts';

export function CheckOptions({
  history: { judged, choices, compatibleModels },
}: {
  readonly history: JudgedHistory;
}) {
  const {
    historyCheck,
    text: { options: text },
  } = useHistoryCheck();
  const [init, setInit] = useState(choices.initialValue ?? '');
  const checked = judged.kind === 'history' ? judged : null;
  const doubts = checked?.judgement.verdict === 'unknown' ? checked.warnings : [];
  const doubtOf = (wanted: string) => doubts.find(({ kind }) => kind === wanted);
  const nilModels = doubtOf('nil-reads')?.parameters;
  const unread = checked?.unreadFields ?? [];
  const ignoredFields = [...(choices.ignoredFields ?? []), ...unread];
  const modelButton = (name: unknown, label: string) => {
    const model = compatibleModels.find((candidate) => candidate === name);
    return model && <QuietButton onClick={() => historyCheck.checkAs(model)}>{label}</QuietButton>;
  };
  const needsInit =
    judged.kind === 'broken'
      ? judged.problem.kind === 'no-beginning'
      : Boolean(checked?.inferredInitial ?? doubtOf('unknown-balances'));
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
      {doubtOf('numbered-operations') && modelButton(checked?.judgement.model, text.confirm)}
      {nilModels && (
        <div className="panel-buttons">
          {modelButton(nilModels['literal'], text.nilIsEmpty)}
          {modelButton(nilModels['lenient'], text.nilIsUnknown)}
        </div>
      )}
      {unread.length > 0 && (
        <QuietButton onClick={() => historyCheck.recheck({ ignoredFields })}>
          {text.ignore({ fields: unread.join(', ') })}
        </QuietButton>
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

import { useState } from 'react';
import { useStore } from 'zustand';
import type { HistoryFinding, JudgedHistory } from './worker/messages.ts';
import { historyFileProblemText, unreadableHistoryName } from './problem-text.ts';
import { ToolIcon } from '../../ui/kit/icons/icons.tsx';
import { LinkButton, RowButton } from '../../ui/kit/buttons.tsx';
import { useHistoryCheck } from './use-history-check.ts';
import { HistoryVerdictIcon } from './finding-mark.tsx';
import { useFocusIfLost } from './use-lost-focus.ts';
import { ANNOUNCED_PROPS } from '../../ui/kit/announced.ts';

const ORDER = ['violated', 'broken', 'unknown', 'ok'] as const satisfies readonly HistoryFinding[];
const ROWS = 20;

export function HistoryList() {
  const { historyCheck, text } = useHistoryCheck();
  const { countByFinding, histories, progress } = useStore(historyCheck.store);
  const n = ORDER.reduce((sum, finding) => sum + countByFinding[finding], 0);
  if (n === 0) return null;
  return (
    <>
      <p className="panel-lead" {...ANNOUNCED_PROPS}>
        {progress === null && text.headline(countByFinding)}
      </p>
      {ORDER.map((finding) => {
        const own = histories.filter((history) => history.finding === finding);
        return own.length > 0 && <HistoryGroup key={finding} finding={finding} histories={own} />;
      })}
    </>
  );
}

function HistoryGroup({
  finding,
  histories,
}: {
  readonly finding: HistoryFinding;
  readonly histories: readonly JudgedHistory[];
}) {
  const { historyCheck, text } = useHistoryCheck();
  const historyCount = useStore(
    historyCheck.store,
    ({ countByFinding }) => countByFinding[finding],
  );
  const last = useStore(historyCheck.store, ({ lastViewedIndex }) => lastViewedIndex);
  const at = histories.findIndex(({ indexInFile }) => indexInFile === last);
  const [rows, setRows] = useState(Math.max(ROWS, at + 1));
  const left = histories.length - rows;
  return (
    // The group of passing histories starts collapsed, unless it holds the history last viewed.
    <details className="judge-group" open={finding !== 'ok' || at >= 0}>
      <summary>
        <HistoryVerdictIcon finding={finding} />
        <b>{text.groups[finding]({ historyCount })}</b>
        <ToolIcon kind="down" />
      </summary>
      <ul className="plain-list">
        {histories.slice(0, rows).map((history) => (
          <li key={history.indexInFile}>
            <Row history={history} />
          </li>
        ))}
      </ul>
      {left > 0 && (
        <LinkButton onClick={() => setRows(rows + 5 * ROWS)}>
          {text.showMore({ moreCount: Math.min(left, 5 * ROWS), hiddenCount: left })}
        </LinkButton>
      )}
      {left <= 0 && historyCount > histories.length && (
        <p className="second">{text.firstOnly({ listedCount: histories.length })}</p>
      )}
    </details>
  );
}

function Row({ history }: { readonly history: JudgedHistory }) {
  const { historyCheck, text, historyText } = useHistoryCheck();
  const { judged, indexInFile } = history;
  const button = useFocusIfLost<HTMLButtonElement>(
    historyCheck.store.getState().lastViewedIndex === indexInFile,
  );
  return (
    <RowButton
      ref={button}
      data-place={indexInFile}
      onClick={() => historyCheck.selectHistory(indexInFile)}
    >
      <b>{judged.kind === 'broken' ? unreadableHistoryName(judged) : judged.id}</b>
      <small>
        {judged.kind === 'history' &&
          text.operations({
            model: judged.judgement.model,
            operationCount: judged.judgement.operations,
          })}
        {judged.kind === 'transactions' && text.transactions}
        {judged.kind === 'broken' && historyFileProblemText(historyText, judged.problem)}
      </small>
    </RowButton>
  );
}

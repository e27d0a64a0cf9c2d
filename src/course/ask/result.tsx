import { useId } from 'react';
import type { KeyboardEventHandler } from 'react';
import { ToolIcon } from '../../ui/kit/icons/icons.tsx';
import type { SearchEntry, SearchableContent } from '../../ui/kit/search-entry.ts';
import type { AskMessages } from './text/en.ts';

export function SearchResultItem(props: {
  readonly text: AskMessages;
  readonly entry: SearchEntry;
  readonly part: SearchableContent;
  readonly onOpen: () => void;
  readonly onKeyDown: KeyboardEventHandler;
}) {
  const { text, entry, part } = props;
  const runSeconds = entry.runSeconds?.();
  const summaryId = useId();
  const kind = text.kinds[entry.kind];
  return (
    <li className="ask-result">
      <button
        type="button"
        aria-describedby={summaryId}
        onClick={props.onOpen}
        onKeyDown={props.onKeyDown}
      >
        <small>
          {part.step === undefined ? kind : text.atStep({ kind, step: part.step })}
          {runSeconds !== undefined && ` · ${text.run({ seconds: runSeconds })}`}
        </small>{' '}
        <b>
          {runSeconds !== undefined && <ToolIcon kind="play" />}
          {entry.title}
        </b>
      </button>
      <p id={summaryId}>{part.summary}</p>
    </li>
  );
}

/**
 * The field for pasting a table of round-trip times. If the table is large, it also lets the user
 * pick the sites.
 */
import { useMemo, useState } from 'react';
import type { DecideMessages } from '../text/decide/en.ts';
import { MAX_AUTO_SELECTED_SITES, searchSites } from './state/decision-draft.ts';
import type { DecisionDraft } from './state/decision-draft.ts';
import { Checkbox } from '../../../ui/kit/inputs.tsx';
import { decisionDraft } from './state/draft.ts';
import { ANNOUNCED_PROPS } from '../../../ui/kit/announced.ts';

interface Props extends Pick<DecisionDraft, 'table' | 'selectedSites'> {
  readonly text: DecideMessages;
}

export function TableImport({ text, table, selectedSites }: Props) {
  const { answers } = text;
  return (
    <div className="decide-paste">
      <label>
        <b>{answers.paste}</b>
        <textarea
          rows={2}
          wrap="off"
          spellCheck={false}
          placeholder={answers.pasteHint}
          onChange={({ target }) =>
            target.value.trim() === '' ? decisionDraft.edit({}) : decisionDraft.read(target.value)
          }
          // If the field already holds a table, select it so that the pasted text replaces it.
          onPaste={({ currentTarget }) =>
            currentTarget.value.includes('\n') && currentTarget.select()
          }
        />
      </label>
      {table && table.names.length > MAX_AUTO_SELECTED_SITES && (
        <SitePicker
          key={table.names.join()}
          text={text}
          table={table}
          selectedSites={selectedSites}
        />
      )}
    </div>
  );
}

function SitePicker({
  text: { answers },
  table,
  selectedSites,
}: Props & { readonly table: NonNullable<DecisionDraft['table']> }) {
  const [query, setQuery] = useState('');
  const found = useMemo(() => searchSites(table.sites, query), [table, query]);
  const toggle = (name: string): void =>
    decisionDraft.tick(
      table.names.filter((candidate) => selectedSites.includes(candidate) !== (candidate === name)),
    );
  return (
    <fieldset>
      <legend>{answers.tick({ placeCount: table.names.length })}</legend>
      <input
        type="search"
        aria-label={answers.search}
        placeholder={answers.search}
        value={query}
        onChange={({ target }) => setQuery(target.value)}
      />
      <small {...ANNOUNCED_PROPS}>
        {answers.matches({ matchCount: found.length, tickedCount: selectedSites.length })}
      </small>
      <div className="decide-ticks">
        {found.map((name) => (
          <Checkbox key={name} checked={selectedSites.includes(name)} onChange={() => toggle(name)}>
            {name}
          </Checkbox>
        ))}
      </div>
    </fieldset>
  );
}

/** What the draft begins with: what runs, a built-in stage, or the smallest system. */
import { useState } from 'react';
import type { Scenario } from '../../../engine/index.ts';
import { builtInDraft, citiesDraft, draftOf, smallDraft } from '../../../store/draft/draft.ts';
import { SYSTEMS } from '../../../store/run/systems.ts';
import { useShell } from '../../base/context.ts';
import { useLate } from '../../base/late.ts';
import { loadTexts } from '../../base/load-system.ts';
import { useDesk } from './context.ts';

export function Begin() {
  const { app } = useShell();
  const texts = useLate(loadTexts);
  const { editor, says } = useDesk();
  const [chosen, setChosen] = useState('running');
  const begin = () => {
    const { run } = app.store.getState();
    const made: Readonly<Record<string, () => Scenario | null>> = {
      running: () => draftOf(run),
      small: smallDraft,
      cities: citiesDraft,
    };
    const draft = (made[chosen] ?? (() => builtInDraft(chosen)))();
    if (draft) editor.replace(draft);
  };
  return (
    <>
      <div className="edit-add">
        <label className="field edit-field">
          {says.begin.label}
          <select value={chosen} onChange={({ target }) => setChosen(target.value)}>
            <option value="running">{says.begin.running}</option>
            <option value="small">{says.begin.small}</option>
            <option value="cities">{says.begin.cities}</option>
            {SYSTEMS.map((name) => (
              <option key={name} value={name}>
                {texts?.[name]?.['name'] ?? name}
              </option>
            ))}
          </select>
        </label>
        <button type="button" className="button quiet" onClick={begin}>
          {says.begin.open}
        </button>
      </div>
      <p className="second">{says.begin.undoHelps}</p>
    </>
  );
}

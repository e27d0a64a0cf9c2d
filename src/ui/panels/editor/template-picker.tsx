import { useState } from 'react';
import type { Scenario } from '../../../engine/index.ts';
import {
  builtInDraft,
  citiesDraft,
  draftFromRun,
  smallDraft,
} from '../../../store/editor/draft.ts';
import { BUILT_IN_NAMES } from '../../../store/run/systems.ts';
import { useShell } from '../../base/context.ts';
import { useLazy } from '../../base/lazy.ts';
import { loadTexts } from '../../base/load-system.ts';
import { useEditor } from './context.ts';

export function DraftTemplatePicker() {
  const { app } = useShell();
  const texts = useLazy(loadTexts);
  const { editor, says: text } = useEditor();
  const [chosen, setChosen] = useState('running');
  const begin = () => {
    const { run } = app.store.getState();
    const made: Readonly<Record<string, () => Scenario | null>> = {
      running: () => draftFromRun(run),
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
          {text.begin.label}
          <select value={chosen} onChange={({ target }) => setChosen(target.value)}>
            <option value="running">{text.begin.running}</option>
            <option value="small">{text.begin.small}</option>
            <option value="cities">{text.begin.cities}</option>
            {BUILT_IN_NAMES.map((name) => (
              <option key={name} value={name}>
                {texts?.[name]?.['name'] ?? name}
              </option>
            ))}
          </select>
        </label>
        <button type="button" className="button quiet" onClick={begin}>
          {text.begin.open}
        </button>
      </div>
      <p className="second">{text.begin.undoHelps}</p>
    </>
  );
}

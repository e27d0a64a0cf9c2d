import { useShallow } from 'zustand/shallow';
import type { Theme } from '../../../store/state/state.ts';
import { useActions, useApp, useMessages } from '../../base/context.ts';
import { LanguageChips } from '../../base/language-chips.tsx';
import { usePanelWords } from '../panel-words.tsx';

const THEMES: readonly Theme[] = ['system', 'light', 'dark'];

export function PageSettings() {
  const words = useMessages();
  const text = usePanelWords();
  const actions = useActions();
  const [theme, sound] = useApp(useShallow((state) => [state.theme, state.sound]));
  const fullscreen = () => {
    actions.openPanel(null);
    document.documentElement.requestFullscreen().catch(() => undefined);
  };
  return (
    <div className="settings">
      <h3>{words.language.label}</h3>
      <LanguageChips />

      <fieldset>
        <legend>{text.choices.theme}</legend>
        {THEMES.map((each) => (
          <label key={each} className="choice">
            <input
              type="radio"
              name="theme"
              checked={each === theme}
              onChange={() => actions.setTheme(each)}
            />
            {text.choices.themes[each]}
          </label>
        ))}
      </fieldset>
      <label className="choice">
        <input
          type="checkbox"
          checked={sound}
          onChange={(event) => actions.setSound(event.target.checked)}
        />
        {text.choices.sound} <small>{text.choices.soundMeans}</small>
      </label>
      {/* Full screen is unavailable on iPhones, and an embedding page may disallow it. */}
      {document.fullscreenEnabled && (
        <button type="button" className="button quiet" onClick={fullscreen}>
          {text.choices.fullscreen}
        </button>
      )}
    </div>
  );
}

import { useShallow } from 'zustand/shallow';
import type { Theme } from '../../../store/state/state.ts';
import { useActions, useApp, useMessages } from '../../base/context.ts';
import { LanguageChips } from '../../base/language-chips.tsx';
import { QuietButton } from '../../base/buttons.tsx';
import { Checkbox, Radio } from '../../base/inputs.tsx';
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
          <Radio
            key={each}
            name="theme"
            checked={each === theme}
            onChange={() => actions.setTheme(each)}
          >
            {text.choices.themes[each]}
          </Radio>
        ))}
      </fieldset>
      <Checkbox checked={sound} onChange={actions.setSound}>
        {text.choices.sound} <small>{text.choices.soundMeans}</small>
      </Checkbox>
      {/* Full screen is unavailable on iPhones, and an embedding page may disallow it. */}
      {document.fullscreenEnabled && (
        <QuietButton onClick={fullscreen}>{text.choices.fullscreen}</QuietButton>
      )}
    </div>
  );
}

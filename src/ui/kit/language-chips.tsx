import { useId } from 'react';
import type { ReactNode } from 'react';
import { LANGUAGE_CHOICES } from '../text/load.ts';
import type { Language } from '../text/load.ts';
import { useActions, useShell, useMessages } from './context.ts';
import { TextWithHindiOutlines } from './icons/drawn.tsx';

export function LanguageChips({ onChoose }: { readonly onChoose?: () => void }) {
  const words = useMessages();
  const actions = useActions();
  const { language, isPrerendering } = useShell();
  const group = useId();
  const choose = (id: Language) => {
    actions.setLanguage(id);
    onChoose?.();
  };
  return (
    <fieldset className="chips">
      <legend className="sr-only">{words.language.label}</legend>
      {LANGUAGE_CHOICES.map(({ id, name }) =>
        isPrerendering === true ? (
          <PrerenderedButton
            key={id}
            className="chip"
            type="radio"
            name={group}
            value={id}
            checked={id === language}
          >
            <TextWithHindiOutlines text={name} />
          </PrerenderedButton>
        ) : (
          <button
            key={id}
            type="button"
            className="chip"
            lang={id}
            aria-pressed={id === language}
            onClick={() => choose(id)}
          >
            <TextWithHindiOutlines text={name} />
          </button>
        ),
      )}
    </fieldset>
  );
}

/**
 * A button built on a radio or checkbox input. If the user presses it before the app's script has loaded, the input
 * keeps that state, and early-presses.ts acts on it later.
 */
export function PrerenderedButton(props: {
  readonly type: 'radio' | 'checkbox';
  readonly name?: string;
  readonly className: string;
  readonly value: string;
  readonly checked?: boolean;
  readonly children: ReactNode;
}) {
  return (
    <label className={props.className} lang={props.type === 'radio' ? props.value : undefined}>
      <input
        type={props.type}
        name={props.name}
        value={props.value}
        defaultChecked={props.checked ?? false}
        autoComplete="off"
      />
      {props.children}
    </label>
  );
}

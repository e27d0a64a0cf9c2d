import { useId } from 'react';
import type { ReactNode } from 'react';
import { LANGUAGE_CHOICES } from '../text/load.ts';
import type { Language } from '../text/load.ts';
import { useActions, useShell, useMessages } from './context.ts';
import { TextWithHindiOutlines } from './icons/drawn.tsx';

/** Renders a row of buttons for choosing the app's language. */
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
 * A button that works in the prerendered HTML, before the app's script has loaded. It is built on a
 * radio or checkbox input, so an early press leaves the input checked. Once the script runs,
 * `early-presses.ts` acts on the checked input.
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

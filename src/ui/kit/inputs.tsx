import type { ComponentProps, ReactNode } from 'react';

type ChoiceProps = Omit<ComponentProps<'input'>, 'onChange'> & {
  readonly onChange: (checked: boolean) => void;
};

export function Checkbox({ className, lang, children, onChange, ...input }: ChoiceProps) {
  return (
    <label className={className ? `choice ${className}` : 'choice'} lang={lang}>
      <input type="checkbox" onChange={({ target }) => onChange(target.checked)} {...input} />
      {children}
    </label>
  );
}

export function Radio(props: ChoiceProps & { readonly name: string }) {
  return <Checkbox type="radio" {...props} />;
}

/** The most entries that a menu should have, so that the user can scan it at a glance. */
export const MAX_MENU_ENTRIES = 8;

export type SelectOption<T = string> = readonly [value: T, label: string];

type SelectProps<T> = Omit<ComponentProps<'select'>, 'value' | 'onChange'> & {
  readonly value: T;
  readonly options: readonly SelectOption<T>[];
  readonly onChange: (value: T) => void;
};

/**
 * Renders a `<select>` that passes the chosen value to `onChange` with its original type, not as a
 * string.
 */
export function Select<T extends string | number>(props: SelectProps<T>) {
  const { options, onChange, children, ...select } = props;
  const choose = (text: string): void => {
    const chosen = options.find(([value]) => String(value) === text);
    if (chosen) onChange(chosen[0]);
  };
  return (
    <select onChange={({ target }) => choose(target.value)} {...select}>
      {children}
      {options.map(([value, label]) => (
        <option key={value} value={value}>
          {label}
        </option>
      ))}
    </select>
  );
}

/** A file input that uses its label as the button, because the native button ignores the app's language. */
export function FileButton(props: {
  readonly className?: string;
  readonly accept?: string;
  readonly ref?: ComponentProps<'input'>['ref'];
  readonly onFile: (file: File) => unknown;
  readonly children: ReactNode;
}) {
  const { className = 'button quiet', onFile, children, ...input } = props;
  return (
    <label className={`${className} file`}>
      {children}
      <input
        type="file"
        className="sr-only"
        accept=".json,.jsonc,application/json"
        onChange={({ target }) => {
          const [file] = target.files ?? [];
          if (file) onFile(file);
          // Reset the input, so that choosing the same file again fires a change event.
          target.value = '';
        }}
        {...input}
      />
    </label>
  );
}

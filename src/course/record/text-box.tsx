import type { ComponentProps } from 'react';
import { LESSON_LIMITS } from '../../formats/lesson/types.ts';
import type { RecordMessages } from './text/en.ts';

type Props = Omit<ComponentProps<'textarea'>, 'onChange'> & {
  readonly text: RecordMessages;
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
};

/**
 * A growing text area for a single paragraph. It shows a warning at the length limit, because the
 * browser silently truncates a longer paste.
 */
export function TextBox({ text, label, onChange, ...field }: Props) {
  return (
    <div className="record-text">
      <textarea
        rows={1}
        aria-label={label}
        placeholder={label}
        maxLength={LESSON_LIMITS.text}
        onChange={({ target }) => onChange(target.value.replaceAll('\n', ' '))}
        onKeyDown={(event) => {
          if (event.key === 'Enter' && !event.nativeEvent.isComposing) event.preventDefault();
        }}
        {...field}
      />
      {field.value.length >= LESSON_LIMITS.text && (
        <small role="alert">{text.full({ maxLength: LESSON_LIMITS.text })}</small>
      )}
    </div>
  );
}

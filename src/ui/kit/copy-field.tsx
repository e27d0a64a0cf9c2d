import { useRef, useState } from 'react';
import type { ReactNode } from 'react';
import { Button, QuietButton } from './buttons.tsx';
import { ANNOUNCED_PROPS } from './announced.ts';

/**
 * Copies the field's text to the clipboard, and returns whether that worked. Falls back to
 * `execCommand`, because pages served over plain HTTP and some iframes lack the Clipboard API.
 */
async function copyFieldText(field: HTMLInputElement): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(field.value);
    return true;
  } catch {
    const pressed = document.activeElement;
    select(field);
    if (!document.execCommand('copy')) return false;
    if (pressed instanceof HTMLElement) pressed.focus();
    return true;
  }
}

function select(field: HTMLInputElement): void {
  field.focus();
  field.select();
}

const isCancelled = (error: unknown): boolean =>
  error instanceof DOMException && error.name === 'AbortError';

export function CopyField(props: {
  readonly label: string;
  readonly text: string;
  readonly copyLabel: string;
  readonly statusText: { readonly copied: string; readonly copyFailed: string };
  /** Adds a Share button for a link, if the device supports the Web Share API. */
  readonly webShare?: { readonly name: string; readonly title: string; readonly failed: string };
  readonly extraButtons?: ReactNode;
}) {
  const { text, statusText, webShare } = props;
  const field = useRef<HTMLInputElement>(null);
  const [status, setStatus] = useState({ of: '', how: '' });
  const report = (how: string) => setStatus({ of: text, how });
  const copy = async () => {
    if (field.current)
      report((await copyFieldText(field.current)) ? statusText.copied : statusText.copyFailed);
  };
  const share = async ({ title, failed }: NonNullable<typeof webShare>) => {
    try {
      await navigator.share({ title, url: text });
    } catch (error) {
      if (isCancelled(error) || !field.current) return;
      select(field.current);
      report(failed);
    }
  };
  return (
    <>
      <label className="field">
        {props.label}
        <input
          ref={field}
          type="text"
          readOnly
          value={text}
          onFocus={(event) => event.target.select()}
        />
      </label>
      <div className="panel-buttons">
        <Button onClick={() => void copy()}>{props.copyLabel}</Button>
        {webShare && 'share' in navigator && (
          <QuietButton onClick={() => void share(webShare)}>{webShare.name}</QuietButton>
        )}
        {props.extraButtons}
      </div>
      {/* Hide the status once the text changes, since the new text has not been copied. */}
      <output {...ANNOUNCED_PROPS}>{status.of === text && status.how}</output>
    </>
  );
}

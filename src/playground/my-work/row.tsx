import { useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { WorkMessages } from './text/en.ts';
import type { WorkItem } from '../../app/state/work.ts';
import { Button, LinkButton } from '../../ui/kit/buttons.tsx';
import { useShell } from '../../ui/kit/context.ts';
import { exportItem } from './export.ts';
import type { OpenWorkError, WorkItemOpener } from '../../ui/kit/feature.ts';

const NAME_LENGTH = 80;

function selectAll(input: HTMLInputElement | null): void {
  input?.focus();
  input?.select();
}

export function WorkRow(props: {
  readonly text: WorkMessages;
  readonly item: WorkItem;
  readonly name: string;
  /**
   * True if this is the run that the user is working on. Its row has no Delete button. The app
   * saves this run automatically, so it would reappear right after being deleted.
   */
  readonly isCurrent: boolean;
  /** The opener for this kind of item, or undefined if no installed feature edits it. */
  readonly form: WorkItemOpener | undefined;
  readonly onDelete: () => void;
}) {
  const { text, item, name, isCurrent, form } = props;
  const { app, language } = useShell();
  const isUnsaved = useStore(app.work.status, ({ unsavedItems }) =>
    unsavedItems.some(({ id }) => id === item.id),
  );
  const [typed, setTyped] = useState<string | null>(null);
  const [problem, setProblem] = useState<OpenWorkError | null>(null);
  const renameButton = useRef<HTMLButtonElement>(null);
  const saved = new Date(item.savedAt).toLocaleString(language === 'hi' ? 'hi-IN' : 'en-IN', {
    dateStyle: 'medium',
    timeStyle: 'short',
  });
  const isDamaged = item.kind === 'damaged';
  const when = isUnsaved ? <b>{text.notSaved}</b> : isDamaged ? <b>{text.cannotOpen}</b> : saved;
  const labelled = (action: string) => ({ 'aria-label': `${action}: ${name}`, children: action });
  const endRename = (): void => {
    setTyped(null);
    renameButton.current?.focus();
  };
  return (
    <li className="work-row">
      <div className="work-name">
        <bdi>{name}</bdi>{' '}
        <small>
          {!isDamaged && `${isCurrent ? text.currentRun : text.kinds[item.kind]} · `}
          {when}
        </small>
      </div>
      <div className="work-actions">
        {form && (
          <Button {...labelled(text.open)} onClick={() => setProblem(form.open(app, item))} />
        )}
        {!isDamaged && (
          <LinkButton
            {...labelled(text.rename)}
            ref={renameButton}
            onClick={() => setTyped(name)}
          />
        )}
        <LinkButton {...labelled(text.export)} onClick={() => exportItem(name, item)} />
        {!isCurrent && <LinkButton {...labelled(text.delete)} onClick={props.onDelete} />}
      </div>
      {typed !== null && (
        <form
          onSubmit={(event) => {
            event.preventDefault();
            app.work.rename(item.id, typed.trim());
            endRename();
          }}
        >
          <label className="field">
            {text.name}
            <input
              ref={selectAll}
              value={typed}
              maxLength={NAME_LENGTH}
              onChange={({ target }) => setTyped(target.value)}
              onKeyDown={(event) => {
                if (event.key !== 'Escape') return;
                event.stopPropagation();
                endRename();
              }}
            />
          </label>
          <div className="work-actions">
            <Button type="submit">{text.save}</Button>
            <LinkButton onClick={endRename}>{text.cancel}</LinkButton>
          </div>
        </form>
      )}
      {problem && <p role="alert">{text[problem]({ name })}</p>}
    </li>
  );
}

import { useId } from 'react';
import type { MouseEvent, ReactNode, SyntheticEvent } from 'react';
import type { Scenario } from '../../engine/internal.ts';
import { count } from '../../ui/text/format.ts';
import type { EditorMessages } from '../../ui/text/editor/en.ts';
import { useMessages } from '../../ui/kit/context.ts';
import { useEditor, useEditorState } from './context.ts';
import { fieldId } from './fields.tsx';
import { scenarioItemName } from '../../ui/wording/problem-text.ts';
import { QuietButton } from '../../ui/kit/buttons.tsx';

type SectionName = keyof EditorMessages['sections'];

function useErrorCount(paths: readonly string[]): number {
  const { problems, draft } = useEditor();
  // Count no errors in a draft without sites. The footer already asks the user to add a site.
  if (draft.sites.length === 0) return 0;
  return problems.filter(({ path }) =>
    paths.some((own) => path === own || path.startsWith(`${own}.`)),
  ).length;
}

function ErrorCount({ count }: { readonly count: number }) {
  const { text } = useEditor();
  return (
    count > 0 && <em className="edit-count-wrong">{text.wrongHere({ problemCount: count })}</em>
  );
}

/** Props for a `<details>` element whose open state is stored in the editor under `path`. */
function useFold(path: string) {
  const { editor } = useEditor();
  const open = useEditorState(({ expandedPaths }) => expandedPaths.has(path));
  const onToggle = ({ target, currentTarget }: SyntheticEvent<HTMLDetailsElement>) => {
    if (target === currentTarget) editor.setExpanded(path, currentTarget.open);
  };
  return { open, onToggle };
}

export function CollapsibleSection(props: {
  readonly name: SectionName;
  readonly itemCount?: number;
  /** Field paths whose validation errors are attributed to this section. Defaults to the section's name. */
  readonly fieldPaths?: readonly string[];
  readonly children: ReactNode;
}) {
  const { text } = useEditor();
  const fold = useFold(props.name);
  const wrong = useErrorCount(props.fieldPaths ?? [props.name]);
  return (
    <details className="edit-section" {...fold}>
      <summary id={fieldId(props.name)}>
        <b>{text.sections[props.name]}</b>{' '}
        {props.itemCount !== undefined && <span className="second">{count(props.itemCount)}</span>}{' '}
        <ErrorCount count={wrong} />
      </summary>
      {fold.open && (
        <div className="edit-section-inside">
          <p className="second">{text.means[props.name]}</p>
          {props.children}
        </div>
      )}
    </details>
  );
}

export function CollapsibleItem(props: {
  /** The item's path in the draft scenario, such as "fibres.2". */
  readonly path: string;
  readonly detail: string;
  readonly title?: string;
  /** Returns the draft without this item. If absent, the item cannot be removed. */
  readonly removeFrom?: (draft: Scenario) => Scenario;
  readonly children?: ReactNode;
}) {
  const words = useMessages();
  const { editor, draft, text } = useEditor();
  const fold = useFold(props.path);
  const wrong = useErrorCount([props.path]);
  const thing = scenarioItemName(words, text, draft, `${props.path}.`);
  const remove = (event: MouseEvent<HTMLElement>) => {
    // The button is removed with its item, so move the focus to the section's heading.
    const section = event.currentTarget.closest('.edit-section')?.querySelector('summary');
    const { removeFrom } = props;
    if (removeFrom) editor.remove(props.path, removeFrom);
    section?.focus();
  };
  return (
    <details className="edit-item" {...fold}>
      <summary id={fieldId(props.path)}>
        <span>{props.title ?? thing}</span> <small>{props.detail}</small>{' '}
        <ErrorCount count={wrong} />
      </summary>
      {fold.open && (
        <fieldset className="edit-item-inside" aria-label={thing}>
          {props.children}
          {props.removeFrom && (
            <QuietButton className="edit-remove" onClick={remove}>
              {text.remove({ itemName: thing })}
            </QuietButton>
          )}
        </fieldset>
      )}
    </details>
  );
}

export function AddButton(props: {
  readonly label: string;
  /**
   * What the draft still lacks before an item can be added. If this prop is set, the button is
   * disabled and a note explains why.
   */
  readonly lacks?: keyof EditorMessages['lacks'] | false;
  readonly onAdd: () => void;
}) {
  const { text } = useEditor();
  const id = useId();
  return (
    <>
      <QuietButton
        className="edit-new"
        {...(props.lacks && { disabled: true, 'aria-describedby': id })}
        onClick={props.onAdd}
      >
        {props.label}
      </QuietButton>
      {props.lacks && (
        <p id={id} className="second">
          {text.lacks[props.lacks]}
        </p>
      )}
    </>
  );
}

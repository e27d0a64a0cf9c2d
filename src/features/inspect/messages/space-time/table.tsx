import { useMemo, useState } from 'react';
import { fineMoment } from '../../../../i18n/format.ts';
import { LinkButton } from '../../../../kit/buttons.tsx';
import { selectionKey, diagramMarks } from './marks.ts';
import type { ControlProps, DiagramProps } from './text-context.ts';

/** Rows shown per page. A run with many clients has hundreds of operations and messages. */
const PAGE = 50;

export function MarkTable(props: ControlProps & DiagramProps) {
  const { textContext, diagramStore, diagram } = props;
  const { text } = textContext;
  const marks = useMemo(
    () => diagramMarks(textContext, diagram).toReversed(),
    [textContext, diagram],
  );
  const [shown, setShown] = useState(PAGE);
  const now = diagram.filter.selectedItem && selectionKey(diagram.filter.selectedItem);
  if (marks.length === 0) return <p>{text.empty}</p>;
  return (
    <div className="table-place">
      <table className="st-table">
        <caption className="sr-only">{text.label}</caption>
        <thead>
          <tr>
            <th scope="col">{text.headers.when}</th>
            <th scope="col">{text.headers.what}</th>
          </tr>
        </thead>
        <tbody>
          {marks.slice(0, shown).map(({ at, describe, selection }) => (
            <tr key={selectionKey(selection)}>
              <th scope="row">{fineMoment(at)}</th>
              <td>
                <button
                  type="button"
                  className="st-link"
                  aria-pressed={selectionKey(selection) === now}
                  onClick={() => diagramStore.set({ selection })}
                >
                  {describe()}
                </button>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {marks.length > shown && (
        <LinkButton onClick={() => setShown(shown + PAGE)}>
          {text.more({ moreCount: Math.min(PAGE, marks.length - shown) })}
        </LinkButton>
      )}
    </div>
  );
}

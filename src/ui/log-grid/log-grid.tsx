/** The one drawing of logs side by side: a row for each replica, and a column for each entry or run of entries. */
import { useId } from 'react';
import type { CSSProperties, ReactNode, Ref } from 'react';
import type { OperationId } from '../../engine/internal.ts';
import { Cell } from './cell.tsx';
import type { CellLook } from './cell.tsx';
import { useCursor } from './use-cursor.ts';
import './log-grid.css';

export interface GridCell extends CellLook {
  /** What a screen reader says. */
  readonly name: string;
  /** How many columns it covers. The cells of the others are not drawn. */
  readonly span?: number;
  readonly request?: OperationId | undefined;
}

export interface GridColumn {
  readonly id: string;
  /** `gap` stands for entries that are left out, and `free` is the room for the next ones. */
  readonly kind?: 'gap' | 'free' | undefined;
  /** Its share of the width. */
  readonly width: number;
  /** What a screen reader says. It is spared a column without a name. */
  readonly name?: string | undefined;
  /** What stands above it and below it. */
  readonly head?: ReactNode;
  readonly note?: ReactNode;
  /** The kind of event that a line before it stands for. */
  readonly mark?: string | undefined;
}

export interface GridRow {
  readonly head: ReactNode;
  /** What a screen reader says in place of `head`. */
  readonly name?: string;
  readonly colour?: number | undefined;
  readonly role?: string | undefined;
  /** True for the first row of a group, such as a side of a partition. */
  readonly isApart?: boolean;
  /** By column. */
  readonly cells: readonly (GridCell | null | undefined)[];
  /** What stands after the last column. */
  readonly status?: ReactNode;
}

interface GridProps {
  readonly label: string;
  readonly className: string;
  /** The heading of the rows' names. */
  readonly corner: ReactNode;
  readonly columns: readonly GridColumn[];
  readonly rows: readonly GridRow[];
  /** The name of an empty cell. */
  readonly empty?: string;
  /** Lets the pointer and the keyboard choose a cell. */
  readonly onOpen?: (request: OperationId) => void;
  readonly widthRef?: Ref<HTMLParagraphElement>;
}

/** Each note reaches to the next, so that they push each other aside and never overlap. */
function Notes({ columns, widthRef }: GridProps) {
  const widthOf = (some: typeof columns) => some.reduce((sum, { width }) => sum + width, 0);
  const starts = columns.flatMap(({ note }, at) => (at === 0 || note ? at : []));
  return (
    <p className="log-notes" aria-hidden="true" ref={widthRef}>
      {starts.map((start, at) => {
        const share = widthOf(columns.slice(start, starts[at + 1])) / widthOf(columns);
        return (
          <small key={columns[start]!.id} style={{ flexBasis: `${100 * share}%` }}>
            {columns[start]!.note}
          </small>
        );
      })}
    </p>
  );
}

export function LogGrid(props: GridProps) {
  const { columns, rows, onOpen } = props;
  const prefix = useId();
  const ids = columns.flatMap(({ id, kind }) => (kind ? [] : id));
  const { x, y, onKeyDown, choose } = useCursor(ids, rows.length, (row, id) => {
    const request = rows[row]!.cells[columns.findIndex((column) => column.id === id)]?.request;
    if (request !== undefined) onOpen?.(request);
  });
  const cellsOf = ({ cells }: GridRow, row: number) => {
    let next = 0;
    return columns.map(({ id, kind, mark, name: heading }, at) => {
      if (at < next) return null;
      const cell = cells[at];
      const span = cell?.span ?? 1;
      next = at + span;
      const name = cell?.name ?? (kind ? undefined : props.empty);
      const isCursor = onOpen && row === y && id === ids[x];
      return (
        <td
          key={id}
          aria-hidden={!heading || undefined}
          data-kind={kind}
          data-mark={mark}
          {...(span > 1 && { colSpan: span, style: { gridColumn: `span ${span}` } })}
          {...(isCursor && { id: `${prefix}${y}-${x}`, 'data-cursor': true })}
          {...(onOpen && !kind && { title: name, onClick: () => choose(row, id) })}
          data-opens={(onOpen && cell?.request !== undefined) || undefined}
        >
          {kind === 'gap' && <span aria-hidden="true">···</span>}
          {cell && <Cell {...cell} />}
          {!onOpen && name && <span className="sr-only">{name}</span>}
        </td>
      );
    });
  };
  const style = {
    '--columns': columns.map(({ width }) => `minmax(0, ${width}fr)`).join(' '),
    '--rows': rows.length,
  } as CSSProperties;
  return (
    <div className={`log-grid ${props.className}`} style={style}>
      <table
        aria-label={props.label}
        {...(onOpen && {
          role: 'grid',
          'aria-readonly': true,
          'aria-activedescendant': x < 0 ? undefined : `${prefix}${y}-${x}`,
          tabIndex: 0,
          onKeyDown,
        })}
      >
        <thead>
          <tr>
            <th scope="col">{props.corner}</th>
            {columns.map(({ id, name, head }) => (
              <th key={id} scope="col" aria-hidden={!name || undefined}>
                <small aria-hidden="true">{head}</small>
                <span className="sr-only">{name}</span>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, at) => (
            <tr key={at} data-role={row.role} data-apart={row.isApart || undefined}>
              <th scope="row" aria-label={row.name} data-colour={row.colour}>
                {row.head}
              </th>
              {cellsOf(row, at)}
              {row.status && <td>{row.status}</td>}
            </tr>
          ))}
        </tbody>
      </table>
      <Notes {...props} />
    </div>
  );
}

import type { GridMessages } from './text/en.ts';
import './grid.css';

interface CellFigure {
  readonly text: string;
  readonly isFailure: boolean;
}

/**
 * A cell's values, one for each metric. It is undefined until the cell is measured, and null if its
 * run failed.
 */
type Cell = readonly CellFigure[] | null | undefined;

interface ResultGridProps {
  readonly text: GridMessages;
  readonly caption: string;
  readonly rowHeadings: readonly string[];
  readonly columnHeadings: readonly string[];
  readonly labels: readonly string[];
  readonly cell: (row: number, column: number) => Cell;
  readonly cellTone?: (row: number, column: number) => 'good' | 'fair' | 'bad' | undefined;
  /** The cell whose details are shown beside the grid, if any. */
  readonly openCell?: readonly [row: number, column: number];
  readonly onOpen: (row: number, column: number) => void;
}

export function ResultGrid(props: ResultGridProps) {
  const { text, caption, rowHeadings, columnHeadings, labels, cell, cellTone, openCell, onOpen } =
    props;
  return (
    <div className="grid">
      <table>
        <caption>
          {caption}
          <span className="grid-legend">
            {text.legend}
            {labels.map((label, i) => (
              <span key={i}>{`${i + 1}. ${label}`}</span>
            ))}
          </span>
        </caption>
        <thead>
          <tr>
            <td>{'\u00a0'}</td>
            {columnHeadings.map((name, column) => (
              <th key={column} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rowHeadings.map((name, row) => (
            <tr key={row}>
              <th scope="row">{name}</th>
              {columnHeadings.map((_, column) => (
                <td key={column}>
                  <button
                    type="button"
                    disabled={cell(row, column) === null}
                    data-tone={cellTone?.(row, column)}
                    aria-pressed={openCell && openCell[0] === row && openCell[1] === column}
                    onClick={() => onOpen(row, column)}
                  >
                    <span className="sr-only">{`${name}, ${columnHeadings[column]}.`}</span>{' '}
                    <Figures text={text} cell={cell(row, column)} labels={labels} />
                  </button>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/**
 * Renders a cell's values. An empty cell takes the same number of lines, to avoid a layout shift.
 */
function Figures(props: Pick<ResultGridProps, 'text' | 'labels'> & { readonly cell: Cell }) {
  const { text: strings, cell, labels } = props;
  return (
    <>
      {labels.map((label, i) => (
        <span
          key={i}
          aria-hidden="true"
          title={label}
          data-failed={cell?.[i]?.isFailure ? '' : undefined}
        >
          {cell?.[i]?.text ?? (cell === null ? '—' : '·')}
        </span>
      ))}
      <span className="sr-only">
        {cell
          ?.flatMap(({ text, isFailure }, i) =>
            text === '' ? [] : `${labels[i]}: ${text}${isFailure ? ` (${strings.failed})` : ''}`,
          )
          .join('. ') ?? (cell === null ? strings.noRun : strings.waiting)}
      </span>
    </>
  );
}

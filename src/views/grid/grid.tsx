import type { GridMessages } from './text/en.ts';
import { QuietButton } from '../../kit/buttons.tsx';
import './grid.css';

interface Figure {
  readonly text: string;
  readonly failed: boolean;
}

/** A cell's values, one per metric label. Undefined if not measured yet; null if the run failed. */
export type Cell = readonly Figure[] | null | undefined;

interface Props {
  readonly text: GridMessages;
  readonly caption: string;
  readonly rows: readonly string[];
  readonly columns: readonly string[];
  readonly labels: readonly string[];
  readonly cell: (row: number, column: number) => Cell;
  readonly tone?: (row: number, column: number) => 'good' | 'fair' | 'bad' | undefined;
  /** The cell whose details are shown beside the grid, if any. */
  readonly opened?: readonly [row: number, column: number];
  readonly onOpen: (row: number, column: number) => void;
}

export function Grid(props: Props) {
  const { text, caption, rows, columns, labels, cell, tone, opened, onOpen } = props;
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
            {columns.map((name, column) => (
              <th key={column} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((name, row) => (
            <tr key={row}>
              <th scope="row">{name}</th>
              {columns.map((_, column) => (
                <td key={column}>
                  <button
                    type="button"
                    disabled={cell(row, column) === null}
                    data-tone={tone?.(row, column)}
                    aria-pressed={opened && opened[0] === row && opened[1] === column}
                    onClick={() => onOpen(row, column)}
                  >
                    <span className="sr-only">{`${name}, ${columns[column]}.`}</span>{' '}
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

/** A cell's values. An empty cell renders the same number of lines, to avoid a layout shift. */
function Figures(props: Pick<Props, 'text' | 'labels'> & { readonly cell: Cell }) {
  const { text: strings, cell, labels } = props;
  return (
    <>
      {labels.map((label, i) => (
        <span
          key={i}
          aria-hidden="true"
          title={label}
          data-failed={cell?.[i]?.failed ? '' : undefined}
        >
          {cell?.[i]?.text ?? (cell === null ? '—' : '·')}
        </span>
      ))}
      <span className="sr-only">
        {cell
          ?.flatMap(({ text, failed }, i) =>
            text === '' ? [] : `${labels[i]}: ${text}${failed ? ` (${strings.failed})` : ''}`,
          )
          .join('. ') ?? (cell === null ? strings.noRun : strings.waiting)}
      </span>
    </>
  );
}

export function GridProgress(props: {
  readonly text: GridMessages;
  readonly done: number;
  readonly total: number;
  readonly running: boolean;
  readonly onStop: () => void;
  readonly onStart: () => void;
}) {
  const { text, done, total: totalRuns, running, onStop, onStart } = props;
  return (
    <div className="grid-progress">
      {/* Keep the button after measuring has finished, because removing it could drop the keyboard focus. */}
      <QuietButton aria-disabled={done === totalRuns} onClick={running ? onStop : onStart}>
        {done === totalRuns ? text.done : running ? text.stop : text.resume}
      </QuietButton>
      <label>
        <progress value={done} max={totalRuns} />
        <span className="second">{text.runs({ finishedRuns: done, totalRuns })}</span>
      </label>
    </div>
  );
}

import { useId, useState } from 'react';
import type { ScoreboardColumn } from '../../../engine/internal.ts';
import type { SystemReadingValues } from '../../../ui/text/readings.ts';
import { useShell } from '../../../ui/kit/context.ts';
import { ToolIcon } from '../../../ui/kit/icons/icons.tsx';
import { useBreakpoint } from '../../../ui/kit/use-breakpoint.ts';
import { ColumnValue, openCasesPanel, useColumnValues } from '../../../ui/systems/columns.tsx';
import { useStory } from './use-story.ts';
import type { StoryProps } from './use-story.ts';
import './strategy-table.css';

export interface StrategyRow {
  readonly id: string;
  readonly name: string;
  readonly gloss?: string | undefined;
  /** True for the row of the run on screen, whose values are measured at the playhead. */
  readonly isCurrent: boolean;
  /**
   * The readings (measured values) to show if this is not the current row, or a message that
   * explains why there are none.
   */
  readonly result: SystemReadingValues | string;
  readonly onChoose?: () => void;
}

interface StrategyTableProps extends StoryProps {
  readonly columns: readonly ScoreboardColumn[];
  /**
   * True while the current row's values are still accumulating, whereas the other rows' values are
   * final.
   */
  readonly isPartial?: boolean;
  /**
   * Keeps all rows visible on a phone. By default, a phone shows only the current row until the
   * user expands the table.
   */
  readonly staysOpen?: boolean;
  /** Collapses the table when a row is tapped, so that the picture is visible again. */
  readonly foldsOnChoice?: boolean;
}

export function StrategyTable({
  rows,
  ...props
}: StrategyTableProps & { readonly rows: readonly StrategyRow[] }) {
  const { text, columns } = props;
  const { system, message } = useStory();
  const group = useId();
  const position = rows.findIndex(({ isCurrent }) => isCurrent) + 1;
  const [isUnfolded, setUnfolded] = useState(false);
  const canFold = useBreakpoint('compact') && rows.length > 1 && !props.staysOpen;
  return (
    <table className="strategy-table" aria-label={text.strategies}>
      <thead>
        <tr>
          <th scope="col">
            {canFold ? (
              <button
                type="button"
                aria-expanded={isUnfolded}
                onClick={() => setUnfolded(!isUnfolded)}
              >
                {position > 0
                  ? text.position({ strategyNumber: position, strategyCount: rows.length })
                  : text.strategies}
                <ToolIcon kind="down" />
              </button>
            ) : (
              text.strategy
            )}
          </th>
          {columns.map(({ reading }) => (
            <th key={reading} scope="col">
              {message(`reading.${reading}`) ?? reading}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ id, name, gloss, isCurrent, result, onChoose }) => (
          <tr
            key={id}
            aria-current={isCurrent || undefined}
            hidden={canFold && !isUnfolded && !isCurrent}
          >
            <th scope="row">
              <label>
                {onChoose && (
                  <input
                    type="radio"
                    name={group}
                    value={id}
                    checked={isCurrent}
                    onChange={({ target }) => {
                      onChoose();
                      if (props.foldsOnChoice && !target.matches(':focus-visible'))
                        setUnfolded(false);
                    }}
                  />
                )}
                <span>
                  {name} {gloss && <small>{gloss}</small>}
                </span>
              </label>
            </th>
            {isCurrent ? (
              <CurrentCells {...props} />
            ) : typeof result === 'string' ? (
              columns.length > 0 && (
                <td className="strategy-note" colSpan={columns.length}>
                  {result}
                </td>
              )
            ) : (
              columns.map((column) => (
                <td key={column.reading}>
                  <ColumnValue readings={system.readings} column={column} values={result} />
                </td>
              ))
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function CurrentCells({ columns, isPartial = false }: StrategyTableProps) {
  const { system } = useStory();
  const shell = useShell();
  const { values, isCurrent } = useColumnValues(columns);
  return columns.map((column) => (
    <td key={column.reading} aria-busy={!isCurrent}>
      <button type="button" onClick={() => openCasesPanel(shell, column.reading)}>
        <ColumnValue
          readings={system.readings}
          column={column}
          values={values}
          isPartial={isPartial}
        />
      </button>
    </td>
  ));
}

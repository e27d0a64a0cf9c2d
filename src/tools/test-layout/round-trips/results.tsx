/** The grid of results per consistency level and failure scenario, with the selected cell's details below. */
import { useEffect, useRef, useState } from 'react';
import type { KeyboardEvent, ReactNode } from 'react';
import { SECOND } from '../../../engine/internal.ts';
import { FAILURE_PERIOD, hourlyFailureCost, totalOutcomeCost } from '../../model.ts';
import type { CellSummary, GridCells, GridPlan, Percentiles } from '../../model.ts';
import type { DecideMessages } from '../text/decide/en.ts';
import { count, duration } from '../../../ui/text/format.ts';
import type { GridMessages } from '../grid/text/en.ts';
import { trafficText } from '../../reports/decision/parts.ts';
import { formatRupeeEstimate } from '../../reports/decision/rounding.ts';
import {
  formatCellMetrics,
  columnName,
  shownColumnIndices,
  gridNotes,
  latencyText,
} from '../../reports/decision/text.ts';
import {
  decisionLevelName,
  formatFlooredPercent,
  siteName,
  cellTone,
} from '../../reports/decision/text.ts';
import { table } from '../../reports/report.ts';
import { useActions } from '../../../ui/kit/context.ts';
import { renderReportNode } from '../../reports/report-view.tsx';
import { Button } from '../../../ui/kit/buttons.tsx';
import { ResultGrid } from '../grid/grid.tsx';

const COLUMNS_MAX = 9;

/**
 * Handles Escape in the grid: closes the selected cell's details, and returns the focus to its
 * button. It also prevents Escape from closing the page.
 */
function closeOnEscape(event: KeyboardEvent<HTMLElement>, close: () => void): void {
  if (event.key !== 'Escape') return;
  event.preventDefault();
  event.currentTarget.querySelector<HTMLElement>('[aria-pressed=true]')?.focus();
  close();
}

export function DecisionGrid(props: {
  readonly text: DecideMessages;
  readonly gridText: GridMessages;
  readonly plan: GridPlan;
  readonly cells: GridCells;
  readonly isWide: boolean;
}) {
  const { text, gridText, plan, cells, isWide } = props;
  const shown = shownColumnIndices(plan);
  const [opened, setOpened] = useState<{ level: string; failure: string } | null>(null);
  const levels = plan.rows.map(({ level }) => decisionLevelName(text, level));
  const failures = shown.map((i) => columnName(text, plan.decision, plan.columns[i]!));
  const stale = plan.decision.data === 'merges' ? [text.grid.staleMark] : [];
  const labels = [text.grid.availability, text.grid.p99, text.grid.lostMark, ...stale];
  // Failures are the columns and consistency levels the rows. If that is too wide, the grid is transposed.
  const isAcross = isWide && failures.length <= COLUMNS_MAX;
  const turned = <T,>(a: T, b: T): [T, T] => (isAcross ? [a, b] : [b, a]);
  const cellAt = (a: number, b: number) => {
    const [row, column] = turned(a, b);
    return cells[row]?.[shown[column]!];
  };
  const row = plan.rows.findIndex(({ level }) => level === opened?.level);
  const column = shown.findIndex((i) => plan.columns[i]!.id === opened?.failure);
  const cell = cells[row]?.[shown[column] ?? -1];
  const [rows, columns] = turned(
    // On a phone, add a zero-width space so that a name such as LOCAL_QUORUM can wrap at the underscore.
    isWide ? levels : levels.map((name) => name.replace('_', '_\u200b')),
    failures,
  );
  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- The handler only receives key events that bubble up from the grid's buttons.
    <div
      onKeyDown={(event) => closeOnEscape(event, () => setOpened(null))}
      data-long={isWide && !isAcross && stale.length === 0 && levels.length <= 4 ? '' : undefined}
    >
      <p className="decide-worst">{text.grid.worstCity}</p>
      <ResultGrid
        text={gridText}
        caption={text.grid.lead}
        rowHeadings={rows}
        columnHeadings={columns}
        labels={labels}
        cell={(a, b) => {
          const summary = cellAt(a, b) ?? undefined;
          return (
            summary &&
            formatCellMetrics(text, plan, summary).map((figure, i) => ({
              text: figure,
              isFailure: i === 2 && figure !== '',
            }))
          );
        }}
        cellTone={(a, b) => {
          const summary = cellAt(a, b);
          return summary ? cellTone(summary) : undefined;
        }}
        openCell={turned(row, column)}
        onOpen={(a, b) => {
          const [i, j] = turned(a, b);
          setOpened(
            i === row && j === column
              ? null
              : { level: plan.rows[i]!.level, failure: plan.columns[shown[j]!]!.id },
          );
        }}
      />
      {cell && (
        <OpenedCell
          key={`${row} ${column}`}
          text={text}
          plan={plan}
          cell={cell}
          row={row}
          column={shown[column]!}
          title={`${levels[row]} · ${failures[column]}`}
        />
      )}
      <p className="second">
        {text.grid.colours} {gridNotes(text, plan, cells)} {trafficText(text, plan)}
      </p>
    </div>
  );
}

function OpenedCell(props: {
  readonly text: DecideMessages;
  readonly title: string;
  readonly plan: GridPlan;
  readonly cell: CellSummary;
  readonly row: number;
  readonly column: number;
}) {
  const { text, plan, cell } = props;
  const { cell: strings } = text;
  const actions = useActions();
  const place = useRef<HTMLElement>(null);
  useEffect(() => {
    place.current?.focus({ preventScroll: true });
    place.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  const see = (): void => {
    const { run, interventionsByColumn } = plan.rows[props.row]!;
    const interventions = [...interventionsByColumn[props.column]!];
    actions.openRun(
      { ...run, seed: cell.worstRun + 1, interventions },
      FAILURE_PERIOD.from - SECOND,
    );
    actions.openPanel(null);
    actions.play(true);
  };
  const both = ({ p50, p99 }: Percentiles): string =>
    p50 === p99 ? latencyText(text, p50) : `${latencyText(text, p50)} / ${latencyText(text, p99)}`;
  const rows = cell.sites.map((site, i) => [
    siteName(text, plan.decision.sites[i]!.id),
    formatFlooredPercent(site.uptime),
    both(site.readMs),
    both(site.writeMs),
    site.outageMs > 0 ? duration(site.outageMs * 1000) : '–',
    ...[site.staleReads, site.lostWrites, site.doubledWrites].map(count),
  ]);
  const head = [
    strings.city,
    strings.availability,
    strings.read,
    strings.write,
    strings.outage,
    strings.stale,
    strings.lost,
    strings.doubled,
  ];
  const summary = strings.summary({
    runCount: cell.runs,
    range: [...new Set(cell.availabilityRange.map(formatFlooredPercent))].join('–'),
    messages: count(cell.messagesPerRequest),
    rupees: formatRupeeEstimate(
      text,
      totalOutcomeCost(
        hourlyFailureCost(
          plan,
          plan.rows[props.row]!.level,
          plan.columns[props.column]!.kind,
          cell,
        ),
      ),
    ),
  });
  return (
    <section ref={place} className="decide-cell" tabIndex={-1} aria-label={props.title}>
      <div className="decide-heading">
        <h3>{props.title}</h3>
        <Button onClick={see}>{strings.see}</Button>
      </div>
      <ScrollableRegion label={props.title}>{renderReportNode(table(head, rows))}</ScrollableRegion>
      <p className="second">
        {summary} {cell.lostWrites === 0 && strings.noneLost({ runCount: cell.runs })}
      </p>
    </section>
  );
}

/** Wraps a table that may be wider than the screen, so that it can also be scrolled by keyboard. */
export function ScrollableRegion(props: { readonly label: string; readonly children: ReactNode }) {
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex, jsx-a11y/prefer-tag-over-role
    <div className="table-place" role="group" aria-label={props.label} tabIndex={0}>
      {props.children}
    </div>
  );
}

/** A grid of a system's results, by configuration and scenario variant. Clicking a cell opens its run. */
import { useMemo } from 'react';
import { isMet, readingsOfConditions } from '../../../engine/internal.ts';
import type { SystemRecord } from '../../../engine/internal.ts';
import { gridRun } from './grid-runs.ts';
import { moment } from '../../../i18n/format.ts';
import { loadGrid } from '../../../views/grid/text/load.ts';
import type { GridMessages } from '../../../views/grid/text/en.ts';
import { useApp, useShell } from '../../../kit/context.ts';
import { systemMessage } from '../../../kit/controls.ts';
import { usePanelChunk } from '../../../kit/lazy.ts';
import { Panel } from '../../../kit/panel/panel.tsx';
import { formatReading } from '../../../kit/system.ts';
import { useSampling } from '../../../kit/use-sampling.ts';
import { Grid, GridProgress } from '../../../views/grid/grid.tsx';
import type { Cell } from '../../../views/grid/grid.tsx';

export function GridPanel() {
  const text = usePanelChunk(loadGrid);
  const record = useShell().system?.base?.record;
  return (
    text && (
      <Panel title={text.title}>
        {record?.grid ? <SystemGrid text={text} record={record} grid={record.grid} /> : text.none}
      </Panel>
    )
  );
}

const mustOf = ({ scoreboard }: SystemRecord, name: string) =>
  scoreboard?.find(({ reading }) => reading === name)?.must;

function SystemGrid(props: {
  readonly text: GridMessages;
  readonly record: SystemRecord;
  readonly grid: NonNullable<SystemRecord['grid']>;
}) {
  const { text, record, grid } = props;
  const { rows, columns, cell: names, at = record.scenario.duration } = grid;
  const shell = useShell();
  const { actions } = shell.app;
  const seed = useApp(({ run }) => run.seed);
  const { scenario } = shell.system!.base!;
  const shown = shell.system!.record.readings;
  const samples = useMemo(() => {
    const conditions = names.flatMap((name) => {
      const must = mustOf(record, name);
      return must ? [must] : [];
    });
    const measured = [...names, ...readingsOfConditions(conditions)];
    const readings = Object.fromEntries(
      measured.map((name) => [name, shown[name] ?? record.readings[name]!]),
    );
    return rows.flatMap((row) =>
      columns.map((column) => ({
        run: gridRun(record, { scenario, seed }, row, column),
        readings,
        times: [at],
      })),
    );
  }, [record, shown, rows, columns, names, at, scenario, seed]);
  const { results, status, start, stop } = useSampling('grid', samples);
  const cell = (row: number, column: number): Cell => {
    const result = results[row * columns.length + column];
    const values = result && result[0];
    return (
      values &&
      names.map((name) => {
        const must = mustOf(record, name);
        const value = values[name] ?? null;
        return {
          text: formatReading(record.readings[name]!, value),
          failed: must !== undefined && value !== null && !isMet(must, values),
        };
      })
    );
  };
  const open = (row: number, column: number): void => {
    actions.openRun(samples[row * columns.length + column]!.run, at);
    actions.play(false);
    actions.openPanel(null);
  };
  const rowName = (id: string): string =>
    [`choice.${id}`, ...(record.sliders ?? []).map((slider) => `slider.${slider.id}.${id}`)]
      .flatMap((key) => systemMessage(shell, key) ?? [])
      .at(0) ?? id;
  return (
    <>
      <GridProgress
        text={text}
        done={results.length}
        total={samples.length}
        running={status === 'running'}
        onStop={stop}
        onStart={start}
      />
      {status === 'failed' && <p role="alert">{text.broke}</p>}
      <Grid
        text={text}
        caption={text.lead({ seed, at: moment(at) })}
        rows={rows.map(rowName)}
        columns={columns.map((id) => systemMessage(shell, `variant.${id}`) ?? id)}
        labels={names.map((name) => systemMessage(shell, `reading.${name}`) ?? name)}
        cell={cell}
        onOpen={open}
      />
    </>
  );
}

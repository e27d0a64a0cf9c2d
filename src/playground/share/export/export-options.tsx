import { useState } from 'react';
import type { ReactNode } from 'react';
import { exportHistoryFile } from '../../../app/jobs/run-file.ts';
import { runFileText } from '../../../formats/scenario/run-file.ts';
import { LIMITS } from '../../../engine/internal.ts';
import { exactSeconds } from '../../../ui/text/format.ts';
import { currentMode } from '../../../app/run/main-service.ts';
import { modeWithLevelsText } from '../../../ui/wording/caption-text.ts';
import { loadMeterMessages } from '../../inspect/metrics/text/load.ts';
import type { ShareMessages } from '../../../ui/shell/share/text/en.ts';
import { saveFile } from '../../../ui/kit/save-file.ts';
import { useApp, useShell } from '../../../ui/kit/context.ts';
import { toCsv, mergeTables } from '../../../formats/csv.ts';
import type { CsvTable } from '../../../formats/csv.ts';
import { QuietButton } from '../../../ui/kit/buttons.tsx';
import { perSecondTable, totalsTable } from './metrics.ts';
import type { MetricsExportSource } from './metrics.ts';
import { Slot } from '../../../ui/kit/slot.tsx';

interface ExportOptionsProps {
  readonly text: ShareMessages;
  readonly open: boolean;
}

const TOO_LARGE = new RangeError('the run file could not be read back');

/** Returns `save`, which builds and downloads export files, and `failed`, which says why the last export failed. */
function useSaving() {
  const { app } = useShell();
  const [failed, setFailed] = useState<'failed' | 'tooLarge' | null>(null);
  const save = (ending: string, make: () => Promise<Blob | readonly Blob[]>) => () => {
    setFailed(null);
    const { scenario, summary } = app.store.getState();
    const end = `at-${exactSeconds(summary.time)}s.${ending}`;
    make()
      .then((content) => {
        if (content instanceof File) saveFile(content.name, content);
        else if (content instanceof Blob) saveFile(`${scenario.name}-${end}`, content);
        else
          content.forEach((blob, i) => saveFile(`${scenario.name}-system-${i + 1}-${end}`, blob));
      })
      .catch((error) => setFailed(error === TOO_LARGE ? 'tooLarge' : 'failed'));
  };
  return { save, failed };
}

export function ExportOptions({ text, open }: ExportOptionsProps) {
  const { keep } = text;
  const { app, words, language } = useShell();
  const time = useApp((state) => state.summary.time);
  const { save, failed } = useSaving();
  const states = () => [app, ...app.comparedApps()].map(({ store }) => store.getState());
  /**
   * Builds a CSV file. If several runs are being compared, adds a column titled `heading`, which
   * says which run each row belongs to.
   */
  const table = async (
    heading: string,
    tableOf: (source: MetricsExportSource) => CsvTable,
  ): Promise<Blob> => {
    const metricsText = await loadMeterMessages(language);
    const tables = states().map((state, i) => ({
      of: `${i + 1}. ${modeWithLevelsText(words, state.scenario, currentMode(state))}`,
      table: tableOf({ words, metricsText, state }),
    }));
    return new Blob([toCsv(mergeTables(heading, tables))], { type: 'text/csv;charset=utf-8' });
  };
  // Each compared run is saved to its own file, because a run file holds only one run.
  const run = async (): Promise<Blob | readonly Blob[]> => {
    const texts = states().map((state) => runFileText(state.run, state.playhead));
    if (texts.some(({ length }) => length > LIMITS.text)) throw TOO_LARGE;
    const files = texts.map((json) => new Blob([json], { type: 'application/json' }));
    return files.length === 1 ? files[0]! : files;
  };
  return (
    <details className="panel-row share-fold" open={open}>
      <summary>
        <b>{keep.title}</b>
      </summary>
      {failed && <p role="alert">{keep[failed]}</p>}
      <Slot name="shareSlides" />
      <ExportGroup title={keep.numbers} description={keep.numbersMean({ time })}>
        <QuietButton onClick={save('csv', () => table('system', totalsTable))}>
          {keep.totals}
        </QuietButton>
        <QuietButton
          onClick={save('by-second.csv', () =>
            table(keep.system, (source) => perSecondTable(source, text)),
          )}
        >
          {keep.bySecond}
        </QuietButton>
      </ExportGroup>
      <ExportGroup title={keep.run} description={keep.runMeans}>
        <QuietButton onClick={save('json', run)}>{keep.file}</QuietButton>
      </ExportGroup>
      <ExportGroup title={keep.history} description={keep.historyMeans}>
        {(['jsonl', 'edn'] as const).map((format) => (
          <QuietButton key={format} onClick={save(format, () => exportHistoryFile(app, format))}>
            {keep[format]}
          </QuietButton>
        ))}
      </ExportGroup>
    </details>
  );
}

function ExportGroup(props: {
  readonly title: string;
  readonly description: string;
  readonly children: ReactNode;
}) {
  return (
    <section>
      <h3>{props.title}</h3>
      <small>{props.description}</small>
      <div className="panel-buttons">{props.children}</div>
    </section>
  );
}

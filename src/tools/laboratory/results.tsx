import type { MeasuredResult, PublishedResult, ExperimentRow } from '../model.ts';
import type { LaboratoryMessages } from './text/en.ts';
import { RowTable } from '../../ui/kit/facts.tsx';
import { ToleranceGauge } from './gauge.tsx';
import {
  measuredValueText,
  publishedValueText,
  confidenceIntervalText,
  experimentRowLabel,
} from './texts.ts';

const isPublished = (row: ExperimentRow | PublishedResult): row is PublishedResult =>
  'value' in row;

export function ExperimentResultsTable(props: {
  readonly text: LaboratoryMessages;
  readonly title: string;
  readonly rows: readonly (ExperimentRow | PublishedResult)[];
  /** One measurement per row of the experiment. Empty if nothing has run yet. */
  readonly measured: readonly MeasuredResult[];
}) {
  const { text, title, rows, measured } = props;
  const { headers } = text;
  const printed = rows.some(isPublished);
  return (
    <RowTable
      caption={title}
      headers={printed ? [headers.what, headers.paper, headers.here] : [headers.what, headers.here]}
      rows={rows.map((row, i) => {
        const estimate = measured[i]?.estimate ?? null;
        const value = isPublished(row) ? row.value : null;
        const what = (
          <>
            {experimentRowLabel(text, row)}
            {'r' in row.subject && <small>{text.quorums(row.subject)}</small>}
          </>
        );
        const here = (
          <div className="lab-here">
            <span>
              <b>{estimate ? measuredValueText(text, row, estimate.value, value) : '–'}</b>
              {estimate && <small>{confidenceIntervalText(text, row, estimate, value)}</small>}
            </span>
            {isPublished(row) && <ToleranceGauge published={row} estimate={estimate} />}
          </div>
        );
        const cells = isPublished(row)
          ? [what, publishedValueText(text, row, row.value), here]
          : [what, here];
        return { id: row.row, cells };
      })}
    />
  );
}

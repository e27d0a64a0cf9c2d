import { shortTime } from '../../i18n/format.ts';
import { rowName } from './view.ts';
import type { ViewProps } from './view.ts';

export function LatencyRow({ view }: ViewProps) {
  const { latency: text } = view.text;
  const { p50 } = view.outcomes.latency;
  return (
    <section
      className="live-row"
      data-row="latency"
      aria-label={rowName(view, text.term)}
      title={text.gloss}
    >
      <h2>{text.term}</h2>
      <p className="live-latency">{p50 === null ? text.noAnswers : shortTime(p50)}</p>
      {p50 !== null && !view.runName && <small className="live-median">{text.median}</small>}
    </section>
  );
}

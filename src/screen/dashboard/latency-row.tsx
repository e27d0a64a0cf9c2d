import { currentMode, isTuned } from '../../app/run/main-service.ts';
import { shortTime } from '../../i18n/format.ts';
import { useApp } from '../../kit/context.ts';
import { hasPlainWallets } from '../../wording/caption-facts.ts';
import { latencyScope, whenText } from '../../wording/live.ts';
import { RowHeading } from './row-heading.tsx';
import { rowName } from './view.ts';
import type { ViewProps } from './view.ts';

export function LatencyRow({ view }: ViewProps) {
  const { latency: text } = view.text;
  const { now } = view.metrics.live;
  // Most requests are reads, so one median would hide what W costs.
  const isByKind = useApp(
    (state) => isTuned(currentMode(state)) && hasPlainWallets(state.scenario),
  );
  const payment = isByKind && now.reads.p50 !== null ? now.writes.p50 : null;
  const p50 = payment === null ? now.p50 : now.reads.p50;
  const notes = [
    payment !== null && text.byKind({ payment: shortTime(payment) }),
    latencyScope(view, now),
  ].filter(Boolean);
  return (
    <section className="live-row" data-row="latency" aria-label={rowName(view, text.term)}>
      <RowHeading
        glossaryTerm={text.term}
        gloss={text.gloss}
        note={now.window ? undefined : whenText(view, now)}
      />
      <p className="live-figure">
        <b className="live-latency">{p50 === null ? '–' : shortTime(p50)}</b>{' '}
        <span className="live-notes">
          {notes.join(' · ') || (p50 === null ? text.noAnswers : text.median)}
        </span>
      </p>
    </section>
  );
}

import type { Wait } from '../../engine/internal.ts';
import { shortTime } from '../text/format.ts';
import { UNANSWERED, resultCounts } from '../text/scoreboard.ts';
import type { Labels } from './labels.ts';
import { percent } from './scales.ts';
import './waits.css';

/**
 * Draws the median latency of some requests as a bar, followed by counts of their failures. If the
 * requests are never answered, the bar runs off the axis.
 */
export function WaitBar(
  props: Pick<Wait, 'median'> & {
    readonly labels: Labels;
    readonly span: number;
    /** True if the network has a route, but the requests timed out. */
    readonly isLate?: boolean;
    readonly counts?: Wait['counts'];
  },
) {
  const { labels, median, span, isLate, counts = {} } = props;
  const problems = resultCounts(labels.words, counts, [...UNANSWERED, 'stale']).join(', ');
  if (median === 'never')
    return (
      <span className="wait-bar" data-never={isLate ? 'late' : ''}>
        <b>{labels.text.waits[isLate ? 'late' : 'never']} </b>
        <small>{problems} </small>
      </span>
    );
  return (
    <span className="wait-bar">
      {median !== null && <i style={{ width: percent(median, span) }} />}
      <b>{median === null ? '–' : shortTime(median)} </b>
      {problems && <b data-tone="bad">✕ {problems} </b>}
    </span>
  );
}

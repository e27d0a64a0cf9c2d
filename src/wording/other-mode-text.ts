/** One sentence on what the same run gives under the other mode. */
import type { Scenario } from '../engine/index.ts';
import type { DashboardMessages } from '../i18n/dashboard/en.ts';
import type { Messages } from '../i18n/en.ts';
import type { Metrics, ShownOutcomes } from '../worker/shared/metrics.ts';
import { availabilityText } from './figures.ts';
import { verdictsOf } from './outcomes.ts';
import { sideId, sideName } from './sides.ts';

interface MeasuredMode {
  readonly name: string;
  readonly metrics: Metrics;
  readonly outcomes: ShownOutcomes;
}

function answersText(
  words: Messages,
  { other: text }: DashboardMessages,
  scenario: Scenario,
  { availability, sides, refused }: ShownOutcomes,
): string {
  if (availability.answered === availability.closed) return text.all;
  if (availability.answered === 0) return text.none;
  const silent = sides
    .filter(({ answered, closed }) => answered === 0 && closed > 0)
    .map((side) => sideId(scenario, side));
  return silent.length > 0 && refused > 0
    ? text.sides({ sideNames: sideName(words, scenario, silent, 'sentence') })
    : text.share({ percent: availabilityText(availability) });
}

/** Null until one of the window's requests has ended. */
export function otherModeText(
  words: Messages,
  text: DashboardMessages,
  scenario: Scenario,
  { name: mode, metrics, outcomes }: MeasuredMode,
): string | null {
  const { availability, anomalies: count, verdict, overdue, hasWaitingSide } = outcomes;
  // "Every request" is unfounded while some wait past their deadline, or a side has only waited.
  const isTooEarly = overdue > 0 || hasWaitingSide;
  if (availability.closed === 0 || (isTooEarly && availability.answered === availability.closed))
    return null;
  const answers = answersText(words, text, scenario, outcomes);
  if (count > 0)
    return text.other.wrong({
      mode,
      answers,
      anomalies: words.outcomes.count.anomalies({ count }),
    });
  const isRight =
    verdict === 'linearizable' &&
    verdictsOf(words, scenario, metrics, outcomes).consistency.grade === 'good';
  return text.other[isRight ? 'right' : 'plain']({ mode, answers });
}

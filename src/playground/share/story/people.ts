/**
 * Builds the parts of a story that count people. In a run whose background clients only check the
 * balance, the story gives the same counts as the meters, and no totals of requests.
 */
import type { MeterCounts } from '../../../engine/internal.ts';
import type { RunSummary } from '../../../app/state/state.ts';
import { formatSimTime } from '../../../ui/text/format.ts';
import type { Story } from './plan.ts';
import type { StoryStepContent, StoryWording } from './step-text.ts';

/** Returns the two meters as rows. The second is left out if there was no answer to check. */
export const meterRows = ({ text }: StoryWording, { asked, answered, right }: MeterCounts) =>
  [
    { name: text.people.answered, answered, total: asked },
    { name: text.people.right, answered: right, total: answered },
  ].filter(({ total }) => total > 0);

/** Returns a table of the two meters at the moment of `summary`. */
export const metersFigure = (
  wording: StoryWording,
  { time, snapshot }: RunSummary,
): NonNullable<StoryStepContent['answers']> => ({
  label: wording.text.people.at({ time: formatSimTime(time) }),
  rows: meterRows(wording, snapshot.counts),
  areMeters: true,
});

export const countsSentence = ({ compare, text }: StoryWording, { time, snapshot }: RunSummary) =>
  text.people.counted({ time: formatSimTime(time), clause: compare.people(snapshot.counts) });

/**
 * Returns the run's summary at `story.comparedAt`, or undefined if the worker has not computed it
 * yet.
 */
export const comparedSummaryOf = ({ end, comparedAt }: Story, measured: readonly RunSummary[]) =>
  comparedAt === end.summary.time ? end.summary : measured.find(({ time }) => time === comparedAt);

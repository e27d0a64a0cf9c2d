/** A lane's outcomes from left to right, under bands that say when it was cut off or who served it. */
import type { RequestLane } from '../../engine/internal.ts';
import type { Labels } from './labels.ts';

const MARKS = {
  ok: ['ok', 'M1 1h8v8H1z'],
  stale: ['wait', 'M5 1.5a3.5 3.5 0 1 0 .01 0z'],
  atRisk: ['wait', 'M5 8.5l4-7H1z'],
  lost: ['bad', 'M5 1.5l4 7H1z'],
  refused: ['bad', 'M1.5 1.5l7 7m0-7l-7 7'],
  timedOut: ['bad', 'M2 1.5h6l-6 7h6z'],
} as const;
type Outcome = keyof typeof MARKS;

function Mark({ outcome }: { readonly outcome: Outcome | null }) {
  const [tone, path] = outcome ? MARKS[outcome] : ['plain', ''];
  return (
    <svg
      className="lanes-mark"
      viewBox="-1 -1 12 12"
      data-tone={tone}
      data-outcome={outcome}
      aria-hidden="true"
    >
      <path d={path} />
    </svg>
  );
}

export function Intervals(props: { readonly labels: Labels; readonly lane: RequestLane }) {
  const { text, custom } = props.labels;
  const { intervals } = props.lane;
  const names = intervals.map(({ host, isCutOff }) =>
    isCutOff ? text.cutOff : custom(`row.${host}`),
  );
  const starts = names.flatMap((name, at) => (at > 0 && name === names[at - 1] ? [] : at));
  return (
    <span className="lanes-intervals">
      {starts.map(
        (start, at) =>
          names[start] && (
            <small
              key={start}
              style={{ gridColumn: `${start + 1} / ${(starts[at + 1] ?? names.length) + 1}` }}
            >
              {names[start]}{' '}
            </small>
          ),
      )}
      {intervals.map(({ outcome }, at) => (
        <Mark key={at} outcome={outcome} />
      ))}
    </span>
  );
}

export function IntervalKey(props: {
  readonly labels: Labels;
  readonly lanes: readonly RequestLane[];
}) {
  const { text, words } = props.labels;
  const names = { ...words.outcomes.result, ok: text.lanes.answered };
  const drawn = new Set(
    props.lanes.flatMap(({ intervals }) => intervals.map(({ outcome }) => outcome)),
  );
  return (
    <span className="lanes-key" aria-hidden="true">
      {(Object.keys(MARKS) as Outcome[])
        .filter((outcome) => drawn.has(outcome))
        .map((outcome) => (
          <span key={outcome}>
            <Mark outcome={outcome} /> {names[outcome]}
          </span>
        ))}
    </span>
  );
}

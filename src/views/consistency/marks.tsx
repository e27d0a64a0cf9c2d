/** Icons for check results. Each has its own shape, so colour is never the only cue. */
import type { HistoryFinding } from '../../app/jobs/history-check.ts';
import { MarkShape, TrackIcon } from '../../kit/icons/icons.tsx';
import type { ModelStatus } from './model-status.ts';

const TRACKS = { ok: 'fits', violated: 'contradicts', unknown: 'unknown' } as const;

export function FindingMark({ finding }: { readonly finding: HistoryFinding }) {
  return (
    <span className={`finding finding-${finding}`} aria-hidden="true">
      {finding === 'broken' ? <TornPage /> : <TrackIcon kind={TRACKS[finding]} />}
    </span>
  );
}

function TornPage() {
  return (
    <svg viewBox="0 0 44 44" className="track-icon" focusable="false">
      <path
        d="M10 18V5h24v13l-6-4-6 6-6-6zM10 27l6-4 6 6 6-6 6 4v12H10z"
        fill="none"
        stroke="currentColor"
        strokeWidth="3.4"
        strokeLinejoin="round"
      />
    </svg>
  );
}

const line = { fill: 'none', stroke: 'currentColor', strokeLinecap: 'round' } as const;

/** A consistency model's result icon (24 × 24): filled = held, crossed diamond = violated, empty circle = untested. */
export function StandingShape({ status }: { readonly status: ModelStatus }) {
  switch (status) {
    case 'held':
      return <MarkShape kind="paid" />;
    case 'broken':
      return (
        <>
          <path d="M12-1.5L25.5 12 12 25.5-1.5 12z" fill="currentColor" />
          <path d="M8 8l8 8M16 8l-8 8" {...line} stroke="var(--page)" strokeWidth="3" />
        </>
      );
    case 'vacuous':
      return (
        <circle cx="12" cy="12" r="9" fill="var(--page)" stroke="currentColor" strokeWidth="2.4" />
      );
    case 'unknown':
      return (
        <>
          <circle cx="12" cy="12" r="11" fill="var(--page)" />
          <MarkShape kind="pending" />
        </>
      );
  }
}

export function StandingMark({ status }: { readonly status: ModelStatus }) {
  return (
    <svg
      viewBox="0 0 24 24"
      className={`standing-mark standing-mark-${status}`}
      aria-hidden="true"
      focusable="false"
    >
      <StandingShape status={status} />
    </svg>
  );
}

/**
 * The icon for a history's verdict. Each verdict has its own shape, so that colour is never the
 * only cue.
 */
import { LinearizabilityIcon } from '../../ui/kit/icons/linearizability.tsx';
import type { HistoryFinding } from './worker/messages.ts';

const TRACKS = { ok: 'fits', violated: 'contradicts', unknown: 'unknown' } as const;

export function HistoryVerdictIcon({ finding }: { readonly finding: HistoryFinding }) {
  return (
    <span className={`finding finding-${finding}`} aria-hidden="true">
      {finding === 'broken' ? <TornPage /> : <LinearizabilityIcon kind={TRACKS[finding]} />}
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

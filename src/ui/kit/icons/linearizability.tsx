import { Icon, line } from './icons.tsx';

export type LinearizabilityIconKind = 'fits' | 'contradicts' | 'unknown';

/** Icon for linearizability: a single track (holds), a crossed-out fork (violated) or a dashed ring (unknown). */
export function LinearizabilityIcon({ kind }: { readonly kind: LinearizabilityIconKind }) {
  return (
    <Icon width={44} height={44} className="track-icon">
      {kind === 'fits' && (
        <>
          <path d="M3 22h38" {...line} strokeWidth="4" />
          <g fill="var(--led)" stroke="currentColor" strokeWidth="3.4">
            <circle cx="10" cy="22" r="5" />
            <circle cx="22" cy="22" r="5" />
            <circle cx="34" cy="22" r="5" />
          </g>
        </>
      )}
      {kind === 'contradicts' && (
        <g {...line} strokeWidth="4">
          <path d="M3 22h8c8 0 8-12 17-12h4M11 22c8 0 8 12 17 12h4" />
          <circle cx="9" cy="22" r="5" fill="var(--led)" strokeWidth="3.4" />
          <path d="M31 5l10 10M41 5L31 15M31 29l10 10M41 29L31 39" strokeWidth="3.4" />
        </g>
      )}
      {kind === 'unknown' && (
        <circle
          cx="22"
          cy="22"
          r="15"
          {...line}
          strokeLinecap="butt"
          strokeWidth="4"
          strokeDasharray="7.8 3.98"
        />
      )}
    </Icon>
  );
}

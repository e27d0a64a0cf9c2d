/** Decorative icons, always shown beside text. States differ by shape, not only by colour. */
import type { ReactNode } from 'react';
import type { SwitchableMode } from '../../../engine/internal.ts';

interface Box {
  readonly width: number;
  readonly height: number;
}

export function Icon(props: Box & { readonly className?: string; readonly children: ReactNode }) {
  return (
    <svg
      viewBox={`0 0 ${props.width} ${props.height}`}
      className={props.className ?? 'icon'}
      aria-hidden="true"
      focusable="false"
    >
      {props.children}
    </svg>
  );
}

export const line = {
  fill: 'none',
  stroke: 'currentColor',
  strokeLinecap: 'round',
  strokeLinejoin: 'round',
} as const;

export type OutcomeMarkKind =
  | 'paid'
  | 'checked'
  | 'stale'
  | 'agreed'
  | 'failed'
  | 'declined'
  | 'pending'
  | 'sent';

/** Renders the SVG shapes of an `OutcomeMark`, without the enclosing `<svg>` element. */
export function OutcomeMarkShape({ kind }: { readonly kind: OutcomeMarkKind }) {
  switch (kind) {
    case 'paid':
      return (
        <>
          <circle cx="12" cy="12" r="11" fill="currentColor" />
          <path
            d="M6.5 12.5l3.8 3.8 7.2-8.2"
            {...line}
            stroke="var(--mark-ground)"
            strokeWidth="2.8"
          />
        </>
      );
    case 'checked':
      return (
        <>
          <circle cx="12" cy="12" r="10.6" {...line} strokeWidth="2.4" />
          <path d="M6.8 12.4l3.5 3.5 6.8-7.6" {...line} strokeWidth="2.6" />
        </>
      );
    case 'agreed':
      return (
        <>
          <circle cx="12" cy="12" r="10.6" {...line} strokeWidth="2.4" />
          <path d="M7.5 9.5h9M7.5 14.5h9" {...line} strokeWidth="2.4" />
        </>
      );
    case 'stale':
      return (
        <>
          <circle cx="12" cy="12" r="10.6" {...line} strokeWidth="2.4" />
          <path d="M12 6v6.5l4 2.5" {...line} strokeWidth="2.6" />
        </>
      );
    case 'failed':
      return (
        <>
          <path
            d="M7.6 1.5h8.8l6.1 6.1v8.8l-6.1 6.1H7.6l-6.1-6.1V7.6z"
            {...line}
            strokeWidth="2.4"
          />
          <path d="M8 8l8 8M16 8l-8 8" {...line} strokeWidth="2.8" />
        </>
      );
    case 'declined':
      return (
        <>
          <rect x="2" y="2" width="20" height="20" rx="2" {...line} strokeWidth="2.4" />
          <path d="M7 12h10" {...line} strokeWidth="3" />
        </>
      );
    case 'pending':
      return (
        <>
          <circle
            cx="12"
            cy="12"
            r="10.4"
            {...line}
            strokeLinecap="butt"
            strokeWidth="2.4"
            strokeDasharray="4.2 3.06"
          />
          <g fill="currentColor">
            <circle cx="7.2" cy="12" r="1.7" />
            <circle cx="12" cy="12" r="1.7" />
            <circle cx="16.8" cy="12" r="1.7" />
          </g>
        </>
      );
    case 'sent':
      return <path d="M3 12h16M13 5.5l6.5 6.5-6.5 6.5" {...line} strokeWidth="2.6" />;
  }
}

/** Renders the icon for a request's outcome, such as paid, stale or failed. */
export function OutcomeMark({ kind }: { readonly kind: OutcomeMarkKind }) {
  return (
    <Icon width={24} height={24} className={`mark mark-${kind}`}>
      <OutcomeMarkShape kind={kind} />
    </Icon>
  );
}

/** Mode icons: a railway stop signal for CP, a go signal for AP, and a two-out-of-three quorum for Tunable. */
const MODE_ICONS: Readonly<Record<string, ReactNode>> = {
  cp: (
    <g {...line} strokeWidth="2.4">
      <path d="M18 26V5M13 26h10" />
      <path d="M18 5H3v6h15" fill="currentColor" />
    </g>
  ),
  ap: (
    <g {...line} strokeWidth="2.4">
      <path d="M18 26V5M13 26h10" />
      <path d="M18 5.5L6 15l3.6 4.6L18 13" />
    </g>
  ),
  tunable: (
    <g {...line} strokeWidth="2.2">
      <rect x="1.5" y="8" width="5" height="12" fill="currentColor" />
      <rect x="9.5" y="8" width="5" height="12" fill="currentColor" />
      <rect x="17.5" y="8" width="5" height="12" />
    </g>
  ),
} satisfies Record<SwitchableMode, ReactNode>;

export function ModeIcon({ mode }: { readonly mode: string }) {
  return (
    <Icon width={24} height={28} className="rule-icon">
      {MODE_ICONS[mode]}
    </Icon>
  );
}

export type ToolIconKind =
  | 'play'
  | 'pause'
  | 'undo'
  | 'again'
  | 'repair'
  | 'fault'
  | 'sliders'
  | 'beside'
  | 'inspect'
  | 'present'
  | 'together'
  | 'end'
  | 'grid'
  | 'share'
  | 'settings'
  | 'more'
  | 'close'
  | 'delete'
  | 'down'
  | 'onward';

const TOOLS: Readonly<Record<ToolIconKind, ReactNode>> = {
  play: (
    <path
      d="M5 2.8v14.4a.8.8 0 0 0 1.2.7l11-7.2a.8.8 0 0 0 0-1.4l-11-7.2A.8.8 0 0 0 5 2.8z"
      fill="currentColor"
    />
  ),
  pause: (
    <g fill="currentColor">
      <rect x="4" y="3" width="4" height="14" rx="1" />
      <rect x="12" y="3" width="4" height="14" rx="1" />
    </g>
  ),
  undo: <path d="M4 8h8.5a4 4 0 0 1 0 8H8M7.5 4.2L3.7 8l3.8 3.8" {...line} strokeWidth="2" />,
  again: <path d="M4 3v14M16.5 4.5v11L8 10z" {...line} strokeWidth="2" />,
  fault: <path d="M11.5 2L4 11.5h5.5L8.5 18 16 8.5h-5.5z" {...line} strokeWidth="1.8" />,
  sliders: <path d="M2 6h16M2 14h16M7 3v6M13 11v6" {...line} strokeWidth="2" />,
  repair: (
    <g {...line} strokeWidth="2">
      <path d="M1.5 10h4M14.5 10h4M10 6.5v7" />
      <rect x="5.5" y="6.5" width="9" height="7" rx="1.5" />
    </g>
  ),
  together: (
    <path
      d="M1.5 10h6M4.5 6.5L8 10l-3.5 3.5M18.5 10h-6M15.5 6.5L12 10l3.5 3.5"
      {...line}
      strokeWidth="2"
    />
  ),
  grid: (
    <path
      d="M3 5h3m2.5 0h3M14 5h3M3 10h3m2.5 0h3M3 15h3m2.5 0h3M14 15h3"
      {...line}
      strokeWidth="2.2"
    />
  ),
  end: <path d="M16 3v14M3.5 4.5v11L12 10z" {...line} strokeWidth="2" />,
  inspect: (
    <path
      d="M14 8.5a5.5 5.5 0 1 1-11 0 5.5 5.5 0 0 1 11 0zM12.6 12.6l4.9 4.9"
      {...line}
      strokeWidth="2"
    />
  ),
  present: <path d="M2.5 3h15v10h-15zM10 13v4M6 17.5h8" {...line} strokeWidth="2" />,
  beside: <path d="M2 4h6v12H2zM12 4h6v12h-6z" {...line} strokeWidth="2" />,
  share: <path d="M10 12V2.8M6.4 6L10 2.5 13.6 6M4 10v7h12v-7" {...line} strokeWidth="2" />,
  settings: (
    <g {...line} strokeWidth="1.7">
      <path d="M8.3 1.8h3.4l.5 2.4 1.7 1 2.4-.8L18 7.4 16.1 9v2l1.9 1.6-1.7 3-2.4-.8-1.7 1-.5 2.4H8.3l-.5-2.4-1.7-1-2.4.8-1.7-3L3.9 11V9L2 7.4l1.7-3 2.4.8 1.7-1z" />
      <circle cx="10" cy="10" r="2.5" />
    </g>
  ),
  more: (
    <g fill="currentColor">
      <circle cx="4" cy="10" r="1.8" />
      <circle cx="10" cy="10" r="1.8" />
      <circle cx="16" cy="10" r="1.8" />
    </g>
  ),
  close: <path d="M5 5l10 10M15 5L5 15" {...line} strokeWidth="2.2" />,
  delete: <path d="M3.5 6h13M8 3h4M5.5 6l.8 11h7.4l.8-11" {...line} strokeWidth="2.2" />,
  down: <path d="M4 7.5l6 6 6-6" {...line} strokeWidth="2.2" />,
  onward: <path d="M7 3l7 7-7 7" {...line} strokeWidth="2.4" />,
};

export function ToolIcon({ kind }: { readonly kind: ToolIconKind }) {
  return (
    <Icon width={20} height={20}>
      {TOOLS[kind]}
    </Icon>
  );
}

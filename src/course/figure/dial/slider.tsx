/**
 * The slider for one parameter (`axis`) of an interactive figure. Its track can be coloured with
 * the precomputed outcome of every value.
 */
import { useRef } from 'react';
import type { ReactNode } from 'react';
import { dialAxes } from '../../content/dials/dials.ts';
import type { DialResult } from '../../model.ts';
import { cssPercent } from './dial.ts';
import type { Dial, DialOutcome } from './dial.ts';
import { OutcomeBadge } from './frame.tsx';
import { useHorizontalDrag } from './use-drag.ts';

/**
 * Merges consecutive equal outcomes into segments of the track. `length` is the number of values in
 * a segment.
 */
function mergeIntoSegments(outcomes: readonly DialOutcome[]) {
  const segments: (DialOutcome & { length: number })[] = [];
  for (const outcome of outcomes) {
    const last = segments.at(-1);
    if (last?.grade === outcome.grade && last.text === outcome.text) last.length += 1;
    else segments.push({ ...outcome, length: 1 });
  }
  return segments;
}

/** A slider for one parameter (`axis`) of a dial (an interactive figure). */
export function DialSlider(props: {
  readonly dial: Dial;
  readonly axis: string;
  readonly label: string;
  /** The text for screen readers, which gives the current value and its outcome. */
  readonly valueText: string;
  /**
   * Given the results for one value of the slider, returns the outcome to show on the track. If
   * this prop is omitted, the track shows no outcomes.
   */
  readonly outcome?: (results: readonly DialResult[]) => DialOutcome;
  /** Returns the label to show below the track for a value. */
  readonly tick?: (value: number) => string;
  /** The width of the track, as a fraction of the component's width. The default is 1. */
  readonly share?: number;
  /** Whether the values increase from right to left. */
  readonly isReversed?: boolean;
  /** Content to render above the track. Dragging on it also moves the slider. */
  readonly children?: ReactNode;
}) {
  const { dial, axis, outcome, tick, share = 1, isReversed } = props;
  const input = useRef<HTMLInputElement>(null);
  const values = dialAxes(dial.id)[axis]!;
  const index = values.indexOf(dial.position[axis]!);
  const moveTo = (next: number) =>
    dial.move({ [axis]: values[Math.max(0, Math.min(values.length - 1, next))]! });
  const drag = useHorizontalDrag((x) => {
    const { left, right, width } = input.current!.getBoundingClientRect();
    // In presenter view, do not focus the slider, because it would capture the arrow keys that a
    // presentation remote sends.
    if (!input.current!.closest('[data-room]')) input.current!.focus({ preventScroll: true });
    moveTo(Math.floor((values.length * (isReversed ? right - x : x - left)) / width));
  });
  const outcomes = outcome ? values.map((value) => outcome(dial.resultsAt({ [axis]: value }))) : [];
  const place = cssPercent((index + 0.5) / values.length);
  return (
    <div className="dial-slider" data-axis={axis} {...drag}>
      {props.children}
      <div
        className="dial-rail"
        dir={isReversed ? 'rtl' : undefined}
        style={{ width: cssPercent(share) }}
      >
        <div className="dial-track" aria-hidden="true">
          {mergeIntoSegments(outcomes).map(({ length, ...segment }, at) => (
            <span
              key={at}
              data-grade={segment.grade}
              style={{ width: cssPercent(length / values.length) }}
            >
              <OutcomeBadge {...segment} />
            </span>
          ))}
          {!outcome && <i style={{ width: place }} />}
        </div>
        {/*
         * The native range input serves keyboards and screen readers. Pointers are handled by
         * `useHorizontalDrag` instead, because the native input would jump when a finger scrolls over it.
         */}
        <input
          ref={input}
          type="range"
          // Fix the direction, so that the Right and Up keys always raise the value, even if the
          // slider is drawn reversed.
          dir="ltr"
          max={values.length - 1}
          value={index}
          aria-label={props.label}
          aria-valuetext={props.valueText}
          onChange={({ target }) => moveTo(Number(target.value))}
        />
        <svg
          className="dial-thumb"
          viewBox="-12 -12 24 24"
          style={{ insetInlineStart: place }}
          aria-hidden="true"
        >
          <circle r="11" />
          <path d="M-3-4l-4 4 4 4M3-4l4 4-4 4" />
        </svg>
      </div>
      {tick && (
        <div className="dial-ticks" aria-hidden="true">
          {values.map((value) => (
            <small key={value}>{tick(Number(value))}</small>
          ))}
        </div>
      )}
    </div>
  );
}

import type { MouseEvent } from 'react';
import { SECOND } from '../../engine/internal.ts';
import type { Micros } from '../../engine/internal.ts';
import { playgroundOf } from '../../app/state/destinations.ts';
import { useActions, useApp } from '../../kit/context.ts';
import { useBreakpoint } from '../../kit/use-breakpoint.ts';
import { useModeName } from '../../views/choices/controls.ts';
import { faultName } from '../../wording/live.ts';
import { otherModeText } from '../../wording/other-mode-text.ts';
import { switchedOff, withoutText } from '../../wording/safeguards.ts';
import type { ViewProps } from './view.ts';

/** How far the displayed run and the other mode may drift apart in playback time and still count as in sync. */
const LAG_ALLOWED: Micros = 1.5 * SECOND;

/** Says what the other mode gives for the latest fault. Where the user chooses the mode, it switches to that mode. */
export function OtherMode({ view: { words, text, scenario, metrics } }: ViewProps) {
  const { setMode } = useActions();
  const canSwitch = useApp((state) => playgroundOf(state) !== null && state.lock === 'none');
  // On a phone the modes are within a thumb's reach, and this line is too close to Pay to be a target.
  const isCompact = useBreakpoint('compact');
  const { window } = metrics.outcomes;
  const other = useApp(({ otherMode, showOtherMode, replayProgress, speed }) =>
    showOtherMode &&
    !replayProgress &&
    otherMode?.metrics.outcomes.window.since === window.since &&
    Math.abs(otherMode.metrics.time - metrics.time) <= LAG_ALLOWED * Math.max(1, speed.multiplier)
      ? otherMode
      : null,
  );
  const plainName = useModeName(other?.mode) ?? '';
  const name = useApp((state) =>
    other ? withoutText(words, switchedOff(state, other.mode), plainName) : '',
  );
  const measured = other && { ...other, name, outcomes: other.metrics.outcomes };
  const said = measured && otherModeText(words, text, scenario, measured, metrics);
  if (!said) return <p className="live-other" />;
  const isOver = window.kind === 'fault' && window.until !== null;
  const sentence = isOver ? `${faultName(text, window)}: ${said}` : said;
  const switchMode = ({ currentTarget }: MouseEvent): void => {
    // The switch removes this button until the other run has been measured.
    currentTarget
      .closest('main')
      ?.querySelector<HTMLElement>(`.mode-toggle [value="${measured.mode}"]`)
      ?.focus();
    setMode(measured.mode);
  };
  return (
    <p className="live-other">
      {canSwitch && !isCompact ? (
        <button type="button" onClick={switchMode}>
          {sentence}
        </button>
      ) : (
        <span>{sentence}</span>
      )}
    </p>
  );
}

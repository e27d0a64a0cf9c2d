import { useShallow } from 'zustand/shallow';
import { factor, wholeSeconds } from '../../i18n/format.ts';
import type { TimeMessages } from '../../i18n/timeline/en.ts';
import { useActions, useApp, useShell } from '../../kit/context.ts';
import { ToolIcon } from '../../kit/icons/icons.tsx';

/** The moment on screen, which opens the timeline, and, if it is in the past, the way back to the present. */
export function Clock({ text }: { readonly text: TimeMessages }) {
  const { store } = useShell().app;
  const { seekAndPause, openPanel } = useActions();
  const isOpen = useApp(({ panel }) => panel === 'time');
  const [time, isPast, speed] = useApp(
    useShallow((state) => [
      wholeSeconds(state.summary.time),
      state.playhead < state.playedUntil &&
        state.seekStatus === null &&
        state.violationMoment === null,
      state.speed.multiplier,
    ]),
  );
  return (
    <div className="time-clock">
      <button
        type="button"
        className="time-open"
        aria-expanded={isOpen}
        onClick={() => openPanel(isOpen ? null : 'time')}
      >
        <span>
          {time} {speed !== 1 && <small className="only-phone">{factor(speed)}</small>}
        </span>{' '}
        <u>{text.title}</u>
      </button>
      {isPast && (
        <button
          type="button"
          aria-label={text.toNow}
          title={text.toNow}
          onClick={({ currentTarget }) => {
            // This click unmounts the button, so move focus to the timeline.
            currentTarget.closest('.bar')?.querySelector<HTMLElement>('.time-line')?.focus();
            seekAndPause(store.getState().playedUntil);
          }}
        >
          <ToolIcon kind="end" />
        </button>
      )}
    </div>
  );
}

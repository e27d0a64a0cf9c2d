import { useShallow } from 'zustand/shallow';
import { factor, wholeSeconds } from '../../i18n/format.ts';
import type { TimeMessages } from '../../i18n/timeline/en.ts';
import { useActions, useApp, useShell } from '../../kit/context.ts';
import { ToolIcon } from '../../kit/icons/icons.tsx';

/** Elsewhere a moment is rounded to tenths of a second, and "20.0 s" must not stand beside "19 s". */
const HALF_A_TENTH = 50_000;

/** The moment on screen and, if it is in the past, the way back to the present. */
export function Clock({ text }: { readonly text: TimeMessages }) {
  const { store } = useShell().app;
  const { seekAndPause } = useActions();
  const [time, isPast, speed] = useApp(
    useShallow((state) => [
      wholeSeconds(state.playhead + HALF_A_TENTH),
      state.playhead < state.playedUntil &&
        state.seekStatus === null &&
        state.violationMoment === null,
      state.speed.multiplier,
    ]),
  );
  return (
    <div className="time-clock">
      <span>
        {time} {speed !== 1 && <small>{factor(speed)}</small>}
      </span>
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

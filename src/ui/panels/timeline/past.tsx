import { useShallow } from 'zustand/shallow';
import type { TimeMessages } from '../../../i18n/timeline/en.ts';
import { useActions, useApp } from '../../base/context.ts';

export function InThePast({ says: text }: { readonly says: TimeMessages }) {
  const { look } = useActions();
  const [playhead, frontier, taken] = useApp(
    useShallow((state) => [
      state.playhead,
      state.frontier,
      // Hide the "viewing the past" toast while another notice, a highlighted violation or a replay is showing.
      state.notice !== null || state.moment !== null || state.replaying !== null,
    ]),
  );
  if (playhead >= frontier || taken) return null;
  return (
    <div className="toast-place">
      <div className="toast time-past">
        <span>{text.at({ at: playhead })}</span>
        <button
          type="button"
          className="toast-action"
          onClick={({ currentTarget }) => {
            // This click unmounts the button, so move focus to the timeline.
            currentTarget.closest('.bar')?.querySelector<HTMLElement>('.time-line')?.focus();
            look(frontier);
          }}
        >
          {text.toNow}
        </button>
      </div>
    </div>
  );
}

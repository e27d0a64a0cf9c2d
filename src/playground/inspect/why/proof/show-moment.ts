/** Closes the panel and jumps to the moment that caused a violation. Playback later resumes where it left off. */
import type { StoreApi } from 'zustand/vanilla';
import type { FoundViolation } from '../../../../engine/internal.ts';
import type { App } from '../../../../app/state/app.ts';
import { WHOLE_MAP_VIEW } from '../../../../ui/map/render/view.ts';
import type { Screen } from '../../../../ui/kit/screen.ts';

export function seekToViolationCause(
  { store, actions }: App,
  screen: StoreApi<Screen>,
  violation: FoundViolation,
): void {
  const { playing, summary, violationMoment } = store.getState();
  const { missed, reader, at = violation.time } = violation.cause;
  actions.seekAndPause(at);
  // A lost message caused the violation. Zoom out to the whole map, so that this message is in
  // view.
  screen.setState({ mapView: WHOLE_MAP_VIEW });
  store.setState({
    panel: null,
    notice: null,
    violationMoment: {
      violation,
      at,
      // Copy the missed write and the operation that missed it. Seeking back may remove both from
      // the run's history, if they happened after the time sought.
      operations: summary.operations.filter(({ id }) => id === missed || id === reader),
      resumesPlayback: violationMoment?.resumesPlayback ?? playing,
    },
  });
}

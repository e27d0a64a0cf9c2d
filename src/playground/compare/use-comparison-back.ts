/** Adds a history entry for the side-by-side view, so that the browser's Back returns to the single run. */
import { useEffect } from 'react';
import { overlayHistoryDepth, enterOverlay, leaveOverlay } from '../../ui/kit/back.ts';
import { useShell } from '../../ui/kit/context.ts';

export function useBackClosesComparison(): void {
  const { app } = useShell();
  useEffect(() => {
    const { embedded } = app.store.getState();
    // Make the browser's Back button close the comparison. Skip this if the user arrived directly from a share link, or
    // if the app is embedded, where Back belongs to the host page.
    const hasNavigated = overlayHistoryDepth() > 0 || navigator.userActivation?.hasBeenActive;
    if (embedded || !hasNavigated) return undefined;
    enterOverlay('beside', { close: () => app.actions.compare([]) });
    return () => leaveOverlay('beside');
  }, [app]);
}

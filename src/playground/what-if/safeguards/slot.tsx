import type { App } from '../../../app/state/app.ts';
import { isPlayground } from '../../../app/state/destinations.ts';
import { useApp, useShell } from '../../../ui/kit/context.ts';
import { lazyComponent } from '../../../ui/kit/slot.tsx';

const AtWork = lazyComponent(async () => (await import('./at-work.tsx')).SafeguardActivityNote);

/**
 * The `App` instances in which the user has opened the Safeguards tab. Captions mention safeguards
 * only after that, because the tab is what introduces their names.
 */
export const appsThatOpenedSafeguards = new WeakSet<App>();

/** Adds a sentence to the caption when a safeguard has just acted in a playground run. */
export function SafeguardSlot() {
  const { app } = useShell();
  const isWanted = useApp(
    ({ summary, guided, run, embedded }) =>
      appsThatOpenedSafeguards.has(app) &&
      !!summary.safeguard &&
      !summary.election &&
      !guided &&
      !embedded &&
      isPlayground(run),
  );
  return isWanted && <AtWork />;
}

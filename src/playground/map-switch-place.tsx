import { currentPlayground } from '../app/state/destinations.ts';
import { useApp } from '../ui/kit/context.ts';
import { lazyComponent } from '../ui/kit/slot.tsx';

const LazyMenu = lazyComponent(async () => (await import('./map-switch.tsx')).MapChoiceMenu);

/** Renders the menu of maps in free play. Its code is loaded lazily, because the opening has no such menu. */
export function MapChoiceSlot() {
  // Behind a page the map is hidden, and the menu's download would delay that page.
  return useApp((state) => !state.page && currentPlayground(state) !== null) && <LazyMenu />;
}

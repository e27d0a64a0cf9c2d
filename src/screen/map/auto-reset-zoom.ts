import type { StoreApi } from 'zustand/vanilla';
import type { App } from '../../app/state/app.ts';
import type { State } from '../../app/state/state.ts';
import { WHOLE } from '../../map/render/view.ts';
import type { Screen } from '../../kit/screen.ts';

/** True if the guided intro's current step should begin with the whole map in view. */
const needsWholeMap = ({ asked, openingStep }: State): boolean =>
  asked === 'cut' || openingStep === 'hello';

export function autoResetZoom(app: App, screen: StoreApi<Screen>): () => void {
  return app.store.subscribe((now, before) => {
    const otherPlaces =
      now.scenario !== before.scenario && now.scenario.name !== before.scenario.name;
    if (
      otherPlaces ||
      (needsWholeMap(now) && (now.openingStep !== before.openingStep || now.asked !== before.asked))
    ) {
      screen.setState({ mapView: WHOLE });
    }
  });
}

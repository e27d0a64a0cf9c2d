import type { MapLayout } from '../../../render/layout.ts';
import { loadTrack } from '../../../i18n/catalogues.ts';
import type { Language } from '../../../i18n/load.ts';
import { useShell } from '../../base/context.ts';
import { useLazy } from '../../base/lazy.ts';

async function load(language: Language) {
  const [code, says] = await Promise.all([import('./track.tsx'), loadTrack(language)]);
  return { ...code, says };
}

/**
 * Lazy-loads and renders one part of the UI for a case study in which a client travels along a route. `part` is the
 * route's close-up, the clients' screens, or a `MapLayout` on which to draw markers.
 */
export function TrackPlace(props: { readonly part: 'close-up' | 'phones' | MapLayout }) {
  const track = useShell().system?.record.track;
  const loaded = useLazy(track ? load : null);
  return track && loaded && <loaded.TrackPart track={track} says={loaded.says} {...props} />;
}

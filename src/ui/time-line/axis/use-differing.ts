import type { HighlightLayers } from '../../map/components/map-stage.tsx';
import { useApp } from '../../kit/context.ts';
import { useLazy } from '../../kit/lazy.ts';
import type { ChunkLoader } from '../../kit/lazy.ts';

const load: ChunkLoader<HighlightLayers> = async (language) =>
  (await import('./map-differences.tsx')).loadBranchDifferenceLayers(language);

/**
 * Returns the map layers that show how the replicas' values differ in the compared branch of the
 * run, or undefined if no branch is being compared.
 */
export function useBranchDifferenceLayers(): HighlightLayers | undefined {
  const compared = useApp((state) => state.timelineResults?.comparison != null);
  const layers = useLazy(compared ? load : null);
  return compared ? (layers ?? undefined) : undefined;
}

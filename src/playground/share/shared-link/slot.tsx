import { createElement, useCallback, useState } from 'react';
import type { ComponentType } from 'react';
import { useApp } from '../../../ui/kit/context.ts';
import { useLazy } from '../../../ui/kit/lazy.ts';
import type { ChunkLoader } from '../../../ui/kit/lazy.ts';
import { usesUpstreamDefaults } from '../../../engine/internal.ts';

const loadCode = () => import('./shared-link-banner.tsx');
const loadSharedLink: ChunkLoader<ComponentType> = async (language) =>
  (await loadCode()).loadSharedLinkBanner(language);

/**
 * Adds a button to the bottom bar's menu that plays the run's story (a captioned replay). The
 * button appears only for someone else's run. For the user's own run, it is in the Share panel
 * instead.
 */
export function PlayStoryButtonSlot() {
  const code = useLazy(useApp(({ ownRunId }) => ownRunId === null) ? loadCode : null);
  return code && <code.SharedRunStoryButton />;
}

export function SharedLinkSlot() {
  const hasLine = useApp(
    ({ title, lock, embedded, run }) =>
      title !== null || lock !== 'none' || embedded || usesUpstreamDefaults(run),
  );
  const wanted = useApp(({ sharedRun }) => Boolean(sharedRun)) || hasLine;
  const [failed, setFailed] = useState(false);
  const SharedLinkComponent = useLazy(
    wanted ? loadSharedLink : null,
    useCallback(() => setFailed(true), []),
  );
  if (wanted && SharedLinkComponent) return createElement(SharedLinkComponent);
  return hasLine && !failed && <div className="lent-awaited" />;
}

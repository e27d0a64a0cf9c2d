import { createElement, useCallback, useEffect, useState } from 'react';
import type { ComponentType } from 'react';
import { useActions, useApp } from '../../ui/kit/context.ts';
import { useLazy } from '../../ui/kit/lazy.ts';
import type { ChunkLoader } from '../../ui/kit/lazy.ts';
import { inOpening } from '../../app/player/guided.ts';

const loadEnd: ChunkLoader<ComponentType> = async () => (await import('./end-card.tsx')).EndCard;

/**
 * Renders the closing card of the opening (the guided first-visit introduction), and preloads the
 * card a few steps earlier. If loading fails, the opening ends without it.
 */
export function LazyEndCard() {
  const actions = useActions();
  const stepId = useApp((state) => inOpening(state) && state.guided?.step.id);
  const [isMissing, setMissing] = useState(false);
  const near = stepId === 'repair' || stepId === 'settled' || stepId === 'end';
  const EndCard = useLazy(
    near ? loadEnd : null,
    useCallback(() => setMissing(true), []),
  );
  const isStuck = isMissing && !EndCard && stepId === 'end';
  useEffect(() => {
    if (isStuck) actions.skipOpening();
  }, [isStuck, actions]);
  return EndCard && createElement(EndCard);
}

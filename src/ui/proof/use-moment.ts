import type { ViolationMoment } from '../../app/state/state.ts';
import { loadProof } from './text/load.ts';
import type { ProofMessages } from './text/en.ts';
import { useApp } from '../kit/context.ts';
import { useLazy } from '../kit/lazy.ts';
import type { Load } from '../kit/lazy.ts';

export interface ShownMoment {
  readonly moment: ViolationMoment;
  readonly text: ProofMessages;
}

type Kit = Pick<ShownMoment, 'text'> & typeof import('./violation-highlight.tsx');

export const loadMoment: Load<Kit> = async (language) => {
  const [text, parts] = await Promise.all([
    loadProof(language),
    import('./violation-highlight.tsx'),
  ]);
  return { text, ...parts };
};

/**
 * Returns the moment of the violation that the user has rewound to, with the lazily loaded text and
 * components that highlight it. Returns null if there is no such moment, or while loading.
 */
export function useMoment(): (ShownMoment & Kit) | null {
  const violationMoment = useApp((state) => state.violationMoment);
  const kit = useLazy(violationMoment && loadMoment);
  return violationMoment && kit && { moment: violationMoment, ...kit };
}

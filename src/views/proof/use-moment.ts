import type { ViolationMoment } from '../../app/state/state.ts';
import { loadProof } from '../../i18n/proof/load.ts';
import type { ProofMessages } from '../../i18n/proof/en.ts';
import { useApp } from '../../kit/context.ts';
import { useLazy } from '../../kit/lazy.ts';
import type { Load } from '../../kit/lazy.ts';

export interface ShownMoment {
  readonly moment: ViolationMoment;
  readonly says: ProofMessages;
}

type Kit = Pick<ShownMoment, 'says'> & typeof import('./moment.tsx');

export const loadMoment: Load<Kit> = async (language) => {
  const [text, parts] = await Promise.all([loadProof(language), import('./moment.tsx')]);
  return { says: text, ...parts };
};

export function useMoment(): (ShownMoment & Kit) | null {
  const moment = useApp((state) => state.moment);
  const kit = useLazy(moment && loadMoment);
  return moment && kit && { moment, ...kit };
}

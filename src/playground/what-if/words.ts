import { createContext, useContext } from 'react';
import type { TunableMessages } from './quorums/text/en.ts';

export const TunableTextContext = createContext<TunableMessages | null>(null);

/** Returns the translated texts for the settings of the tunable mode, from the nearest provider. */
export function useTunableWords(): TunableMessages {
  const text = useContext(TunableTextContext);
  if (!text) throw new Error('no sentences around this part of the protocol settings');
  return text;
}

import { createContext, useContext } from 'react';
import type { TunableMessages } from './quorums/text/en.ts';

export const TunableTextContext = createContext<TunableMessages | null>(null);

export function useTunableWords(): TunableMessages {
  const text = useContext(TunableTextContext);
  if (!text) throw new Error('no sentences around this part of the protocol settings');
  return text;
}

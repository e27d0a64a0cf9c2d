/** How copies begin that come to a rule in mid-run. Only who switches reads it. */
import type { WordsLanguage } from '../language.ts';
import type { rulesIn } from './index.ts';

type Mode = keyof ReturnType<typeof rulesIn>;

export const BEGINS: Readonly<Record<Mode, Readonly<Record<WordsLanguage, string>>>> = {
  cp: {
    en: 'A majority first puts together what its replicas have: last write wins. What others had confirmed waits until they are back.',
    'hi-Latn':
      'Pehle majority ke replicas apna data milate hain: last write wins. Baaki replicas ne jo confirm kiya tha, woh unke lautne tak rukta hai.',
    hi: 'पहले majority के replica अपना डेटा मिलाते हैं: last write wins। बाक़ी replica ने जो कन्फ़र्म किया था, वह उनके लौटने तक रुकता है।',
  },
  ap: {
    en: 'Every replica answers at once, from what it has.',
    'hi-Latn': 'Har replica turant wahi batayega jo uske paas hai.',
    hi: 'हर replica तुरंत वही बताएगा जो उसके पास है।',
  },
  tunable: {
    en: 'A read waits for R replicas, a write for W.',
    'hi-Latn': 'Read R replicas ka wait karega, write W ka.',
    hi: 'Read, R replica का इंतज़ार करेगा और write, W का।',
  },
};

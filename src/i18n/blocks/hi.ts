import type { BlockMessages } from './en.ts';

export const hi: BlockMessages = {
  title: 'Block',
  key: { confirmed: 'कन्फ़र्म', unconfirmed: 'अभी कन्फ़र्म नहीं', writes: 'इसमें पेमेंट हैं' },
  confirmations: (n) => `${n}+ confirmation`,
  everybody: 'सारे replica',
  height: (n) => `height ${n}`,
  votes: (p) => `${p.need} में से ${p.have} वोट`,
  discarded: (blocks) => `${blocks} block ${blocks === 1 ? 'हटाया' : 'हटाए'}`,
  undone: (n) => `${n} पेमेंट रद्द`,
  byzantine: 'Byzantine: झूठा',
  lies: (place) => `${place} झूठा है`,
};

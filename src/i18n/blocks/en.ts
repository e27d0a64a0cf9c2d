import { plural } from '../format.ts';

export const en = {
  title: 'Blocks',
  key: { confirmed: 'confirmed', unconfirmed: 'not yet confirmed', writes: 'holds payments' },
  confirmations: (n: number) => `${n}+ confirmations`,
  everybody: 'All replicas',
  height: (n: number) => `height ${n}`,
  votes: (p: { have: number; need: number }) => `${p.have} of ${p.need} votes`,
  discarded: (blocks: number) => `${plural(blocks, 'block')} discarded`,
  undone: (n: number) => `${plural(n, 'payment')} undone`,
  byzantine: 'Byzantine: lies',
  lies: (place: string) => `${place} lies`,
};

export type BlockMessages = typeof en;

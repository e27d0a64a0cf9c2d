import { plural } from '../format.ts';
import type { BlockMessages } from './en.ts';

export const hiLatn: BlockMessages = {
  title: 'Blocks',
  key: { confirmed: 'confirmed', unconfirmed: 'abhi confirm nahi', writes: 'ismein payments hain' },
  confirmations: (n) => `${n}+ confirmations`,
  everybody: 'Saare replicas',
  height: (n) => `height ${n}`,
  votes: (p) => `${p.need} mein se ${p.have} votes`,
  discarded: (blocks) => `${plural(blocks, 'block')} ${blocks === 1 ? 'hataya' : 'hataye'}`,
  undone: (n) => `${plural(n, 'payment')} radd`,
  byzantine: 'Byzantine: jhootha',
  lies: (place) => `${place} jhootha hai`,
};

import type { InsideMessages } from '../en/index.ts';
import type { ValueKind } from '../../datatypes/record.ts';
import { asShipped } from './as-shipped.ts';
import { about as feedAbout } from './feed.ts';
import { blocks } from './blocks.ts';
import { inspector } from './inspector.ts';
import { modelCard } from './model-card.ts';
import { paxos } from './paxos.ts';

export const about = (name: ValueKind): InsideMessages => ({
  asShipped,
  feed: feedAbout(name),
  inspector,
  modelCard,
  paxos,
  blocks,
});
export const hi = about('rupees');

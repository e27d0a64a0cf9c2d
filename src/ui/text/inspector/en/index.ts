import { asShipped } from './as-shipped.ts';
import type { Subject } from '../../datatypes/record.ts';
import { forValueKind as feedForValueKind } from './feed.ts';
import { blocks } from './blocks.ts';
import { custom } from './custom.ts';
import { inspector } from './inspector.ts';
import { modelCard } from './model-card.ts';
import { paxos } from './paxos.ts';

export const forValueKind = (subject: Subject) => ({
  asShipped,
  feed: feedForValueKind(subject),
  /**
   * Returns the event log's messages for another kind of value. It is used for requests to keys
   * other than the displayed key.
   */
  feedAbout: feedForValueKind,
  inspector,
  modelCard,
  paxos,
  blocks,
  custom,
});
export const en = forValueKind('rupees');

export type InsideMessages = typeof en;

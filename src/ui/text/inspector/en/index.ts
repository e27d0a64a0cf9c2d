import { realDefaultsText } from './as-shipped.ts';
import type { ValueSubject } from '../../datatypes/record.ts';
import { forValueKind as feedForValueKind } from './feed.ts';
import { blockchainText } from './blocks.ts';
import { customProtocolText } from './custom.ts';
import { inspector } from './inspector.ts';
import { modelCard } from './model-card.ts';
import { paxosText } from './paxos.ts';

/**
 * Returns the inspector's messages, worded for the kind of value that the run stores, such as
 * money.
 */
export const forValueKind = (subject: ValueSubject) => ({
  asShipped: realDefaultsText,
  feed: feedForValueKind(subject),
  /**
   * Returns the event log's messages for another kind of value. It is used for requests to keys
   * other than the displayed key.
   */
  feedAbout: feedForValueKind,
  inspector,
  modelCard,
  paxos: paxosText,
  blocks: blockchainText,
  custom: customProtocolText,
});
export const en = forValueKind('rupees');

export type InspectorMessages = typeof en;

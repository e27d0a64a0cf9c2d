import type { InspectorMessages } from '../en/index.ts';
import type { ValueSubject } from '../../datatypes/record.ts';
import { realDefaultsText } from './as-shipped.ts';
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
export const forValueKind = (subject: ValueSubject): InspectorMessages => ({
  asShipped: realDefaultsText,
  feed: feedForValueKind(subject),
  feedAbout: feedForValueKind,
  inspector,
  modelCard,
  paxos: paxosText,
  blocks: blockchainText,
  custom: customProtocolText,
});
export const hiLatn = forValueKind('rupees');

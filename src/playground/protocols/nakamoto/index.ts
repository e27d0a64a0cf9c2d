import type { NakamotoConfig } from '../../../engine/internal.ts';
import { duration } from '../../../ui/text/format.ts';
import type { ProtocolUi } from '../protocol.ts';
import { NakamotoInspector } from './inspector.tsx';

export const onScreen: ProtocolUi = {
  Inspector: NakamotoInspector,
  simulatedFeatures: ({ blocks }) => blocks.modelCard.nakamoto,
  facts: ({ blocks, modelCard }, { config }) => {
    const { blockInterval, confirmations, heartbeat } = config as NakamotoConfig;
    const text = blocks.modelCard.nakamoto;
    return [
      [text.blockInterval, duration(blockInterval)],
      [text.confirmations, confirmations],
      [modelCard.dynamo.settings.heartbeat, duration(heartbeat)],
    ];
  },
  describeDefaults: () => ({}),
};

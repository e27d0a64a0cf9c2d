import type { TendermintConfig } from '../../../engine/internal.ts';
import { duration } from '../../../ui/text/format.ts';
import type { ProtocolUi } from '../protocol.ts';
import { TendermintInspector } from './inspector.tsx';

export const onScreen: ProtocolUi = {
  Inspector: TendermintInspector,
  simulatedFeatures: ({ blocks }) => blocks.modelCard.tendermint,
  facts: ({ blocks, modelCard }, { config }) => {
    const { timeout, timeoutDelta, heartbeat } = config as TendermintConfig;
    const text = blocks.modelCard.tendermint;
    return [
      [text.timeout, duration(timeout)],
      [text.timeoutDelta, duration(timeoutDelta)],
      [modelCard.dynamo.settings.heartbeat, duration(heartbeat)],
    ];
  },
  describeDefaults: () => ({}),
};

import type { ProtocolUi } from '../protocol.ts';
import { CustomProtocolInspector } from './inspector.tsx';

export const onScreen: ProtocolUi = {
  Inspector: CustomProtocolInspector,
  simulatedFeatures: ({ custom }) => custom.modelCard,
  facts: () => [],
  describeDefaults: () => ({}),
};

import type { ProtocolUi } from '../protocol.ts';
import { RaftInspector } from './inspector.tsx';
import { raftModelCardText } from './model.ts';

export const onScreen: ProtocolUi = { ...raftModelCardText, Inspector: RaftInspector };

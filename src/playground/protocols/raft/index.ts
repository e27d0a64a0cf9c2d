import type { ProtocolUi } from '../protocol.ts';
import { RaftInspector } from './inspector.tsx';
import { raftModel } from './model.ts';

export const onScreen: ProtocolUi = { ...raftModel, Inspector: RaftInspector };

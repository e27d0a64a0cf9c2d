import type { ProtocolUi } from '../protocol.ts';
import { DynamoInspector } from './inspector.tsx';
import { dynamoModel } from './model.ts';

export const onScreen: ProtocolUi = { ...dynamoModel, Inspector: DynamoInspector };

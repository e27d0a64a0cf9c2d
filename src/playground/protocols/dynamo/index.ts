import type { ProtocolUi } from '../protocol.ts';
import { DynamoInspector } from './inspector.tsx';
import { dynamoModelCardText } from './model.ts';

export const onScreen: ProtocolUi = { ...dynamoModelCardText, Inspector: DynamoInspector };

/** The registry of all protocols. The app lazy-loads it when a run needs more than the basic Raft code. */
import type * as v from 'valibot';
import { custom } from './custom/record.ts';
import { dynamo } from './dynamo/record.ts';
import { nakamoto } from './nakamoto/record.ts';
import { raft } from './raft/record.ts';
import type { ProtocolRecord } from './record.ts';
import { tendermint } from './tendermint/record.ts';

export const PROTOCOLS = { raft, dynamo, nakamoto, tendermint, custom };

/**
 * The same protocols, for looking one up by the name in a mode's preset.
 * @alias
 */
export const PROTOCOL_RECORDS: Readonly<Record<string, ProtocolRecord>> = PROTOCOLS;

type Protocols = typeof PROTOCOLS;
export type ProtocolSettings = {
  [Name in keyof Protocols]?: v.InferOutput<Protocols[Name]['settings']>;
};

/** The registry of all protocols. The app lazy-loads it when a run needs more than the basic Raft code. */
import type * as v from 'valibot';
import { customProtocolRecord } from './custom/record.ts';
import { dynamoProtocolRecord } from './dynamo/record.ts';
import { nakamotoProtocolRecord } from './nakamoto/record.ts';
import { raftProtocolRecord } from './raft/record.ts';
import type { ProtocolRecord } from './record.ts';
import { tendermintProtocolRecord } from './tendermint/record.ts';

export const PROTOCOLS = {
  raft: raftProtocolRecord,
  dynamo: dynamoProtocolRecord,
  nakamoto: nakamotoProtocolRecord,
  tendermint: tendermintProtocolRecord,
  custom: customProtocolRecord,
};

/**
 * `PROTOCOLS` with a looser type, so that a protocol can be looked up by any string, such as the
 * `protocol` field of a mode's preset.
 *
 * @alias
 */
export const PROTOCOL_RECORDS: Readonly<Record<string, ProtocolRecord>> = PROTOCOLS;

type Protocols = typeof PROTOCOLS;
export type ProtocolSettings = {
  [Name in keyof Protocols]?: v.InferOutput<Protocols[Name]['settings']>;
};

/** The registry of all protocols. The app lazy-loads it when a run needs more than the basic Raft code. */
import type * as v from 'valibot';
import { dynamo } from './dynamo/record.ts';
import { nakamoto } from './nakamoto/record.ts';
import { raft } from './raft/record.ts';
import { tendermint } from './tendermint/record.ts';

export const PROTOCOLS = { raft, dynamo, nakamoto, tendermint };

type Protocols = typeof PROTOCOLS;
export type ProtocolSettings = {
  [Name in keyof Protocols]?: v.InferOutput<Protocols[Name]['settings']>;
};

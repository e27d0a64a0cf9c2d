/** The registry of all protocols. A Raft-only page does not load this module. */
import type * as v from 'valibot';
import { dynamo } from './dynamo/record.ts';
import { raft } from './raft/record.ts';

export const PROTOCOLS = { raft, dynamo };

type Protocols = typeof PROTOCOLS;
export type ProtocolSettings = {
  [Name in keyof Protocols]?: v.InferOutput<Protocols[Name]['settings']>;
};

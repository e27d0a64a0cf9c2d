import type { RunEvent, BlockchainNote } from '../../engine/internal.ts';
import type { SentenceParts, EventLogTextContext } from './parts.ts';

/** Returns whether the event comes from a blockchain protocol. */
export const isBlockchainNote = (event: RunEvent): event is BlockchainNote =>
  event.kind.startsWith('block-');

/** Returns the event log's sentence for a blockchain event. */
export function blockchainSentence(
  { inspectorText }: EventLogTextContext,
  parts: SentenceParts,
  note: BlockchainNote,
): string {
  const facts = { height: 0, round: 0, requests: 0, discarded: 0, votes: 0, ...note };
  const operationName = 'id' in note ? parts.operationName(note.id) : '';
  return inspectorText.blocks.log[note.kind]({
    ...facts,
    operationName,
    place: parts.placeName,
    ...parts.loggingReplicas,
  });
}

/** Formats a block's id as four hex digits, or as "nil" for a vote for no block. */
export const shortHash = (id: number | null): string =>
  id === null ? 'nil' : `#${(id % 0x10000).toString(16).padStart(4, '0')}`;

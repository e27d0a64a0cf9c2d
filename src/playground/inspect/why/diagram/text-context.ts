import type { OperationRecord } from '../../../../engine/internal.ts';
import { list } from '../../../../ui/text/format.ts';
import type { SpaceTimeMessages } from './text/en.ts';
import { personName } from '../../../../ui/text/names.ts';
import { operationName } from '../../../../ui/wording/parts.ts';
import type { EventLogTextContext } from '../../../../ui/wording/parts.ts';

export interface DiagramTextContext extends EventLogTextContext {
  readonly text: SpaceTimeMessages;
}

/**
 * Returns the display name of a message's sender or receiver. `end` is a replica's index, or -(c +
 * 1) for client c.
 */
export function endpointName({ words, scenario, places }: DiagramTextContext, end: number): string {
  if (end >= 0) return places.hostName(places.hostOfSlot(end));
  return personName(words, scenario.clients[-1 - end]?.id ?? '');
}

export type OperationsById = ReadonlyMap<number, OperationRecord>;

export const indexOperationsById = (operations: readonly OperationRecord[]): OperationsById =>
  new Map(operations.map((record) => [record.id, record]));

/**
 * Returns the display name of an operation. The same name is used for the version that the
 * operation wrote. An unknown id gets a generic name.
 */
export function operationNameById(
  context: DiagramTextContext,
  operations: OperationsById,
  id: number,
): string {
  const record = operations.get(id);
  if (record) return operationName(context, record);
  const { whose } = context.inspectorText.feed;
  return id === 0 ? whose.initial : whose.unnamed;
}

export function operationNamesByIds(
  context: DiagramTextContext,
  operations: OperationsById,
  ids: readonly number[],
): string {
  const names = [...new Set(ids.map((id) => operationNameById(context, operations, id)))];
  return names.length === 0 ? context.text.payloads.nothing : list(names, context.words.and);
}

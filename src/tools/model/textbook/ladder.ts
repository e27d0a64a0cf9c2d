import { INITIAL_WRITER } from '../../../engine/checker/weak/dependencies.ts';
import { checkConsistencyModels } from '../ladder/ladder.ts';
import type { ConsistencyModelVerdicts, LadderOperation } from '../ladder/types.ts';
import { initialValueOf, operationValueOf } from './history.ts';
import type { TextbookHistory, TextbookOperation } from './history.ts';

/**
 * Returns the indices of the writes that could have produced the value of `read`, most likely
 * first. The most likely is the last write that began before the read ended.
 */
function sourcesOf(history: TextbookHistory, read: TextbookOperation): number[] {
  const value = operationValueOf(history, read);
  const writes = history.operations.flatMap((write, index) =>
    write.kind === 'write' && write.key === read.key && write.value === value ? index : [],
  );
  const hasBegun = (index: number): boolean => history.operations[index]!.start < read.end;
  return [
    ...writes.filter(hasBegun).toReversed(),
    ...(initialValueOf(history, read.key).value === value ? [INITIAL_WRITER] : []),
    ...writes.filter((index) => !hasBegun(index)),
  ];
}

/**
 * Checks a textbook history against every consistency model. In the result, operations are indices
 * into `history.operations`, and sessions are indices into `history.processes`.
 */
export function checkTextbookHistoryModels(history: TextbookHistory): ConsistencyModelVerdicts {
  const operations = history.operations.map((operation): LadderOperation => ({
    session: history.processes.indexOf(operation.process),
    key: operation.key,
    isWrite: operation.kind === 'write',
    sources: operation.kind === 'read' ? sourcesOf(history, operation) : null,
    isOpen: operation.isOpen,
    call: operation.start,
    end: operation.end - 1,
  }));
  return checkConsistencyModels(operations, history.isTimed);
}

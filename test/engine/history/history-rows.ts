import type { RecordedEvent } from '../../../src/library.ts';

export type Row = readonly [
  process: RecordedEvent['process'],
  type: RecordedEvent['type'],
  f: string,
  value?: unknown,
  key?: string | undefined,
];

export const eventsOfRows = (rows: readonly Row[]): RecordedEvent[] =>
  rows.map(([process, type, f, value = null, key = null]) => ({ process, type, f, value, key }));

/** The invoke and ok rows of an operation that succeeds with no other event in between. */
export const done = (process: number, f: string, asked: unknown, answered = asked): Row[] => [
  [process, 'invoke', f, asked],
  [process, 'ok', f, answered],
];

export const didRead = (process: number, value: unknown) => done(process, 'read', null, value);
export const didWrite = (process: number, value: unknown) => done(process, 'write', value);
export const didUpdate = (process: number, seen: number, made: number) =>
  done(process, 'update', made, [seen, made]);

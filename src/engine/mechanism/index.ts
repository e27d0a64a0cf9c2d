/** The exports of this folder that ../internal.ts re-exports to the rest of the app. */
export { blockTreeOf, type BlockTree, type TreeBlock } from './block-tree.ts';
export type { ChainSnapshot } from './chain.ts';
export type { LanesSnapshot, RequestLane } from './lanes.ts';
export type { MachineLoad, LoadRequestResult, LoadSnapshot } from './load.ts';
export type { WriteCountSnapshot } from './log/count.ts';
export type { TermsSnapshot } from './log/terms.ts';
export type { LogCellState, LogCell, LogColumn, WriteColumn } from './log/types.ts';
export type { WritesSnapshot } from './log/writes.ts';
export type { WriteOrderSnapshot } from './order.ts';
export type { QueueRequestState, QueueSnapshot } from './queue.ts';
export { MechanismReader, type MechanismQuery, type MechanismSnapshot } from './reader.ts';
export type { DiagramSnapshot, DiagramViewConfig } from './sequence.ts';
export type { ShownRequest } from './source.ts';
export type { WriteSpreadSnapshot } from './spread.ts';
export { mechanismTextKeys, mechanismTextPrefix } from './text-keys.ts';
export type { LanesMechanism, Mechanism } from './types.ts';
export type { PartitionSideValue, ValuesSnapshot } from './values.ts';
export type { WaitSummary, WaitsSnapshot } from './waits.ts';

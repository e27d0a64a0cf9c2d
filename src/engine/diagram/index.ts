/** The exports of this folder that ../internal.ts re-exports to the rest of the app. */
export type { MessageDetails, DiagramPartDetails, TracedMessage } from './details.ts';
export { diagramOf } from './diagram.ts';
export { createReplayFromStart } from './recording.ts';
export { RunLog, hasReachedReceiver, type LoggedMessage } from './run-log.ts';
export type * from './types.ts';
export type { ShownValue } from './values.ts';

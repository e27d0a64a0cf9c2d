/** The exports of this folder that ../internal.ts re-exports to the rest of the app. */
export type { MessageDetails, PartDetails, TracedMessage } from './details.ts';
export { diagramOf } from './diagram.ts';
export { replayOf } from './recording.ts';
export { RunLog, reached, type LoggedMessage } from './run-log.ts';
export type * from './types.ts';
export type { ShownValue } from './values.ts';

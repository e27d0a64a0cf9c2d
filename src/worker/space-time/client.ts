import type { FromDiagramWorker, ToDiagramWorker } from './messages.ts';
import { Worker } from '../base/trusted.ts';
import { connect } from '../base/connect.ts';
import type { Connection, OpenConnection } from '../base/connect.ts';

export type DiagramChannel = Connection<ToDiagramWorker>;
export type OpenDiagramWorker = OpenConnection<ToDiagramWorker, FromDiagramWorker>;

export const openDiagramWorker: OpenDiagramWorker = (onMessage, died) => {
  const worker = new Worker(new URL('./diagram.worker.ts', import.meta.url), { type: 'module' });
  return connect(worker, onMessage, died);
};

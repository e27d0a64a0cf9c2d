import type { CheckerReply, CheckerRequest } from '../../entries/checker.ts';
import { startWorker } from '../base/open.ts';
import { connectToWorker } from '../base/connect.ts';
import type { WorkerConnection, OpenWorkerConnection } from '../base/connect.ts';

export type CheckerChannel = WorkerConnection<CheckerRequest>;
export type OpenCheckerWorker = OpenWorkerConnection<CheckerRequest, CheckerReply>;

export const openCheckerWorker: OpenCheckerWorker = (onMessage, died) =>
  connectToWorker(startWorker('check'), onMessage, died);

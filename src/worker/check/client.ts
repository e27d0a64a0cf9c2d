import type { FromJudge, ToJudge } from './messages.ts';
import { Worker } from '../base/trusted.ts';
import { connect } from '../base/connect.ts';
import type { Connection, OpenConnection } from '../base/connect.ts';

export type CheckerChannel = Connection<ToJudge>;
export type OpenJudge = OpenConnection<ToJudge, FromJudge>;

export const openJudge: OpenJudge = (onMessage, died) => {
  const worker = new Worker(new URL('./check.worker.ts', import.meta.url), { type: 'module' });
  return connect(worker, onMessage, died);
};

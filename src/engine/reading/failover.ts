/** The measures of a failover: recovery point, recovery time, split brain and replication lag. */
import { isAnswered } from '../history/history.ts';
import { longestOutageOf } from '../measure/outages.ts';
import { replicationLagOf } from '../measure/replication.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { runningReplicas } from './replica-view.ts';
import { matchesNamePattern, selectOperations, resolveSymbolicTime } from './select.ts';
import type { OperationFilter, MeasureParameters, ReadingResult } from './types.ts';

export const FAILOVER_MEASURES = {
  recoveryPoint(run: Simulation, filter: OperationFilter): ReadingResult {
    const ids = new Set(run.measures().lostWrites.map(({ version }) => version));
    const lost = selectOperations(run, filter).filter(({ id }) => ids.has(id));
    const first = lost.reduce((at, { invokedAt }) => Math.min(at, invokedAt), Infinity);
    const last = lost.reduce((at, { finishedAt }) => Math.max(at, finishedAt), 0);
    return { value: Math.max(0, last - first) / 1000, operations: lost.map(({ id }) => id) };
  },

  longestOutage(run: Simulation, filter: OperationFilter): ReadingResult {
    // Count a request that is still being retried after its deadline as failed.
    const requests = selectOperations(run, filter).map((record) =>
      record.outcome === null && run.now > record.deadline
        ? { ...record, outcome: 'unknown' as const, finishedAt: run.now }
        : record,
    );
    const { duration, unanswered } = longestOutageOf(requests);
    // Report no value, instead of an outage of 0, until some request has been both sent and
    // answered since the fault. Before that, an outage may have begun without being visible yet.
    const faultAt = Math.min(
      resolveSymbolicTime('partition', run),
      resolveSymbolicTime('crash', run),
    );
    const isUntested =
      duration === 0 &&
      faultAt <= run.now &&
      faultAt < resolveSymbolicTime(filter.to ?? Infinity, run) &&
      !requests.some((request) => request.invokedAt >= faultAt && isAnswered(request));
    const value = requests.length === 0 || isUntested ? null : duration / 1000;
    return { value, operations: unanswered.map(({ id }) => id) };
  },

  splitBrainTime(run: Simulation, { service }: MeasureParameters['splitBrainTime']): ReadingResult {
    const times = Object.entries(run.measures().splitBrains ?? {})
      .filter(([id]) => matchesNamePattern(service, id))
      .map(([, { past, since }]) => past + run.now - (since ?? run.now));
    return { value: Math.max(0, ...times) / 1000, operations: [] };
  },

  replicationLag(
    run: Simulation,
    { service, host }: MeasureParameters['replicationLag'],
  ): ReadingResult {
    const running = runningReplicas(run, service);
    const all = running.map(({ replica }) => replica);
    const lags = running.flatMap(
      (entry) =>
        (matchesNamePattern(host, entry.host) && replicationLagOf(entry.replica, all, run)) || [],
    );
    const value = lags.length === 0 ? null : Math.max(...lags.map(({ time }) => time)) / 1000;
    return { value, operations: [] };
  },
};

/**
 * The measures of requests that pass through several services, such as a payment between banks: how
 * many are still open, and how long they take to settle.
 */
import { sum } from 'd3-array';
import type { OperationRecord } from '../history/history.ts';
import { isAnswered } from '../history/history.ts';
import type { Micros } from '../model.ts';
import { createFlowStateQueries } from '../money/flow-state.ts';
import { moneyTotalsOf } from '../money/money.ts';
import { matchesNamePattern, selectOperations } from './select.ts';
import {
  toCountResult,
  selectFinishedOperations,
  longestTimeResult,
  msSince,
  toReadingResult,
} from './measure-helpers.ts';
import type { MeasureFunctions } from './measure-helpers.ts';

export const FLOW_MEASURES = {
  inProgress: (run, filter) =>
    toCountResult(selectOperations(run, filter).filter(createFlowStateQueries(run).isOpen)),
  pending(run, filter) {
    const { flows } = run;
    return toCountResult(
      selectFinishedOperations(run, filter).filter(
        ({ id }) => flows?.inquiry(id)?.outcome === null,
      ),
    );
  },
  resolutionTime(run, filter) {
    const last = selectFinishedOperations(run, filter).at(-1);
    const inquiry = last && run.flows?.inquiry(last.id);
    const knownAt = inquiry?.outcome ? inquiry.seen!.at : (last?.finishedAt ?? NaN);
    return longestTimeResult(last ? [last] : [], ({ invokedAt }) => knownAt - invokedAt);
  },
  notificationDelay(run, filter) {
    const { flows } = run;
    const resolved = selectOperations(run, filter).filter(({ id }) => flows?.inquiry(id)?.outcome);
    return longestTimeResult(resolved, ({ id, finishedAt }) => {
      const endedAt = Math.max(finishedAt, ...flows!.way(id).map(({ answer }) => answer?.at ?? 0));
      return Math.max(0, flows!.inquiry(id)!.seen!.at - endedAt);
    });
  },
  prepared(run, filter) {
    const money = moneyTotalsOf(run);
    if (!money) return toReadingResult(null);
    const votes = ({ id }: OperationRecord): number =>
      money.posted(id).ready.filter((bank) => matchesNamePattern(filter.participant, bank)).length;
    const inDoubt = selectOperations(run, filter).filter(votes);
    return toReadingResult(sum(inDoubt.map(votes)), inDoubt);
  },
  completionTime(run, filter) {
    const { flows } = run;
    const { isOpen } = createFlowStateQueries(run);
    const endOf = (record: OperationRecord): Micros => {
      if (!flows) return isAnswered(record) ? record.finishedAt : 0;
      return Math.max(0, ...flows.way(record.id).map(({ answer }) => answer?.at ?? 0));
    };
    const ended = selectOperations(run, filter).filter(
      (record) => !isOpen(record) && endOf(record) > 0,
    );
    const [last] = ended.sort((a, b) => endOf(b) - endOf(a));
    if (!last) return toReadingResult(null);
    return toReadingResult(msSince(run, filter.since ?? last.invokedAt, endOf(last)), [last]);
  },
} satisfies Partial<MeasureFunctions>;

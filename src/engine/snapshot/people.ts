/** Builds the part of a snapshot that says what each client's latest request came to. */
import type { OutcomeCounter } from '../analysis/outcomes.ts';
import type { OperationRecord } from '../history/history.ts';
import { isAnsweredOutcome } from '../measure/outcomes/judge.ts';
import type { RequestJudge } from '../measure/outcomes/judge.ts';
import type { RequestOutcome } from '../measure/outcomes/types.ts';
import type { Micros } from '../model.ts';
import type { Scenario } from '../scenario/types.ts';
import type { FinishedRequest, Person, RequestResult } from './types.ts';

/**
 * Returns how an outcome looks to a viewer. An `agreed` answer is wrong, because it lacks a
 * confirmed write, even though every replica would give the same answer.
 */
export function resultOf(outcome: RequestOutcome): RequestResult {
  if (!isAnsweredOutcome(outcome)) return 'unanswered';
  if (outcome === 'unchecked') return 'unchecked';
  return outcome === 'correct' ? 'right' : 'wrong';
}

function finishedRequestOf(
  scenario: Scenario,
  judge: RequestJudge,
  record: OperationRecord,
  faultsChangedAt: Micros,
): FinishedRequest {
  const outcome = judge.outcome(record);
  return {
    result: resultOf(outcome),
    outcome,
    isRead: record.op.f === 'read',
    host: scenario.hosts[judge.replicaOf(record).host]!.id,
    reason: record.why ?? null,
    wasReplicaDown: judge.wasReplicaDown(record, outcome),
    isBeforeLatestChange: judge.dueAt(record) < faultsChangedAt,
  };
}

export function peopleOf(
  scenario: Scenario,
  counter: OutcomeCounter,
  faultsChangedAt: Micros,
): Person[] {
  const { judge, lastRequests, includesRequest } = counter;
  const latest = lastRequests.read(judge, includesRequest);
  return scenario.clients.map(({ id, workload }, index) => {
    const record = latest[index] && judge.source.history.operation(latest[index].id);
    return {
      client: id,
      isBackground: workload !== undefined,
      latest: record ? finishedRequestOf(scenario, judge, record, faultsChangedAt) : null,
    };
  });
}

/**
 * Selects the few steps of a run that explain why a user's protocol failed. A step is one call of
 * an event handler on one replica.
 *
 * The run is replayed with a `StepRecorder`. A shortest-path search then walks backwards through
 * the steps, and keeps the nearest ones. It starts at the steps in which the failure appears, and
 * at the step that first made the run look unsafe. From each step, the search can move to two
 * earlier steps:
 * - The step that sent the message which this step received.
 * - The same replica's previous relevant change of state.
 *
 * Two more groups of steps are added to the result:
 * - The steps that last wrote the state that the failing steps saw.
 * - The latest steps that truncated a log or committed too early.
 */
import type { OperationId } from '../../../../engine/model.ts';
import { getLoadedSandbox } from '../../../../engine/protocol/custom/load.ts';
import { ProtocolError } from '../../../../engine/protocol/custom/problem.ts';
import { createSimulation } from '../../../../engine/run/create.ts';
import {
  protocolSourceOf,
  protocolSourcesIn,
} from '../../../../engine/scenario/custom-protocol.ts';
import type { Run } from '../../../../engine/scenario/types.ts';
import type { ReplicaSummary } from '../explore/views.ts';
import { hasRetractedVote, suspicionLevelOf } from '../explore/warnings.ts';
import type { VoteRetraction } from '../explore/warnings.ts';
import type { GoalFailure } from '../goals.ts';
import { sharedPrefixLength } from '../../../../engine/measure/raft-safety.ts';
import { StepRecorder } from './recorder.ts';
import type { CauseStep, FailureExplanation } from './types.ts';
import { isMajority } from '../../../../engine/quorum.ts';

/**
 * The number of steps that the backward search selects. The steps added afterwards (the last
 * writers of the state, and the hazards) do not count towards it.
 */
const STEPS_SHOWN = 22;
const HAZARDS_SHOWN = 8;
/**
 * The length of each kind of edge in the backward search. A shorter edge makes the earlier step
 * more likely to be shown.
 */
const DISTANCE = { message: 1, restart: 1, log: 2, other: 3 };

/** Replays the run up to `until`, and returns the recorder with its steps. */
function record(run: Run, until: number): StepRecorder {
  const sandbox = getLoadedSandbox();
  const { lines } = sandbox.outline(protocolSourceOf(run) ?? protocolSourcesIn(run)[0]!);
  let recorder!: StepRecorder;
  try {
    sandbox.using({ onCall: (call) => recorder.onCall(call) }, () =>
      createSimulation(run, {
        measured: false,
        observers: (replicas) => [(recorder = new StepRecorder(replicas, lines))],
      }).runUntil(until),
    );
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    // If the user's code threw, record the throwing step too, so that the explanation ends with it.
    if (error.step) recorder.threw(until, error.step);
  }
  return recorder;
}

/**
 * Returns the steps at which the failure appears. They are the starting points of the backward
 * search.
 */
function failingSteps({ steps }: StepRecorder, failure: GoalFailure | null): CauseStep[] {
  if (!failure) return steps.slice(-1);
  if (failure.raft)
    return failure.raft.witnesses.flatMap(({ replica, at, role }) => {
      const own = steps.filter((step) => step.replica === replica && step.at === at);
      return own.find(({ declared }) => declared?.role === role) ?? own;
    });
  // If the protocol stalled during a fault-free ("calm") period, take the last step of each replica
  // that should have made progress. Skip steps that handled a client's request. Requests arrive in
  // any case, so they do not show what the replica is waiting for.
  if (failure.calm)
    return failure.calm.members.map((member) =>
      steps.findLast(({ replica, trigger }) => replica === member && trigger.kind !== 'request')!,
    );
  if (!failure.operation)
    return [...new Set(steps.map(({ replica }) => replica))].map((replica) => {
      const own = steps.filter((step) => step.replica === replica);
      return own.findLast(({ changes }) => changes.length > 0) ?? own.at(-1)!;
    });
  return [...failure.others, failure.operation].flatMap(({ id }) => {
    const asked = steps.find(
      ({ trigger }) => trigger.kind === 'request' && trigger.operation === id,
    );
    const answered = steps.find((step) => step.answered.includes(id));
    return answered ?? (asked ? [asked, ...lastConsequences(steps, asked)] : []);
  });
}

/**
 * Returns up to three of the last steps in the chain of messages that began at `first`. They show
 * how far an unanswered request got.
 */
function lastConsequences(steps: readonly CauseStep[], first: CauseStep): CauseStep[] {
  const reached = [first];
  for (const { sent } of reached)
    for (const { receivedBy } of sent) if (receivedBy !== null) reached.push(steps[receivedBy]!);
  return reached.slice(1, STEPS_SHOWN / 2).slice(-3);
}

/**
 * Returns the step at which the run began to look unsafe and stayed so until step `last`. The bug
 * is usually in that step, some time before the visible failure.
 */
function firstSuspect({ steps, summaries }: StepRecorder, last: number): CauseStep | undefined {
  const all: ReplicaSummary[] = [];
  const confirmed = new Set<OperationId>();
  let retraction: VoteRetraction | null = null;
  let suspect: CauseStep | undefined;
  for (const step of steps.slice(0, last)) {
    const before = all[step.replica];
    const after = summaries[step.id]!;
    all[step.replica] = after;
    for (const id of step.answered) confirmed.add(id);
    if (!before) continue;
    if (hasRetractedVote(before, after)) retraction = { ...before, replica: step.replica };
    suspect =
      suspicionLevelOf(all, retraction, { confirmed, latestAnswered: [0, 0] }) > 0
        ? (suspect ?? step)
        : undefined;
  }
  return suspect;
}

/**
 * Returns the ids of the hazards: steps that removed log entries, or committed an entry that no
 * majority held. Such a step can cause a failure much later.
 */
function hazardsIn({ steps, summaries }: StepRecorder): number[] {
  const all: ReplicaSummary[] = [];
  return steps.flatMap(({ id, replica }) => {
    const before = all[replica];
    const after = summaries[id]!;
    all[replica] = after;
    if (!before) return [];
    const holders = all.filter(
      ({ log }) => sharedPrefixLength(log, after.log) >= after.commitIndex,
    );
    const commitsEarly =
      after.commitIndex > before.commitIndex && !isMajority(holders.length, all.length);
    return commitsEarly || sharedPrefixLength(before.log, after.log) < before.log.length ? id : [];
  });
}

/**
 * Returns each step's weight: the distance that the backward search adds when it moves to this step
 * from a later step of the same replica. The weight is undefined if the step changed nothing worth
 * showing, and the search then skips the step.
 */
function weightsOf({ steps, summaries }: StepRecorder): (number | undefined)[] {
  const latest: ReplicaSummary[] = [];
  return steps.map(({ id, replica, trigger, changes }) => {
    const before = latest[replica];
    const after = summaries[id]!;
    latest[replica] = after;
    if (!before) return undefined;
    if (trigger.kind === 'restart') return DISTANCE.restart;
    const common = sharedPrefixLength(before.log, after.log);
    const isSameLog = common === before.log.length && common === after.log.length;
    if (!isSameLog || before.stamp[1] !== after.stamp[1]) return DISTANCE.log;
    const fields = ['role', 'term', 'votedFor', 'commitIndex'] as const;
    const isRaft = after.isDeclared || after.log.length > 0;
    // A change matters if it touches one of `fields`. For a Raft candidate, any change matters,
    // because it usually records a received vote, which helps to explain the election. Any change
    // also matters in a protocol other than Raft.
    const matters =
      fields.some((name) => before[name] !== after[name]) ||
      ((!isRaft || after.role === 'candidate') && changes.length > 0);
    return matters ? DISTANCE.other : undefined;
  });
}

/**
 * Replays the run up to `until`, and returns the steps that led to `failure`, together with the
 * full trace. Pass null as `failure` if the run ends because the user's code throws.
 */
export function explainFailure(
  run: Run,
  until: number,
  failure: GoalFailure | null,
): FailureExplanation {
  const recorder = record(run, until);
  const { steps } = recorder;
  const failing = failingSteps(recorder, failure).map(({ id }) => id);
  const suspect = firstSuspect(recorder, Math.max(0, ...failing));
  const weights = weightsOf(recorder);
  const distances = new Map([...failing, ...(suspect ? [suspect.id] : [])].map((id) => [id, 0]));
  const shown = new Set<number>();
  const reach = (id: number, distance: number): void => {
    if (!shown.has(id) && distance < (distances.get(id) ?? Infinity)) distances.set(id, distance);
  };
  while (distances.size > 0 && shown.size < STEPS_SHOWN) {
    const [id, distance] = [...distances].reduce((a, b) => (b[1] < a[1] ? b : a));
    distances.delete(id);
    shown.add(id);
    const { trigger, replica } = steps[id]!;
    if (trigger.kind === 'message') reach(trigger.message.sentBy, distance + DISTANCE.message);
    const earlier = steps.findLast(
      (step) => step.id < id && step.replica === replica && weights[step.id] !== undefined,
    );
    if (earlier) reach(earlier.id, distance + weights[earlier.id]!);
  }
  for (const id of [...failing, ...(suspect ? [suspect.id] : [])])
    for (const writer of recorder.writersBefore[id]!) shown.add(writer);
  for (const id of hazardsIn(recorder).slice(-HAZARDS_SHOWN)) shown.add(id);
  const cause = {
    steps: steps.filter(({ id }) => shown.has(id)),
    failing,
    stepCount: steps.length,
  };
  return { cause, trace: steps, touchedKinds: recorder.touchedKinds };
}

/** Picks the steps that explain a failure, by walking back from it along messages and each replica's changes. */
import type { OperationId } from '../../../../engine/model.ts';
import { loadedSandbox } from '../../../../engine/protocol/custom/load.ts';
import { ProtocolError } from '../../../../engine/protocol/custom/problem.ts';
import { createSimulation } from '../../../../engine/run/create.ts';
import {
  protocolSourceOf,
  protocolSourcesIn,
} from '../../../../engine/scenario/custom-protocol.ts';
import type { Run } from '../../../../engine/scenario/types.ts';
import type { ReplicaSummary } from '../explore/views.ts';
import { hasRetracted, suspicionOf } from '../explore/warnings.ts';
import type { Retraction } from '../explore/warnings.ts';
import type { Failure } from '../goals.ts';
import { commonLength } from '../../../../engine/measure/raft-safety.ts';
import { StepRecorder } from './recorder.ts';
import type { CauseStep, Explanation } from './types.ts';
import { isMajority } from '../../../../engine/quorum.ts';

/** The walk's share of the steps. The last writers of the failing state, and the hazards, come on top. */
const STEPS_SHOWN = 22;
const HAZARDS_SHOWN = 8;
/** How far apart the walk counts two steps. */
const DISTANCE = { message: 1, restart: 1, log: 2, other: 3 };

function record(run: Run, until: number): StepRecorder {
  const sandbox = loadedSandbox();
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
    // A run in which the code throws is explained up to that very moment.
    if (error.step) recorder.threw(until, error.step);
  }
  return recorder;
}

function failingSteps({ steps }: StepRecorder, failure: Failure | null): CauseStep[] {
  if (!failure) return steps.slice(-1);
  if (failure.raft)
    return failure.raft.witnesses.flatMap(({ replica, at, role }) => {
      const own = steps.filter((step) => step.replica === replica && step.at === at);
      return own.find(({ declared }) => declared?.role === role) ?? own;
    });
  // Requests keep coming, so a member's last step of another kind says more about what it waits for.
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

/** Where the messages of a request that got no answer ended. */
function lastConsequences(steps: readonly CauseStep[], first: CauseStep): CauseStep[] {
  const reached = [first];
  for (const { sent } of reached)
    for (const { receivedBy } of sent) if (receivedBy !== null) reached.push(steps[receivedBy]!);
  return reached.slice(1, STEPS_SHOWN / 2).slice(-3);
}

/** The step after which the run no longer looked safe. The bug usually is there, some way before the failure. */
function firstSuspect({ steps, summaries }: StepRecorder, last: number): CauseStep | undefined {
  const all: ReplicaSummary[] = [];
  const confirmed = new Set<OperationId>();
  let retraction: Retraction | null = null;
  let suspect: CauseStep | undefined;
  for (const step of steps.slice(0, last)) {
    const before = all[step.replica];
    const after = summaries[step.id]!;
    all[step.replica] = after;
    for (const id of step.answered) confirmed.add(id);
    if (!before) continue;
    if (hasRetracted(before, after)) retraction = { ...before, replica: step.replica };
    suspect =
      suspicionOf(all, retraction, { confirmed, latestAnswered: [0, 0] }) > 0
        ? (suspect ?? step)
        : undefined;
  }
  return suspect;
}

/** The steps that removed entries, or committed one that no majority held. The harm can show long after. */
function hazardsIn({ steps, summaries }: StepRecorder): number[] {
  const all: ReplicaSummary[] = [];
  return steps.flatMap(({ id, replica }) => {
    const before = all[replica];
    const after = summaries[id]!;
    all[replica] = after;
    if (!before) return [];
    const holders = all.filter(({ log }) => commonLength(log, after.log) >= after.commitIndex);
    const commitsEarly =
      after.commitIndex > before.commitIndex && !isMajority(holders.length, all.length);
    return commitsEarly || commonLength(before.log, after.log) < before.log.length ? id : [];
  });
}

/** By step: how far it is from the replica's next one, or undefined if it changed nothing that a reader needs. */
function weightsOf({ steps, summaries }: StepRecorder): (number | undefined)[] {
  const latest: ReplicaSummary[] = [];
  return steps.map(({ id, replica, trigger, changes }) => {
    const before = latest[replica];
    const after = summaries[id]!;
    latest[replica] = after;
    if (!before) return undefined;
    if (trigger.kind === 'restart') return DISTANCE.restart;
    const common = commonLength(before.log, after.log);
    const isSameLog = common === before.log.length && common === after.log.length;
    if (!isSameLog || before.stamp[1] !== after.stamp[1]) return DISTANCE.log;
    const fields = ['role', 'term', 'votedFor', 'commitIndex'] as const;
    const isRaft = after.isDeclared || after.log.length > 0;
    // What a candidate changes is its count of votes, and each vote is a part of the cause.
    const matters =
      fields.some((name) => before[name] !== after[name]) ||
      ((!isRaft || after.role === 'candidate') && changes.length > 0);
    return matters ? DISTANCE.other : undefined;
  });
}

/** `failure` is null if the code throws. */
export function explain(run: Run, until: number, failure: Failure | null): Explanation {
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
